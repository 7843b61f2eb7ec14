// What an operator reads from a cluster before a membership change.

import type { MemberId } from "../../base/ids.ts";
import type { MemberInfo } from "../../member/io.ts";
import type { Simulator } from "./simulator.ts";

/** Members with unusable disks that are still in the leader's member list. */
export function refusedMembers(sim: Simulator, leader: MemberId): readonly MemberId[] {
  const listed = new Set(membersOf(sim, leader).map((member) => member.id));
  return sim.ids.filter((id) => isLost(sim, id) && listed.has(id));
}

/** Whether a member cannot run again, or must not. */
export function isLost(sim: Simulator, id: MemberId): boolean {
  const { state, wouldStartEmpty } = sim.member(id);
  return state === "refused" || (state === "stopped" && wouldStartEmpty);
}

/**
 * A careful operator restarts a wiped member only where its peers will refuse it. Otherwise it would run without
 * its votes, as etcd does, and none of Raft's invariants could be checked any more.
 */
export function mayRestart(sim: Simulator, id: MemberId): boolean {
  const { state, wouldStartEmpty } = sim.member(id);
  return state === "stopped" && !wouldStartEmpty;
}

function membersOf(sim: Simulator, id: MemberId): readonly MemberInfo[] {
  return sim.member(id).member!.machine.members.list();
}

/** Members that were added but not started, each with the member list for its start. */
export function unstartedMembers(
  sim: Simulator,
  leader: MemberId,
): readonly { readonly info: MemberInfo; readonly members: readonly MemberInfo[] }[] {
  const members = membersOf(sim, leader);
  const known = new Set(sim.ids);
  return members.filter((member) => !known.has(member.id)).map((member) => {
    const host = /:\/\/([^:/]+)/.exec(member.peerUrls[0] ?? "")?.[1] ?? "127.0.0.1";
    const name = `infra${host.split(".").at(-1)}`;
    return { info: { ...member, name, clientUrls: [`http://${host}:2379`] }, members };
  });
}

/** The running member with the newest member list; null when none runs. */
export function mostAdvanced(sim: Simulator): MemberId | null {
  const running = sim.ids.filter((id) => sim.member(id).state === "running");
  const appliedOf = (id: MemberId) => sim.member(id).member!.applied;
  return running.reduce<MemberId | null>(
    (best, id) => best === null || appliedOf(id) > appliedOf(best) ? id : best,
    null,
  );
}

/**
 * Whether a member was removed. It is enough that one running member has applied the removal; the removed
 * member itself may not have received it.
 */
export function isGone(sim: Simulator, id: MemberId): boolean {
  return sim.member(id).state === "removed" ||
    sim.ids.some((other) => sim.member(other).member?.isRemoved(id));
}

/**
 * Number of voters when all members run with the same configuration and no log holds a further change;
 * otherwise 0.
 * @param except a member that need not run.
 */
export function settledVoterCount(sim: Simulator, except: MemberId | null = null): number {
  let common: string | null = null;
  let voterCount = 0;
  for (const id of sim.ids) {
    if (id === except || isGone(sim, id)) continue;
    const { state, member } = sim.member(id);
    if (!member || state !== "running") return 0;
    const { config } = member;
    const text = JSON.stringify(config);
    if ((common ??= text) !== text) return 0;
    voterCount = config.voters.length;
    for (let index = Math.max(member.applied + 1, member.firstIndex); index <= member.lastIndex; index++) {
      if (member.entryAt(index).kind !== "normal") return 0;
    }
  }
  return voterCount;
}
