// A running site serves one whole version, whatever is built beside it.

import assert from "node:assert/strict";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { newCloneTest } from "./new_clone.ts";
import { addressOf, assertServesVersion, writeVersion } from "./small_site.ts";

const PLAY = "./flotilla --no-open --port 0";
const PREVIEW = "./flotilla preview --port 0";
const SERVERS = [
  PLAY,
  PREVIEW,
  "./flotilla class --no-open --port 0",
  "script -qfec 'exec ./flotilla logs raft.log' /dev/null",
];
const CHANGES = [
  `${writeVersion("two")}; ./flotilla build`,
  "./flotilla build --base /elsewhere/",
  `${writeVersion("three")}; ./flotilla site ../exported`,
  "rm -r dist",
];

newCloneTest("a server keeps the version that it started with", async ({ machine, run }, test) => {
  await run(`${writeVersion("one")}; echo 'S1 became leader, term 1' > raft.log`);
  const urls: string[] = [];
  for (const command of SERVERS) urls.push(await addressOf(machine.start(`cd clone; exec ${command}`)));

  for (const script of CHANGES) {
    await test.step(`after: ${script.split("; ").at(-1)}`, async () => {
      await run(script);

      for (const url of urls) await assertServesVersion(url, "one");
    });
  }

  await test.step("a second start finds its port taken before it builds", async () => {
    for (const command of ["play", "class"]) {
      const output = await run(`! ./flotilla ${command} --no-open --port ${new URL(urls[0]!).port}`);

      assert.match(output, /^flotilla: port \d+ is taken.*\n$/);
    }
  });

  await test.step("a failed build says why, and leaves the last one in dist/", async () => {
    await run("./flotilla build; echo 'import \"./gone.js\";' >> web/lazy.js");

    assert.match(await run(`! ${PLAY}`), /flotilla: the site could not be built: .*gone\.js/s);
    await assertServesVersion(await addressOf(machine.start(`cd clone; exec ${PREVIEW}`)), "three");
  });
});

/** Stops the build when it has emptied dist/ and copied the public files, until something is written to `go`. */
const PAUSE = `{ name: "pause", async generateBundle() {
  if (!process.env.PAUSES) return;
  console.log("half-way");
  await Deno.readFile("../go");
} }`.replaceAll("\n", "");

newCloneTest("a server that starts during a build serves a whole version", async ({ machine, run }, test) => {
  await run(`${writeVersion("one")}; mkfifo ../go; sed -i 's|plugins: \\[|&${PAUSE}, |' vite.config.ts`);
  // The kernel marks each process that waits for a lock with an arrow.
  const countWaiters = 'grep -c -- "-> FLOCK.*:$(stat -c %i .cache/site.lock) " /proc/locks || true';
  const waiterCount = async () => Number(await run(countWaiters));

  for (const flags of ["", "--minify false", ...IS_LONG_FORM ? ["--target es2022"] : []]) {
    await test.step(`./flotilla build ${flags}`, async () => {
      const build = machine.start(`cd clone; PAUSES=1 exec ./flotilla build ${flags}`);
      await build.printed(/half-way/);
      const servers = [PLAY, PREVIEW].map((command) => machine.start(`cd clone; exec ${command}`));
      await eventually("both servers wait for the lock", async () => await waiterCount() === 2 || null);
      await run("echo > ../go");

      for (const server of servers) await assertServesVersion(await addressOf(server), "one");
    });
  }

  for (const command of [PLAY, PREVIEW]) {
    await test.step(`after an interrupted build: ${command}`, async () => {
      const build = machine.start("cd clone; PAUSES=1 exec ./flotilla build");
      await build.printed(/half-way/);
      await build.kill("SIGTERM");

      await assertServesVersion(await addressOf(machine.start(`cd clone; exec ${command}`)), "one");
    });
  }
});

newCloneTest("a build in memory has the same files as one that Vite writes", async ({ run }) => {
  await run(`${writeVersion("one")}; ./flotilla build; mv dist ../written`);
  await run("mkdir -p dist/.git; touch dist/old.js; ./flotilla site ../exported");

  assert.equal(await run("diff -r ../written dist || true"), "Only in dist: .git\n");
});
