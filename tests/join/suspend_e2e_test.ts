// Ctrl-Z under `deno task`, typed into an interactive shell.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { type Bench, LINUX, toolTest } from "../support/tools.ts";
import { privateCases } from "./private_cases.ts";
import { put, Terminal } from "./terminal.ts";

const TASK = [Deno.execPath(), "task", "--config", pathOf("deno.json")].map(shellWord).join(" ");
const CTRL_C = "\x03";
const CTRL_Z = "\x1a";

/** Types the line into a new shell. */
async function shellAfter(bench: Bench, line: string) {
  const script = ["script", "-qfec", "exec bash --norc --noediting -i", "/dev/null"];
  const env = { NO_COLOR: "1", SHELL: "/bin/sh", PS1: "prompt> ", HISTFILE: "/dev/null" };
  const shell = bench.keep(new MemberProcess("env", ["-C", bench.root, ...script], env, { stdin: "piped" }));
  const keyboard = shell.stdin!.getWriter();
  const type = (keys: string) => keyboard.write(utf8(keys));
  await type(`${line}\n`);
  return { shell, type };
}

/** Also waits until the cluster that the line starts takes a write. */
async function shellWith(bench: Bench, line: string) {
  const started = await shellAfter(bench, line);
  await eventually("the first write", async () => await put(2379, "first") || null);
  return started;
}

/** Like an installer, its child holds up the task's main thread. The child ends when a line is typed. */
const BLOCKING_TASK = `
  import { spawnSync } from "node:child_process";
  spawnSync("sh", ["-c", "echo installing; read line"], { stdio: "inherit" });
  console.log("installed");`;

await privateCases(import.meta, {
  async "deno task member refuses Ctrl-Z, goes on, and stops at Ctrl-C"(bench) {
    const { shell, type } = await shellWith(bench, `${TASK} member --data-dir ${bench.root}/data`);

    await type(CTRL_Z);

    await shell.printed(/Ctrl-Z cannot suspend[^]*kill -STOP \d+/);
    await eventually("a write", async () => await put(2379, "second") || null);
    await type(CTRL_C);
    await shell.printed(/To start over[^]*prompt> /);
  },

  async "Ctrl-Z suspends deno task cluster, and fg resumes it"(bench) {
    const { shell, type } = await shellWith(bench, `${TASK} cluster start --members 1`);

    await type(CTRL_Z);

    await shell.printed(/Stopped[^]*prompt> /);
    await type("fg\n");
    const status = await new Terminal(bench, "flotilla cluster run status").ended;
    assert.match(status.text, /infra1 +running/);
    await type(CTRL_C);
    await shell.printed(/\^C[^]*prompt> /);
    assert.equal(shell.output.match(/\+ +Stopped/g)!.length, 1, shell.output);
  },

  async "Ctrl-Z suspends a task while it waits for an install"(bench) {
    const command = `deno run -A --preload=${pathOf("workers/command/task_suspend.js")} main.js`;
    Deno.writeTextFileSync(`${bench.root}/main.js`, BLOCKING_TASK);
    Deno.writeTextFileSync(`${bench.root}/deno.json`, JSON.stringify({ tasks: { blocking: command } }));
    const { shell, type } = await shellAfter(bench, `${shellWord(Deno.execPath())} task blocking`);
    await shell.printed(/installing/);

    await type(CTRL_Z);

    await shell.printed(/Stopped[^]*prompt> /);
    await type("fg\ndone\n");
    await shell.printed(/installed[^]*prompt> /);
    assert.equal(shell.output.match(/\+ +Stopped/g)!.length, 1, shell.output);
  },
}, (name, run) => toolTest([LINUX, "ip", "script", "bash", "ps"], name, run));
