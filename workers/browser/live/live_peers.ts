// What an etcd process learns from its peers outside Raft, judged by the live members' reports. The simulator
// does the same in core/cluster/sim/sim_peers.ts.

import type { Reason } from "#core/base/reason.ts";
import { NEVER_RAN, refusalOfEmptyDisk } from "#core/cluster/network/empty_disk.ts";
import { type LinkCut, linkState } from "#core/cluster/network/links.ts";
import type { MemberHandle } from "./member_handle.ts";
import type { MemberView } from "#core/member/view/view.ts";

export function refusalOfStart(
  { member, why }: MemberHandle,
  all: readonly MemberHandle[],
  cuts: readonly LinkCut[],
): Reason | null {
  if (!member.wiped && !NEVER_RAN.includes(why?.kind ?? "")) return null;
  const running = all.map((peer) => peer.snapshot()).filter(({ state }) =>
    state === "running" || state === "starting"
  );
  // A report can lag behind the response to `member add`, so a leader's list may still lack the new member.
  const lags = ({ role, members }: MemberView) =>
    role === "leader" && why?.kind === "notStarted" && !members.some(({ id }) => id === member.info.id);
  return refusalOfEmptyDisk(member.info.id, member.bootstrap, {
    running: running.map(({ id, name, view }) =>
      view === null
        ? { id, name, leader: null, applied: 0, members: [] }
        : lags(view)
        ? { ...view, members: member.bootstrap.members }
        : view
    ),
    areLinked: (a, b) => linkState(cuts, a, b) === "open",
    restartedEmpty: all.filter(({ member }) => member.wiped || member.restartedEmpty).map(({ info }) =>
      info.id
    ),
  });
}

/** Whether the member has missed its own removal, and reaches a peer that answers "410 Gone". */
export function isToldOfRemoval(
  { member, state, view }: MemberHandle,
  all: readonly MemberHandle[],
  cuts: readonly LinkCut[],
): boolean {
  if (!member.removed || state !== "running" || view === null || view.removed.includes(view.id)) return false;
  const hearsLeader = view.leader !== null && view.timer.elapsedTicks < view.timer.electionTicks;
  return !hearsLeader &&
    all.some((peer) =>
      peer.state === "running" && peer.view?.removed.includes(view.id) &&
      linkState(cuts, view.id, peer.info.id) === "open"
    );
}
