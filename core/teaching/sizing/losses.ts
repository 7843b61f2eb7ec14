// What a placement can lose, and what each loss does to writes. Learners never count towards a quorum.

import { placedMembers, type Placement, sitePairs, voterCountOf } from "../../cluster/sites/placement.ts";
import { majorityOf } from "../../member/raft/quorum.ts";

/** Everything in a loss fails at the same moment. Sites are given by index. */
export type Loss =
  | { readonly kind: "none" | "member" | "two-members" }
  | { readonly kind: "site" | "site+member"; readonly site: number }
  | { readonly kind: "link"; readonly link: Link };

export type Link = readonly [number, number];

/** One way for a loss to happen. */
export interface Outage {
  /** Indexes into `placedMembers`. */
  readonly down: readonly number[];
  readonly cut: Link | null;
}

/** What a cluster can be asked to survive, in the order in which it is worth surviving. */
export const GOALS = [
  { kind: "member", site: false, members: 1 },
  { kind: "site", site: true, members: 0 },
  { kind: "two-members", site: false, members: 2 },
  { kind: "site+member", site: true, members: 1 },
] as const;
export type Goal = (typeof GOALS)[number]["kind"];

export function lossesOf(siteCount: number): Loss[] {
  const sites = Array.from({ length: siteCount }, (_, site) => site);
  return [
    { kind: "none" },
    { kind: "member" },
    { kind: "two-members" },
    ...sites.map((site): Loss => ({ kind: "site", site })),
    ...sitePairs(siteCount).map((link): Loss => ({ kind: "link", link })),
    ...sites.map((site): Loss => ({ kind: "site+member", site })),
  ];
}

/** "none", "site:A", "link:A-B": the name of a loss in JSON and in addresses. */
export function lossName(loss: Loss, nameOf: (site: number) => string): string {
  if ("site" in loss) return `${loss.kind}:${nameOf(loss.site)}`;
  return "link" in loss ? `link:${loss.link.map((site) => nameOf(site)).join("-")}` : loss.kind;
}

/** Every way for this loss to happen, except those that only swap members of one site. */
export function outagesOf(placement: Placement, loss: Loss): Outage[] {
  const down = placedMembers(placement).flatMap(({ site }, i) =>
    "site" in loss && site === loss.site ? [i] : []
  );
  const count = loss.kind === "two-members"
    ? 2
    : loss.kind === "member" || loss.kind === "site+member"
    ? 1
    : 0;
  return withMoreDown(placement, { down, cut: "link" in loss ? loss.link : null }, count);
}

/**
 * Every way for `count` more members to fail. Losing a voter is worse, so learners fail only once no voter is
 * left.
 */
export function withMoreDown(placement: Placement, outage: Outage, count: number): Outage[] {
  if (count === 0) return [outage];
  const running = placedMembers(placement).map((member, index) => ({ ...member, index }))
    .filter(({ index }) => !outage.down.includes(index));
  const choose = (pool: typeof running, needed: number): number[][] => {
    if (needed === 0) return [[]];
    return pool.flatMap(({ site, index }, i) =>
      pool[i - 1]?.site === site ? [] : choose(pool.slice(i + 1), needed - 1).map((rest) => [index, ...rest])
    );
  };
  const voters = running.filter(({ isLearner }) => !isLearner);
  const choices = voters.length >= count ? choose(voters, count) : [
    [...voters, ...running.filter(({ isLearner }) => isLearner)].slice(0, count).map(({ index }) => index),
  ];
  return choices.map((more) => ({ ...outage, down: [...outage.down, ...more] }));
}

/**
 * An index into `placedMembers`. Outages take a site's first voter first, so as the leader it is hit hardest.
 */
export function firstVoterIn(placement: Placement, site: number): number {
  return placedMembers(placement).findIndex((member) => member.site === site);
}

/** By site. */
export function runningVoters(placement: Placement, { down }: Outage): number[] {
  let end = 0;
  return placement.sites.map(({ voters, learners }) => {
    const first = end;
    end += voters + learners;
    return voters - down.filter((index) => index >= first && index < first + voters).length;
  });
}

export const quorumOf = (placement: Placement): number => majorityOf(voterCountOf(placement));

export function reaches({ cut }: Outage, from: number, to: number): boolean {
  return from === to || !cut?.includes(from) || !cut.includes(to);
}

/**
 * Whether a quorum of running voters all reach one another. One member that reaches a quorum is not enough:
 * its log may be too far behind to win an election.
 */
export function writesContinue(placement: Placement, outage: Outage): boolean {
  return furtherFailuresTolerated(placement, outage) !== null;
}

/**
 * The largest k such that writes continue whichever k further voters fail; null if they have stopped already.
 */
export function furtherFailuresTolerated(placement: Placement, outage: Outage): number | null {
  const running = runningVoters(placement, outage);
  const quorum = quorumOf(placement);
  const ends = outage.cut?.map((site) => running[site]!) ?? [0, 0];
  // A cut link leaves two groups that overlap in the other sites. A failure there weakens both groups at
  // once, and once those sites are gone, each group needs failures of its own.
  const shared = running.reduce((sum, count) => sum + count) - ends[0]! - ends[1]!;
  const needed = ends.map((count) => Math.max(0, shared + count - quorum + 1));
  const inShared = Math.min(shared, Math.max(...needed));
  const fatalCount = needed.reduce((sum, count) => sum + Math.max(0, count - inShared), inShared);
  return fatalCount === 0 ? null : fatalCount - 1;
}

/**
 * The round trip from a leader in `site` to the last voter that its quorum needs, without disk time or load.
 * Null if no leader there can commit.
 */
export function commitLatencyMs(placement: Placement, outage: Outage, site: number): number | null {
  const running = runningVoters(placement, outage);
  if (running[site] === 0) return null;
  const followers = running.flatMap((count, to) =>
    reaches(outage, site, to)
      ? new Array<number>(to === site ? count - 1 : count).fill(placement.roundTripsMs[site]![to]!)
      : []
  );
  return [0, ...followers.sort((a, b) => a - b)][quorumOf(placement) - 1] ?? null;
}

/**
 * The voters that are left in the worst case, after the largest site (if `site`) and some more members have
 * failed.
 */
export function votersLeft(
  votersBySite: readonly number[],
  lost: { readonly site: boolean; readonly members: number },
): number {
  const total = votersBySite.reduce((sum, count) => sum + count, 0);
  return Math.max(0, total - (lost.site ? Math.max(...votersBySite) : 0) - lost.members);
}

export function votersLeftAfter(votersBySite: readonly number[], goal: Goal): number {
  return votersLeft(votersBySite, GOALS.find(({ kind }) => kind === goal)!);
}

export function survives(votersBySite: readonly number[], goal: Goal): boolean {
  const total = votersBySite.reduce((sum, count) => sum + count, 0);
  return votersLeftAfter(votersBySite, goal) >= majorityOf(total);
}
