/// <reference lib="dom" />
// The README's commands, in a new clone on a machine that has Deno and no Node.

import assert from "node:assert/strict";
import { stripVTControlCharacters } from "node:util";
import { pathOf } from "#workers/command/project.js";
import { newVisitor } from "../support/browser.ts";
import { LINUX, toolTest } from "../support/programs.ts";
import { ISOLATED } from "./installed_package.ts";
import { manualExamples } from "./manual_examples.ts";
import { SHRINK_SITE } from "./new_clone.ts";
import { addressOf, textAt } from "./small_site.ts";
import { UserMachine } from "./user_machine.ts";

const FIRST_START_MS_MAX = 600_000;
/** Longer than a task needs to notice that it has lost its parent, and to stop its members. */
const ORPHAN_SECONDS = 3;
const ADDRESS = /http:\/\/(localhost|127\.0\.0\.1):\d+\/(?=\s)/;

/** The commands in the last column of the README's first table. */
function denoColumn(readme: string): string[] {
  const [table] = /(^\|.*\n)+/m.exec(Deno.readTextFileSync(pathOf(readme)))!;
  return [...table.matchAll(/`([^`]+)` *\|$/gm)].map(([, command]) => command!);
}

async function assertPageElects(machine: UserMachine, command: string): Promise<string> {
  const server = machine.start(`cd clone; NO_COLOR=1 exec ${command} --port 0`);
  await server.printed(ADDRESS, FIRST_START_MS_MAX);
  await using context = await newVisitor({});
  const page = await context.newPage();

  await page.goto(ADDRESS.exec(stripVTControlCharacters(server.output))![0]);

  await page.locator("[data-role=leader]").first().waitFor();
  await page.goto("about:blank");
  return (await server.kill("SIGTERM")).output;
}

Deno.test("both READMEs give the same commands for Deno", () => {
  const chinese = denoColumn("README.zh.md").map((command) => command.replace(" --lang zh", ""));

  assert.deepEqual(chinese, denoColumn("README.md"));
});

toolTest([LINUX, "chromium", "etcdctl", "git", "ip"], "a new clone needs only Deno", async (test) => {
  const [play, sizing, member, tests, ...others] = denoColumn("README.md");
  assert.deepEqual(others, []);
  const machine = new UserMachine("deno");
  const runOffline = (script: string) => {
    Deno.writeTextFileSync(`${machine.root}/script.sh`, script);
    return machine.run(`cd clone; timeout -s KILL 300 ${ISOLATED} bash -e ../script.sh`);
  };
  try {
    await machine.cloneSources();
    await machine.run("! command -v node npm");

    // Deno builds the whole site for the browser tests, so one page is enough here.
    await test.step("./flotilla, as the first command, downloads the packages and serves a site", async () => {
      const server = machine.start(`cd clone; ${SHRINK_SITE}; exec ./flotilla --no-open --port 0`);
      await server.printed(/^`\.\/flotilla dev` has another address/m, FIRST_START_MS_MAX);

      assert.match(await textAt(await addressOf(server)), /<head>/);
      assert.match((await server.kill("SIGTERM")).output, /^Downloading Flotilla's packages/);
      await machine.run("cd clone; git checkout -q vite.config.ts web; rm -r dist");
    });

    await test.step(play!, async () => {
      assert.doesNotMatch(await assertPageElects(machine, play!), /Downloading/);
    });

    await test.step(sizing!, async () => {
      assert.match(await runOffline(sizing!), /^Survives losing any two members/m);
    });

    await test.step(member!, async () => {
      const output = await runOffline(`${member} >../log 2>&1 &
        until grep -q published ../log; do kill -0 $! || { cat ../log; exit 1; }; sleep 0.1; done
        etcdctl put hello world; kill $!; wait; rm -r default.etcd`);

      assert.match(output, /^OK$/m);
    });

    for (const { name, script } of manualExamples().filter(({ page }) => page === "README.md")) {
      await test.step(name, async () => void await runOffline(script));
    }

    await test.step("unlike a task, ./flotilla outlives its shell", async () => {
      const output = await runOffline(`sh -c './flotilla cluster start --members 1 >../log 2>&1 &
          until grep -q "is ready" ../log; do kill -0 $! || exit; sleep 0.1; done'
        end=$((SECONDS + ${ORPHAN_SECONDS}))
        while [ $SECONDS -lt $end ]; do etcdctl put hello world; done`);

      assert.match(output, /^OK$/m);
    });

    await test.step(`${tests}, with a test of the page and one of a cluster`, async () => {
      const files = "tests/web/app/page_loading_test.ts tests/smoke/cluster_smoke_test.ts";
      const output = await machine.run(`cd clone; ${tests} ${files}`);

      assert.match(output, /^\d\d? passed, 0 failed$/m);
    });

    assert.equal(await machine.run("cd clone; git status --short --untracked-files=no"), "");
  } finally {
    await machine.bench.dispose();
  }
});
