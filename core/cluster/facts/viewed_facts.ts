// The facts of a cluster whose members' views are at hand, as in a frame or a simulator.

import type { MemberId } from "../../base/ids.ts";
import type { Voters } from "../../member/raft/quorum.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { ClusterFacts, MemberFacts } from "./cluster_facts.ts";

export interface ViewedMember {
  readonly id: MemberId;
  readonly state: string;
  readonly view: MemberView | null;
  readonly disk?: { readonly full: boolean } | null;
  readonly tickEveryMs?: number;
}

export type ViewedFacts = ClusterFacts & { readonly config: Voters };

export function isUp({ state, view }: ViewedMember): boolean {
  return state === "running" && view !== null;
}

export function viewedFacts(
  members: readonly ViewedMember[],
  rest: Omit<ClusterFacts, "members" | "config">,
): ViewedFacts {
  return { ...rest, members: members.map(memberFacts), config: newestConfig(members) };
}

function memberFacts(member: ViewedMember): MemberFacts {
  const { id, view, disk, tickEveryMs } = member;
  if (view === null) return { id, isUp: false };
  return {
    id,
    isUp: isUp(member),
    leads: view.role === "leader",
    term: view.term,
    config: view.config.voters.length > 0 ? view.config : undefined,
    logEnd: { index: view.lastIndex, term: view.log.at(-1)?.term ?? null },
    hasFullDisk: disk?.full,
    tickMs: tickEveryMs,
  };
}

/**
 * The newest applied configuration of a running member or, when none is running, of a stopped one. Before any member
 * has a configuration, all members vote.
 */
export function newestConfig(members: readonly ViewedMember[]): Voters {
  const configured = members.filter(({ view }) => view !== null && view.config.voters.length > 0);
  const views = (configured.some(isUp) ? configured.filter(isUp) : configured).map(({ view }) => view!);
  // Under the paper's rules, entries that are not applied count, too.
  const [newest] = views.sort((a, b) => b.applied - a.applied || b.lastIndex - a.lastIndex);
  return newest?.config ?? { voters: members.map(({ id }) => id), votersOutgoing: [] };
}
