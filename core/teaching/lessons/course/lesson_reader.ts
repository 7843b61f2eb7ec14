// Reads a lesson's folder into plain data and reports every mistake by file and line. The folder's files:
//
//   lesson.txt     what the languages share: part, minutes, and for each step predictions and done-conditions
//   en.md, zh.md   the texts
//   scenario.txt   the set-ups, with random events fixed where needed; sections `# step <id>`
//   solution.txt   the commands behind each button, in the same sections; buttons `# goal <id>`
//
// lessons/README.md shows each by example.

import { parseScenario } from "../parse.ts";
import { ScenarioError } from "../scenario_error.ts";
import { readGoals } from "./goals.ts";
import type { GlossaryTerm, Goal, Lesson, LessonStep } from "./lesson.ts";
import { readPlan } from "./lesson_plan.ts";
import type { Line, Problem } from "./lesson_prose.ts";
import { linesOf } from "./lesson_sections.ts";
import { readWords, type Words } from "./lesson_words.ts";
import { type Language, LANGUAGES } from "#core/base/language.ts";

export interface FileProblem extends Problem {
  readonly file: string;
}

/** A folder's texts by file name; a file that does not exist has no entry. */
export type LessonFiles = Readonly<Record<string, string>>;

export const LESSON_FILES = ["lesson.txt", "en.md", "zh.md", "scenario.txt", "solution.txt"] as const;

/**
 * @param introduced the glossary terms that earlier lessons have linked. This lesson adds its own.
 * @returns the lesson if it has no mistakes, and all mistakes.
 */
export function readLesson(
  slug: string,
  files: LessonFiles,
  glossary: readonly GlossaryTerm[],
  introduced: Readonly<Record<Language, Set<string>>> = { en: new Set(), zh: new Set() },
): { readonly lesson: Lesson | null; readonly problems: readonly FileProblem[] } {
  const problems: FileProblem[] = [];
  for (const file of LESSON_FILES) {
    if (files[file] === undefined) problems.push({ file, line: 1, message: `${slug} has no ${file}` });
  }
  if (problems.length > 0) return { lesson: null, problems };

  const within = <T>(file: string, read: (text: string, found: Problem[]) => T): T => {
    const found: Problem[] = [];
    const result = read(files[file]!, found);
    problems.push(...found.map((problem) => ({ ...problem, file })));
    return result;
  };
  const plan = within("lesson.txt", readPlan);
  const ids = plan.steps.map(({ id }) => id);
  const setUps = within("scenario.txt", (text, found) => readSections(text, ids, "scenario.txt", found));
  const solutions = within("solution.txt", (text, found) => readSections(text, ids, "solution.txt", found));
  const goals = within(
    "solution.txt",
    (_, found) =>
      new Map(
        plan.steps.map((
          { id, moves },
        ) => [id, moves ? [] : checkedGoals(id, solutions.get(id) ?? "", found)]),
      ),
  );
  const words = Object.fromEntries(
    LANGUAGES.map((language) => [
      language,
      within(
        `${language}.md`,
        (text, found) =>
          readWords(text, {
            language,
            plan,
            goals,
            glossary,
            introduced: introduced[language],
            problems: found,
          }),
      ),
    ]),
  ) as Record<Language, Words>;
  within("zh.md", (_, found) => compareEvidence(words, found));
  if (problems.length > 0) return { lesson: null, problems };

  const number = /^(\d\d)-/.exec(slug)?.[1];
  return {
    problems,
    lesson: {
      ...plan,
      slug,
      number: number === undefined ? null : Number(number),
      texts: { en: words.en.lesson, zh: words.zh.lesson },
      steps: plan.steps.map((step): LessonStep => ({
        ...step,
        goals: goals.get(step.id)!,
        setUp: setUps.get(step.id) ?? "",
        solution: solutions.get(step.id) ?? "",
        texts: { en: words.en.steps.get(step.id)!, zh: words.zh.steps.get(step.id)! },
      })),
    },
  };
}

function compareEvidence(words: Readonly<Record<Language, Words>>, problems: Problem[]): void {
  for (const id of words.en.steps.keys()) {
    const [en, zh] = LANGUAGES.map((language) =>
      Object.keys(words[language].steps.get(id)?.evidence ?? {}).join(" ")
    );
    if (en !== zh) {
      problems.push({ line: 1, message: `the evidence of ${id} must point at "${en}", as in en.md` });
    }
  }
}

function checkedGoals(step: string, solution: string, problems: Problem[]): readonly Goal[] {
  const fail = (message: string) => problems.push({ line: 1, message: `step ${step} ${message}` });
  if (!/^(?:#.*\n|\n)*# goal /.test(solution)) fail("must begin with # goal <id>");
  try {
    const goals = readGoals(solution);
    for (const [at, { id, commands }] of goals.entries()) {
      if (commands.some(({ name }) => name === "cluster")) {
        fail(`replaces its cluster under the goal ${id}: make that a new step`);
      }
      if (commands.length === 0) fail(`has no action under the goal ${id}`);
      if (goals.findIndex((other) => other.id === id) < at) fail(`has two goals ${id}`);
    }
    return goals;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    fail("needs an empty line before each # goal");
    return [];
  }
}

function readSections(
  text: string,
  ids: readonly string[],
  file: string,
  problems: Problem[],
): ReadonlyMap<string, string> {
  const sections = new Map<string, string>();
  let id: string | null = null;
  let from: Line[] = [];
  const close = () => {
    // Empty lines replace the text before a section, so that mistakes are reported with the right line.
    const body = from.map((one) => one.text).join("\n");
    if (id !== null && from.length > 0) {
      try {
        parseScenario("\n".repeat(from[0]!.line - 1) + body, file);
        sections.set(id, body.trim() === "" ? "" : `${body.trim()}\n`);
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw error;
        problems.push({ line: error.line, message: error.reason });
      }
    }
  };
  for (const one of linesOf(text)) {
    const heading = /^# step (\S+)/.exec(one.text)?.[1];
    if (heading === undefined) {
      if (id !== null) from.push(one);
      else if (one.text !== "" && !one.text.startsWith("#")) {
        problems.push({ line: one.line, message: "expected # step <id> before the first command" });
      }
      continue;
    }
    close();
    id = heading;
    from = [];
    if (!ids.includes(id)) problems.push({ line: one.line, message: `lesson.txt has no step ${id}` });
  }
  close();
  return sections;
}
