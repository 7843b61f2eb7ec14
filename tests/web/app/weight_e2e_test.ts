// The JavaScript that a first visit to each entry page downloads, gzipped, with the workers that it starts.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { buildSite } from "../../support/browser.ts";

const WATCH = ["session", "watch", "host"];

/** Each limit left a tenth spare when it was set. The scripts are named without their hashes. */
const ENTRIES = [
  { name: "Watch's first paint", scripts: WATCH, kilobytesMax: 232 },
  {
    name: "Watch",
    scripts: [...WATCH, "after_intro_parts", "member_worker", "historian_worker"],
    kilobytesMax: 675,
  },
  { name: "Sizing", scripts: ["SizingPage", "sizing_worker"], kilobytesMax: 422 },
  { name: "the list of lessons", scripts: ["LearnPage"], kilobytesMax: 323 },
  { name: "a lesson", scripts: ["LearnPage", "OpenLesson", "session"], kilobytesMax: 908 },
];

Deno.test("each entry page stays within its limit, and all of Watch's first paint is preloaded", async () => {
  const folder = await buildSite("site");
  await using _ = { [Symbol.asyncDispose]: () => Deno.remove(folder, { recursive: true }) };
  const codeOf = (file: string) => readFileSync(`${folder}/assets/${file}`, "utf8");
  const filesNamed = (script: string) => {
    const isNamed = (file: string) => file.replace(/-[\w-]{8}\.js$/, "") === script;
    const files = readdirSync(`${folder}/assets`).filter(isNamed);
    assert(files.length > 0, `no script is named ${script}`);
    return files;
  };
  const filesOf = (scripts: readonly string[]) => {
    const files = new Set(["index", "preload", ...scripts].flatMap(filesNamed));
    // A module imported by a statement loads with its importer; one imported by `import()` does not.
    for (const file of files) {
      for (const [, name] of codeOf(file).matchAll(/(?:from|import)\s*["']\.\/([^"']+\.js)["']/g)) {
        files.add(name!);
      }
    }
    return files;
  };

  const overweight = ENTRIES.flatMap(({ name, scripts, kilobytesMax }) => {
    const bytes = [...filesOf(scripts)].reduce((sum, file) => sum + gzipSync(codeOf(file)).length, 0);
    return bytes > 1000 * kilobytesMax ? [`${name} takes ${bytes} bytes, over its ${kilobytesMax} kB`] : [];
  });

  assert.deepEqual(overweight, []);
  const preload = codeOf(filesNamed("preload")[0]!);
  for (const file of filesOf(WATCH)) {
    assert(!codeOf(file).includes("valibot"), `${file} holds Valibot, which only the readers of files need`);
    assert(filesOf([]).has(file) || preload.includes(file), `${file} is not preloaded`);
  }
});
