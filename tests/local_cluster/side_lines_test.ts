// What `cluster run isolate` says of each side.

import assert from "node:assert/strict";
import { sideLines } from "#workers/tools/local_cluster/side_lines.ts";

/** @param states a letter for each member: running, stopped, learner, or far away and not connected. */
function outcomes(states: string, isolated: readonly number[]): string[] {
  const members = [...states].map((state, at) => ({
    name: `m${at}`,
    clientUrl: `http://${state === "f" ? "10.0.0.1" : "localhost"}:${at + 1}`,
    running: "rl".includes(state),
    isLearner: state === "l",
  }));
  const cuts = members.flatMap((a, i) =>
    members.flatMap((b, j) =>
      isolated.includes(i) === isolated.includes(j) ? [] : [{ from: a.name, to: b.name }]
    )
  );
  return sideLines({ members, cuts, leader: null }).flatMap(({ text }) =>
    /endpoints=(.*)/.exec(text)?.[1] ?? []
  )
    .map((line) => line.replace(/localhost:|10\.0\.0\.1:|put hello /g, ""));
}

Deno.test("a side is a majority only with enough voters that may be up", () => {
  assert.deepEqual(outcomes("rrr", []), []);
  assert.deepEqual(outcomes("rrr", [1]), ["2 minority", "1,3 majority"]);
  assert.deepEqual(outcomes("rrs", [0]), ["1 minority", "2 minority"]);
  assert.deepEqual(outcomes("rff", [0]), ["1 minority", "2,3 majority"]);
  assert.deepEqual(outcomes("rrrr", [0, 1]), ["1,2 minority", "3,4 minority"]);
  assert.deepEqual(outcomes("rrrl", [0, 3]), ["1 minority", "2,3 majority"]);
});
