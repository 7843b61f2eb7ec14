// Runs each example by the command that docs/core.md gives, and compares it with the output shown there.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";
import { runTask } from "../support/task.ts";

const page = readFileSync(pathOf("docs/core.md"), "utf8");
const blocks = page.matchAll(/^\.\/flotilla example (\S+)\n```\n\n```text\n([^`]+)/gm);
const shown = new Map(Array.from(blocks, ([, path, output]) => [path, output]));

for (const name of ["host.ts", "partition.ts"]) {
  Deno.test(`the example ${name} prints what the manual shows`, async () => {
    const path = `docs/examples/${name}`;

    const result = await runTask(["example", path]);

    assert.deepEqual(result, { code: 0, stdout: shown.get(path), stderr: "" });
  });
}
