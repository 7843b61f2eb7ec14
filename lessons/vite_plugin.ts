// The lessons as one module of the page: `import { course } from "virtual:lessons"`. They are read when the
// site is built or served, not when it is opened; a mistake in one fails the build with its file and line.
// "virtual:essay" has the essay's questions, for the search.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { LANGUAGES } from "#core/base/language.ts";
import { cachedIn } from "#workers/bundle/dev_cache.ts";
import { ROOT } from "#workers/bundle/stamps.js";

export function lessons(): Plugin {
  return {
    name: "lessons",
    resolveId: (id) => (id === "virtual:lessons" || id === "virtual:essay" ? `\0${id}` : undefined),
    async load(id) {
      if (id !== "\0virtual:essay" && id !== "\0virtual:lessons") return;
      if (id === "\0virtual:essay") {
        const { essayQuestions, LESSONS_FOLDER } = await import("./course.ts");
        for (const language of LANGUAGES) this.addWatchFile(`${LESSONS_FOLDER}essay/${language}.md`);
        return `export const questions = ${JSON.stringify(essayQuestions())};`;
      }
      const sources = treeOf("lessons");
      for (const path of sources) if (/\.(md|txt)$/.test(path)) this.addWatchFile(ROOT + path);
      const { command, cacheDir } = this.environment.config;
      if (command !== "serve") return await courseModule();
      const { value } = await cachedIn(join(cacheDir, "course.json"), (dependOn) => {
        // The lessons' parser is in the core.
        [...sources, ...treeOf("core")].forEach(dependOn);
        return courseModule();
      });
      return value;
    },
  };
}

/** A folder of the project, and all that it holds. */
function treeOf(folder: string): string[] {
  const entries = readdirSync(ROOT + folder, { withFileTypes: true });
  return entries.flatMap((one) =>
    one.isDirectory() ? treeOf(`${folder}/${one.name}`) : `${folder}/${one.name}`
  )
    .concat(folder);
}

/** @throws Error that names every mistake by file and line. */
export async function courseModule(): Promise<string> {
  const { readCourse } = await import("./course.ts");
  const { glossary, lessons, problems } = readCourse();
  if (problems.length > 0) {
    const lines = problems.map(({ file, line, message }) => `lessons/${file}:${line}: ${message}`);
    throw new Error(`the lessons have mistakes:\n${lines.join("\n")}`);
  }
  // JSON in a string is parsed faster than the same as a literal, and holds nothing that could run.
  return `export const course = JSON.parse(${JSON.stringify(JSON.stringify({ glossary, lessons }))});`;
}
