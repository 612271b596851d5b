import assert from "node:assert/strict";
import { test } from "node:test";
import { describeMissingInput } from "../../main/resources/turtlelab/classroom/page/model/typing.js";

test("Enter runs a complete command", () => {
  for (const text of [
    "etcdctl put txn 1",
    "etcdctl put a b\\\\",
    "etcdctl user add bob:secret",
    "etcdctl user add bob --no-password",
    "etcdctl user add bob\nsecret\nsecret",
    "printf 'x' | etcdctl txn",
    "etcdctl txn -i\n\nput a 1\n\n",
    "etcdctl txn <<EOF\n\nput a 1\nEOF",
  ]) {
    assert.equal(describeMissingInput(text), "", text);
  }
});

test("Enter asks for what a terminal would ask for", () => {
  assert.match(describeMissingInput("etcdctl put a \\"), /continues/);
  assert.match(describeMissingInput("etcdctl --endpoints a:1 txn -i"), /comparisons/);
  assert.match(describeMissingInput("etcdctl txn\n\nput a 1\n"), /failure/);
  assert.match(describeMissingInput("etcdctl user add bob\nsecret"), /again/);
  assert.match(describeMissingInput("etcdctl txn <<'END'\nput a 1"), /END/);
});
