// `./flotilla test --rewrite`: runs the page tests so that they store their final texts, and sums up what changed.

import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { diffLines } from "#tests/support/diff_lines.ts";
import { transcriptOf, TRANSCRIPTS_FOLDER, USUAL_TEXT_TEST } from "../support/transcript.ts";
import { type Job, jobsOf } from "./jobs.ts";
import { runAll } from "./pool.ts";
import { Report } from "./report.ts";
import { runsPage, select, type Selection } from "./selection.ts";

const SHOWN_CHANGES_MAX = 40;

type Texts = ReadonlyMap<string, string>;

/** @returns whether the tests passed. */
export async function rewriteTranscripts(selection: Selection, filter: string | null): Promise<boolean> {
  const before = readTranscripts();
  for (const path of orphanedTranscripts()) rmSync(path);
  const files = selection.runs.map(({ file }) => file).filter((file) =>
    runsPage(file) && file !== USUAL_TEXT_TEST
  );
  // The other transcripts refer to the usual text, so it is always written, and first.
  const stages = [rewritingJobs([USUAL_TEXT_TEST], null), rewritingJobs(files, filter)];
  const report = new Report(stages.flat().length);
  for (const jobs of stages) await runAll(jobs, report);
  return report.close(describeChanges(before, readTranscripts()));
}

/** The transcripts whose test file is gone, or has no page tests any more. */
export function orphanedTranscripts(): readonly string[] {
  const wanted = select(["all"]).runs.map(({ file }) => file).filter(runsPage).map(transcriptOf);
  return [...readTranscripts().keys()].filter((path) => !wanted.includes(path));
}

/** Each changed line once, the most frequent first. */
export function describeChanges(before: Texts, after: Texts): readonly string[] {
  const paths = [...new Set([...before.keys(), ...after.keys()])];
  const changedPaths = paths.filter((path) => before.get(path) !== after.get(path));
  if (changedPaths.length === 0) return ["No transcript has changed."];
  const changes = changedPaths
    .flatMap((path) => diffLines(linesIn(before, path), linesIn(after, path)))
    .filter((line) => /^[-+] ?\S/.test(line));
  const counted = [...Map.groupBy(changes, (line) => line)].sort(([, a], [, b]) => b.length - a.length);
  return [
    ...counted.slice(0, SHOWN_CHANGES_MAX).map(([line, all]) =>
      `${String(all.length).padStart(4)} × ${line}`
    ),
    `Changed transcripts: ${changedPaths.length}. Distinct lines: ${counted.length}.`,
    `Read them before you commit: git diff --word-diff ${TRANSCRIPTS_FOLDER}`,
  ];
}

function rewritingJobs(files: readonly string[], filter: string | null): readonly Job[] {
  const runs = files.map((file) => ({ file, args: [] }));
  return jobsOf({ checks: [], runs, unknown: [] }, { filter, isolated: false, rewrites: true });
}

function linesIn(texts: Texts, path: string): readonly string[] {
  return texts.get(path)?.split("\n") ?? [];
}

function readTranscripts(): Texts {
  if (!existsSync(TRANSCRIPTS_FOLDER)) return new Map();
  const paths = readdirSync(TRANSCRIPTS_FOLDER, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".txt"))
    .map((path) => `${TRANSCRIPTS_FOLDER}/${path.replaceAll("\\", "/")}`);
  return new Map(paths.map((path) => [path, readFileSync(path, "utf8")]));
}
