// Runs the manual's examples with the installed package, and as they are printed in a clone. The short form runs each
// once. install_e2e_test.ts registers these tests, so that the package is built only once.

import assert from "node:assert/strict";
import { followPrintedCommands, ISOLATED, machine, packageTest } from "./installed_package.ts";
import { manualExamples } from "./manual_examples.ts";

/** Leaves the clone as a reader has it: with its packages and caches, no example's files, and no global command. */
const PREPARE_CLONE = `git -C clone clean -ffdxq -e /node_modules -e /.cache -e /dist
  PATH=\${PATH//"$npm_config_prefix/bin:"/}
  if command -v flotilla; then exit 1; fi`;

export function testManual({ isLongForm }) {
  packageTest("npm pack in a bare clone says what to run first", async () => {
    const { code, output } = await machine.start("cd clone && npm pack").ended;

    assert.notEqual(code, 0);
    assert.match(output, /run `npm install` in this folder first/);
  });

  // The short form has both with the package that the README's command installs.
  if (isLongForm) {
    packageTest("printed commands lead from `./flotilla member` to a cluster that survives", async () => {
      await followPrintedCommands("clone", "./flotilla");
    });

    packageTest("npm install of the Git URL in another project gives a working command", async () => {
      await machine.run(`mkdir dependent && cd dependent && echo {} > package.json
    npm install --allow-git=all git+file://${machine.root}/clone`);

      assert.match(
        await machine.run("cd dependent && npx flotilla sizing 3+2"),
        /^Survives losing any two members/m,
      );
    });
  }

  testExamples({ isLongForm });
}

function testExamples({ isLongForm }) {
  let downloaded: Promise<string> | undefined;

  for (const [at, { name, script, installedScript, usesClone, isLong }] of manualExamples().entries()) {
    if (isLong && !isLongForm) continue;
    if (installedScript === null || isLongForm) {
      packageTest(`an example in the manual runs as printed: ${name}`, async () => {
        // The private network has no registry, so a clone's first command downloads its packages outside.
        if (usesClone) await (downloaded ??= machine.run("cd clone && ./flotilla sizing"));

        await runExample({ folder: `example-${at}`, script, prepare: usesClone ? PREPARE_CLONE : "" });
      });
    }
    if (installedScript === null) continue;
    packageTest(`an example in the manual runs with the installed package: ${name}`, async () => {
      await runExample({ folder: `installed-example-${at}`, script: installedScript, prepare: "" });
    });
  }
}

async function runExample({ folder, script, prepare }: { folder: string; script: string; prepare: string }) {
  Deno.writeTextFileSync(`${machine.root}/${folder}.sh`, script);
  await machine.run(`${prepare}
    mkdir ${folder} && cd ${folder}
    npm_config_offline=true timeout -s KILL 900 ${ISOLATED} bash -e ../${folder}.sh`);
}
