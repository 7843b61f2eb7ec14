// A copy of this clone in which no command has run. Its site is one page, which the real Vite builds at once.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { LINUX, toolTest } from "../support/programs.ts";
import { UserMachine } from "./user_machine.ts";

export const DENO = shellWord(Deno.execPath());

const VITE_CONFIG =
  'export default { root: "web", publicDir: false, build: { outDir: "../dist", emptyOutDir: true } };';
/** The script that leaves a clone with a site of one empty page. */
export const SHRINK_SITE = `echo '${VITE_CONFIG}' > vite.config.ts; echo '<head></head>' > web/index.html`;

export interface NewClone {
  readonly machine: UserMachine;
  /** Runs a script that must succeed in the clone, and returns its output. */
  run(script: string): Promise<string>;
}

export function newCloneTest(
  name: string,
  body: (clone: NewClone, test: Deno.TestContext) => Promise<void>,
): void {
  toolTest([LINUX, "git", "script"], name, async (test) => {
    const machine = new UserMachine();
    const run = async (script: string) => {
      const output = await machine.run(`cd clone; ${script}`);
      assert.doesNotMatch(output, /Downloading|bundling failed/, script);
      return output;
    };
    try {
      await machine.cloneSources();
      // An install would change this clone's packages through the links below.
      await machine.run("ln -sf /bin/false bin/npm");
      // The bundler may load native code only from the project's own node_modules.
      await run(`mkdir node_modules; modules=${shellWord(pathOf("node_modules"))}
        ln -s "$modules"/* node_modules; rm node_modules/{,@}rolldown
        cp -r "$modules"/{rolldown,@rolldown,.package-lock.json} node_modules
        ${SHRINK_SITE}`);
      await body({ machine, run }, test);
    } finally {
      await machine.bench.dispose();
    }
  });
}
