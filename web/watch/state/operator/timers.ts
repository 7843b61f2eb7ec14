// The commands that remove chance from the next election.

import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { isUp, leaderOf, tickMsOf, timingOf } from "#core/cluster/frame/reading.ts";

/**
 * Equal timeouts tie only if the members also tick together. So does the leader: its heartbeats then arrive between
 * two ticks, and not around one.
 */
export function alignedTimers(frame: ClusterFrame): readonly ClusterCommand[] {
  const { electionTicks, tickMs } = timingOf(frame);
  const timeoutMs = Math.round(1.5 * electionTicks) * tickMs;
  const [followers, leader] = [followersIn(frame), leaderOf(frame)];
  const members = leader && followers.length > 0 ? [...followers, leader] : followers;
  return members.map((member) => {
    const deadlineTicks = Math.max(1, Math.round(timeoutMs / tickMsOf(frame, member)));
    return { kind: "pin", member: member.id, deadlineTicks, gesture: "align", alignsTicks: true };
  });
}

export function spreadTimers(frame: ClusterFrame): readonly ClusterCommand[] {
  const { electionTicks } = timingOf(frame);
  const followers = followersIn(frame);
  // A leader's heartbeats reset every timer at once. Without one, each timer is at a different point.
  const hasLeader = leaderOf(frame) !== null;
  return followers.map(({ id, view }, place) => {
    const timeoutTicks = electionTicks +
      Math.round((place * (electionTicks - 1)) / Math.max(followers.length - 1, 1));
    const deadlineTicks = timeoutTicks + (hasLeader ? 0 : view!.timer.elapsedTicks);
    return { kind: "pin", member: id, deadlineTicks, gesture: "spread" };
  });
}

function followersIn({ members }: ClusterFrame): readonly HostedMember[] {
  return members.filter((member) => isUp(member) && member.view!.role === "follower");
}
