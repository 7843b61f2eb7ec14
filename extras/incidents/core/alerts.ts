// The alerting rule that belongs to an incident, and when it would have fired in a drill.

import {
  type Alert,
  alertsOf,
  type Limit,
  ruleText as textInFile,
} from "#core/etcd/setup/production/alerts.ts";
import type { Tally } from "./clients.ts";
import type { ClusterHealth, ClusterView } from "./cluster_view.ts";

const ALERTS = alertsOf(null);

/**
 * Maps the alert names used by incidents and reports to the Prometheus rules that the setup page generates.
 */
export const ALERT_RULES = {
  down: "EtcdMemberDown",
  few: "EtcdTooFewMembers",
  leaders: "EtcdTwoLeaders",
  leaderless: "EtcdMemberWithoutLeader",
  quota: "EtcdQuotaNearlyUsed",
  fsync: "EtcdSlowDisk",
  revision: "EtcdRevisionWentBack",
  defrag: "EtcdDefragmentsAtOnce",
  disk: "EtcdDiskNearlyFull",
  memory: "EtcdUsesMuchMemory",
  certificate: "EtcdCertificateEnds",
  hashes: "EtcdHashesDiffer",
  backup: "EtcdBackupLacksKeys",
} as const;

export type AlertName = keyof typeof ALERT_RULES;

export function isAlertName(name: unknown): name is AlertName {
  return typeof name === "string" && Object.hasOwn(ALERT_RULES, name);
}

/** The value of a rule in each second of a drill; null where it is not known. */
export interface AlertSeries {
  readonly rule: AlertName;
  readonly values: readonly (number | null)[];
}

/** How far the revision rule looks back. It must match the Prometheus rule. */
const OFFSET_SECONDS = 60;

export class AlertSampler implements AlertSeries {
  readonly rule: AlertName;
  readonly values: (number | null)[] = [];
  /** The highest revision seen so far, for each of the last `OFFSET_SECONDS` seconds. */
  #revisions: number[] = [];

  constructor(rule: AlertName) {
    this.rule = rule;
  }

  /** Call this once a second. */
  sample(cluster: ClusterView, health: ClusterHealth): void {
    const value = this.#valueOf(cluster, health);
    this.values.push(value === null || !Number.isFinite(value) ? null : Number(value.toFixed(3)));
  }

  #valueOf(cluster: ClusterView, { voters, running }: ClusterHealth): number | null {
    switch (this.rule) {
      case "down":
        return voters === 0 ? null : voters - running;
      case "few":
        return voters === 0 ? null : voters;
      case "leaders":
        return cluster.members.filter(({ leads }) => leads).length;
      case "hashes":
        return cluster.members.some(({ isServing }) => isServing) ? cluster.haveEqualKeys() ? 1 : 2 : null;
      case "revision": {
        const now = cluster.gauge("revision");
        this.#revisions = [...this.#revisions, Math.max(now ?? 0, this.#revisions.at(-1) ?? 0)].slice(
          -OFFSET_SECONDS,
        );
        return now === null ? null : now - this.#revisions[0]!;
      }
      default:
        return cluster.gauge(this.rule);
    }
  }
}

export function alertOf(rule: AlertName): Alert & Limit {
  return ALERTS[ALERT_RULES[rule]];
}

export function ruleText(rule: AlertName): string {
  return textInFile(ALERT_RULES[rule], alertOf(rule));
}

export type AlertOutcome =
  | { readonly kind: "notMeasured" }
  /** `worst` is the value that came nearest to the threshold. */
  | { readonly kind: "silent"; readonly worst: number }
  /**
   * The condition holds from `atMs`, and the alert fires `forMinutes` later. `earlyMs` is the time from
   * `atMs` to the outage, negative if the outage came first. `worstBefore` is the worst value before the
   * outage, if any.
   */
  | {
    readonly kind: "fires";
    readonly atMs: number;
    readonly forMinutes: number;
    readonly value: number;
    readonly earlyMs: number;
    readonly isFromStart: boolean;
    readonly worstBefore: number | null;
  };

/** Whether it fires before the outage, with a minute to spare for Prometheus' scrape and evaluation. */
export function isInTime(
  { earlyMs, forMinutes }: { readonly earlyMs: number; readonly forMinutes: number },
): boolean {
  return earlyMs > 60_000 * (forMinutes + 1);
}

interface Run {
  readonly fromMs: number;
  readonly openedAtMs: number;
  readonly tallies: readonly Tally[];
}

/** Failed requests that are further apart than this belong to separate outages. */
const OUTAGE_GAP_SECONDS = 10;

/** The start of the last outage before the operator took over. */
export function outageAtMs({ fromMs, openedAtMs, tallies }: Run): number {
  const failed = [...tallies.keys()].filter((second) =>
    fromMs + 1_000 * second <= openedAtMs && tallies[second]!.writesLost + tallies[second]!.readsLost > 0
  );
  const first = failed.findLast((second, at) => at === 0 || second - failed[at - 1]! > OUTAGE_GAP_SECONDS);
  return first === undefined ? openedAtMs : fromMs + 1_000 * first;
}

export function alertOutcome({ rule, values }: AlertSeries, run: Run): AlertOutcome {
  const { fromMs } = run;
  const { sign, threshold, forMinutes } = alertOf(rule);
  const worstOf = (some: readonly (number | null)[]) =>
    some.reduce(
      (worst, one) => one !== null && (worst === null || one > worst === (sign === ">")) ? one : worst,
      null,
    );
  const worst = worstOf(values);
  if (worst === null) return { kind: "notMeasured" };
  const second = values.findIndex((one) =>
    one !== null && (sign === ">" ? one > threshold : one < threshold)
  );
  if (second < 0) return { kind: "silent", worst };
  // Each value is taken at the end of its second.
  const atMs = fromMs + 1_000 * (second + 1), noticedMs = outageAtMs(run);
  return {
    kind: "fires",
    atMs,
    forMinutes,
    value: values[second]!,
    earlyMs: noticedMs - atMs,
    isFromStart: second === 0,
    worstBefore: worstOf(values.slice(0, Math.floor((noticedMs - fromMs) / 1_000))),
  };
}
