// What the page computes from events. Run by .ci/page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { completeLine } from "../../main/resources/turtlelab/classroom/page/model/completion.js";
import { findReasons } from "../../main/resources/turtlelab/classroom/page/model/exchanges.js";
import { Frames } from "../../main/resources/turtlelab/classroom/page/model/frames.js";
import { Journal } from "../../main/resources/turtlelab/classroom/page/model/journal.js";
import { Playhead } from "../../main/resources/turtlelab/classroom/page/model/playhead.js";
import { ServerClock } from "../../main/resources/turtlelab/classroom/page/model/server-clock.js";
import { timerLeft } from "../../main/resources/turtlelab/classroom/page/model/state.js";
import { replayStops } from "../../main/resources/turtlelab/classroom/page/model/replay-stops.js";
import { series } from "../../main/resources/turtlelab/classroom/page/model/series.js";
import {
  leaderProgress,
  strips,
} from "../../main/resources/turtlelab/classroom/page/model/log-tails.js";
import { waiting, walking } from "../../main/resources/turtlelab/classroom/page/model/traffic.js";
import { turtles } from "../../main/resources/turtlelab/classroom/page/model/turtles.js";
import { visible } from "../../main/resources/turtlelab/classroom/web/text.js";

const NAMES = ["a", "b", "c"];

const role = (at, name, role, term) => ({ type: "role", at, name, role, term });
const node = (at, name, condition) => ({ type: "node", at, name, condition });
const clock = (at, rate) => ({ type: "clock", at, rate, changeable: true });
const caption = (at, text) => ({ type: "caption", at, text });
const message = (at, number, fate, more) =>
  ({ type: "message", at, number, fate, from: "a", to: "b", kind: "vote", sent: at, ...more });

function log(name, commit, first, ...terms) {
  const entries = terms.map((term, i) => ({ index: first + i, term, kind: "put" }));
  return { type: "log", at: 1, name, last: first + terms.length - 1, commit, applied: 1, entries };
}

/** Three healthy nodes, of which the first leads, and then these events. */
function lab(...events) {
  const journal = new Journal();
  journal.add([
    { type: "lab", at: 0, nodes: NAMES },
    { type: "members", at: 0, members: NAMES.map((name) => ({ name, started: true })) },
    ...NAMES.map((name) => node(0, name, "healthy")),
    role(0, "a", "leader", 1),
    ...events,
  ], events.at(-1)?.at ?? 0);
  return journal;
}

const stages = (journal, row) =>
  strips(journal.latest).rows[row].cells.slice(0, 4).map(({ stage }) => stage);

test("any moment of a long journal is as it was", () => {
  const journal = lab(...Array.from({ length: 2000 }, (_, i) => caption(i + 1, `no. ${i + 1}`)));
  for (const time of [1700, 1, 494, 495, 2000]) {
    assert.equal(journal.stateAt(time).caption, `no. ${time}`);
  }
});

test("what is older than ten minutes is forgotten, but not what it led to", () => {
  const journal = lab(...Array.from({ length: 2000 }, (_, i) => caption(i * 1000, "")));
  assert.equal(journal.begin, 1399_000);
  assert.deepEqual(journal.between(0, 900_000), []);
  assert.equal(journal.stateAt(journal.begin).roles.get("a").role, "leader");
});

test("an unresponsive node shows no role, and its log as the last known", () => {
  const journal = lab(log("a", 1, 1, 1), node(5, "a", "unknown"));
  assert.equal(turtles(journal.latest)[0].role, undefined);
  assert.equal(strips(journal.latest).rows[0].stale, "no response");
  assert.equal(strips(journal.latest).rows[0].cells[0].entry.term, 1);
  assert.equal(turtles(journal.stateAt(4))[0].word, "leader");
});

test("new entries replace all from the first of them on", () => {
  const journal = lab(log("a", 1, 1, 1, 1, 1, 1), log("a", 1, 3, 2));
  assert.deepEqual(journal.latest.logs.get("a").entries.map(({ term }) => term), [1, 1, 2]);
});

test("an entry where another is committed is doomed, and is no copy of it", () => {
  const journal = lab(log("a", 2, 1, 1, 1, 1), log("b", 3, 1, 1, 1, 2), log("c", 2, 1, 1, 1, 2));
  assert.deepEqual(stages(journal, 0), ["applied", "committed", "doomed", "missing"]);
  assert.deepEqual(stages(journal, 2), ["applied", "committed", "written", "missing"]);
  assert.deepEqual(strips(journal.latest).copies.slice(0, 4), [3, 3, 2, 0]);
});

test("beyond the commit of a node that tells no more, nothing is known", () => {
  const journal = lab({ type: "log", at: 1, name: "a", commit: 2, applied: 2 });
  assert.deepEqual(stages(journal, 0), ["applied", "applied", "untold", "untold"]);
});

test("at normal speed only the timer of a node that misses heartbeats runs out", () => {
  const timer = (left) => lab({ type: "patience", at: 0, name: "b", left, length: 1000 }).latest;
  assert.equal(timerLeft(timer(950), "b", 900), 0.75);
  assert.equal(timerLeft(timer(850), "b", 900), 0);
});

test("the election timer runs at the rate of the clock", () => {
  const told = { type: "patience", at: 0, name: "b", left: 1000, length: 1000 };
  const journal = lab(told, clock(200, 0.1), clock(1200, 0));
  assert.equal(timerLeft(journal.stateAt(100), "b", 100), 0.9);
  assert.equal(timerLeft(journal.latest, "b", 99_000), 0.7);
});

test("the timeline shows leaders, a stale leader and an outage", () => {
  const journal = lab(role(10, "b", "leader", 2), node(20, "a", "stopped"));
  assert.deepEqual(journal.chronicle.spans.map(({ text, from, to }) => [text, from, to]), [
    ["a leads, term 1", 0, 10],
    ["b leads, term 2", 10, Infinity],
    ["a also claims to lead", 10, 20],
    ["a stopped", 20, Infinity],
  ]);
});

test("a slow message is half way after half of its time", () => {
  const journal = lab(clock(0, 0.1), message(1000, 1, "passed", { arrives: 1700 }));
  assert.deepEqual(walking(journal, 1350).map(({ way }) => way), [0.5]);
  assert.deepEqual(walking(journal, 1700), []);
});

test("a held message waits until it is delivered or dropped", () => {
  const journal = lab(clock(0, 0), message(1, 7, "held"), message(9000, 7, "lost"));
  assert.equal(waiting(journal.stateAt(8000)).length, 1);
  assert.deepEqual(waiting(journal.latest), []);
});

test("steps go from event to event, and after the last to the present", () => {
  const journal = lab(caption(1000, "one"), caption(2000, "two"));
  const playhead = new Playhead();
  const after = (step) => (playhead[step](journal, 5000), playhead.time(journal, 5000));
  assert.deepEqual(["back", "back", "forth", "forth"].map(after), [2000, 1000, 2000, 5000]);
  assert.ok(playhead.isLive);
});

test("a step back reaches a leader whose role arrived after the last caption", () => {
  const journal = lab(
    role(900, "a", "follower", 2),
    caption(1000, "b leads"),
    role(1005, "b", "leader", 2),
    role(3000, "b", "follower", 3),
    caption(3000, "no leader"),
  );
  const playhead = new Playhead();
  playhead.standAt(3000);
  playhead.back(journal, 5000);
  assert.equal(turtles(journal.stateAt(playhead.time(journal, 5000)))[1].role?.role, "leader");
});

test("a clock that is off is not taken for a delay", () => {
  const server = new ServerClock();
  server.hear(50_000, 50_000, 10);
  assert.equal(server.late(10), 0);
  server.hear(51_000, 50_900, 1311);
  assert.equal(server.late(1311), 400);
  assert.equal(server.late(9000), 0);
});

test("frames are read wherever their text is cut", () => {
  const text = 'id: 1-2\nevent: beat\ndata: {"a": 1}\n\n';
  for (let cut = 0; cut <= text.length; cut++) {
    const frames = new Frames();
    assert.deepEqual(
      [...frames.take(text.slice(0, cut)), ...frames.take(text.slice(cut))],
      [{ id: "1-2", event: "beat", data: '{"a": 1}' }],
    );
  }
});

test("characters that hide or turn text are spelled out", () => {
  assert.equal(visible("a\u202eb\n<ü>"), "a\\u202eb\\u000a<ü>");
});

test("a node with another cluster ID is marked, and its log is not compared", () => {
  const members = NAMES.map((name) => ({ id: name, name, learner: false, started: true }));
  const state = lab(
    { type: "members", at: 1, members, cluster: "aa" },
    { type: "cluster", at: 1, name: "a", id: "bb" },
    { type: "cluster", at: 1, name: "b", id: "aa" },
    log("a", 90, 90, 1),
  ).latest;
  assert.deepEqual(turtles(state).map(({ reason }) => reason), ["another cluster", "", ""]);
  assert.equal(strips(state).rows[0].instead, "in another cluster");
  assert.equal(strips(state).indexes[0], 1);
});

test("nextIndex and matchIndex are shown only while their node leads", () => {
  const progress = { type: "progress", at: 1, name: "a", peers: [] };
  assert.equal(leaderProgress(lab(progress).latest).name, "a");
  assert.equal(leaderProgress(lab(progress, role(2, "a", "follower", 9)).latest), undefined);
});

test("a graph breaks where samples are missing, and names the node that is highest now", () => {
  const sample = (at, name, fsyncMillis) => ({ type: "metrics", at, name, fsyncMillis });
  const samples = [sample(1, "a", 1), sample(1, "c", 900), sample(3000, "a", 1)];
  const state = lab(...samples, sample(60_000, "a", 2), sample(60_000, "b", 50)).latest;
  const { lines, peak, highest } = series(state, "fsyncMillis", 61_000);
  assert.deepEqual(lines[0].runs.map((run) => run.length), [2, 1]);
  assert.deepEqual([peak, highest.name], [900, "b"]);
});

test("the keys of a removed lab are forgotten", () => {
  const key = { type: "key", at: 1, revision: 2, key: "k", value: "v" };
  assert.deepEqual(lab(key, { type: "lab", at: 2, nodes: [] }).latest.changes, []);
});

test("an overwritten entry stays beside the one that replaced it", () => {
  const { latest } = lab(log("a", 1, 1, 1, 2, 2), log("a", 1, 2, 3), log("b", 1, 1, 1, 2));
  const [a, b] = strips(latest, true).rows;
  assert.deepEqual(a.cells.map(({ lost }) => lost?.term), [undefined, 2, 2, undefined]);
  assert.ok(b.cells.every(({ lost }) => !lost));
});

test("committed entries that differ are marked", () => {
  const { latest } = lab(log("a", 2, 1, 1, 2), log("b", 2, 1, 1, 3));
  const [same, different] = strips(latest).rows[0].cells;
  assert.deepEqual([same.diverged, different.diverged], [false, true]);
});

test("a candidate counts its own vote, and the delivered grants of its term", () => {
  const grant = (number, fate, term) =>
    message(3, number, fate, { kind: "vote-granted", from: "c", term });
  const votes = (...events) =>
    turtles(lab(clock(1, 0), role(2, "b", "candidate", 4), ...events).latest)[1].tally;
  assert.match(votes(grant(1, "held", 4), grant(2, "lost", 4), grant(3, "passed", 3)), /1 of 3/);
  assert.match(votes(grant(1, "held", 4), grant(1, "passed", 4)), /2 of 3/);
});

test("a new lab clears the timeline", () => {
  const journal = lab(
    { type: "moment", at: 1, topic: "election", text: "a leads" },
    { type: "lab", at: 2, nodes: [] },
    { type: "lab", at: 3, nodes: NAMES },
  );
  assert.deepEqual(journal.chronicle.moments, []);
  assert.ok(journal.chronicle.spans.every(({ from }) => from >= 3));
});

test("a replay stops after each burst of events, and not before there are logs", () => {
  const logs = [1000, 1100, 5000].map((at) => ({ ...log("a", 1, 1), at }));
  const events = [message(0, 1, "held"), ...logs];
  assert.deepEqual(replayStops(events), [1100, 5000]);
});

test("a replay leaves out a setup that the lesson reports late, but not a lab that the participant made", () => {
  const lesson = (at, settingUp) => ({ type: "lesson", at, controls: { guide: { settingUp } } });
  const stops = (reported) => replayStops([
    lesson(0, false),
    { ...log("a", 1, 1), at: 1000 },
    { type: "lab", at: 2000, nodes: [] },
    { type: "lab", at: 2300, nodes: NAMES },
    lesson(2500, false),
    { ...log("a", 1, 1), at: 3000 },
    lesson(reported, true),
    lesson(reported + 5000, false),
  ]);
  assert.deepEqual(stops(3100), [1000, 8100]);
  assert.deepEqual(stops(60_000), [1000, 3000, 65_000]);
});

test("Tab extends a word as far as all candidates agree", () => {
  assert.equal(completeLine("labctl st", ["start", "status"]), "labctl sta");
  assert.equal(completeLine("labctl sto", ["stop"]), "labctl stop ");
  assert.equal(completeLine("labctl x", []), "labctl x");
});

function pausedAfter(...events) {
  const journal = new Journal();
  journal.add([clock(0, 0), ...events], 1000);
  return journal.latest;
}

test("a reason goes to the message that had arrived, whichever was reported first", () => {
  const rejection = { type: "rejection", at: 310, from: "a", to: "b", kind: "vote", term: 3, reason: "refuses it" };
  const vote = (at, number, arrives) => message(at, number, "passed", { term: 3, arrives });
  const state = pausedAfter(vote(100, 1, 100), rejection, vote(320, 2, 300), vote(500, 3, 500));
  assert.deepEqual([...findReasons(state)], [[2, "b refuses it."]]);
});

test("each call has one request and one response, also if its node is killed", () => {
  const call = (number, response) => ({ type: "call", at: 1, name: "a", number, request: "get k", response });
  const { sent } = pausedAfter(call(1), call(1), call(2, "v"), node(2, "a", "stopped"));
  assert.deepEqual(sent.map((it) => [it.number, it.response]),
    [[1, undefined], [2, undefined], [2, "v"], [1, "connection lost"]]);
});

test("the keys from before a restore are not shown after it", () => {
  const key = (at, name) => ({ type: "key", at, revision: at, key: name, value: "v", leased: false });
  const journal = lab(key(1, "before"), { type: "keys-reset", at: 2 }, key(3, "after"));

  assert.deepEqual(journal.stateAt(3).changes.map((it) => it.key), ["after"]);
});
