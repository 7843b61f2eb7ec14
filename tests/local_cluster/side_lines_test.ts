// What `cluster run isolate` and `cut` say of each side.

import assert from "node:assert/strict";
import { sideLines } from "#workers/tools/local_cluster/side_lines.ts";

/**
 * @param states a letter for each of the members 1, 2, …: Leader, running, stopped, learner, far away and connected
 * (F), or far away and not connected (f).
 * @param links the cut ones, such as "12 13".
 */
function statusOf(states: string, links: string) {
  const members = [...states].map((state, at) => ({
    name: `m${at + 1}`,
    clientUrl: `http://${"fF".includes(state) ? "10.0.0.1" : "localhost"}:${at + 1}`,
    running: "LrlF".includes(state),
    isLearner: state === "l",
  }));
  const cuts = links.split(" ").filter(Boolean)
    .flatMap(([a, b]) => [{ from: `m${a}`, to: `m${b}` }, { from: `m${b}`, to: `m${a}` }]);
  return { members, cuts, delays: [], leader: members[states.indexOf("L")]?.name ?? null };
}

/** Such as "1,3 succeeds". */
function promises(...statuses): string[] {
  const text = sideLines(...statuses).map(({ text }) => text).join("\n");
  return [...text.matchAll(/(succeeds|times out|Try it)[^\n]*\n.*endpoints=(\S+)/g)]
    .map(([, outcome, endpoints]) => `${endpoints.replace(/[^,]*:/g, "")} ${outcome}`);
}

Deno.test("a side is a majority only with enough running voters", () => {
  assert.deepEqual(promises(statusOf("rrr", "")), []);
  assert.deepEqual(promises(statusOf("rrr", "12 23")), ["2 times out", "1,3 succeeds"]);
  assert.deepEqual(promises(statusOf("rrs", "12 13")), ["1 times out", "2 times out"]);
  assert.deepEqual(promises(statusOf("rrrr", "13 14 23 24")), ["1,2 times out", "3,4 times out"]);
  assert.deepEqual(promises(statusOf("rrrl", "12 13 24 34")), ["1 times out", "2,3 succeeds"]);
});

Deno.test("a stopped member joins no side", () => {
  const status = statusOf("rsrrr", "15 25 35 45 13 14");

  assert.deepEqual(promises(status), ["1 times out", "5 times out", "3,4 times out"]);
});

Deno.test("within a side, only members with a link to the leader are promised a write", () => {
  assert.deepEqual(promises(statusOf("Lrr", "12")), ["2 times out", "1,3 succeeds"]);
  assert.deepEqual(promises(statusOf("rrL", "12")), ["1,2,3 succeeds"]);
  assert.deepEqual(promises(statusOf("rrr", "12")), ["3 succeeds"]);
});

Deno.test("nothing is promised where the logs or the delays decide", () => {
  const delayed = { ...statusOf("Lrr", "13 23"), delays: [{ from: "m1", to: "m2", delayMs: 5_000 }] };

  assert.deepEqual(promises(statusOf("rrrss", "13")), ["1,2,3 Try it"]);
  assert.deepEqual(promises(delayed), ["3 times out", "1,2 Try it"]);
});

Deno.test("a member on another machine counts as it was last seen", () => {
  const after = statusOf("rff", "12 13");

  assert.deepEqual(promises(after, statusOf("rFF", "")), ["1 times out", "2,3 succeeds"]);
  assert.deepEqual(promises(after, statusOf("rFf", "")), ["1 times out", "2 times out"]);
  assert.deepEqual(promises(after, after), ["1 times out", "2,3 Try it"]);
});
