// Deno cannot open a file or a folder whose name is not UTF-8, as `unzip` makes them from a zip of Chinese Windows.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { listFolder } from "../../tools/grading/listing.ts";
import { LINUX, toolTest, withBench } from "#tests/support/tools.ts";

const ADVICE = /is not UTF-8; rename it, or give the archive itself/;

toolTest(
  [LINUX],
  "a student with such a name is never left out in silence, and such a file fails only its student",
  () =>
    withBench(async ({ root }) => {
      const script = String
        .raw`n=$(printf '\325\305'); mkdir -p a/"$n" b c/anna; touch b/"$n.js" c/anna/"$n.js"`;
      execFileSync("sh", ["-c", script], { cwd: root });

      for (const folder of ["a", "b"]) assert.throws(() => listFolder(`${root}/${folder}`), ADVICE);
      await assert.rejects(listFolder(`${root}/c`).at(-1).read(), ADVICE);
    }),
);
