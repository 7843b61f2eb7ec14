// Runs the manual's examples as they are printed, with the installed package, and installs it in other ways.

import assert from "node:assert/strict";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { followPrintedCommands, ISOLATED, machine, packageTest } from "./installed_package.ts";
import { manualExamples } from "./manual_examples.ts";

packageTest("npm pack in a bare clone says what to run first", async () => {
  const { code, output } = await machine.start("cd clone && npm pack").ended;

  assert.notEqual(code, 0);
  assert.match(output, /run `npm install` in this folder first/);
});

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

for (const [at, { name, script, isLong }] of manualExamples().entries()) {
  if (isLong && !IS_LONG_FORM) continue;
  packageTest(`an example in the manual runs as printed: ${name}`, async () => {
    // The private network has no registry, so a clone's first command downloads its packages outside.
    if (script.includes("./flotilla")) await machine.run("cd clone && ./flotilla sizing");
    Deno.writeTextFileSync(`${machine.root}/example-${at}.sh`, script);

    await machine.run(
      `mkdir example-${at}; cd $_; npm_config_offline=true timeout -s KILL 900 ${ISOLATED} bash -e ../example-${at}.sh`,
    );
  });
}
