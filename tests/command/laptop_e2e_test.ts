/// <reference lib="dom" />
// A fresh clone on a machine with only Node, and commands pasted into macOS's shell. .ci/laptop runs the
// quick tier under similar conditions.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";
import { shellWord } from "#core/base/shell_word.ts";
import denoJson from "../../deno.json" with { type: "json" };
import { newVisitor } from "../support/browser.ts";
import { IN_PRIVATE_NETWORK } from "../support/private_network.ts";
import { LINUX, toolTest } from "../support/programs.ts";
import { runTask } from "../support/task.ts";
import { withBench } from "../support/tools.ts";
import { pastedCommands, pasteHazards } from "./pasted_commands.ts";
import { UserMachine } from "./user_machine.ts";

const ADDRESS = /Local: +(http\S+)\n/;
const DOWNLOAD_MS_MAX = 600_000;
const OFFLINE = IN_PRIVATE_NETWORK.map((word) => shellWord(word)).join(" ");

/** Starts a cluster, and pastes the commands that it suggests. */
const FOLLOW_HINTS = `
  mkdir -m 0 ../closed
  export PATH=$PWD/../closed/bin:$PATH http_proxy=http://127.0.0.1:3128
  ./flotilla cluster start >../log 2>&1 &
  until grep -q 'Watch it: *http' ../log; do kill -0 $! && [ $SECONDS -lt 120 ] || { cat ../log; exit 1; }; sleep 0.1; done
  sed -nE 's/^(Write to|Break) it: +(.*)/\\2 \\&\\& echo "\\1: $?"/p' ../log | setsid -w zsh -f -i 2>&1`;

toolTest(
  [LINUX, "chromium", "git", "zsh"],
  "a fresh clone needs only Node, and the network only once",
  async (test) => {
    const machine = new UserMachine();
    try {
      await machine.cloneSources();
      await machine.run("mv clone 'my clone'");

      await test.step("without npm, a first run says where to get Deno", async () => {
        const { code, output } = await machine.start("PATH=$PWD bin/node my*/bin/flotilla.cjs sizing").ended;

        assert.equal(code, 1);
        assert.match(output, /^flotilla: Deno was not found; install it from \S+\n$/);
      });

      await test.step("a first run without a network says what it needs", async () => {
        // npm's cache would stand in for the network.
        const script = `export npm_config_cache=$PWD/no-cache; cd my*; ${OFFLINE} ./flotilla sizing`;
        const { code, output } = await machine.start(script).ended;

        assert.equal(code, 1);
        assert.match(output, /\nflotilla: .*the first run needs the network.*\n$/);
      });

      const start = machine.start("cd my*; FORCE_COLOR=1 exec npm start -- --port 0");
      await test.step("the first npm start is quiet, and leaves out the test tools", async () => {
        await start.printed(/Local.*\n/, DOWNLOAD_MS_MAX);

        assert.ok(start.output.split("\n").length <= 20, start.output);
        assert.equal(existsSync(`${machine.root}/my clone/node_modules/playwright-core`), false);
      });

      await test.step("its page shows a leader, and then an edit of a component's style", async () => {
        await using context = await newVisitor({});
        const page = await context.newPage();
        await page.goto(ADDRESS.exec(stripVTControlCharacters(start.output))![1]!);
        await page.locator("[data-role=leader]").first().waitFor();

        const file = `${machine.root}/my clone/web/shell/Notice.svelte`,
          source = Deno.readTextFileSync(file);
        Deno.writeTextFileSync(file, source.replace("<style>", "$&:global(body) { word-spacing: 7px }"));

        await page.waitForFunction(() => getComputedStyle(document.body).wordSpacing === "7px");
      });
      await test.step("it goes on serving beside a task of Deno and a first npm test", async () => {
        const deno = `'${Deno.execPath()}'`, witness = "node_modules/vite/witness";
        const output = await machine.run(
          `cd my*; touch ${witness}; ${deno} task -q member --version; npm test -s -- --help; rm ${witness}`,
        );
        assert.deepEqual(output.match(/^Downloading.*/gm), ["Downloading the test tools (first run only)…"]);

        await using context = await newVisitor({});
        const page = await context.newPage();
        await page.goto(`${ADDRESS.exec(stripVTControlCharacters(start.output))![1]!}#/learn`);
        await page.locator("[data-lesson-row]").first().waitFor();
      });
      await start.kill("SIGTERM");
      await machine.run("cd my*; git checkout -q web");

      await test.step("offline, bin/etcd runs, and so does a command printed in another folder", async () => {
        assert.match(await machine.run(`${OFFLINE} my*/bin/etcd --version`), /^etcd Version/m);
        const [, printed] = /^usage: (.* sizing) /m.exec(
          await machine.run(`${OFFLINE} my*/flotilla sizing --help`),
        )!;
        assert.match(await machine.run(`${OFFLINE} ${printed} 3+2`), /Survives/);
      });

      await test.step("offline, with a dead proxy and a closed folder on the PATH, a cluster's hints work", async () => {
        Deno.writeTextFileSync(`${machine.root}/hints.sh`, FOLLOW_HINTS);

        const output = await machine.run(
          `cd my*; ${OFFLINE} unshare --map-user=1000 bash ../hints.sh; rmdir ../closed`,
        );

        assert.match(output, /Write to: 0[^]*Break: 0/);
        assert.equal(await machine.run("cd my*; git status --short"), "");
      });
    } finally {
      await machine.bench.dispose();
    }
  },
);

toolTest(
  [LINUX, "zsh"],
  "the rules for pasting flag exactly the words that zsh changes",
  () =>
    withBench(async ({ root }) => {
      const words = [
        "a # b",
        "a#b",
        "new?size=3",
        "--cors=*",
        "[::1]:2379",
        "=sh",
        "a=b",
        '"a!b"',
        "a!b",
        "3+2",
        "[ ! a ]",
      ];
      const printed = (shell: string[], word: string) =>
        spawnSync("setsid", ["-w", ...shell], {
          input: `printf '<%s>' ${word}\n`,
          cwd: root,
          encoding: "utf8",
        }).stdout;

      for (const word of words) {
        assert.equal(
          printed(["zsh", "-f", "-i"], word) !== printed(["bash"], word),
          pasteHazards(word).length > 0,
          word,
        );
        assert.equal(printed(["zsh", "-f", "-i"], shellWord(word)), `<${word}>`);
      }
    }),
);

toolTest(["zsh"], "zsh can parse every command to paste", () => {
  for (const { where, command } of pastedCommands()) {
    const { stderr } = spawnSync("zsh", ["-f", "-n", "-c", `pasted() {\n${command}\n}`], {
      encoding: "utf8",
    });

    assert.equal(stderr, "", `${where}: ${command}`);
  }
});

Deno.test("every task refuses an unknown flag without a stack trace", () =>
  withBench(async ({ root }) => {
    for (const name of Object.keys(denoJson.tasks).filter((name) => !name.startsWith("install:"))) {
      const { code, stdout, stderr } = await runTask([name, "--no-such-flag"], { cwd: root });

      assert.notEqual(code, 0, name);
      assert.doesNotMatch(stdout + stderr, /^\s+at .*:\d+|Uncaught/m, name);
    }
  }));
