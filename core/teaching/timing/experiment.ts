// An experiment of a hundred crashes: all that its results depend on, and the cluster that its trials build.

import { placementIn } from "../../cluster/actions/site_commands.ts";
import { changeInTicks, type TimingInMs, timingInMs } from "../../cluster/actions/timing_changes.ts";
import type { BrokenRuleKey } from "../../cluster/broken_rules.ts";
import type { ClusterFrame } from "../../cluster/frame/frame.ts";
import { isVoter } from "../../cluster/frame/quorum.ts";
import { currentMembers } from "../../cluster/frame/reading.ts";
import { type ClusterPlan, type ProfileName, type RulesName, TIMING } from "../../cluster/plan.ts";
import { settingsOf, type SimSettings } from "../../cluster/sim/sim_settings.ts";
import { type Placement, voterCountOf } from "../../cluster/sites/placement.ts";
import { placedPlan } from "../../cluster/sites/sites.ts";
import { type ClusterTiming, differenceFrom, plannedTiming } from "../../cluster/timing.ts";

export const CRASH_COUNT = 100;

export interface Experiment extends TimingInMs {
  readonly placement: Placement;
  /** "literal": the paper's rules, followed to the letter. */
  readonly rules: RulesName | "literal";
  readonly broken: BrokenRuleKey | null;
  readonly profile: ProfileName;
  readonly behaviour: number;
  /** The seed of the first crash. Each further crash has the next one. */
  readonly seed: number;
}

const REPLACED_PARTS = ["disks", "clocks", "links"] as const;
export type ReplacedPart = (typeof REPLACED_PARTS)[number];

export interface TrialCluster {
  readonly plan: ClusterPlan;
  readonly change: Partial<ClusterTiming>;
}

/** The experiment on a cluster like this one: with its present members and timing, but without its faults. */
export function experimentOn(frame: ClusterFrame): Experiment {
  const { profile, rules, literal, broken = null, behaviour = 1 } = frame.plan;
  const members = currentMembers(frame).map((member) => ({
    name: member.name,
    isVoter: isVoter(frame, member),
  }));
  return {
    ...timingInMs(frame.timing, TIMING[profile].tickMs),
    placement: placementIn(frame.layout, members),
    rules: literal && rules === "paper" ? "literal" : rules,
    broken,
    profile,
    behaviour,
    seed: 1,
  };
}

/** The parts of this cluster that a trial replaces with its preset's, because no experiment can describe them. */
export function replacedParts(frame: ClusterFrame): readonly ReplacedPart[] {
  const own = settingsOf(frame.plan);
  const trial = settingsOf(trialClusterOf(experimentOn(frame)).plan);
  const jitterMsOf = ({ link }: SimSettings) => link.delayMsMax - link.delayMsMin;
  const differs = {
    disks: own.diskDelayMsMin !== trial.diskDelayMsMin || own.diskDelayMsMax !== trial.diskDelayMsMax,
    clocks: own.clockDriftPerMille > 0,
    links: jitterMsOf(own) !== jitterMsOf(trial) || own.link.duplicatePerMille > 0 ||
      own.link.bytesPerSecond !== undefined,
  };
  return REPLACED_PARTS.filter((part) => differs[part]);
}

export function hasSites({ placement }: Pick<Experiment, "placement">): boolean {
  return placement.sites.length > 1;
}

export function trialClusterOf(experiment: Experiment): TrialCluster {
  const { placement, rules, broken, profile, behaviour, seed } = experiment;
  const { nonVoters, ...placed } = placedPlan(placement);
  const plan: ClusterPlan = {
    ...placed,
    ...(rules === "literal"
      ? { rules: "paper", literal: { voterCount: voterCountOf(placement) } }
      : { rules, ...(nonVoters && { nonVoters }) }),
    ...(broken !== null && { broken }),
    ...(behaviour > 1 && { behaviour }),
    profile,
    seed,
  };
  const timing = changeInTicks(experiment, TIMING[profile].tickMs);
  // Sites have round trips of their own.
  const { roundTripMs: _roundTripMs, ...withoutRoundTrip } = timing;
  const change = differenceFrom(plannedTiming(plan), hasSites(experiment) ? withoutRoundTrip : timing);
  return { plan, change: change ?? {} };
}
