// Formats the results of log analysis for a terminal.

import { tableLines } from "#workers/tools/cli/columns.ts";
import type { Contradiction } from "../../core/logs/contradictions.ts";
import { linesOf } from "../../core/logs/crash_loss.ts";
import type { Note } from "../../core/logs/note.ts";
import { PlayedLog } from "../../core/logs/played_log.ts";
import type { LogSentences } from "../../core/logs/sentences.ts";
import type { CheckedLog, CheckedRun } from "../../jobs/checked_log.ts";
import { printable } from "../check/printed.ts";
import type { Paint } from "#workers/tools/cli/paint.ts";

export type WholeLog = Extract<CheckedLog, { readonly kind: "log" }>;

export interface ReportWords extends LogSentences {
  summary(log: WholeLog): string;
  /** A run that has no name in the file. */
  run(number: number): string;
  outcome(outcome: NonNullable<CheckedRun["outcome"]>): string;
  readonly sound: string;
  readonly notUnderstood: string;
  readonly others: (count: number) => string;
  silent(count: number): string;
  snapshot(index: number): string;
  readonly columns: readonly [role: string, term: string, commit: string, indexes: string, log: string];
  readonly roles: Readonly<Record<string, string>>;
}

const LINE_LENGTH_MAX = 200;
const ENTRIES_MAX = 24;
const UNREAD_MAX = 6;
const CLEAN_RUNS_MAX = 12;

export function logReport(log: WholeLog, words: ReportWords, paint: Paint): string {
  const lines = [words.summary(log), ""];
  let cleanCount = 0;
  const hidden = { sound: 0, silent: 0 };
  for (const [at, run] of log.runs.entries()) {
    const isPlain = run.contradictions.length === 0 && run.lostElections === null && run.outcome !== "failed";
    if (isPlain && ++cleanCount > CLEAN_RUNS_MAX) {
      hidden[run.hasFacts ? "sound" : "silent"] += 1;
      continue;
    }
    lines.push(...runLines(run, { name: run.name || words.run(at + 1), words, paint }), "");
  }
  if (hidden.sound > 0) lines.push(words.others(hidden.sound), "");
  if (hidden.silent > 0) lines.push(words.silent(hidden.silent), "");
  if (log.unread.length > 0) {
    lines.push(words.notUnderstood);
    for (const unread of log.unread.slice(0, UNREAD_MAX)) {
      lines.push(`  ${words.unread(unread)}`, `    ${paint.faint(sourceLine(unread.example, words))}`);
    }
    lines.push("");
  }
  return lines.join("\n").trimEnd();
}

function runLines(
  run: CheckedRun,
  { name, words, paint }: { readonly name: string; readonly words: ReportWords; readonly paint: Paint },
): readonly string[] {
  const outcome = run.outcome === null ? "" : `  ${words.outcome(run.outcome)}`;
  const lines = [`${paint.strong(name)}${run.outcome === "failed" ? paint.wrong(outcome) : outcome}`];
  for (const { text } of run.complaints) lines.push(`  ${truncate(text)}`);
  const { contradictions: [first], lostElections: lost } = run;
  for (const contradiction of run.contradictions) {
    lines.push("", ...contradictionLines(contradiction, words, paint));
  }
  if (first !== undefined && run.mayBeSeveral) lines.push("", `  ${words.untitled}`);
  if (run.report !== undefined) lines.push("", printable(run.report));
  if (first === undefined && lost === null) {
    const needsNoSummary = run.notes.length === 0 || run.report !== undefined;
    return needsNoSummary ? lines : [...lines, `  ${run.hasFacts ? words.sound : words.nothing}`];
  }
  if (lost !== null) {
    const sources = lost.lines.map((line) => `    ${sourceLine(line, words)}`);
    lines.push("", `  ${paint.strong(words.lost)}`, `    ${words.lostElections(lost)}`, ...sources);
  }
  return [
    ...lines,
    "",
    ...clusterLines(
      run.notes,
      { line: (first ?? lost!).lines[1].line, focusIndex: first?.facts.index },
      words,
    ),
  ];
}

function contradictionLines(
  contradiction: Contradiction,
  words: ReportWords,
  paint: Paint,
): readonly string[] {
  const { rule, count } = contradiction;
  const times = count > 1 ? `  ${words.times(count)}` : "";
  return [
    `  ${paint.wrong(words.heading(rule))}${times}`,
    `    ${words.explain(contradiction)}`,
    ...linesOf(contradiction).map((line) => `    ${sourceLine(line, words)}`),
  ];
}

/** The servers at this line, with the entries around `focusIndex`, or with their last ones. */
export function clusterLines(
  notes: readonly Note[],
  { line, focusIndex = Infinity }: { readonly line: number; readonly focusIndex?: number | undefined },
  words: ReportWords,
): readonly string[] {
  const played = new PlayedLog(notes);
  const frame = played.frameAt(played.momentOf(line) ?? played.endMs);
  const hasCommits = notes.some(({ commit }) => commit !== undefined);
  const hasRoles = notes.some(({ role, shown }) => (role ?? shown?.role) !== undefined);
  const rows = frame.members.map(({ name, view }) => {
    if (view === null) return [name, "?", "", "", "", ""];
    const entries = view.log.filter(({ index }, at) =>
      at < ENTRIES_MAX || index < focusIndex + ENTRIES_MAX / 2
    ).slice(-ENTRIES_MAX);
    const [first, last] = [entries[0], entries.at(-1)];
    return [
      name,
      hasRoles ? words.roles[view.role] ?? view.role : "?",
      String(view.term),
      hasCommits && view.commit >= view.snapshotIndex ? String(view.commit) : "",
      first === undefined ? "-" : first === last ? `${first.index}` : `${first.index}–${last!.index}`,
      first === undefined && view.snapshotIndex > 0
        ? words.snapshot(view.snapshotIndex)
        : entries.map(({ term }) => term).join(" "),
    ];
  });
  return tableLines([[words.line(line), ...words.columns], ...rows]).map((row) => `  ${row}`);
}

function sourceLine({ line, text }: Pick<Note, "line" | "text">, words: ReportWords): string {
  return `${words.line(line)}: ${truncate(text)}`;
}

export function truncate(text: string): string {
  return text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}…` : text;
}
