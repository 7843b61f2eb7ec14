// What is said of the experiments: the settings that they share or differ in, and each one's headline.

import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import { memberCountOf, sitePairs, voterCountOf } from "#core/cluster/sites/placement.ts";
import { CRASH_COUNT, type Experiment, hasSites, trialClusterOf } from "#core/teaching/timing/experiment.ts";
import { figuresOf } from "#core/teaching/timing/failover_figures.ts";
import type { TrialResults } from "#workers/jobs/timing/trials_worker.ts";
import type { CrashesStrings } from "./en.ts";

export interface SettingLabel {
  readonly name: string;
  readonly value: string;
}

/** Each experiment's label has the settings that differ, or else its timeouts. */
export function labelsOf(
  experiments: readonly Experiment[],
  text: CrashesStrings,
): { readonly own: readonly (readonly SettingLabel[])[]; readonly shared: readonly SettingLabel[] } {
  const all = experiments.map((one) => settingLabelsOf(one, text));
  const first = all[0]!;
  const differs = first.map(({ value }, at) => all.some((other) => other[at]!.value !== value));
  const isOwn = (at: number) => differs.includes(true) ? differs[at] : at === 0;
  return {
    own: all.map((labels) => labels.filter((_, at) => isOwn(at))),
    shared: first.filter((_, at) => !isOwn(at)),
  };
}

export function sizeOf({ placement }: Experiment, text: CrashesStrings): string {
  const counts = placement.sites.map(({ voters, learners }) => voters + learners);
  return text.size(counts.join("+"), memberCountOf(placement) - voterCountOf(placement));
}

export function roundTripOf(experiment: Experiment, text: CrashesStrings): string {
  const { sites, roundTripsMs } = experiment.placement;
  const betweenSitesMs = sitePairs(sites.length).map(([a, b]) => roundTripsMs[a]![b]!);
  return text.ms(hasSites(experiment) ? betweenSitesMs.join("/") : `${experiment.roundTripMs}`);
}

/** The headline, and the sentences under it. */
export function findingOf(
  experiment: Experiment,
  { failovers, limitMs, stallMs = null, quietMinute }: TrialResults,
  text: CrashesStrings,
): { readonly headline: string; readonly details: readonly string[] } {
  if (quietMinute === undefined) {
    return {
      headline: failovers.length < CRASH_COUNT ? text.progress(failovers.length) : text.stalling,
      details: [],
    };
  }
  const { medianMs, slowTenthMs, moreTermsCount, noLeaderCount } = figuresOf(failovers);
  const hasMedian = Number.isFinite(medianMs);
  const details = [
    noLeaderCount < CRASH_COUNT && text.moreTerms(moreTermsCount),
    hasMedian && noLeaderCount > 0 && text.noLeader(noLeaderCount, limitMs),
    voterCountOf(experiment.placement) < 3 && noLeaderCount > 0 && text.noQuorum,
    text.stall(stallMs),
  ];
  return {
    headline: hasMedian ? text.headline(medianMs, slowTenthMs) : text.noLeader(noLeaderCount, limitMs),
    details: details.filter((sentence) => sentence !== false),
  };
}

/** The timeouts come first. */
function settingLabelsOf(experiment: Experiment, text: CrashesStrings): readonly SettingLabel[] {
  const { electionMs, heartbeatMs, lossPerMille, rules, broken, profile, seed, behaviour } = experiment;
  const { names } = text;
  const { diskDelayMsMin, diskDelayMsMax, clockDriftPerMille } = settingsOf(trialClusterOf(experiment).plan);
  return [
    { name: names.timeouts, value: text.ms([...new Set(electionMs)].join("–")) },
    { name: names.n, value: sizeOf(experiment, text) },
    { name: names.rules, value: text.rules[rules] + (broken === null ? "" : text.withoutRule(broken)) },
    { name: names.rtt, value: roundTripOf(experiment, text) },
    { name: names.heartbeat, value: text.ms(`${heartbeatMs}`) },
    { name: names.loss, value: `${lossPerMille / 10}%` },
    { name: names.disk, value: text.ms(`${diskDelayMsMin}–${diskDelayMsMax}`) },
    { name: names.drift, value: `${clockDriftPerMille / 10}%` },
    { name: names.preset, value: text.presets[profile] },
    { name: names.seed, value: `${seed}–${seed + CRASH_COUNT - 1}` },
    { name: names.v, value: `${behaviour}` },
  ];
}
