// A report as a file: `flotilla incident` writes it, and the page opens it. The reader checks everything,
// since the text can be any other file, a damaged one, or one from a newer version.

import * as v from "valibot";
import { isCount, isRecord, parsedJson } from "#core/base/json.ts";
import { COUNT, type FieldsOf, invalidField, numberIn, variantOf } from "#core/base/schema.ts";
import { type AlertSeries, isAlertName } from "../alerts.ts";
import type { DrillReport } from "./report.ts";
import type { Remark } from "./remarks.ts";

/**
 * Version 2 added `remarks`, `alert` and `isOnLoopback`. Version 3 stores memory as a fraction of the
 * machine's instead of in GiB.
 */
const VERSION = 3;
const MEMORY_GIB = 4;
/** The timeline has one row per second, for at most a day. */
const SECONDS_MAX = 86_400;
const COMMANDS_MAX = 10_000;
/** Longest text that is read, in characters: a whole day, and room for the commands. */
export const REPORT_TEXT_MAX = 32 * 1024 * 1024;

export type ReportReading =
  | { readonly kind: "report"; readonly report: DrillReport }
  | { readonly kind: "notAReport" }
  | { readonly kind: "newer" }
  | { readonly kind: "broken"; readonly part: string };

export function reportFileText(report: DrillReport): string {
  return `${JSON.stringify({ flotillaDrill: VERSION, ...report })}\n`;
}

export function readReportFile(text: string): ReportReading {
  const read = text.length > REPORT_TEXT_MAX ? null : parsedJson(text.replace(/^\ufeff/, ""));
  if (!isRecord(read) || !isCount(read["flotillaDrill"])) return { kind: "notAReport" };
  if (read["flotillaDrill"] > VERSION) return { kind: "newer" };
  const value = read["flotillaDrill"] < 2
    ? migrateV1(read)
    : read["flotillaDrill"] < 3
    ? migrateV2(read)
    : read;
  const part = invalidField(REPORT, value);
  if (part !== null) return { kind: "broken", part };
  const report = Object.fromEntries(
    Object.keys(REPORT.entries).map((name) => [name, value[name]]),
  ) as unknown as DrillReport;
  const isOrdered = report.fromMs < report.toMs && report.toMs - report.fromMs <= 1_000 * SECONDS_MAX;
  if (!isOrdered) return { kind: "broken", part: "toMs" };
  const hasCommands = (report.harm ?? []).every(({ command }) => command < report.commands.length);
  return hasCommands ? { kind: "report", report } : { kind: "broken", part: "harm" };
}

/**
 * Migrates version 1. A drill on real processes is recognized by having neither command output nor measured
 * damage.
 */
function migrateV1(first: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const commands = Array.isArray(first["commands"]) ? first["commands"] : [];
  const isOnLoopback = first["harm"] === null && commands.length > 0 &&
    commands.every((command) => isRecord(command) && command["output"] === null);
  return { ...first, remarks: [], alert: null, isOnLoopback };
}

function migrateV2(second: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const { alert } = second;
  if (!isRecord(alert) || alert["rule"] !== "memory" || !Array.isArray(alert["values"])) return second;
  const values = alert["values"].map((gib) =>
    typeof gib === "number" ? Number((gib / MEMORY_GIB).toFixed(3)) : gib
  );
  return { ...second, alert: { ...alert, values } };
}

const TIME_MS = numberIn(0, Number.MAX_VALUE);
const LOSSES = v.object({ writes: COUNT, reads: COUNT, gone: COUNT });
const TALLY = v.object({ writesAnswered: COUNT, writesLost: COUNT, readsAnswered: COUNT, readsLost: COUNT });
const HEALTH = v.object({ voters: COUNT, running: COUNT, term: COUNT, hasLeader: v.boolean() });
const DAMAGE = v.object({ command: COUNT, lost: LOSSES });

const COMMAND = v.object({
  atMs: TIME_MS,
  machine: v.string(),
  line: v.string(),
  endedAtMs: v.nullable(TIME_MS),
  status: v.nullable(COUNT),
  output: v.nullable(v.string()),
});

const REMARK = variantOf<Exclude<Remark, { kind: "standstill" | "fragile" }>>({
  dropped: { count: COUNT, source: v.string(), command: v.nullable(COUNT) },
  forceLeft: { machine: v.string() },
  forcedWithoutCopy: { machine: v.string() },
  notApplied: { machine: v.string() },
  oddPort: { machine: v.string() },
});

const ALERT = v.object({
  rule: v.custom<AlertSeries["rule"]>(isAlertName),
  values: v.pipe(v.array(v.nullable(v.pipe(v.number(), v.finite()))), v.maxLength(SECONDS_MAX)),
});

const REPORT = v.object(
  {
    incident: v.string(),
    clockMs: TIME_MS,
    fromMs: TIME_MS,
    toMs: TIME_MS,
    tallies: v.pipe(v.array(TALLY), v.maxLength(SECONDS_MAX)),
    health: v.pipe(v.array(HEALTH), v.maxLength(SECONDS_MAX)),
    troubleAtMs: v.nullable(TIME_MS),
    openedAtMs: TIME_MS,
    solvedAtMs: v.nullable(TIME_MS),
    lost: LOSSES,
    commands: v.pipe(v.array(COMMAND), v.maxLength(COMMANDS_MAX)),
    help: v.object({ hints: COUNT, ring: v.boolean(), solution: v.boolean() }),
    harm: v.nullable(v.pipe(v.array(DAMAGE), v.maxLength(COMMANDS_MAX))),
    remarks: v.pipe(v.array(REMARK), v.maxLength(COMMANDS_MAX)),
    isOnLoopback: v.boolean(),
    alert: v.nullable(ALERT),
  } satisfies FieldsOf<DrillReport>,
);
