// Users link the launchers into a folder on their PATH.

import assert from "node:assert/strict";
import { relative } from "node:path";
import { pathOf, version } from "#workers/command/project.js";
import { LINUX, toolTest } from "../support/programs.ts";
import { withBench } from "../support/tools.ts";

for (const launcher of ["flotilla", "bin/flotilla.cjs", "bin/etcd"]) {
  toolTest(
    [LINUX],
    `${launcher} runs through a chain of relative symbolic links`,
    () =>
      withBench(async (bench) => {
        const root = Deno.realPathSync(bench.root);
        Deno.mkdirSync(`${root}/dot files/bin`, { recursive: true });
        Deno.symlinkSync(relative(root, pathOf(launcher)), `${root}/first`);
        Deno.symlinkSync("../../first", `${root}/dot files/bin/second`);
        Deno.symlinkSync("dot files/bin", `${root}/bin`);

        const { code, output } = await bench.run(`${root}/bin/second`, ["--version"]).ended;

        assert.equal(code, 0, output);
        assert(output.includes(launcher === "bin/etcd" ? "etcd Version" : version()), output);
      }),
  );
}
