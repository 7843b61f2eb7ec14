// A failing run as text for a terminal: the violated invariant and its likely cause, a hang, or what the test
// said.

import type { Cause } from "../../core/go_lab/cause.ts";
import { findCause } from "../../core/go_lab/causes.ts";
import type { ClerkCall } from "../../core/go_lab/clerk_history.ts";
import type { LabNote } from "../../core/go_lab/cluster_notes.ts";
import { firstRuleViolation } from "../../core/go_lab/rule_violations.ts";
import type { Field } from "../../core/go_lab/events.ts";
import { exchangesIn, lastReceived } from "../../core/go_lab/exchanges.ts";
import { analyzeHang, type GoroutineGroup } from "../../core/go_lab/goroutines.ts";
import { applyCause } from "../../core/go_lab/index_causes.ts";
import { isStorm, type Turn } from "../../core/go_lab/schedule.ts";
import { panicCause, stallCause } from "../../core/go_lab/stall_causes.ts";
import { isState, lifeOf } from "../../core/go_lab/states.ts";
import type { EndedRun, RunAnalysis } from "../../core/go_lab/verdict.ts";
import { linesOf } from "../../core/logs/crash_loss.ts";
import type { LogRule } from "../../core/logs/log_rules.ts";
import { plainLine } from "../../core/logs/plain_line.ts";
import { clusterLines, truncate } from "../logs/report.ts";
import { quotedNotes, type ReportStyle, sourceLocation } from "./quoted_notes.ts";

export interface Failure extends Turn, EndedRun, RunAnalysis {}

const PRINTED_MAX = 6;
const OUTPUT_LINES_MAX = 16;
const GROUPS_MAX = 10;
const VALUE_LENGTH_MAX = 60;
const CALLS_MAX = 4;

/** @param library the folder of Go's own sources. */
export function failureReport(failure: Failure, style: ReportStyle, library: string): string {
  const { test, seed, atMs, outcome, hang } = failure;
  const { words, paint } = style;
  const hasCrashes = /Crashes|Snapshots/.test(test);
  const parts = [
    [
      paint.strong(words.fails(test, seed, atMs)),
      ...(isStorm(test) ? [paint.faint(hasCrashes ? words.stormWithCrashes : words.storm)] : []),
    ],
    ...(outcome.kind === "broken" ? brokenParts(failure, style) : []),
    wrongAnswerPart(failure, style),
    ...(outcome.kind === "fails" && outcome.why
      ? stormParts(failure, style)
      : [outputPart(failure, style, library)]),
    ...(outcome.kind === "broken" || outcome.kind === "wrongAnswer" ? [] : endParts(failure, style)),
    (failure.clusters[0]?.unread ?? []).map((part) => `  ${words.unread[part]}`),
    ...(hang === null || outcome.kind === "broken" ? [] : hangParts(failure, style, library)),
  ];
  return parts.filter((lines) => lines.length > 0).map((lines) => lines.join("\n")).join("\n\n");
}

/**
 * Returns the part of the report that log analysis cannot derive from the saved run, or null if there is
 * none.
 */
export function savedReport(failure: Failure, style: ReportStyle, library: string): string | null {
  if (failure.outcome.kind !== "broken") return failureReport(failure, style, library);
  const { notes, unread, contradictions: [first] } = failure.clusters[0]!;
  if (unread.includes("rpcs")) return style.words.unread.rpcs;
  const cause = findCause(first!, notes);
  return cause && explained(cause, notes, style).join("\n");
}

function explained(cause: Cause, notes: readonly LabNote[], style: ReportStyle): string[] {
  const quoted = quotedNotes(cause.context, style, { ...cause, marked: cause.note });
  return [...causeLines(cause, notes, style), "", ...quoted];
}

/** The part of the state whose assignment each invariant is about. */
const FIELD_OF: Partial<Record<LogRule, Field>> = {
  oneLeaderPerTerm: "role",
  majorityElects: "role",
  termsGrow: "term",
  majorityCommits: "commit",
  ownTermCommits: "commit",
};

function brokenParts({ clusters: [cluster] }: Failure, style: ReportStyle): string[][] {
  const { words, logWords, paint } = style;
  const { notes, contradictions: [first, ...later] } = cluster!;
  const moment = first!.lines[1];
  const before = notes.slice(0, moment.line);
  const cause = cluster!.unread.includes("rpcs") ? null : findCause(first!, notes);
  const isLoss = cause === null || ["notSaved", "notEncoded", "notRestored"].includes(cause.kind);
  const shown = isLoss ? linesOf(first!) : first!.lines;
  const printed = before.filter((note) => note.printed !== undefined).slice(-PRINTED_MAX);
  const lost = isLoss && first!.loss
    ? [`    ${logWords.losses[first!.loss.what](first!.loss.write.server, first!.facts)}`]
    : [];
  return [
    [
      `  ${paint.wrong(logWords.heading(first!.rule))}`,
      ...(cause === null
        ? [`    ${logWords.explain(first!)}`]
        : [`    ${logWords.describe(first!)}`, ...lost]),
    ],
    cause === null ? [] : causeLines(cause, notes, style),
    quotedNotes([...shown, ...cause?.context ?? [lastReceived(notes, moment)]], style, {
      marked: cause?.note,
      field: cause?.field ?? FIELD_OF[first!.rule],
    }),
    cluster!.sight === "all" || moment.log ? tableLines({ ...cluster!, notes: before }, style) : [],
    printed.length === 0 ? [] : [`  ${paint.strong(words.printedBefore)}`, ...quotedNotes(printed, style)],
    later.length === 0
      ? []
      : [`  ${paint.strong(words.also)}`, ...later.map(({ rule }) => `    ${logWords.rules[rule]}`)],
  ];
}

function causeLines(
  { kind, note, field, place, context, facts }: Cause,
  notes: readonly LabNote[],
  { words, paint }: ReportStyle,
): string[] {
  const text = words.causes[kind]({ server: note.server, savedAt: context[0]?.saved?.at ?? "", ...facts });
  if (kind === "repeats") return [`  ${text}`];
  const reply = note.rpc?.kind === "received" ? exchangesIn(notes).get(note.rpc.call)?.answered : undefined;
  const step = reply?.rpc?.callees
    ? words.handler(note.at!, reply.rpc.callees.split(" "))
    : sourceLocation(note, field);
  return [`  ${paint.strong(words.cause(place ?? step))}`, `    ${text}`];
}

/** The servers after the last of these notes. */
function tableLines(
  { notes, unread, contradictions }: Failure["clusters"][number],
  { words, logWords }: ReportStyle,
): string[] {
  const { line, atMs } = notes.at(-1)!;
  // A note's `commit` is only a lower bound.
  const shown = notes.map(({ commit, ...note }) =>
    commit === undefined || !isState(note) ? note : { ...note, commit: note.rawCommit! }
  ).map(({ role, ...note }) => role === undefined || unread.includes("roles") ? note : { ...note, role });
  return clusterLines(
    shown,
    { line, focusIndex: contradictions[0]?.facts.index },
    { ...logWords, line: () => words.at(atMs) },
  ).map((row) => `  ${row}`);
}

/** What one of Flotilla's tests has found, with the server's last steps that bear on it. */
function stormParts({ events, clusters: [cluster] }: Failure, style: ReportStyle): string[][] {
  const { words, paint } = style;
  const failed = events.find((event) => event.kind === "failed")!;
  const server = `S${failed.me}`;
  const own = cluster!.notes.filter((note) => note.server === server && note.atMs <= failed.atUs / 1000);
  const heading = (text: string) => [`  ${paint.wrong(words.storms[failed.why])}`, `    ${text}`];
  const details = words.stormFailures[failed.why]({ ...failed, server });
  if (["noLeader", "noProgress", "unstableLeader", "startIndex"].includes(failed.why)) {
    return [heading(details)];
  }
  if (failed.why === "timerReset" || failed.why === "staleGrant") {
    const request = own.findLast(({ rpc }) => rpc?.kind === "received" && rpc.method === "vote")!;
    const { before, answered } = exchangesIn(cluster!.notes).get(request.rpc!.call) ?? {};
    return [heading(details), quotedNotes([before, answered], style, { marked: request })];
  }
  const life = lifeOf(own, server);
  const sent = life.filter(({ applied, delivered }) => (applied ?? delivered) !== undefined);
  const at = sent.findLastIndex(({ applied, delivered }) => (applied?.index ?? delivered) === failed.index);
  const request = own.findLast(({ rpc }) => rpc?.kind === "received" && rpc.method === "snapshot");
  const isRestart = at === 0 && life[0] !== own[0] && ["applyOrder", "snapshotData"].includes(failed.why);
  const marked = isRestart || failed.why === "applyOrder" ? sent[at] : request;
  const trim = own.find(({ base }) => base === life.findLast(isState)?.base && base! > 0);
  return [
    heading(isRestart ? words.afterRestart({ ...failed, server }) : details),
    quotedNotes([trim, sent[at - 1] ?? life[0], sent[at]], style, { marked }),
  ];
}

function wrongAnswerPart({ wrongAnswer }: Failure, { words, paint }: ReportStyle): string[] {
  if (wrongAnswer === null) return [];
  // An Append changes the end of a value.
  const short = (text: string) =>
    JSON.stringify(text.length > VALUE_LENGTH_MAX ? `…${text.slice(-VALUE_LENGTH_MAX)}` : text);
  const line = ({ method, args, results, askedMs, answeredMs }: ClerkCall) => {
    const times = [askedMs, answeredMs].map((ms) => ms === null ? "" : (ms / 1000).toFixed(3)).join("–");
    const answer = results === null
      ? `: ${words.noAnswer}`
      : results.length === 0
      ? ""
      : ` → ${results.map(short).join(", ")}`;
    return `    ${times} s  ${method}(${args.map(short).join(", ")})${answer}`;
  };
  const { call, before } = wrongAnswer;
  return [
    `  ${paint.wrong(words.ways.wrongAnswer)}`,
    `    ${words.wrongAnswer}`,
    "",
    ...before.slice(-PRINTED_MAX).map(line),
    paint.strong(line(call)),
  ];
}

/** Quotes the test's output: a panic without its standard-library frames, or else the last lines. */
function outputPart(
  { test, output, exitCode, outcome }: Failure,
  { words, paint }: ReportStyle,
  library: string,
): string[] {
  if (isStorm(test) && outcome.kind === "broken") return [];
  if (exitCode === 0) return [`  ${words.unnoticed}`];
  const all = output.trimEnd().split("\n");
  const panicAt = all.findIndex((line) => /^(panic|fatal error): /.test(line));
  const isOwn = (line = "") => !line.includes(library) && !/\/labrpc\.go:|flotilla_overlay\.go:/.test(line);
  const stack = all.slice(panicAt).filter((line, at, lines) =>
    isOwn(line) && isOwn(lines[at + 1]) && line !== ""
  );
  const failedAt = all.findLastIndex((line) => line.startsWith("--- FAIL"));
  // The lab's tester prints its error first, then a stack, and names a visualization that is not written
  // here.
  const fatalAt = all.findIndex((line) => plainLine(line).startsWith("Fatal: "));
  const end = all.slice(fatalAt >= 0 ? fatalAt : failedAt < 0 ? -PRINTED_MAX : Math.max(0, failedAt - 3))
    .filter((line) => !/^(FAIL|info: wrote visualization.*|warning: only one CPU.*|--- FAIL.*|)$/.test(line));
  // What the program printed last says nothing about a hang.
  const lines = (panicAt >= 0 ? stack : outcome.kind === "hangs" && isStorm(test) ? [] : end).slice(
    0,
    OUTPUT_LINES_MAX,
  );
  const kind = outcome.kind === "hangs" ? "hangs" : panicAt < 0 ? "fails" : "panics";
  const heading = (outcome.kind === kind ? paint.wrong : paint.strong)(words.ways[kind]);
  return [
    `  ${heading}`,
    ...lines.map((line) => `    ${truncate(plainLine(line).replace(/ \+0x\w+$/, ""))}`),
  ];
}

/** The exchange in which the cluster is stuck, if any, and the cluster at the end. */
function endParts({ clusters: [cluster], outcome, hang }: Failure, style: ReportStyle): string[][] {
  // The tester kills all servers before it ends.
  const notes = cluster?.notes.slice(0, cluster.notes.findLastIndex(({ life }) => life !== "stops") + 1) ??
    [];
  const unread = cluster?.unread ?? [];
  const cause = unread.includes("rpcs")
    ? applyCause(notes)
    : firstRuleViolation(notes) ?? applyCause(notes) ??
      (outcome.kind === "panics"
        ? panicCause(notes)
        : unread.includes("roles")
        ? null
        : stallCause(notes, hang !== null));
  return [
    cause === null ? [] : explained(cause, notes, style),
    cluster?.sight === "all" && notes.length > 0 ? tableLines({ ...cluster, notes }, style) : [],
  ];
}

function hangParts({ hang, events }: Failure, { words, paint }: ReportStyle, library: string): string[][] {
  const { locks, others } = analyzeHang(hang!, library);
  const what = ({ waitsFor }: Pick<GoroutineGroup, "waitsFor">) => words.waits[waitsFor] ?? waitsFor;
  const calls = (goroutine: Pick<GoroutineGroup, "calls">) => goroutine.calls.slice(0, CALLS_MAX).join(" ← ");
  const group = (one: GoroutineGroup) => `    ${one.count} × ${what(one)}: ${paint.faint(calls(one))}`;
  const lockParts = locks.slice(0, 3).map(({ life, sinceMs, holderId, holder, takenAt, waiters }) => {
    const start = events.find((event) => event.kind === "start" && event.life === life);
    const isSelf = hang!.waits.some((wait) => wait.goroutine === holderId && wait.holder === holderId);
    const then = holder === undefined
      ? words.holderEnded
      : isSelf
      ? words.holderLocksAgain
      : words.holderWaits(what(holder));
    return [
      `  ${paint.strong(words.lock(start?.kind === "start" ? `S${start.me}` : null, sinceMs))}`,
      holderId === 0 ? `    ${words.readers}` : `    ${words.holder(holderId, takenAt)}, ${then}`,
      ...(holder === undefined ? [] : [`      ${calls(holder)}`]),
      ...waiters.slice(0, CALLS_MAX).map(group),
    ];
  });
  const rest = others.slice(0, locks.length > 0 ? CALLS_MAX : GROUPS_MAX).map(group);
  return [...lockParts, rest.length === 0 ? [] : [`  ${paint.strong(words.others)}`, ...rest]];
}
