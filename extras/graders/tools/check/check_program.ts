// `check [-- COMMAND…]`: grades one program, and reports the milestones passed, the failure and the failing
// run.

import { padded } from "#workers/tools/cli/columns.ts";
import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { MILESTONES } from "#extras/write_raft/core/whole_algorithm/milestones/mod.ts";
import { expect } from "#workers/tools/cli/tool.ts";
import { GRADE_FORMATS } from "../grading/grade_formats.ts";
import type { ProgramCommand } from "./command.ts";
import {
  gradeInPlace,
  gradeSubmission,
  MissingTool,
  type ProgramGrade,
  type Recipe,
  recipeFor,
  ungraded,
} from "./grade_program.ts";
import { unpackArchives } from "./class_listing.ts";
import { languages } from "./languages.ts";
import { type Paint, paintFor } from "#workers/tools/cli/paint.ts";
import { programReport } from "./program_report.ts";
import { ProgressTable } from "./progress_table.ts";
import { studentPage } from "./report_page.ts";
import { serveRun, untilInterrupted } from "#workers/tools/cli/run_page.ts";
import { saveInRuns } from "#workers/tools/cli/save_in_runs.ts";
import { milestoneGrade, reportTexts } from "./milestone_grade.ts";
import { commandIn } from "#workers/command/flags/typed_command.js";
import { shellWord } from "#core/base/shell_word.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { listFolder, onlyFiles } from "../grading/listing.ts";

/** @returns the exit code. */
export async function checkProgram(options: ProgramCommand): Promise<number> {
  const { format, site, words } = options;
  const isTerminal = Deno.stdout.isTerminal() && format === null;
  const paint = paintFor(isTerminal && !Deno.noColor);
  const table = new ProgressTable(isTerminal, paint, options);
  const result = await (options.isSandboxed ? gradeFolderInSandbox(options) : gradeOwn(options, table)).catch(
    (error) => {
      if (!(error instanceof MissingTool)) throw error;
      console.error(words.error(error.message));
      return null;
    },
  );
  if (result === null) return 2;
  const { verdict, milestonesHeld, seeds } = result;
  const grade = milestoneGrade(basename(resolve(".")), result, options);
  const run = verdict.kind === "breaks" ? verdict.run : null;
  const save = (end: string, text: string) => saveInRuns(options.command, `-${seeds[0]}.${end}`, text);
  const runFile = run === null ? null : await save("json", run);
  const pageFile = run === null ? null : await save("html", await studentPage(grade, { run, site, words }));
  const code = verdict.kind === "held" ? 0 : 1;
  if (format === "json") {
    const shown = { ...verdict, run: undefined, messageZh: undefined };
    console.log(JSON.stringify({ ...shown, stagesHeld: milestonesHeld, seeds, runFile }, null, 2));
    return code;
  }
  if (format !== null) {
    const { write, isQuiet } = GRADE_FORMATS[format]!;
    console.log(write([grade]));
    return isQuiet ? 0 : code;
  }
  if (result.unbuilt === undefined) table.end(result);
  console.log(`\n${programReport(result, reportTexts(words), paint)}`);
  if (runFile === null) return code;
  const address = isTerminal ? await serveRun(runFile) : null;
  console.log(
    replayInstructions(options, result, { runFile, shown: address ?? words.inBrowser(pageFile!), paint }),
  );
  if (address === null) return code;
  console.log(paint.faint(`\n  ${words.untilStopped}`));
  await untilInterrupted();
  return code;
}

async function gradeFolderInSandbox(options: ProgramCommand): Promise<ProgramGrade> {
  let files;
  try {
    const own = onlyFiles(listFolder(".")).filter(({ name }) => !name.startsWith("runs/"));
    files = options.command.length > 0 ? own : await unpackArchives(own);
  } catch (error) {
    return ungraded("Unreadable submission", (error as Error).message);
  }
  // An explicit command is relative to this folder, so do not look for projects in subfolders.
  const place = options.command.length > 0 ? { isAtTop: true } as const : {};
  const grade = await gradeSubmission(files, { ...options, ...place, hidden: [], onProgress: () => {} });
  if (grade.isolation !== undefined) console.error(options.words.isolations[grade.isolation]);
  return grade;
}

async function gradeOwn(options: ProgramCommand, table: ProgressTable): Promise<ProgramGrade> {
  const recipe = ownRecipe(options);
  expect(
    recipe.run.length > 0,
    options.words.noProject,
  );
  if (options.format === null) {
    if (recipe.build !== null) console.log(options.words.building(recipe.build));
    console.log(
      options.words.starting,
    );
  }
  return await gradeInPlace(recipe, { ...options, onProgress: (progress) => table.show(progress) });
}

/**
 * Chooses how to build and run this folder's project. An explicitly named binary that is newer than its
 * source is not rebuilt.
 */
function ownRecipe(options: ProgramCommand): Recipe {
  const language = languages().find(({ host, write }) => existsSync(host) && existsSync(write)) ?? null;
  const recipe = recipeFor(language, options);
  if (
    language === null || options.command.length === 0 || options.build !== null ||
    options.format !== null && options.format !== "json"
  ) {
    return recipe;
  }
  const changedMs = (path: string) => (existsSync(path) ? Deno.statSync(path).mtime!.getTime() : 0);
  return changedMs(recipe.run[0]!) > changedMs(language.write) ? { ...recipe, build: null } : recipe;
}

function replayInstructions(
  { command, build, words }: ProgramCommand,
  { seeds, milestonesHeld }: ProgramGrade,
  { runFile, shown, paint }: { readonly runFile: string; readonly shown: string; readonly paint: Paint },
): string {
  const label = (text: string) => padded(paint.faint(text), 17);
  const again = [
    ...["check", "--seed", String(seeds[0]), "--seeds", "1"],
    ...(milestonesHeld + 1 < MILESTONES.length ? ["--stage", String(milestonesHeld + 1)] : []),
    ...(words.lang === "en" ? [] : ["--lang", words.lang]),
    ...(build === null ? [] : ["--build", build]),
    ...(command.length === 0 ? [] : ["--", ...command]),
  ];
  return [
    "",
    `  ${label(words.seeRun)}${shown}`,
    `  ${label(words.inTerminal)}${commandIn(".", FLOTILLA)} run ${runFile}`,
    `  ${label(words.again)}${commandIn(".", FLOTILLA)} ${again.map(shellWord).join(" ")}`,
  ].join("\n");
}
