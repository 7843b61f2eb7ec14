// What a lesson's picture shows of a frame: the groups of members.

import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { linkState } from "#core/cluster/network/links.ts";
import { quorumIn } from "#core/cluster/frame/quorum.ts";
import { connectivity, drawnRole, isUp, leaderOf, splitLeaders } from "#core/cluster/frame/reading.ts";
import { bySite } from "#core/cluster/sites/sites.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { longName } from "#core/teaching/lessons/mod.ts";

export interface MemberGroup {
  /** Null in a cluster without sites, whose groups are the sides of a partition. */
  readonly site: string | null;
  readonly members: readonly HostedMember[];
  readonly state: "quorum" | "noQuorum" | "down" | "empty";
}

/** @param plannedSites sites that the step is going to add a member to. They are drawn while still empty. */
export function groupsOf(frame: ClusterFrame, plannedSites: readonly string[] = []): readonly MemberGroup[] {
  const holders = [...quorumIn(frame).holders.map((at) => frame.members[at]!), ...splitLeaders(frame)];
  const isServed = (member: HostedMember) =>
    isUp(member) && holders.some(({ id }) => linkState(frame.cuts, id, member.id) === "open");
  const group = (site: string | null, members: readonly HostedMember[]): MemberGroup => ({
    site,
    members,
    state: members.length === 0
      ? "empty"
      : members.some(isServed)
      ? "quorum"
      : members.some(isUp)
      ? "noQuorum"
      : "down",
  });
  if (frame.layout === undefined) {
    return connectivity(frame).groups.map(({ indexes }) =>
      group(null, indexes.map((at) => frame.members[at]!))
    );
  }
  const sites = bySite(frame.layout, frame.members).map(({ name, members }) => group(name, members));
  const empty = [...new Set(plannedSites)].filter((name) => !sites.some(({ site }) => site === name));
  return [...sites, ...empty.map((name) => group(name, []))];
}

/** Whether no message passes between two groups, in either direction. */
export function areApart({ cuts }: ClusterFrame, a: MemberGroup, b: MemberGroup): boolean {
  const isCut = (x: HostedMember, y: HostedMember) =>
    cuts.some(({ from, to }) => from === x.id && to === y.id);
  return a.members.length > 0 && b.members.length > 0 &&
    a.members.every((x) => b.members.every((y) => isCut(x, y) && isCut(y, x)));
}

/** The member that a lesson's `n3`, `leader` or `follower` means now. */
export function memberCalled(frame: ClusterFrame, word: string): HostedMember | undefined {
  if (word === "leader") return leaderOf(frame) ?? undefined;
  return frame.members.find((member) => member.name === longName(word) || drawnRole(member) === word);
}

/**
 * Whether a client was told that this write succeeded, and the leader of a forced cluster does not have it.
 */
export function isLost(frame: ClusterFrame, { label }: LogCell, acknowledged: ReadonlySet<string>): boolean {
  const log = leaderOf(frame)?.view?.log;
  return frame.forced !== undefined && acknowledged.has(label) &&
    log?.every((cell) => cell.label !== label) === true;
}
