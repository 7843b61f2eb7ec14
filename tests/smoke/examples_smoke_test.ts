// Runs each example by the command that docs/core.md gives, and compares it with the output shown there.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";

const page = readFileSync(pathOf("docs/core.md"), "utf8");
const blocks = page.matchAll(/^deno run (\S+)\n```\n\n```text\n([^`]+)/gm);
const shown = new Map(Array.from(blocks, ([, path, output]) => [path, output]));

for (const name of ["host.ts", "partition.ts"]) {
  Deno.test(`the example ${name} prints what the manual shows`, () => {
    const path = `docs/examples/${name}`;

    const output = execFileSync(Deno.execPath(), ["run", path], { cwd: pathOf(""), encoding: "utf8" });

    assert.equal(output, shown.get(path));
  });
}
