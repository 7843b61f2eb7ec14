// Up to three experiments as the query of an address, which people also write by hand:
//
//   n=5&timeouts=150-180,150-300&seed=1&v=6
//
// A parameter has one value for all experiments, or one for each. Links depend on the defaults, so they never change.

import { Failure, type Reason } from "../../base/reason.ts";
import { timingInMs } from "../../cluster/actions/timing_changes.ts";
import { isBehaviour } from "../../cluster/behaviour.ts";
import { BROKEN_RULES } from "../../cluster/broken_rules.ts";
import { TIMING } from "../../cluster/plan.ts";
import { settingsOf } from "../../cluster/sim/sim_settings.ts";
import { SimTiming } from "../../cluster/sim/sim_timing.ts";
import { defaultRoundTripMs, placementOf } from "../../cluster/sites/placement.ts";
import {
  type ParsedPlacement,
  parsePlacement,
  parseRoundTrips,
  printPlacement,
  printRoundTrips,
} from "../../cluster/sites/placement_text.ts";
import { plannedTiming } from "../../cluster/timing.ts";
import { CRASH_COUNT, type Experiment, hasSites, trialClusterOf } from "./experiment.ts";
import { typedAmount } from "./typed_amount.ts";

export const EXPERIMENT_COUNT_MAX = 3;
/** The behaviour of an address without `v`: the newest one when these addresses were introduced. */
const UNNAMED_BEHAVIOUR = 6;
const SEED_MAX = 999_999_999;

/** In the order in which they are read: each depends only on earlier ones. */
const SETTINGS = [
  "n",
  "rules",
  "without",
  "preset",
  "timeouts",
  "heartbeat",
  "rtt",
  "loss",
  "seed",
  "v",
] as const;
export type Setting = (typeof SETTINGS)[number];
export const PARAMETERS = [...SETTINGS, "result", "crash"] as const;
export type Parameter = (typeof PARAMETERS)[number];

/** One crash of one experiment. Both count from 0. */
export interface CrashChoice {
  readonly resultIndex: number;
  readonly crashIndex: number;
}

export interface ExperimentAddress {
  readonly experiments: readonly Experiment[];
  /** The crash to play in Watch. */
  readonly played: CrashChoice | null;
}

export type AddressFault =
  & { readonly name: string; readonly value: string }
  & (
    | { readonly kind: "unknownName" | "repeated" | "tooMany" | "unreadable" }
    | { readonly kind: "otherLength"; readonly count: number }
    | { readonly kind: "impossible"; readonly why: Reason }
  );

interface Field {
  print(experiment: Experiment): string;
  /**
   * @returns null if the text is no value of this setting.
   * @throws Failure if it has a reason of its own.
   */
  read(text: string, experiment: Experiment): Partial<Experiment> | null;
}

const FIELDS: Readonly<Record<Setting, Field>> = {
  n: {
    print: (one) => printPlacement(hasSites(one) ? one.placement : unnamed(one)),
    read: (text) => placed(parsePlacement(text)),
  },
  rules: {
    print: ({ rules }) => rules,
    read: (text) => {
      const rules = wordIn(text, ["etcd", "textbook", "paper", "literal"]);
      return rules && { rules };
    },
  },
  without: {
    print: ({ broken }) => broken ?? "",
    read: (text, one) => {
      const broken = wordIn(text, BROKEN_RULES.map(({ key }) => key));
      return text === "" ? {} : broken && withPlannedTiming({ ...one, broken });
    },
  },
  preset: {
    print: ({ profile }) => profile,
    read: (text, one) => {
      const profile = wordIn(text, ["teaching", "etcd"]);
      return profile && withPlannedTiming({ ...one, profile });
    },
  },
  timeouts: {
    print: ({ electionMs }) => [...new Set(electionMs)].join("-"),
    read: (text) => {
      const ends = text.split(/[-‐-―−~〜]|\.\.|to|到/i);
      const [min = null, max = min] = ends.map((end) => typedAmount(end, "ms"));
      return min === null || max === null || ends.length > 2 ? null : { electionMs: [min, max] };
    },
  },
  heartbeat: {
    print: ({ heartbeatMs }) => `${heartbeatMs}`,
    read: (text) => given(typedAmount(text, "ms"), (heartbeatMs) => ({ heartbeatMs })),
  },
  rtt: {
    print: (one) =>
      hasSites(one) ? printRoundTrips(one.placement, "all").replace(/,local=.*/, "") : `${one.roundTripMs}`,
    read: (text, one) =>
      hasSites(one)
        ? betweenSites(placed(parseRoundTrips(text, one.placement)))
        : given(typedAmount(text, "ms"), (roundTripMs) => ({ roundTripMs })),
  },
  loss: {
    print: ({ lossPerMille }) => `${lossPerMille / 10}`,
    read: (text) =>
      given(typedAmount(text, "%"), (percent) => ({ lossPerMille: +(10 * percent).toFixed(6) })),
  },
  seed: {
    print: ({ seed }) => `${seed}`,
    read: (text) => given(countIn(text, [0, SEED_MAX]), (seed) => ({ seed })),
  },
  v: {
    print: ({ behaviour }) => `${behaviour}`,
    read: (text) => text === "1" || isBehaviour(Number(text)) ? { behaviour: Number(text) } : null,
  },
};

const USUAL: Experiment = withPlannedTiming({
  placement: placementOf([3]),
  rules: "etcd",
  broken: null,
  profile: "teaching",
  behaviour: UNNAMED_BEHAVIOUR,
  seed: 1,
});

/** As in "1,000", which is no list of 1 and 0. */
const THOUSANDS = /\d,0\d/;

/** @returns the query without its "?". */
export function printAddress({ experiments, played }: ExperimentAddress): string {
  const areAlike = SETTINGS.every((name) => new Set(experiments.map(FIELDS[name].print)).size === 1);
  const pairs = SETTINGS.flatMap((name) => {
    const values = experiments.map(FIELDS[name].print);
    const isUsual = experiments.every((one, at) => values[at] === FIELDS[name].print(usualFor(name, one)));
    if (isUsual && !["n", "seed", "v"].includes(name)) return [];
    const list = values.join(takesCommas(name, values.join()) ? "," : ";");
    // Only a list says how many experiments there are.
    const isList = new Set(values).size > 1 || (areAlike && name === "seed");
    return [`${name}=${encodeURI(isList ? list : values[0]!)}`];
  });
  const choice = played ? [`result=${played.resultIndex + 1}`, `crash=${played.crashIndex + 1}`] : [];
  return [...pairs, ...choice].join("&");
}

/** Equal for experiments with the same results. */
export function keyOf(experiment: Experiment): string {
  return printAddress({ experiments: [experiment], played: null });
}

export function readAddress(query: Iterable<readonly [string, string]>): ExperimentAddress | AddressFault {
  const texts = new Map<Parameter, string>();
  for (const [typedName, typedValue] of query) {
    const name = wordIn(typedName, PARAMETERS);
    const value = typedValue.normalize("NFKC").trim();
    if (name === null) return { kind: "unknownName", name: typedName, value };
    if (texts.has(name)) return { kind: "repeated", name, value };
    texts.set(name, value);
  }

  let experiments: readonly Experiment[] = [USUAL];
  for (const name of SETTINGS) {
    const text = texts.get(name);
    const changed = text === undefined ? experiments : withSetting(experiments, name, text);
    if ("kind" in changed) return changed;
    experiments = changed;
  }

  const result = texts.get("result") ?? `${experiments.length}`;
  const resultNumber = countIn(result, [1, experiments.length]);
  if (resultNumber === null) return { kind: "unreadable", name: "result", value: result };
  const crash = texts.get("crash");
  if (crash === undefined) return { experiments, played: null };
  const crashNumber = countIn(crash, [1, CRASH_COUNT]);
  if (crashNumber === null) return { kind: "unreadable", name: "crash", value: crash };
  return { experiments, played: { resultIndex: resultNumber - 1, crashIndex: crashNumber - 1 } };
}

function withSetting(
  before: readonly Experiment[],
  name: Setting,
  text: string,
): Experiment[] | AddressFault {
  const values = text.split(takesCommas(name, text) ? /[,;、|]/ : /[;|]/).map((value) => value.trim());
  if (THOUSANDS.test(text)) return { kind: "unreadable", name, value: text };
  if (values.length > EXPERIMENT_COUNT_MAX) return { kind: "tooMany", name, value: text };
  if (values.length > 1 && before.length > 1 && values.length !== before.length) {
    return { kind: "otherLength", name, value: text, count: before.length };
  }
  const after: Experiment[] = [];
  for (let at = 0; at < Math.max(values.length, before.length); at++) {
    const changed = withValue(before[at] ?? before[0]!, name, values[at] ?? values[0]!);
    if ("kind" in changed) return changed;
    after.push(changed);
  }
  return after;
}

function withValue(experiment: Experiment, name: Setting, value: string): Experiment | AddressFault {
  try {
    const change = FIELDS[name].read(value, experiment);
    if (change === null) return { kind: "unreadable", name, value };
    const changed = { ...experiment, ...change };
    const why = refusalOf(changed);
    return why === null ? changed : { kind: "impossible", name, value, why };
  } catch (error) {
    if (error instanceof Failure) return { kind: "impossible", name, value, why: error.reason };
    throw error;
  }
}

/** Why the simulator would refuse this timing. */
function refusalOf(experiment: Experiment): Reason | null {
  const { plan, change } = trialClusterOf(experiment);
  const after = new SimTiming(settingsOf(plan)).after(change, { hasSites: hasSites(experiment) });
  return after instanceof SimTiming ? null : after;
}

/** The experiment that an address gives if it leaves out this setting. */
function usualFor(name: Setting, experiment: Experiment): Experiment {
  const isTiming = ["timeouts", "heartbeat", "rtt", "loss"].includes(name);
  return isTiming ? withPlannedTiming({ ...experiment, placement: USUAL.placement }) : USUAL;
}

function withPlannedTiming(
  experiment: Pick<Experiment, "placement" | "rules" | "broken" | "profile" | "behaviour" | "seed">,
): Experiment {
  const { profile, broken } = experiment;
  const timing = plannedTiming({ profile, ...(broken !== null && { broken }) });
  return { ...experiment, ...timingInMs(timing, TIMING[profile].tickMs) };
}

/** Named sites, learners and the sites' round trips have commas of their own, so semicolons separate those. */
function takesCommas(name: Setting, text: string): boolean {
  if (name !== "n") return !/[=:]/.test(text);
  return !/\p{L}/u.test(text) || text.split(/[,、]/).every(isPlainSize);
}

/** Such as "5 nodes" or "5 节点". */
function isPlainSize(text: string): boolean {
  const parsed = parsePlacement(text);
  return parsed.ok && /^\d$/.test(printPlacement(parsed.placement));
}

function unnamed({ placement }: Experiment): Experiment["placement"] {
  return placementOf(placement.sites.map(({ voters, learners }) => ({ voters, learners })));
}

function placed(parsed: ParsedPlacement): Pick<Experiment, "placement"> {
  if (!parsed.ok) throw new Failure(parsed.error);
  return { placement: parsed.placement };
}

/** A cluster has no setting for the round trip inside a site, so a trial would ignore one. */
function betweenSites({ placement }: Pick<Experiment, "placement">): Partial<Experiment> | null {
  return placement.roundTripsMs.every((row, at) => row[at] === defaultRoundTripMs(at, at))
    ? { placement }
    : null;
}

function wordIn<Word extends string>(text: string, words: readonly Word[]): Word | null {
  return words.find((word) => word.toLowerCase() === text.trim().toLowerCase()) ?? null;
}

function countIn(text: string, [min, max]: readonly [number, number]): number | null {
  return /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max ? Number(text) : null;
}

function given<Change>(amount: number | null, changeTo: (amount: number) => Change): Change | null {
  return amount === null ? null : changeTo(amount);
}
