import assert from "node:assert/strict";
import { leaderProblem } from "#core/cluster/frame/reading.ts";
import { unknownView } from "#core/cluster/frame/unknown_view.ts";

// A member's label and the frame are updated separately, so the page can briefly combine an old role with a
// new frame.
Deno.test("no leader problem is reported for a member that has become a follower since the previous frame", () => {
  const view = unknownView({ id: "a", name: "infra1", voters: ["a"] });
  const follower = { id: "a", name: "infra1", state: "running", view };
  const before = { ...follower, view: { ...view, role: "leader" } };

  assert.equal(leaderProblem({ members: [follower], cuts: [] }, before), null);
});
