// Ctrl-Z, `bg`, `fg` and `&`, typed into an interactive shell.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { utf8 } from "#core/base/bytes.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { type Bench, LINUX, toolTest } from "../support/tools.ts";
import { privateCases } from "./private_cases.ts";
import { put } from "./terminal.ts";

const TASK = [Deno.execPath(), "task", "--config", pathOf("deno.json")].map(shellWord).join(" ");
const CTRL_C = "\x03";
const CTRL_Z = "\x1a";

/** Types the line into a new shell. */
async function shellAfter(bench: Bench, line: string, program = "bash --norc --noediting -b -i") {
  const script = ["script", "-qfec", `exec ${program}`, "/dev/null"];
  // With CI set, Vite does not read the terminal.
  const env = { CI: "", NO_COLOR: "1", SHELL: "/bin/sh", PS1: "prompt> ", HISTFILE: "/dev/null" };
  const shell = bench.keep(new MemberProcess("env", ["-C", bench.root, ...script], env, { stdin: "piped" }));
  const keyboard = shell.stdin!.getWriter();
  const type = (keys: string) => keyboard.write(utf8(keys));
  /** Types the keys, and waits for what is printed after them. */
  const press = async (keys: string, response: RegExp) => {
    const start = shell.output.length;
    await type(keys);
    await eventually(
      `${response} after ${JSON.stringify(keys)}`,
      async () => response.exec(shell.output.slice(start)),
    )
      .catch((error) => assert.fail(`${error.message}\n${shell.output}`));
  };
  /** The prompt can come before the whole job has stopped, and a thread that still reads would take the next line. */
  const suspend = async (response: RegExp) => {
    await press(CTRL_Z, response);
    await eventually("the job to stop", async () => isJobStopped() || null);
  };
  await type(`${line}\n`);
  return { shell, type, press, suspend };
}

function takesWrite() {
  return eventually("a write", async () => await put(2379, "key") || null);
}

function suspendsCluster(line: string) {
  return async (bench: Bench) => {
    const { shell, type, press, suspend } = await shellAfter(bench, line);
    await takesWrite();

    for (const resume of ["fg\n", "bg\n"]) {
      await suspend(/suspended.* bg .* fg [^]*Stopped[^]*prompt> /);
      await press(resume, /member/);
      await resumed();
      await takesWrite();
    }

    await type("kill %1\n");
    await shell.printed(/To start over|The cluster has stopped/);
    assert.equal(shell.output.match(/\+ +Stopped/g)!.length, 2, shell.output);
  };
}

function resumed() {
  return eventually("the job to resume", async () => threads().every(({ state }) => state !== "T") || null);
}

/** The job's watcher is a shell, and runs on. */
function isJobStopped(): boolean {
  const all = threads();
  const job = all.find(({ state }) => state === "T")?.group;
  return all.every(({ group, state, program }) => group !== job || program === "sh" || "TZ".includes(state));
}

/** Each case has its own process IDs, so ps lists no others. */
function threads() {
  const listing = execFileSync("ps", ["-A", "-L", "-o", "pgid=,state=,comm="], { encoding: "utf8" });
  const rows = listing.trim().split("\n").map((line) => line.trim().split(/ +/));
  return rows.map(([group = "", state = "", program = ""]) => ({ group, state, program }));
}

const JOB_CONTROL = import.meta.resolve("#workers/command/signals/job_control.js");

/** Like an installer, its child holds up the task's main thread. The child ends when a line is typed. */
const BLOCKING_TASK = `
  import { spawnSync } from "node:child_process";
  import { handleJobControl } from "${JOB_CONTROL}";
  handleJobControl("test", []);
  spawnSync(Deno.execPath(), ["eval", "console.log('installing'); Deno.stdin.readSync(new Uint8Array(9))"], { stdio: "inherit" });
  console.log("installed");`;

/** Ends at once, while a shell sends it one Ctrl-Z after another. */
const ENDING_TASK = `
  import { spawn } from "node:child_process";
  import { handleJobControl } from "${JOB_CONTROL}";
  handleJobControl("test", []);
  const sender = spawn("sh", ["-c", "echo; while kill -TSTP " + Deno.pid + "; do :; done"], { stdio: ["ignore", "pipe", "ignore"] });
  sender.stdout.once("data", () => {
    sender.stdout.destroy();
    sender.unref();
    Deno.exitCode = 3;
  });`;

await privateCases(import.meta, {
  "Ctrl-Z on deno task member names the way back": suspendsCluster(`${TASK} member --data-dir $PWD/data`),
  "Ctrl-Z on deno task cluster names the way back": suspendsCluster(`${TASK} cluster start --members 1`),
  "Ctrl-Z on ./flotilla cluster names the way back": suspendsCluster(
    `${shellWord(pathOf("flotilla"))} cluster start --members 1`,
  ),

  async "a task that reads the terminal from the background stops, and fg resumes it"(bench) {
    const { shell, press } = await shellAfter(bench, `${TASK} ctl put key &`);
    await shell.printed(/Stopped/);

    await press("bg\n", /Stopped/);
    await press("fg\n", /ctl put key/);
    await resumed();

    await press(CTRL_C, /prompt> /);
  },

  async "deno task play serves in the background while other commands are typed"(bench) {
    const { shell, press, suspend } = await shellAfter(bench, `${TASK} play --host 127.0.0.1`);
    await shell.printed(/h \+ enter/, 300_000);
    const load = async () =>
      (await fetch("http://127.0.0.1:5173/", { signal: AbortSignal.timeout(60_000) })).text();

    await suspend(/Stopped[^]*prompt> /);
    await press("bg\n", /prompt> /);
    await load();
    // The second line waits in the terminal, where the server could read it.
    await press("sleep 1\necho $((6 * 7))\n", /42/);

    assert.match(await load(), /<html/);
  },

  async "Ctrl-Z does nothing where no shell could resume the job"(bench) {
    const { type, press } = await shellAfter(bench, "", `${TASK} member --data-dir $PWD/data`);
    await takesWrite();

    await type(CTRL_Z);

    await takesWrite();
    await press(CTRL_C, /To start over/);
  },

  async "Ctrl-Z suspends a task, and the task around it, while it waits for an install"(bench) {
    const tasks = { blocking: "deno task inner", inner: "deno run -A main.js" };
    Deno.writeTextFileSync(`${bench.root}/main.js`, BLOCKING_TASK);
    Deno.writeTextFileSync(`${bench.root}/deno.json`, JSON.stringify({ tasks }));
    const { shell, press, suspend } = await shellAfter(bench, `${shellWord(Deno.execPath())} task blocking`);
    await shell.printed(/installing/);

    await suspend(/Stopped[^]*prompt> /);

    await press("fg\n", /task blocking/);
    // A runner that exits while the other still forwards the Ctrl-Z would stop. That is a fault of Deno's.
    await eventually("the job to rest", async () => {
      const inJob = threads().filter(({ group }) => group !== "0");
      return inJob.every(({ state }) => state === "S") || null;
    });
    await press("done\n", /installed[^]*prompt> /);
    assert.equal(shell.output.match(/\+ +Stopped/g)!.length, 1, shell.output);
  },

  async "a Ctrl-Z that the runner forwards late does not stop a task that is ending"(bench) {
    Deno.writeTextFileSync(`${bench.root}/main.js`, ENDING_TASK);

    const { shell } = await shellAfter(bench, `${shellWord(Deno.execPath())} run -A main.js; echo status=$?`);

    await shell.printed(/status=\d+/);
    assert.match(shell.output, /status=3\b/);
  },
}, (name, run) => toolTest([LINUX, "ip", "script", "bash", "ps"], name, run));
