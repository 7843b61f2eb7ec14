// ./flotilla execs a bundled command without the launcher, but only while that makes no difference.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, existsSync, rmSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { commandNamed } from "#workers/command/commands.js";
import { findOnPath } from "#workers/command/install/find_deno.js";
import { pathOf } from "#workers/command/project.js";
import { toolTest } from "../support/tools.ts";
import { BundledProject, STEP } from "./bundled_project.ts";

/** Prints all that the way of its start could change. */
const COMMAND = `import { step } from "#core/step.ts";
  const asked = [{ name: "env" }, { name: "env", variable: "LANG" }, { name: "ffi" }, { name: "sys" }, { name: "net" }];
  console.log(JSON.stringify({
    step: step(0),
    args: Deno.args,
    input: await new Response(Deno.stdin.readable).text(),
    folder: Deno.cwd(),
    command: FLOTILLA_COMMAND,
    permissions: asked.map((one) => Deno.permissions.querySync(one).state),
    pid: Deno.pid,
    ppid: Deno.ppid,
    wasLaunched: Deno.env.has("FLOTILLA_ORPHAN_SIGNAL"),
  }));
  Deno.exit(7);`;

const lockOf = (version: string) =>
  JSON.stringify({ packages: { "node_modules/rolldown": { version, dev: true } } });
const stepOf = (word: string) => `export const step = () => "${word}";`;

class Clone extends BundledProject {
  constructor() {
    super();
    for (const path of ["flotilla", "bin"]) cpSync(pathOf(path), `${this.root}/${path}`, { recursive: true });
    this.write(commandNamed("ctl").entry, COMMAND);
    this.write(STEP, stepOf("one"));
    this.write("package-lock.json", lockOf("1"));
    this.write("node_modules/.package-lock.json", lockOf("1"));
    this.write("tools/npm", "#!/bin/sh\n: >installed; exit 1");
    Deno.chmodSync(`${this.root}/tools/npm`, 0o755);
    for (const name of ["stat", "readlink", "node"]) {
      Deno.symlinkSync(findOnPath(name)!, `${this.root}/tools/${name}`);
    }
  }

  async ctl({ program = "./flotilla", cwd = this.root, before = [], args = ["get", "a b", ""] } = {}) {
    const env = { PATH: `${this.root}/tools`, DENO: Deno.execPath() };
    const options = {
      args: [...before, "ctl", ...args],
      cwd,
      env,
      stdin: "piped",
      stdout: "piped",
      stderr: "null",
    } as const;
    const child = new Deno.Command(program, options).spawn();
    // A command that is refused reads no input.
    await ReadableStream.from([Uint8Array.of(65)]).pipeTo(child.stdin).catch(() => {});
    const { code, stdout } = await child.output();
    const { pid, ppid, wasLaunched, ...seen } = JSON.parse(new TextDecoder().decode(stdout) || "{}");
    const isSame = pid === child.pid;
    return { isDirect: isSame && !wasLaunched, isSame, isChild: ppid === child.pid, seen: { ...seen, code } };
  }

  /** Runs the command once a bundle can be stored, which is after the second of the last change. */
  async settle(options = {}) {
    await delay(1_050 - Date.now() % 1_000);
    return await this.ctl(options);
  }

  git(...args: string[]): void {
    const user = ["-c", "user.name=a", "-c", "user.email=a@example.com", "-c", "commit.gpgsign=false"];
    assert(new Deno.Command("git", { args: [...user, ...args], cwd: this.root }).outputSync().success);
  }
}

toolTest(["node"], "a bundled command replaces the shell, and starts as under the launcher", async () => {
  using clone = new Clone();
  const elsewhere = { program: `${clone.root}/tools/link`, cwd: `${clone.root}/core` };
  Deno.symlinkSync("../flotilla", elsewhere.program);

  const launched = await clone.settle();
  const direct = await clone.ctl();
  const linked = await clone.ctl(elsewhere);
  const long = await clone.ctl({ ...elsewhere, args: ["lock"] });
  rmSync(`${clone.root}/tools/node`);
  const withoutNode = await clone.ctl();

  assert.deepEqual([launched.isDirect, launched.seen.input, launched.seen.code], [false, "A", 7]);
  assert.deepEqual([direct.isDirect, direct.seen], [true, launched.seen]);
  assert.deepEqual(withoutNode, direct);
  assert.deepEqual([linked.isDirect, launched.isSame, long.isSame], [true, true, false]);
  assert.deepEqual({ ...linked.seen, args: ["lock"] }, long.seen);
});

toolTest(["node", "git"], "after any change, the next command runs the new code", async () => {
  using clone = new Clone();
  const path = `${clone.root}/${STEP}`;
  clone.git("init");
  for (const word of ["old", "one"]) {
    clone.write(STEP, stepOf(word));
    clone.git("add", STEP);
    clone.git("commit", "-m", word);
  }
  const changes: [string, () => void][] = [
    ["old", () => clone.git("checkout", "HEAD~")],
    ["one", () => clone.git("merge", "--ff-only", "@{-1}")],
    ["two", () => {
      const { atime, mtime } = Deno.statSync(path);
      clone.write(STEP, stepOf("two"));
      Deno.utimeSync(path, atime!, mtime!);
    }],
    ["two", () => {
      const { entry } = JSON.parse(Deno.readTextFileSync(`${clone.root}/.cache/ctl.json`));
      rmSync(`${clone.root}/${entry}`);
    }],
    ["two", () => Deno.truncateSync(`${clone.root}/.cache/ctl.sh`, 200)],
    ["two", () => appendFileSync(`${clone.root}/workers/command/commands.js`, "\n")],
  ];

  for (const [step, change] of changes) {
    await clone.settle();
    assert.equal((await clone.ctl()).isDirect, true, `before ${change}`);
    change();
    const { isDirect, seen } = await clone.ctl();
    assert.deepEqual([isDirect, seen.step], [false, step], `${change}`);
  }

  await clone.settle();
  clone.write("package-lock.json", lockOf("2"));
  // A command that is already running can have the bundle rebuilt, and installs nothing.
  await clone.entry("ctl");
  assert.equal((await clone.ctl()).seen.code, 1);
  assert(existsSync(`${clone.root}/installed`));
});

toolTest(["node"], "deno task ctl uses the start script too, and starts as under the launcher", async () => {
  using clone = new Clone();
  const { tasks } = JSON.parse(Deno.readTextFileSync(pathOf("deno.json")));
  clone.write("deno.json", JSON.stringify({ tasks: { ctl: tasks.ctl } }));
  Deno.symlinkSync(Deno.execPath(), `${clone.root}/tools/deno`);
  const task = { program: Deno.execPath(), before: ["task", "-q"] };

  const launched = await clone.settle(task);
  const direct = await clone.ctl(task);
  const long = await clone.ctl({ ...task, args: ["lock"] });
  clone.write(STEP, stepOf("two"));
  const edited = await clone.ctl(task);

  assert.deepEqual([launched.seen.command, launched.seen.input, launched.seen.code], ["deno task", "A", 7]);
  assert.deepEqual(direct.seen, launched.seen);
  assert.deepEqual(edited.seen, { ...launched.seen, step: "two" });
  assert.deepEqual([launched, direct, long, edited].map(({ isChild }) => isChild), [
    false,
    true,
    false,
    false,
  ]);
});
