// @ts-check
// Job control. A terminal suspends a job at Ctrl-Z, and when it uses the terminal from the background. Deno's task
// runner catches those signals, so the shell would wait for it for ever while its children are stopped. A watcher
// (job_control.sh) therefore stops the runner. As a process of its own, it also works during an install or a build.

import { spawn } from "node:child_process";
import { once } from "node:events";
import process from "node:process";
import { COMMANDS } from "../commands.js";
import { quote } from "../flags/typed_command.js";
import { isTask, pathOf } from "../project.js";
import { openExec } from "./exec.js";

const CLUSTER_NOTICE = "While this command is suspended, the members that it runs may not serve. " +
  "Type bg to resume it in the background, or fg to return to it.";

/** @type {import("node:child_process").ChildProcess | undefined} */
let watcher;
let isHandled = false;

/**
 * @param {string} name of the subcommand or task
 * @param {readonly string[]} args
 * @param {boolean} [hasWatcher] one was started for this process before an exec
 */
export function handleJobControl(name, args, hasWatcher = false) {
  const notice = COMMANDS[name]?.runsMembers?.(args) ? CLUSTER_NOTICE : "";
  const isNeeded = isTask || notice !== "";
  if (!isNeeded || isHandled || process.platform === "win32") return;
  isHandled = true;
  // The runner forwards its own copy of each signal, which may arrive only after `fg`.
  for (const signal of ["SIGTSTP", "SIGTTIN", "SIGTTOU"]) process.on(signal, () => {});
  // Deno drops those listeners while it shuts down, unless it is told to exit.
  if (isTask) process.on("beforeExit", () => process.exit());
  if (hasWatcher) return;
  const script = pathOf("workers/command/signals/job_control.sh");
  watcher = spawn("/bin/sh", [script, String(process.pid), notice], { stdio: ["pipe", "ignore", "ignore"] });
  // A container may have no shell, and then has no job control either.
  watcher.on("error", () => {}).unref();
}

/**
 * Replaces a task's launcher with a shell script, under the same job control. It returns only where that is not
 * possible, as on Windows.
 *
 * @param {string} script
 */
export async function execScript(script) {
  const exec = watcher?.pid === undefined ? null : openExec();
  if (watcher === undefined || exec === null) return;
  // exec would close this watcher's input, so another one takes its place.
  watcher.ref();
  if (watcher.kill("SIGKILL")) await once(watcher, "exit");
  exec(watcher.spawnargs.map(quote).join(" "), ["-c", `trap '' TSTP TTIN TTOU\n${script}`]);
}
