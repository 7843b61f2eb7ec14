// An ordinary mistake with a file gets one sentence that names the file and the cause.

import assert from "node:assert/strict";
import { runTask } from "../support/task.ts";
import { pathOf } from "#workers/command/project.js";
import { LINUX, toolTest, withBench } from "../support/tools.ts";

/** In each command, the path that starts with "bad" is the mistake. */
const COMMANDS = [
  "logs bad-missing",
  "logs bad-folder",
  "logs a.log --shiviz bad-missing/a.txt",
  "check --class bad-missing",
  "check --class class --out bad-file",
  "check --new go bad-file",
  "check --new go bad-file/raft",
  "run bad-missing.json",
  "run bad-folder",
  "restore bad-missing",
  "member --config-file bad-missing",
  "cluster -f bad-folder check",
  "incident --report bad-folder",
  "possible 1/1/1 --save bad-missing/run.json",
  "site bad-file",
  "trace --check bad-missing",
];

Deno.test("a mistake with a file is reported in one sentence by every subcommand", async (t) => {
  await withBench(async ({ root }) => {
    Deno.mkdirSync(`${root}/bad-folder`);
    Deno.mkdirSync(`${root}/class/student-1`, { recursive: true });
    Deno.writeTextFileSync(`${root}/bad-file`, "");
    Deno.writeTextFileSync(`${root}/a.log`, "S0 becomes leader at term 1\n");

    for (const command of COMMANDS) {
      await t.step(command, async () => {
        const { code, stderr } = await runTask(command.split(" "), { cwd: root });

        assert.notEqual(code, 0);
        assert.match(stderr, /^(Building the site…\n)?.*bad-.*\n$/);
        assert.doesNotMatch(stderr, /os error|Uncaught|\bE[A-Z]{4,}:/);
      });
    }
  });
});

toolTest([LINUX], "a path that Deno guards is refused with its cause", (t) =>
  withBench(async ({ root }) => {
    for (const command of ["member --data-dir", "member --config-file", "restore", "run"]) {
      await t.step(command, async () => {
        const { code, stderr } = await runTask([...command.split(" "), "/dev/shm/bad"], { cwd: root });

        assert.notEqual(code, 0);
        assert.match(stderr, /^.*\/dev\/shm\/bad.*Deno guards \/dev.*\n$/);
      });
    }
  }));

/** In each command, "huge" is the file. */
const READERS = [
  "run huge",
  "run huge.json",
  "run /dev/zero",
  "restore huge",
  "logs huge",
  "trace --check huge",
  "trace --check huge.json",
  "check --class huge",
  "write-raft check huge.zip",
  "write-raft check huge",
  "incident --report huge",
  "cluster -f huge check",
  "member --config-file huge",
  "member --cert-file huge --key-file huge --listen-client-urls https://127.0.0.1:0 --advertise-client-urls https://127.0.0.1:1",
  "member --auth-token jwt,priv-key=huge,sign-method=HS256",
];

toolTest([LINUX], "no subcommand reads a wrong file of 3 GB", (t) =>
  withBench(async (bench) => {
    for (const [name, start] of [["huge", "text"], ["huge.json", "{"], ["huge.zip", "PK"]]) {
      Deno.writeTextFileSync(`${bench.root}/${name}`, start!);
      Deno.truncateSync(`${bench.root}/${name}`, 3e9);
    }

    for (const command of READERS) {
      await t.step(command, async () => {
        // Linux adds what a child has read to its parent's count.
        const script = `cd "$0"; "$@"; echo "exit $?"; grep rchar /proc/$$/io`;
        const words = [bench.root, "node", pathOf("bin/flotilla.cjs"), ...command.split(" ")];
        // Deno's lookups in a well-used code cache alone can read hundreds of megabytes.
        const { output } = await bench.run("sh", ["-c", script, ...words], { DENO_DIR: `${bench.root}/deno` })
          .ended;

        assert.match(output, /too large for|not a snapshot|not supported|not a trace/);
        assert.doesNotMatch(output, /Uncaught/);
        assert.ok(Number(/rchar: (\d+)/.exec(output)![1]) < 3e8, output);
      });
    }
  }));

Deno.test("a link's or a scenario's escape codes do not reach the terminal", async () => {
  await withBench(async ({ root }) => {
    Deno.writeTextFileSync(`${root}/a.txt`, "cluster members=1\n----\n\n\x1b]52;c;eA==\x07\n----\n");

    for (const what of ["#/run?v=10&n=3&at=1&h=%1b%5b31m", "a.txt"]) {
      const { stdout, stderr } = await runTask(["run", what], { cwd: root });

      assert.match(stdout + stderr, /\\u001b/);
      assert.doesNotMatch(stdout + stderr, /[^\P{Cc}\n]/u);
    }
  });
});
