// A failing run must still end with its original failure after it was shrunk.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { runPlan } from "#core/cluster/verification/gallery.ts";
import { drawHuntPlan } from "#core/cluster/verification/hunt.ts";
import { shrink } from "#core/cluster/verification/shrink.ts";
import type { OperatorAction, TimedAction } from "#core/cluster/actions/actions.ts";
import { initialMembers } from "#core/cluster/identity.ts";

Deno.test("a shrunk run fails the same assertion, with the same or other numbers in its message", () => {
  const plan = {
    ...drawHuntPlan(1),
    stormMs: 300,
    workload: { ...drawHuntPlan(1).workload, clientCount: 0 },
  };
  const unknownId = "00000000000000aa" as MemberId;
  const script: readonly TimedAction<OperatorAction>[] = [
    { atMs: 100, action: { kind: "crash", member: initialMembers(1)[0]!.id } },
    { atMs: 200, action: { kind: "crash", member: unknownId } },
  ];
  const found = runPlan(plan, script);
  const failure = { ...found.failure!, message: "no member 00000000000000bb" };

  const sameFailure = shrink(plan, { ...found, actions: script, failure }, 20);
  const otherFailure = shrink(plan, {
    ...found,
    actions: script,
    failure: { ...failure, message: "entry 7 leaves a gap" },
  }, 20);

  assert.equal(found.failure!.message, `no member ${unknownId}`);
  assert.equal(sameFailure.actions.length, 1);
  assert.equal(otherFailure.actions.length, 2);
});
