// With a Raft rule removed, the model checker finds the shortest path to a violation.

import assert from "node:assert/strict";
import { explore } from "#core/cluster/verification/model_checker/mod.ts";
import { BROKEN_MODELS, OBSERVABLE } from "#workers/tools/simulator/model_bounds.ts";

for (const [key, { bounds, invariant }] of BROKEN_MODELS) {
  Deno.test(`the model checker detects that the rule is missing: "${key}"`, () => {
    const { finding } = explore(bounds, { watched: OBSERVABLE });

    assert.equal(finding?.invariant, invariant);
  });
}

Deno.test("detects a vote or acknowledgement that is sent before it is durable", () => {
  for (const key of ["voteOnDiskFirst", "onDiskBeforeAcknowledged"] as const) {
    const { finding } = explore(BROKEN_MODELS.get(key)!.bounds, {
      watched: new Set(["durableBeforeAnswer"]),
    });

    assert.equal(finding?.invariant, "durableBeforeAnswer");
  }
});

Deno.test("a counterexample lists the shortest way to two leaders of a term, with the same member names throughout", () => {
  const { finding } = explore(BROKEN_MODELS.get("oneVotePerTerm")!.bounds);

  assert.deepEqual(finding?.actions, [
    "A campaigns",
    "B campaigns",
    "C receives from A: vote in term 1, log ends at 0/0",
    "A receives from B: vote in term 1, log ends at 0/0",
    "A receives from C: voteReply of term 1",
    "B receives from A: voteReply of term 1",
  ]);
});
