// The event stream, with a hand-made document and server.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { test } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";

const server = new EventEmitter();
const requests = [];
const storage = { getItem: () => null };

Object.assign(globalThis, {
  document: Object.assign(new EventTarget(), { hidden: false }),
  location: { pathname: "/", hash: "" },
  sessionStorage: storage,
  localStorage: storage,
  addEventListener() {},
  async fetch(_, request) {
    requests.push(request);
    server.emit("request");
    const frame = `id: e-${requests.length}\nevent: beat\ndata: {"now":5000}\n\n`;
    const start = (body) => {
      body.enqueue(new TextEncoder().encode(frame));
      request.signal.addEventListener("abort", () => body.error(request.signal.reason));
    };
    return { ok: true, body: new ReadableStream({ start }) };
  },
});
const { Stream } = await import("../../main/resources/turtlelab/classroom/page/stream.js");

function setHidden(hidden) {
  document.hidden = hidden;
  document.dispatchEvent(new Event("visibilitychange"));
}

test("a hidden tab has no connection, and resumes after its last event", async (context) => {
  context.after(() => setHidden(true));
  const stream = new Stream();
  void stream.follow();
  for (let turn = 0; turn < 1000 && stream.now() === 0; turn++) await nextTurn();

  setHidden(true);
  await nextTurn();
  assert.deepEqual(requests.map(({ signal }) => signal.aborted), [true]);
  assert.equal(stream.lost, undefined);

  const reconnected = once(server, "request");
  setHidden(false);
  await reconnected;
  assert.equal(requests[1].headers.get("Last-Event-ID"), "e-1");
});
