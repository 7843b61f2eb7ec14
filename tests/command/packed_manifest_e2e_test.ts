// `npm pack` in a user's own clone changes package.json only while it packs. The build itself is left out.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { LINUX, toolTest } from "../support/programs.ts";
import { UserMachine } from "./user_machine.ts";

const SOURCES = "bin core/base/edit_distance.js package.json workers/build workers/command";
const NO_BUILD = "export async function build() {}";

toolTest([LINUX, "npm"], "only the packed package.json lacks `prepare`", async (test) => {
  const machine = new UserMachine();
  const original = Deno.readTextFileSync(pathOf("package.json"));
  const manifestAfter = async (script: string) => {
    await machine.run(`cd clone; ${script}`);
    return Deno.readTextFileSync(`${machine.root}/clone/package.json`);
  };
  try {
    await machine.run(`mkdir -p clone/node_modules/vite; cd clone
      tar c -C ${shellWord(pathOf(""))} ${SOURCES} | tar x
      echo '{ "type": "module", "main": "index.js" }' > node_modules/vite/package.json
      echo '${NO_BUILD}' > node_modules/vite/index.js`);

    await test.step("npm pack", async () => {
      assert.equal(await manifestAfter("npm pack"), original);

      const packed = JSON.parse(await machine.run("tar xzOf clone/*.tgz package/package.json"));
      assert.equal(packed.scripts.prepare, undefined);
      assert.deepEqual({ ...packed, scripts: null }, { ...JSON.parse(original), scripts: null });
    });

    const others = [
      "npm pack --dry-run",
      "cd ..; npm pack ./clone",
      "npm run prepare",
      "npm install -g .",
      "npm pack --ignore-scripts",
    ];
    for (const script of others) {
      await test.step(script, async () => assert.equal(await manifestAfter(script), original));
    }

    await test.step("what an interrupted pack has left does not undo a later edit", async () => {
      const script = `npm_command=pack node workers/build/prepare.js
        echo '{ "type": "module" }' > package.json; node workers/build/postpack.js`;

      assert.equal(await manifestAfter(script), '{ "type": "module" }\n');
    });
  } finally {
    await machine.bench.dispose();
  }
});
