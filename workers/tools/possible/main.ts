// flotilla possible 'LOGS': whether the logs of a cluster can exist at the same moment, and how they come
// about.

import { DIFFICULTIES, generateExam, QUESTIONS_MAX } from "#core/teaching/possible/exam.ts";
import { plainGrid, SHEET_FORMATS, sheetText, type SheetWords } from "#core/teaching/possible/exam_files.ts";
import { nearestPossible } from "#core/teaching/possible/nearest.ts";
import { electable } from "#core/teaching/possible/next_election.ts";
import { type Picture, pictureText, readPicture } from "#core/teaching/possible/picture.ts";
import { SHEET_EN } from "#core/teaching/possible/sentences_en.ts";
import { SHEET_ZH } from "#core/teaching/possible/sentences_zh.ts";
import type { Act } from "#core/teaching/possible/story.ts";
import { storyRun } from "#core/teaching/possible/story_run.ts";
import { checkPicture, type ReachabilityVerdict } from "#core/teaching/possible/verdict.ts";
import { fileOf, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { defineCommand, expect, LANG_FLAG, parseCommand, runWithOwnParser, UsageError } from "../cli/tool.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

const POSSIBLE = defineCommand({
  name: `${FLOTILLA} possible`,
  usage: ["'LOGS' [--json] [--save FILE]", "--exam COUNT [--seed N] [--difficulty LEVEL] [--format FORMAT]"],
  about: `Decides whether a set of logs can exist at the same moment in Raft, and shows how or why not.
LOGS has the terms of each member's entries: '1 1 2 / 1 3 / -' is three logs, the last one empty. After a log, * marks
a leader and ! a member that stays down. ? is a log that is not shown, and _ a missing entry. One log is enough.`,
  operandsMax: Infinity,
  flags: {
    json: { help: "print the answer as JSON" },
    ...LANG_FLAG,
    save: {
      value: "FILE",
      help: "save a run that produces these logs, for the page and the run subcommand",
    },
    exam: {
      value: "COUNT",
      range: [1, QUESTIONS_MAX],
      help: "print this many questions with solutions; half of the cases are possible",
    },
    seed: {
      value: "N",
      range: [0, 999_999_999_999_999],
      default: 1,
      help: "the same seed gives the same questions",
    },
    difficulty: {
      value: "LEVEL",
      choices: DIFFICULTIES,
      default: "medium",
      help: "difficulty of the questions",
    },
    format: { value: "FORMAT", choices: SHEET_FORMATS, default: "markdown", help: "format of the questions" },
  },
  notes: "exit code: 0 possible, 1 impossible, 2 invalid command line, 3 undecided",
});

const EXIT = { possible: 0, impossible: 1, undecided: 3 } as const;
const SECONDS_MAX = 10;

export interface Printed {
  readonly lines: readonly string[];
  readonly code: number;
}

/** @throws UsageError */
export function possible(args: readonly string[]): Printed {
  // A leading "-" (an empty log) would parse as a flag, so replace it with an equivalent en dash.
  const { flags, operands } = parseCommand(
    POSSIBLE,
    args.map((word) => word.replace(/^-(?=[\s/|;*!,])/, "–")),
  );
  const words = { en: SHEET_EN, zh: SHEET_ZH }[flags.lang];
  if (flags.exam !== null) {
    expect(operands.length === 0, "--exam generates its own logs");
    const questions = generateExam({ seed: flags.seed, count: flags.exam, difficulty: flags.difficulty });
    return { lines: [sheetText(questions, flags.format, words)], code: 0 };
  }
  // Without quotes, the shell gives each word on its own.
  const picture = readPicture(operands.join(" "));
  if ("kind" in picture) throw new UsageError(words.sentences.problem(picture));
  return answer(picture, words, flags);
}

function answer(
  picture: Picture,
  words: SheetWords,
  { json, save }: { readonly json: boolean; readonly save: string | null },
): Printed {
  const endsMs = performance.now() + SECONDS_MAX * 1_000;
  const shouldContinue = (): boolean => performance.now() < endsMs;
  const verdict = checkPicture(picture, shouldContinue);
  if (save !== null && verdict.kind === "possible") {
    const { run, endsMs } = storyRun(picture, verdict.acts);
    run.advanceTo(endsMs);
    Deno.writeTextFileSync(save, runFileToText(fileOf(run)));
  }
  const near = verdict.kind === "impossible"
    ? nearestPossible(picture, verdict.because, shouldContinue)
    : null;
  const winners = verdict.kind === "possible" ? electable(picture, shouldContinue) : null;
  const code = EXIT[verdict.kind];
  if (json) {
    const nearest = near === null ? null : { picture: pictureText(near.picture), changes: near.changes };
    const data = {
      picture: pictureText(picture),
      ...asJson(verdict, picture, words),
      nearest,
      electable: winners?.map(words.named) ?? null,
    };
    return { lines: [JSON.stringify(data, null, 2)], code };
  }
  const { sentences, named } = words;
  const steps = (acts: readonly Act[]): readonly string[] =>
    acts.map((act, at) => `  ${at + 1}. ${sentences.step(act, picture.logs.length, named)}`);
  const lines = [plainGrid(picture, named), ""];
  switch (verdict.kind) {
    case "possible":
      lines.push(sentences.possible(verdict.acts.length), ...steps(verdict.acts));
      lines.push(...sentences.crowns(picture, verdict.acts, named));
      if (winners !== null) lines.push("", sentences.nextElection(winners, picture, named));
      break;
    case "impossible": {
      const { rule, facts, why } = sentences.explain(verdict.because, picture, named);
      lines.push(sentences.impossible(rule), ...[...facts, why].map((line) => `  ${line}`));
      if (near === null) break;
      const changes = near.changes.map((change) => sentences.change(change, named));
      lines.push(
        "",
        sentences.nearest(changes),
        `  ${pictureText(near.picture)}`,
        ...steps(near.verdict.acts),
      );
      break;
    }
    case "undecided":
      lines.push(sentences.undecided(SECONDS_MAX));
  }
  return { lines, code };
}

/** Converts a verdict to JSON, with member names and explanatory sentences. */
function asJson(verdict: ReachabilityVerdict, picture: Picture, { sentences, named }: SheetWords): object {
  switch (verdict.kind) {
    case "possible":
      return {
        answer: "possible",
        steps: verdict.acts.map((act) => ({
          ...act,
          leader: named(act.leader),
          voters: act.voters.map(named),
          reached: act.reached.map(({ member, length }) => ({ member: named(member), length })),
          sentence: sentences.step(act, picture.logs.length, named),
        })),
      };
    case "impossible":
      return { answer: "impossible", because: sentences.explain(verdict.because, picture, named) };
    case "undecided":
      return { answer: "undecided" };
  }
}

if (import.meta.main) {
  await runWithOwnParser(POSSIBLE, (args) => {
    const { lines, code } = possible(args);
    console.log(lines.join("\n"));
    return code;
  });
}
