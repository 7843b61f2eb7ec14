// The scenario of a lesson's step, or of a section of the guide, as `flotilla run lesson:…` plays it.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { lessonName } from "#core/teaching/lessons/evidence/mod.ts";
import { pathOf } from "../../command/project.js";
import { parseScenario, readPlan, resized } from "#core/teaching/lessons/mod.ts";

const FOLDER = `${pathOf("lessons")}/`;

/**
 * Each step's set-up and solution, under a name such as `two-sites/larger`. A step that starts no cluster of
 * its own includes the steps that lead up to it.
 */
export function stepScenarios(): ReadonlyMap<string, string> {
  const scenarios = new Map<string, string>();
  for (const slug of [...lessonsIn(""), ...lessonsIn("challenges/")]) {
    const [setUps, solutions] = [sectionsOf(`${slug}/scenario.txt`), sectionsOf(`${slug}/solution.txt`)];
    let text = "";
    const { steps, sizes } = readPlan(read(`${slug}/lesson.txt`), []);
    for (const { id } of steps) {
      const setUp = setUps.get(id) ?? "";
      text = [/^cluster\b/m.test(setUp) ? "" : text, setUp, solutions.get(id) ?? ""].join("\n\n").trim();
      scenarios.set(`${lessonName(slug)}/${id}`, [...otherSizes(text, sizes), text].join("\n\n"));
    }
  }
  for (const [id, text] of sectionsOf("essay/scenarios.txt")) scenarios.set(`guide/${id}`, text);
  return scenarios;
}

/** The same commands for each other size. Recorded output belongs to one size, and measurements name theirs. */
function otherSizes(text: string, sizes: readonly number[]): readonly string[] {
  if (sizes.length === 0 || /^(?:years|stress) /m.test(text)) return [];
  const commands = parseScenario(text).map(({ command }) => `${command.text}\n----`).join("\n\n");
  return sizes.map((size) => resized(commands, size)).filter((other) => other !== commands);
}

function lessonsIn(folder: string): readonly string[] {
  return readdirSync(FOLDER + folder, { withFileTypes: true }).filter((entry) => entry.isDirectory())
    .map(({ name }) => folder + name).filter((slug) => existsSync(`${FOLDER}${slug}/lesson.txt`)).sort();
}

function sectionsOf(file: string): ReadonlyMap<string, string> {
  return new Map(
    read(file).split(/^# step /m).slice(1).map((section) => {
      const [id, ...lines] = section.split("\n");
      return [id!.trim(), lines.join("\n").trim()];
    }),
  );
}

function read(file: string): string {
  return existsSync(FOLDER + file) ? readFileSync(FOLDER + file, "utf8") : "";
}
