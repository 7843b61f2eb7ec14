// The third stage of "Will it start?": predicts what the members do when they all start on empty disks. Each one
// serves, waits for a quorum, or exits.

import { majorityOf } from "#core/member/raft/quorum.ts";
import { attempt, CannotTell, type Doubt, doubt } from "../cannot_tell.ts";
import { isCertain } from "../certainty.ts";
import { failsRegardlessOfPeers, type Fault, withoutLogLine } from "../fault.ts";
import type { JudgedMember } from "../member/judge_member.ts";
import { advertisedUrls, isJoining, type Member, usesDiscovery } from "../member/member.ts";
import { type Assumption, assumptionsOf } from "./assumptions.ts";
import { bootstrap, type Cluster, hasQuorum, noClusterFault } from "./bootstrap.ts";
import { certainDisagreement, disagreement, unreachability } from "./disagreements.ts";
import { type ClusterContext, withDiscoveredLists } from "./discovery.ts";
import { isInProcessList, machinesOf, requireLayout } from "./machines.ts";
import { ownAddressDoubt } from "./own_addresses.ts";
import { partitionsOf } from "./partitions.ts";
import { earlyExits } from "./ports.ts";

export type Outcome =
  /** All members serve as one cluster. */
  | "forms"
  /** One cluster serves, without some of the members. */
  | "partly"
  /** Several clusters serve apart. */
  | "split"
  /** No member serves. */
  | "none"
  | "unknown";

export interface ClusterVerdict {
  readonly outcome: Outcome;
  /** Set exactly if the outcome is unknown. */
  readonly doubt: Doubt | null;
  /** One for each member; none if a doubt leaves them open. Beside a doubt, only the faults are certain. */
  readonly fates: readonly Fate[];
  /** The names of the members that are listed, but not pasted. */
  readonly missing: readonly string[];
  readonly assumptions: readonly Assumption[];
}

export interface Fate {
  readonly state: "serves" | "waits" | "exits";
  /** Why it exits or stays apart. For a member that serves, it may be only a warning. */
  readonly fault: Fault | null;
  /** Null if it exits. */
  readonly cluster: Cluster | null;
}

export interface CheckedMember extends JudgedMember {
  /** Whether it serves, waits or exits. Null if a doubt leaves that open. */
  readonly fate: Fate | null;
  /** The fault to show, out of those that it has alone and in the cluster. */
  readonly fault: Fault | null;
  /** The doubt to show. */
  readonly doubt: Doubt | null;
}

export function noVerdict(why: Doubt): ClusterVerdict {
  return { outcome: "unknown", doubt: why, fates: [], missing: [], assumptions: [] };
}

/** @param members whose own doubts are all incidental. */
export function judgeCluster(members: readonly JudgedMember[], context: ClusterContext): ClusterVerdict {
  const verdict = attempt(() => judge(withDiscoveredLists(members, context), context));
  return verdict instanceof CannotTell ? noVerdict(verdict.doubt) : verdict;
}

/** For each member, the faults that need no verdict on the cluster, earliest first. A doubt may still change them. */
export function faultsWithoutVerdict(members: readonly JudgedMember[], context: ClusterContext): Fault[][] {
  const { added } = context.surroundings;
  const machines = machinesOf(members, context.hosts);
  const isLaidOut = !(attempt(() => requireLayout(members, machines, context)) instanceof CannotTell);
  const { exits } = earlyExits(members, machines);
  const started = members.filter((one) => !exits.has(one));
  const callers = started.filter(({ doubts }) => isCertain({ kind: "noRoute", flag: "network" }, doubts));
  const founders = started.filter((one) => !isJoining(one));
  const hasNoCluster = added.length === 0 && !members.some(usesDiscovery) &&
    missingFrom(members, members).length === 0 &&
    founders.every(({ entries }) => founders.length < majorityOf(entries.size));
  return members.map((member) => {
    const early = isLaidOut ? exits.get(member) : undefined;
    const earlyExits = early ? [early] : [];
    const ownExits = member.doubts.length > 0 ? earlyExits.map(withoutLogLine) : earlyExits;
    if (member.exit !== null) return ownExits;
    return [
      ...ownExits,
      hasNoCluster && isJoining(member)
        ? { ...noClusterFault(member, ""), inputs: /^initial-cluster$/ }
        : null,
      certainDisagreement(member, { members, added, hosts: context.hosts }),
      isLaidOut ? attempt(() => unreachability(member, callers, machines)) : null,
    ].flatMap((found) => found instanceof CannotTell ? [] : found ?? []);
  });
}

function judge(members: readonly JudgedMember[], context: ClusterContext): ClusterVerdict {
  const { added, mentionsAddition } = context.surroundings;
  const machines = machinesOf(members, context.hosts);
  requireLayout(members, machines, context);

  const { exits, unclear } = earlyExits(members, machines);
  if (unclear[0]) throw unclear[0];
  const started = members.filter((member) => !exits.has(member));
  const missing = missingFrom(members, started);
  const partitions = partitionsOf(started, machines);
  const formed = bootstrap({
    running: started,
    partitions,
    added,
    mentionsAddition,
    isIncomplete: missing.length > 0,
  });
  const running = formed.clusters.flatMap((cluster) => cluster.running);
  const fates = members.map((member): Fate => {
    const cluster = formed.clusters.find((one) => one.running.includes(member)) ?? null;
    if (!cluster) return { state: "exits", fault: formed.exits.get(member) ?? exits.get(member)!, cluster };
    const fault = disagreement(member, { members, added, hosts: context.hosts }) ??
      unreachability(member, running, machines);
    return { state: hasQuorum(cluster) ? "serves" : "waits", fault, cluster };
  });

  const outcome = outcomeOf(fates);
  const assumptions = assumptionsOf(members, machines);
  const verdict = { outcome, doubt: null, fates, missing, assumptions };
  const addressDoubt = started.length > 0 ? ownAddressDoubt(members, context) : null;
  if (addressDoubt !== null) return { ...verdict, outcome: "unknown", doubt: addressDoubt };
  if (missing.length === 0) {
    // A failure without a fault means a join to a running cluster, and the paste does not show its state.
    const isExplained = outcome === "forms" || fates.some(({ fault }) => fault !== null);
    return isExplained
      ? verdict
      : noVerdict(doubt("join", "", added.at(-1)?.at ?? members[0]!.launch.span.from));
  }
  if (holdsWithoutMissing(verdict, members)) return { ...verdict, assumptions: [...assumptions, "absent"] };
  return { ...verdict, outcome: "unknown", doubt: doubt("missing") };
}

/** The names in `initial-cluster` that match no pasted member, by name or by URL. */
function missingFrom(members: readonly Member[], started: readonly Member[]): string[] {
  const names = new Set(members.map(({ name }) => name.trim()));
  const urls = new Set(members.flatMap(advertisedUrls));
  const listed = started.flatMap(({ entries }) => [...entries]);
  const absent = listed.filter(([name, peerUrls]) =>
    !names.has(name.trim()) && !peerUrls.some((url) => urls.has(url))
  );
  return [...new Set(absent.map(([name]) => name.trim()))];
}

function outcomeOf(fates: readonly Fate[]): Outcome {
  const serving = fates.filter(({ state }) => state === "serves");
  if (serving.length === 0) return "none";
  if (new Set(serving.map(({ cluster }) => cluster)).size > 1) return "split";
  return serving.length === fates.length ? "forms" : "partly";
}

/**
 * Whether the verdict stands although some listed members are not pasted. A success stands only for a Procfile or a
 * Compose file, which shows that the others do not run. A failure stands if it does not depend on them.
 */
function holdsWithoutMissing({ outcome, fates }: ClusterVerdict, members: readonly Member[]): boolean {
  if (outcome === "forms") return members.every(isInProcessList);
  return fates.some(({ fault }) => fault && failsRegardlessOfPeers(fault));
}
