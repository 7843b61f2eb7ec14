// The settings that are chosen before a cluster starts: its size, speed, rules and seed. Live and simulated
// clusters start from the same plan, and links and files contain it.

import { predates } from "../member/behaviour.ts";
import { ETCD_TIMING, TEACHING_TIMING, type Timing } from "../member/options.ts";
import { type BrokenRuleKey, brokenRuleOf } from "./broken_rules.ts";
import { type AddressPlan, MEMBER_COUNT_MAX } from "./identity.ts";
import type { LinkSettings } from "./network/links.ts";
import { hasValidSites, type PlannedSites } from "./sites/sites.ts";
import { isStudentCode, type StudentCode } from "./student_code.ts";
import { BEHAVIOUR, isBehaviour, ONE_MEMBER_BEHAVIOUR } from "./behaviour.ts";

/** "teaching" is slow enough to watch. */
export type ProfileName = "teaching" | "etcd";
/**
 * "paper": textbook Raft without any entry that no client wrote, so that logs look as in the figures of the
 * Raft paper. Its members never change. In all else they behave like etcd, unless the plan is `literal`.
 */
export type RulesName = "etcd" | "textbook" | "paper";
const RULES_NAMES: readonly unknown[] = ["etcd", "textbook", "paper"] satisfies readonly RulesName[];

/** The presets. `timingOfPlan` has the timers of a cluster. */
export const TIMING: Readonly<Record<ProfileName, Timing>> = { teaching: TEACHING_TIMING, etcd: ETCD_TIMING };

export interface ClusterPlan extends PlannedSites {
  /** 1 to 9 members, named infra1 … infraN. */
  readonly size: number;
  readonly profile: ProfileName;
  readonly rules: RulesName;
  /** Safe integer >= 0: the seed for election deadlines and delays. */
  readonly seed: number;
  /** New clusters get `BEHAVIOUR`. Saved runs keep an older one, or none, and replay as they did then. */
  readonly behaviour?: number;
  /** Settings of a scripted run that differ from those of a cluster in a tab; default: none. */
  readonly limits?: ClusterLimits;
  /**
   * With the rules "paper": the members follow the paper to the letter (`Rules.literal`). The first
   * `voterCount` of them vote at the beginning.
   */
  readonly literal?: { readonly voterCount: number };
  /** The rule of Raft that all members lack; default: none. */
  readonly broken?: BrokenRuleKey;
  /**
   * Student code that all members run instead of the built-in code; default: none. Saved runs fix the field's
   * name.
   */
  readonly learner?: StudentCode;
  /** Default: the addresses of etcd's tutorials. */
  readonly addresses?: AddressPlan;
}

/** Whether no rule is off, and no student's code replaces one. */
export function isCorrectRaft({ broken, learner }: Pick<ClusterPlan, "broken" | "learner">): boolean {
  return broken === undefined && learner === undefined;
}

/** The timers that the members of a cluster are configured with. */
export function timingOfPlan({ profile, limits }: Pick<ClusterPlan, "profile" | "limits">): Timing {
  const usual = TIMING[profile];
  return limits?.electionTicks === undefined ? usual : { ...usual, electionTicks: limits.electionTicks };
}

/**
 * The delay of a message, both bounds included. Teaching: 12 ± 3 virtual ms, which takes a real second at a
 * speed of 1/80.
 */
export function linkDelaysOf(
  { profile, limits = {} }: Pick<ClusterPlan, "profile" | "limits">,
): Pick<LinkSettings, "delayMsMin" | "delayMsMax"> {
  const isTeaching = profile === "teaching";
  return {
    delayMsMin: limits.delayMsMin ?? (isTeaching ? 9 : 1),
    delayMsMax: limits.delayMsMax ?? (isTeaching ? 15 : 2),
  };
}

export interface ClusterLimits {
  /** Log entries between two snapshots, 1 to 100,000. */
  readonly snapshotCount?: number;
  /** Entries kept behind a snapshot for slow followers, 0 to 100,000. */
  readonly catchUpEntries?: number;
  /** Bytes of entries in one append, 1 to 1 MiB. With 1, a log is sent entry by entry. */
  readonly appendBytesMax?: number;
  /** The quota of a simulated member's database, 1 KiB to 1 GiB. Left out: etcd's default. */
  readonly quotaBytes?: number;
  /** The delay of a message, 0 to 1,000 virtual ms. */
  readonly delayMsMin?: number;
  readonly delayMsMax?: number;
  /** How long a write takes, 0 to 10,000 virtual ms. */
  readonly diskDelayMsMin?: number;
  readonly diskDelayMsMax?: number;
  /** Of 1,000 messages, this many arrive twice: 0 to 500. */
  readonly duplicatePerMille?: number;
  /** Of 1,000 messages, this many are lost: 0 to 500. */
  readonly lossPerMille?: number;
  /** The bandwidth of each link, 1,000 to 10^9. Such links report how a snapshot's transfer ended, as TCP does. */
  readonly bytesPerSecond?: number;
  /** The size of the entries kept for slow followers, 1 byte to 64 MiB. Before behaviour 3, it needs a bandwidth. */
  readonly catchUpBytes?: number;
  /** Each start defragments the member if that frees this much, 1 byte to 1 GiB. */
  readonly startDefragBytesMin?: number;
  /** 4 emulates etcd 3.4, as a server does by default. Later releases need a host that sets the cluster version. */
  readonly releaseMinor?: number;
  /** Each member's clock is up to this much fast or slow: 0 to 500. */
  readonly clockDriftPerMille?: number;
  /** The election timeout is drawn between this many ticks and twice as many, 3 to 100. */
  readonly electionTicks?: number;
  /** A WAL segment is closed at this size, 256 bytes to 64 MiB. */
  readonly segmentBytesMax?: number;
}

const LIMIT_RANGES: Readonly<Record<keyof ClusterLimits, readonly [number, number]>> = {
  snapshotCount: [1, 100_000],
  catchUpEntries: [0, 100_000],
  appendBytesMax: [1, 1024 * 1024],
  quotaBytes: [1024, 1024 ** 3],
  delayMsMin: [0, 1_000],
  delayMsMax: [0, 1_000],
  diskDelayMsMin: [0, 10_000],
  diskDelayMsMax: [0, 10_000],
  duplicatePerMille: [0, 500],
  lossPerMille: [0, 500],
  bytesPerSecond: [1_000, 1_000_000_000],
  catchUpBytes: [1, 64 * 1024 * 1024],
  startDefragBytesMin: [1, 1024 ** 3],
  releaseMinor: [4, 4],
  clockDriftPerMille: [0, 500],
  electionTicks: [3, 100],
  segmentBytesMax: [256, 64 * 1024 * 1024],
};

/** The plan of a new cluster with these changes. A size without a layout puts all members into one site. */
export function changedPlan(plan: ClusterPlan, change: Partial<ClusterPlan>): ClusterPlan {
  const { layout: _layout, nonVoters: _nonVoters, ...unplaced } = plan;
  return { ...(change.size === undefined ? plan : unplaced), behaviour: BEHAVIOUR, ...change };
}

export function isClusterPlan(value: unknown): value is ClusterPlan {
  return invalidPlanField(value) === null;
}

/** The name of the first field that is missing or invalid, or null if the plan is valid. */
export function invalidPlanField(value: unknown): string | null {
  const { size, profile, rules, seed, limits, literal, broken, learner, addresses, behaviour } =
    (value ?? {}) as Partial<
      ClusterPlan
    >;
  const isValid = {
    size: Number.isInteger(size) && size! >= 1 && size! <= MEMBER_COUNT_MAX,
    profile: profile === "teaching" || profile === "etcd",
    rules: RULES_NAMES.includes(rules),
    seed: Number.isSafeInteger(seed) && seed! >= 0,
    behaviour: behaviour === undefined || isBehaviour(behaviour),
    limits: limits === undefined || areLimits(limits, behaviour),
    literal: literal === undefined ||
      (Number.isInteger(literal?.voterCount) && literal.voterCount >= 1 && literal.voterCount <= size!),
    broken: broken === undefined || (typeof broken === "string" && brokenRuleOf(broken) !== null),
    learner: learner === undefined || isStudentCode(learner),
    addresses: addresses === undefined || addresses === "loopback" || addresses === "oneHost",
  };
  return Object.entries(isValid).find(([, valid]) => !valid)?.[0] ??
    (hasValidSites(value as ClusterPlan, size!) ? null : "layout");
}

function areLimits(value: unknown, behaviour = 1): value is ClusterLimits {
  return typeof value === "object" && value !== null &&
    Object.entries(value).every(([name, limit]) => {
      const range = LIMIT_RANGES[name as keyof ClusterLimits];
      return range !== undefined && Number.isInteger(limit) && limit >= range[0] && limit <= range[1];
    }) && isSpan(value, "delayMsMin", "delayMsMax") && isSpan(value, "diskDelayMsMin", "diskDelayMsMax") &&
    (!("catchUpBytes" in value) || "bytesPerSecond" in value || behaviour >= ONE_MEMBER_BEHAVIOUR) &&
    (!("releaseMinor" in value) || !predates({ behaviour }, "judgesByCurrentList"));
}

/** Whether both bounds are set or neither, with the lower one first. */
function isSpan(limits: ClusterLimits, min: keyof ClusterLimits, max: keyof ClusterLimits): boolean {
  return (limits[min] ?? -1) <= (limits[max] ?? -1) &&
    (limits[min] === undefined) === (limits[max] === undefined);
}
