// In a read-only clone or an awkward folder, the site starts, or one sentence says why not and what to do.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { DENO, newCloneTest } from "./new_clone.ts";
import { addressOf, assertServesVersion, textAt, writeVersion } from "./small_site.ts";

/** Root may write anywhere, unless it gives up this capability. */
const AS_USER = Deno.uid() === 0 ? "setpriv --bounding-set=-dac_override" : "";
const PLAY = "./flotilla --no-open --port 0";
const DEV = `${DENO} task -q play --port 0`;

newCloneTest("a read-only clone serves its site", async ({ machine, run }, test) => {
  const asUser = (command: string) => `TMPDIR=${machine.root}/tmp exec ${AS_USER} ${command}`;
  const asOwner = (script: string) => run(`chmod -R u+w .; ${script}; chmod -R a-w .`);
  const start = (command: string) => machine.start(`cd clone; ${asUser(command)}`);
  const refusalOf = (command: string) => run(`! (${asUser(`timeout 60 ${command}`)})`);
  await asOwner(`mkdir ../tmp; ${writeVersion("one")}; echo 'S1 became leader, term 1' > raft.log`);

  await test.step("from the sources, and removes its temporary cache", async () => {
    const server = start(DEV);

    assert.match(await textAt(`${await addressOf(server)}small.js`), /version one/);
    assert.doesNotMatch(server.output, /EACCES/);
    await server.kill("SIGTERM");
    assert.equal(await run("find ../tmp -name 'flotilla-*'"), "");
  });

  await test.step("without dist/", async () => {
    for (const command of [PLAY, "./flotilla preview --port 0"]) {
      await assertServesVersion(await addressOf(start(command)), "one");
    }
  });

  await test.step("a build says what to do instead, and can go to another folder", async () => {
    for (const command of ["./flotilla build", "./flotilla build --target es2022"]) {
      assert.match(await refusalOf(command), /^flotilla: cannot write to .*dist; .*flotilla site DIR.*\n$/);
    }

    await run(asUser(`./flotilla build --outDir ${machine.root}/built`));
    await run("test -f ../built/index.html");
  });

  await test.step("logs does its work without the page", async () => {
    const logs = start("script -qfec './flotilla logs raft.log' /dev/null");

    assert.match((await logs.ended).output, /the clone is read-only.*drop the file/s);
  });

  await test.step("with an up-to-date dist/, which it does not build again", async () => {
    // A change of mode outdates the stamps, so only the folders that a build writes to get one.
    await run("chmod -R u+w .; ./flotilla build; chmod a-w . .cache .cache/site.lock dist");
    const server = start(PLAY);

    await assertServesVersion(await addressOf(server), "one");
    assert.doesNotMatch(server.output, /Building/);
  });

  await test.step("with an outdated dist/, which it neither serves nor exports", async () => {
    await asOwner(writeVersion("two"));

    await assertServesVersion(await addressOf(start(PLAY)), "two");
    await run(asUser("./flotilla site ../exported"));
    assert.match(await run("cat ../exported/public.txt"), /version two/);
  });

  await test.step("with files in dist/ that it cannot remove", async () => {
    await run("chmod -R u+w .; chmod a-w dist/assets");
    const server = start(PLAY);

    await assertServesVersion(await addressOf(server), "two");
    assert.match(server.output, /not stored .*permission denied/);
  });

  await test.step("without packages, it says who can install them", async () => {
    await asOwner("rm -r node_modules");

    for (const command of [PLAY, DEV]) {
      assert.match(await refusalOf(command), /^flotilla: this clone is read-only, .*install:page.*\n$/);
    }
  });
  await run("chmod -R u+w .");
});

newCloneTest("a folder in which Vite fails is named in one sentence", async ({ machine, run }, test) => {
  await run(writeVersion("one"));
  /** Moves the clone into a folder of this name, and leaves a link in its place. */
  const moveBelow = (name: string) =>
    machine.run(`mkdir ${shellWord(name)}; mv "$(realpath clone)" ${shellWord(name)}
      ln -sfn ${shellWord(name)}/clone clone`);
  const assertRefuses = async (command: string, name: string) => {
    const output = await run(`! timeout 60 ${command}`);
    assert.match(output, /^flotilla: [^\n]*; rename that folder[^\n]*\n$/);
    assert.ok(output.includes(`/${name},`), output);
  };

  for (const [at, name] of ["C#", "why?", "a*"].entries()) {
    await test.step(name, async () => {
      await moveBelow(name);

      const commands = [DEV, PLAY, "./flotilla build"];
      for (const command of IS_LONG_FORM ? commands : [commands[at]]) await assertRefuses(command, name);
    });
  }

  await test.step("other commands work there, and none prints an address without a page", async () => {
    assert.match(await run("./flotilla sizing 3"), /Quorum 2 of 3/);
    assert.match(await run("./flotilla member --version"), /etcd Version/);
    await assertRefuses("./flotilla cluster view --no-open", "a*");
  });

  await test.step("a dollar sign before a word stops only the development server", async () => {
    await moveBelow("$work");

    await assertRefuses(DEV, "$work");
    await run("./flotilla build");
  });

  await test.step("other characters work, and so does a link with an awkward name", async () => {
    await moveBelow(`my %20 100% [x] (1) it's "q" a,b 中文 c$`);
    await machine.run("rm -r clone/dist; ln -s clone 'F#'");
    const start = (command: string) => addressOf(machine.start(`cd 'F#'; exec ${command}`));

    await assertServesVersion(await start(PLAY), "one");
    assert.match(await textAt(await start(DEV)), /small\.js/);
  });

  await test.step("with a backslash, Node cannot even load the launcher", async () => {
    await moveBelow("a\\b");

    for (const command of ["node bin/start.cjs", "./flotilla sizing", "./flotilla member", "bin/etcd"]) {
      assert.match(await run(`! ${command}`), /^flotilla: Node cannot run .*; rename that folder\n$/);
    }
  });
});
