// All settings of a simulated cluster, as numbers. Most of them follow from the ClusterPlan that a user
// chooses.

import type { LinkSettings } from "../network/links.ts";
import { type ClusterLimits, type ClusterPlan, linkDelaysOf, type RulesName, timingOfPlan } from "../plan.ts";
import { sitesOfPlan } from "../sites/sites.ts";
import {
  ETCD_RULES,
  LITERAL_RULES,
  PAPER_RULES,
  type Rules,
  TEACHING_TIMING,
  TEXTBOOK_RULES,
  type Timing,
} from "../../member/options.ts";
import type { RaftRules } from "../../member/raft/rules.ts";

/** A plan with defaults filled in for its limits. */
export interface SimSettings extends
  Pick<
    ClusterPlan,
    "seed" | "size" | "behaviour" | "literal" | "broken" | "learner" | "addresses" | "layout" | "nonVoters"
  >,
  Pick<
    ClusterLimits,
    "appendBytesMax" | "quotaBytes" | "catchUpBytes" | "startDefragBytesMin" | "releaseMinor"
  >,
  Required<
    Pick<
      ClusterLimits,
      | "diskDelayMsMin"
      | "diskDelayMsMax"
      | "clockDriftPerMille"
      | "snapshotCount"
      | "catchUpEntries"
      | "segmentBytesMax"
    >
  > {
  readonly timing: Timing;
  readonly rules: Rules;
  readonly link: LinkSettings;
  /** Per-member rules that are not part of the plan. In the game, a player's answers decide them. */
  readonly rulesOf?: (name: string) => RaftRules;
}

const RULES: Readonly<Record<RulesName, Rules>> = {
  etcd: ETCD_RULES,
  textbook: TEXTBOOK_RULES,
  paper: PAPER_RULES,
};

export function rulesNameOf({ preVote, checkQuorum, emptyFirstEntry = true }: Rules): RulesName {
  if (!emptyFirstEntry) return "paper";
  return preVote && checkQuorum ? "etcd" : "textbook";
}

type BehaviourSettings = Pick<SimSettings, "behaviour" | "rules" | "learner">;

/** The paper's rules and students' code are about Raft alone, so they have behaviour 1 whatever the plan names. */
export function behaviourOf({ behaviour = 1, rules, learner }: BehaviourSettings): number {
  return rules.emptyFirstEntry === false || learner !== undefined ? 1 : behaviour;
}

export function imitatesEtcd(plan: BehaviourSettings): boolean {
  return behaviourOf(plan) > 1;
}

/** The simulator's settings for a plan: the same clocks, links and limits as a live cluster in a tab has. */
export function settingsOf(
  { size, profile, rules, seed, limits = {}, literal, broken, learner, addresses, ...more }: ClusterPlan,
): SimSettings {
  const isTeaching = profile === "teaching";
  return {
    seed,
    size,
    timing: timingOfPlan({ profile, limits }),
    rules: RULES[rules],
    ...(literal !== undefined && rules === "paper" && { literal, rules: LITERAL_RULES }),
    link: {
      ...linkDelaysOf({ profile, limits }),
      lossPerMille: limits.lossPerMille ?? 0,
      duplicatePerMille: limits.duplicatePerMille ?? 0,
      ...(limits.bytesPerSecond !== undefined && { bytesPerSecond: limits.bytesPerSecond }),
    },
    diskDelayMsMin: limits.diskDelayMsMin ?? 1,
    diskDelayMsMax: limits.diskDelayMsMax ?? (isTeaching ? 3 : 2),
    clockDriftPerMille: limits.clockDriftPerMille ?? 0,
    snapshotCount: limits.snapshotCount ?? 1_000,
    catchUpEntries: limits.catchUpEntries ?? 500,
    segmentBytesMax: limits.segmentBytesMax ?? 1024 * 1024,
    ...(limits.appendBytesMax === undefined ? {} : { appendBytesMax: limits.appendBytesMax }),
    ...(limits.catchUpBytes !== undefined && { catchUpBytes: limits.catchUpBytes }),
    ...(limits.startDefragBytesMin !== undefined && { startDefragBytesMin: limits.startDefragBytesMin }),
    ...(limits.releaseMinor !== undefined && { releaseMinor: limits.releaseMinor }),
    ...(limits.quotaBytes !== undefined && { quotaBytes: limits.quotaBytes }),
    ...(broken === undefined ? {} : { broken }),
    ...(learner === undefined ? {} : { learner }),
    ...(addresses === undefined ? {} : { addresses }),
    ...(more.behaviour && { behaviour: more.behaviour }),
    ...sitesOfPlan(more),
  };
}

/** The plan for these settings: a run of it has the same clocks, delays, seed and limits. */
export function planOf(plan: SimSettings): ClusterPlan {
  const { link, timing, clockDriftPerMille, segmentBytesMax, appendBytesMax, broken, learner, addresses } =
    plan;
  const profile = timing.tickMs === TEACHING_TIMING.tickMs ? "teaching" : "etcd";
  const usual = settingsOf({ size: plan.size, profile, rules: "etcd", seed: plan.seed });
  return {
    size: plan.size,
    profile,
    rules: rulesNameOf(plan.rules),
    seed: plan.seed,
    limits: {
      snapshotCount: plan.snapshotCount,
      catchUpEntries: plan.catchUpEntries,
      delayMsMin: link.delayMsMin,
      delayMsMax: link.delayMsMax,
      diskDelayMsMin: plan.diskDelayMsMin,
      diskDelayMsMax: plan.diskDelayMsMax,
      ...(link.duplicatePerMille > 0 && { duplicatePerMille: link.duplicatePerMille }),
      ...(link.lossPerMille > 0 && { lossPerMille: link.lossPerMille }),
      ...(link.bytesPerSecond !== undefined && { bytesPerSecond: link.bytesPerSecond }),
      ...(clockDriftPerMille > 0 && { clockDriftPerMille }),
      ...(timing.electionTicks !== usual.timing.electionTicks && { electionTicks: timing.electionTicks }),
      ...(segmentBytesMax !== usual.segmentBytesMax && { segmentBytesMax }),
      ...(appendBytesMax !== undefined && { appendBytesMax }),
      ...(plan.catchUpBytes !== undefined && { catchUpBytes: plan.catchUpBytes }),
      ...(plan.startDefragBytesMin !== undefined && { startDefragBytesMin: plan.startDefragBytesMin }),
      ...(plan.releaseMinor !== undefined && { releaseMinor: plan.releaseMinor }),
      ...(plan.quotaBytes !== undefined && { quotaBytes: plan.quotaBytes }),
    },
    ...(plan.literal !== undefined && { literal: plan.literal }),
    ...(broken !== undefined && { broken }),
    ...(learner !== undefined && { learner }),
    ...(addresses !== undefined && { addresses }),
    ...(plan.behaviour && { behaviour: plan.behaviour }),
    ...sitesOfPlan(plan),
  };
}
