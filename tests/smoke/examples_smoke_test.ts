// Runs each example by the command that docs/core.md gives, and compares it with the output shown there.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";

const page = readFileSync(pathOf("docs/core.md"), "utf8");
const blocks = page.matchAll(/^deno run (\S+)\n```\n\n```text\n([^`]+)/gm);
const shown = new Map(Array.from(blocks, ([, path, output]) => [path, output]));

for (const name of ["host.ts", "partition.ts"]) {
  Deno.test(`the example ${name} prints what the manual shows`, () => {
    const path = `docs/examples/${name}`;

    const result = new Deno.Command(Deno.execPath(), { args: ["run", path], cwd: pathOf("") }).outputSync();

    assert(result.success, new TextDecoder().decode(result.stderr));
    assert.equal(new TextDecoder().decode(result.stdout), shown.get(path));
  });
}
