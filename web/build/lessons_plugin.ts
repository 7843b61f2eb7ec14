// The lessons as one module of the page: `import { course } from "virtual:lessons"`. They are read when the
// site is built or served, not when it is opened; a mistake in one fails the build with its file and line.
// "virtual:essay" has the essay's questions, for the search.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { LANGUAGES } from "#core/base/language.ts";
import { virtualModules } from "./virtual_modules.ts";

export function lessons(): Plugin {
  return {
    name: "lessons",
    ...virtualModules(["virtual:lessons", "virtual:essay"], async function (name) {
      const { essayQuestions, LESSONS_FOLDER } = await import("../../lessons/course.ts");
      if (name === "virtual:essay") {
        for (const language of LANGUAGES) this.addWatchFile(`${LESSONS_FOLDER}essay/${language}.md`);
        return `export const questions = ${JSON.stringify(essayQuestions())};`;
      }
      for (const file of readdirSync(LESSONS_FOLDER, { recursive: true, withFileTypes: true })) {
        if (file.isFile() && /\.(md|txt)$/.test(file.name)) {
          this.addWatchFile(join(file.parentPath, file.name));
        }
      }
      return await courseModule();
    }),
  };
}

/** @throws Error that names every mistake by file and line. */
export async function courseModule(): Promise<string> {
  const { readCourse } = await import("../../lessons/course.ts");
  const { glossary, lessons, problems } = readCourse();
  if (problems.length > 0) {
    const lines = problems.map(({ file, line, message }) => `lessons/${file}:${line}: ${message}`);
    throw new Error(`the lessons have mistakes:\n${lines.join("\n")}`);
  }
  // JSON in a string is parsed faster than the same as a literal, and holds nothing that could run.
  return `export const course = JSON.parse(${JSON.stringify(JSON.stringify({ glossary, lessons }))});`;
}
