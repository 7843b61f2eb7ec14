// The invariants that the page always checks, applied to views: a live cluster breaks none under any fault,
// and a view that breaks one is detected.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { FrameInvariants } from "#core/cluster/verification/frame_invariants.ts";
import { drawHuntPlan } from "#core/cluster/verification/hunt.ts";
import {
  SHOWN_INVARIANTS,
  type ShownInvariant,
  ViewInvariants,
} from "#core/cluster/verification/view_invariants.ts";
import { putRequest } from "#core/member/kv/mod.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";

/**
 * A cluster of three, viewed every 20 ms for a second and a half, with a crash and a partition on the way.
 */
function watchedCluster(checker: ViewInvariants): Simulator {
  const plan = {
    ...drawHuntPlan(3).cluster,
    seed: 4,
    size: 3,
    link: { delayMsMin: 1, delayMsMax: 9, lossPerMille: 20, duplicatePerMille: 20 },
  };
  const sim = new Simulator(plan, [{ onTrace: ({ member, event }) => checker.takeEvent(member, event) }]);
  const watch = (ms: number) => {
    for (let i = 0; i < ms / 20; i++) {
      sim.runFor(20);
      const leader = sim.leader();
      if (leader !== null) sim.request(leader, putRequest({ key: utf8("k"), value: utf8(`${sim.nowMs}`) }));
      for (const view of sim.views()) checker.takeView(view);
    }
  };
  watch(4_000);
  const crashed = sim.leader() ?? sim.ids[0]!;
  sim.act({ kind: "crash", member: crashed });
  checker.forget(crashed);
  watch(4_000);
  sim.act({ kind: "restart", member: crashed });
  watch(1_000);
  const old = sim.leader() ?? sim.ids[0]!;
  sim.act({ kind: "partition", groups: [[old], sim.ids.filter((id) => id !== old)] });
  watch(4_000);
  sim.act({ kind: "heal" });
  watch(4_000);
  return sim;
}

Deno.test("message loss, a crash and a partition violate none of the invariants checked on views", () => {
  const checker = new ViewInvariants();

  const sim = watchedCluster(checker);

  assert.equal(checker.violation, null);
  assert(checker.checkCount > 100 && Math.max(...sim.views().map(({ commit }) => commit)) > 50);
});

/** For each invariant, the view that breaks it: the leader's view, or a follower's, changed. */
const BROKEN: Readonly<Record<ShownInvariant, (leader: MemberView, follower: MemberView) => MemberView>> = {
  oneLeaderPerTerm: (leader, follower) => ({ ...follower, role: "leader", term: leader.term }),
  logMatching: (_, follower) => ({
    ...follower,
    commit: follower.commit + 1,
    log: follower.log.map((cell) => ({ ...cell, index: cell.index + 1, label: `${cell.label}!` })),
  }),
  leaderCompleteness: (leader, follower) => ({
    ...follower,
    role: "leader",
    term: leader.term + 1,
    lastIndex: leader.commit - 1,
    log: follower.log.filter(({ index }) => index < leader.commit),
  }),
  committedNeverChanges: (_, follower) => ({
    ...follower,
    commit: follower.commit + 1,
    log: follower.log.map((cell) => ({ ...cell, term: cell.term + 7 })),
  }),
  statesAgree: (_, follower) => ({ ...follower, votedFor: null, kvHash: "another" }),
  monotone: (leader) => ({ ...leader, commit: leader.commit - 1 }),
};

Deno.test("each invariant on the page is reported with its members when a view breaks it", () => {
  const sim = watchedCluster(new ViewInvariants());
  const leader = sim.view(sim.leader()!)!;
  const follower = sim.views().find(({ id }) => id !== leader.id)!;
  for (const invariant of SHOWN_INVARIANTS) {
    const checker = new ViewInvariants();
    for (const view of sim.views()) checker.takeView(view);
    // The checker must treat the view as the member's first: only then does it check the whole log.
    if (invariant !== "monotone") checker.forget(follower.id);

    checker.takeView(BROKEN[invariant](leader, follower));

    assert.equal(checker.violation?.invariant, invariant, checker.violation?.message);
    assert(checker.violation.members.includes(invariant === "monotone" ? leader.id : follower.id));
  }
});

Deno.test("a stale leader may lack an older entry that a later leader committed, as in Figure 8", () => {
  const sim = watchedCluster(new ViewInvariants()), checker = new ViewInvariants();
  const leader = sim.view(sim.leader()!)!, other = sim.views().find(({ id }) => id !== leader.id)!;

  checker.takeView({ ...leader, role: "follower", term: leader.term + 2 });
  checker.takeView(BROKEN.leaderCompleteness(leader, other));

  assert.equal(checker.violation, null);
});

Deno.test("a lower commit index is a violation only if no restart can lie between the two frames", () => {
  const [view] = watchedCluster(new ViewInvariants()).views() as [MemberView];
  const violationAfter = (eventNumber: number) => {
    const checker = new FrameInvariants();
    for (const [number, commit] of [[1, view.commit], [eventNumber, view.commit - 1]] as const) {
      const events: ClusterFrame["events"] = [{
        number,
        atMs: 0,
        member: null,
        event: { kind: "operator", verb: "heal", names: [] },
      }];
      checker.takeFrame({
        events,
        members: [{
          id: view.id,
          name: "infra1",
          state: "running",
          why: null,
          view: { ...view, commit },
          viewAtMs: 0,
        }],
      });
    }
    return checker.violation?.invariant;
  };

  assert.deepEqual([violationAfter(2), violationAfter(600)], ["monotone", undefined]);
});
