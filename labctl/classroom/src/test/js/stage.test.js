// The order of the stage's arrows, the folded log, and what a lesson holds back. Run by .ci/page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { entryLabel } from "../../main/resources/turtlelab/classroom/page/draw/logs.js";
import { displayName } from "../../main/resources/turtlelab/classroom/page/draw/messages.js";
import { findNextMove } from "../../main/resources/turtlelab/classroom/page/model/exchanges.js";
import { findCaption } from "../../main/resources/turtlelab/classroom/page/model/lesson-phase.js";
import { strips } from "../../main/resources/turtlelab/classroom/page/model/log-tails.js";
import { fold, NOTHING } from "../../main/resources/turtlelab/classroom/page/model/state.js";

const stateAfter = (...events) => events.reduce(fold, NOTHING);

/** Every order in which the events of two sources can arrive. */
function* interleave(one, other) {
  if (one.length === 0 || other.length === 0) {
    yield [...one, ...other];
    return;
  }
  for (const rest of interleave(one.slice(1), other)) yield [one[0], ...rest];
  for (const rest of interleave(one, other.slice(1))) yield [other[0], ...rest];
}

test("no OK precedes its majority, whichever source is read first", () => {
  const relay = [["append", 10], ["append-accepted", 20], ["commit", 30]].map(([kind, arrives], number) =>
    ({ type: "message", fate: "passed", number, kind, sent: 10, arrives }));
  const request = { type: "call", name: "a", number: 99, request: "put", began: 10, ended: 0 };
  const response = { ...request, response: "OK", ended: 20 };
  for (const events of [...interleave(relay, [request, response]), ...interleave(relay, [response])]) {
    const { sent } = stateAfter({ type: "clock", rate: 0 }, ...events);
    assert.deepEqual(sent.map((it) => it.kind ?? it.response ?? it.request),
      ["put", "append", "append-accepted", "OK", "commit"]);
  }
});

test("internal entries are folded, and claim no replicas", () => {
  const entries = ["members", "members", "empty", "put", "compare"].map((kind, i) => ({ index: i + 1, term: 1, kind }));
  const { indexes, folds, copies } = strips(stateAfter(
    { type: "members", members: [{ name: "a" }] },
    { type: "log", name: "a", last: 5, commit: 5, applied: 5, entries },
  ));
  assert.deepEqual(indexes, [3, 4, 5, 6, 7, 8]);
  assert.deepEqual(folds, new Map([[3, 1], [5, 5]]));
  assert.deepEqual(copies, [0, 1, 0, 0, 0, 0]);
});

test("the next move is the oldest message of the first line that has one", () => {
  const held = ["heartbeat", "vote", "vote"].map((kind, number) => ({ number, kind, from: "a", to: "b" }));
  const line = (kind) => ({ from: [], to: ["b"], kinds: [kind], drop: false });
  assert.equal(findNextMove(held, [line("append"), line("vote")]).number, 1);
  assert.equal(findNextMove(held, [line("append")]), undefined);
});

test("the headline waits for the prediction", () => {
  const caption = (prediction) =>
    findCaption(stateAfter({ type: "caption", text: "No quorum" }, { type: "lesson", prediction }));
  assert.match(caption({}), /prediction/);
  assert.equal(caption({ chosen: 1 }), "No quorum");
});

test("the response that deposes a leader is not called a heartbeat response", () => {
  assert.equal(displayName("heartbeat-answer", { round: 0 }), "stale leader refused");
  assert.equal(displayName("heartbeat-answer", { round: 3 }), "heartbeat response");
});

test("an entry is labelled with its value, if the node has reported one", () => {
  assert.equal(entryLabel({ index: 9, term: 2, kind: "put", key: "color", value: "green" }), "color=green");
  assert.equal(entryLabel({ index: 9, term: 2, kind: "delete", key: "color" }), "color");
});
