// `deno task lessons [--rewrite] [slug…]`: reads every lesson, plays its solution, and reports what is
// missing, by file and line: a language, a solution, a condition that never becomes true or is true from the
// start, a step that is too long, a word without an explanation, a wrong answer without a text. With
// --rewrite, scenario.txt and solution.txt are updated with the actual output of their commands. `--play`
// finishes the lessons in a browser instead, through their buttons (tests/lessons/playthrough/play_lessons.ts).

import { writeFileSync } from "node:fs";
import process from "node:process";
import { playLesson, rewriteScenario, ScenarioError } from "#core/teaching/lessons/mod.ts";
import { lessonFiles, LESSONS_FOLDER, lessonSlugs, readCourse } from "#lessons/course.ts";
import { COMMAND } from "../../workers/command/lessons.js";
import { exitWithUsage, readArguments } from "#workers/tools/cli/tool.ts";
import { differenceText } from "../scenarios/expectations.ts";

const { flags, operands: wanted } = readArguments(COMMAND);
const options = Object.fromEntries(Object.entries(flags).filter(([, value]) => value !== null));
// Match against folder names: an invalid lesson is left out of the course, but must still be selectable.
const slugs = lessonSlugs();
for (const word of wanted) {
  if (slugs.some((slug) => slug.includes(word))) continue;
  exitWithUsage(
    COMMAND,
    `no lesson is called ${word}; a lesson is a folder with a lesson.txt (see lessons/README.md)`,
  );
}
let faultCount = 0;
const printError = (text: string) => {
  faultCount += 1;
  console.log(text);
};

const course = readCourse(
  slugs.filter((slug) => wanted.length === 0 || wanted.some((word) => slug.includes(word))),
);
if (options.play) {
  const { playLessons } = await import("./playthrough/play_lessons.ts");
  process.exit(await playLessons(course.lessons, options) === 0 ? 0 : 1);
}
for (const { file, line, message } of course.problems) printError(`lessons/${file}:${line}: ${message}`);
for (const lesson of course.lessons) {
  try {
    const steps = playLesson(lesson);
    for (const step of steps) {
      for (const id of step.metBefore) {
        printError(`lessons/${lesson.slug}: ${step.id}: ${id} is true before anything is done`);
      }
      for (const id of step.unmet) {
        printError(`lessons/${lesson.slug}: ${step.id}: the solution does not make ${id} true`);
      }
      for (const id of step.impossibleMet) printError(`lessons/${lesson.slug}: ${step.id}: ${id} came true`);
    }
    const played = {
      "scenario.txt": steps.flatMap(({ setUp }) => setUp),
      "solution.txt": steps.flatMap(({ solution }) => solution),
    };
    for (const [file, commands] of Object.entries(played)) {
      const path = `${lesson.slug}/${file}`;
      const difference = differenceText(commands, path);
      if (difference === "") continue;
      if (options.rewrite) {
        const text = lessonFiles(lesson.slug)[file]!;
        writeFileSync(
          `${LESSONS_FOLDER}${path}`,
          rewriteScenario(text, commands.map(({ actual }) => actual)),
        );
        console.log(`lessons/${path}: rewritten`);
      } else printError(difference);
    }
    const count = steps.reduce((sum, { setUp, solution }) => sum + setUp.length + solution.length, 0);
    console.log(`lessons/${lesson.slug}: ${steps.length} steps, ${count} commands`);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    printError(`lessons/${error.message}`);
  }
}
console.log(faultCount === 0 ? "every lesson holds" : `${faultCount} to mend`);
if (faultCount > 0) process.exitCode = 1;
