// The README's fault tolerance table is the command's own output, in both languages.

import assert from "node:assert/strict";
import { pathOf } from "#workers/command/project.js";
import { runTask } from "../support/task.ts";

for (const name of ["README.md", "README.zh.md"]) {
  Deno.test(`sizing prints what ${name} shows`, async () => {
    const page = Deno.readTextFileSync(pathOf(name));
    const [, command, shown] = /^\.\/flotilla (sizing .*)\n```\n\n```text\n([^`]+)/m.exec(page)!;

    const { stdout } = await runTask(command!.split(" "), { env: { LC_ALL: "C" } });

    assert.deepEqual(shown!.split("…\n").filter((excerpt) => !stdout.includes(excerpt)), []);
  });
}
