// @ts-check
// The tasks of deno.json as subcommands. Their permissions and flags stand only there: a checkout reads them from
// deno.json, the package from `lib/tasks.json`, which the build derives from it.

import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import process from "node:process";
import { onEndSignal } from "./end_signals.js";
import { findDeno } from "./find_deno.js";
import { isCheckout, pathOf } from "./project.js";

/** The tasks for users, with what each is for. The others work on Flotilla itself. */
export const TASKS = {
  member: "run one etcd-compatible server, configured with etcd's flags",
  cluster: "run a real cluster on this machine, watch it and inject faults",
  "grpc-proxy": "run a gRPC proxy that coalesces watches and lease keep-alives",
  gateway: "run a TCP proxy in front of a cluster",
  discovery: "run a discovery service for bootstrapping clusters",
  restore: "create a member's data directory from an etcd snapshot",
  observe: "join a running etcd cluster as a learner and watch it in the browser",
  incident: "practise repairing a broken local cluster with etcdctl",
  sizing: "show which member and site failures a cluster survives",
  possible: "check whether a given set of Raft logs is possible; generate exam questions",
  run: "replay a recorded simulation from a file or a shared link",
  check: "test and grade your own Raft implementation, written in any language",
  go: "run the Go tests of MIT's 6.5840 Raft labs deterministically",
  logs: "find invariant violations in the debug output of a Raft implementation",
  "write-raft": "grade solutions to the playground's JavaScript Raft exercises",
  hunt: "fuzz Flotilla's Raft: inject random faults to find invariant violations",
  worlds: "model-check Flotilla's Raft: try every order of events in a small cluster",
  trace: "check each step of a simulation against a specification of Raft",
  bench: "run the benchmarks",
};

/**
 * Runs a task in the folder where the command was typed.
 *
 * @param {string} name
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function runTask(name, args) {
  const tasks = isCheckout
    ? JSON.parse(readFileSync(pathOf("deno.json"), "utf8")).tasks
    : JSON.parse(readFileSync(pathOf("lib/tasks.json"), "utf8"));
  const { env, flags, entry, words } = commandOf(tasks, name);
  const config = isCheckout ? ["--config", pathOf("deno.json")] : [];
  return await runChild(findDeno(), ["run", ...flags, ...config, pathOf(entry), ...words, ...args], env);
}

/**
 * @typedef {{
 *   readonly env: Readonly<Record<string, string>>,
 *   readonly flags: readonly string[],
 *   readonly entry: string,
 *   readonly words: readonly string[],
 * }} TaskCommand
 */

/**
 * Splits `NAME=VALUE deno run FLAGS ENTRY WORDS`, with any number of variables. A task may begin with another one: `deno task member gateway`. Its entry may be
 * `$(COMMAND FILE)`, which bundles the file: here it is the file itself.
 *
 * @param {Readonly<Record<string, string>>} tasks
 * @param {string} name
 * @returns {TaskCommand}
 */
export function commandOf(tasks, name) {
  const all = (tasks[name] ?? "").replace(/\$\(.* (\S+)\)/, "$1").split(" ");
  const denoAt = all.indexOf("deno");
  const env = Object.fromEntries(
    all.slice(0, denoAt).map((word) => {
      const [variable, ...value] = word.split("=");
      return [variable, value.join("=")];
    }),
  );
  const [verb, ...rest] = all.slice(denoAt + 1);
  if (verb === "task") {
    const [other = "", ...words] = rest;
    const command = commandOf(tasks, other);
    return { ...command, words: [...command.words, ...words] };
  }
  const at = rest.findIndex((word) => !word.startsWith("-"));
  const entry = rest[at];
  if (verb !== "run" || entry === undefined) throw new Error(`the task ${name} is not "deno run … FILE"`);
  return { env, flags: rest.slice(0, at), entry, words: rest.slice(at + 1) };
}

/**
 * Runs a program in place of this one: its output, its exit code, its signals.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string>>} variables
 * @returns {Promise<number>}
 */
function runChild(program, args, variables) {
  // Where `deno task` and npm set INIT_CWD, it may name another folder than the one of this command.
  const env = { ...process.env, ...variables, INIT_CWD: process.cwd(), DENO_NO_UPDATE_CHECK: "1" };
  // The package's files import no packages; a package.json around the user's folder is not theirs.
  if (!isCheckout) Object.assign(env, { DENO_NO_PACKAGE_JSON: "1" });
  const child = spawn(program, args, { stdio: "inherit", env });
  const ignore = onEndSignal((signal) => {
    // A terminal sends Ctrl-C to both processes.
    if (signal !== "SIGINT" || !process.stdin.isTTY) child.kill(signal);
  });
  return new Promise((resolve, reject) => {
    child.on("error", (error) => reject(new Error(`cannot start ${program}: ${error.message}`)));
    child.on("exit", (code, signal) => {
      ignore();
      if (signal !== null) process.kill(process.pid, signal);
      resolve(code ?? 1);
    });
  });
}
