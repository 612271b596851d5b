// The table of members. Run by .ci/page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { memberCells } from "../../main/resources/turtlelab/classroom/page/model/member-rows.js";
import { fold, NOTHING } from "../../main/resources/turtlelab/classroom/page/model/state.js";

const DAY = 24 * 3600 * 1000;

/** The row of t1, with ! after each warning. */
function row(figures, ...fsyncs) {
  const samples = fsyncs.map((fsyncMillis) => ({ type: "metrics", name: "t1", fsyncMillis }));
  const state = [{ type: "figures", name: "t1", ...figures }, ...samples].reduce(fold, NOTHING);
  return memberCells(state, "t1", DAY).map(({ text, isWarning }) => text + (isWarning ? "!" : "")).join(", ");
}

test("a healthy member has no warning, and keeps its latest fsync time while it is idle", () => {
  const figures = { dbBytes: 20480, dbInUseBytes: 16384, quotaBytes: 2 ** 31, alarm: "none", tls: false };
  assert.equal(row(figures, 50, 1.25, undefined), "20 kB, 16 kB, 2.1 GB, none, 1.3 ms, none");
});

test("a full database, an alarm, a slow disk and a near expiry are warnings", () => {
  const figures = { dbBytes: 4e6, dbInUseBytes: 3e5, quotaBytes: 4e6, alarm: "NOSPACE", certificateExpires: 4 * DAY };
  assert.equal(row(figures, 210), "4.0 MB!, 300 kB, 4.0 MB, NOSPACE!, 210 ms!, 3 days!");
});

test("a member that does not respond has only the date of its certificate", () => {
  assert.equal(row({ certificateExpires: 0 }, 2), "?, ?, ?, ?, ?, expired!");
});

test("a certificate that cannot be read is unknown, and so is one of a member without figures", () => {
  assert.equal(row({ tls: true }), "?, ?, ?, ?, ?, ?");
  assert.equal(memberCells(NOTHING, "t1", DAY).at(-1)?.text, "?");
});
