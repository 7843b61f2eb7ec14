// @ts-check
// Starts a row of the table in place of this process: with its output, signals and exit code.

import { spawn } from "node:child_process";
import { basename, delimiter, dirname, isAbsolute } from "node:path";
import process from "node:process";
import { isatty } from "node:tty";
import { commandNamed } from "./commands.js";
import { denoArguments, environmentOf } from "./deno_arguments.js";
import { quote, typedCommand } from "./flags/typed_command.js";
import { findDeno, findOnPath } from "./install/find_deno.js";
import { requirePackages } from "./install/packages.js";
import { isDeno, isTask, pathOf } from "./project.js";
import { hasLostParent, isUnderNpm, onEndSignal } from "./signals/end_signals.js";
import { ignoreHangupWithoutTerminal } from "./signals/hangup.js";
import { execScript, handleJobControl } from "./signals/job_control.js";

const PRELOAD = new URL("./preload.js", import.meta.url).href.replaceAll(",", "%2C");

/** @typedef {{ words: readonly string[], env: Record<string, string> }} Program */

/**
 * @param {string} name one of `COMMAND_NAMES`
 * @param {readonly string[]} args
 * @param {string} [cwd]
 * @returns {Promise<number>} the exit code
 */
export async function launch(name, args, cwd) {
  const execs = !needsParent(name, args) && canExec();
  if (!execs) handleJobControl(name, args);
  const program = prepare(name, args);
  if (execs) exec(program);
  if (commandNamed(name).opensSite?.(args, isatty(1))) {
    const { refreshSite } = await import("./site/require_site.js");
    refreshSite();
  }
  // Whoever kills a member's parent means a crash. Other commands clean up first.
  const orphanSignal = name === "member" ? "SIGKILL" : "SIGTERM";
  program.env.FLOTILLA_ORPHAN_SIGNAL = orphanSignal;
  if (cwd !== undefined) process.chdir(cwd);
  if (isTask) forgetTaskFolder();
  if (hasLostParent()) return 1;
  // As a second parent, this process would take almost as much memory as the member.
  if (isTask && name === "member") await execScript(shellScript(program));
  return await runChild(program, isTask ? orphanSignal : "SIGTERM");
}

/**
 * @param {import("./commands.js").Task} task
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function launchTask({ installs, runs, env = {}, keepsFolder }, args) {
  ignoreHangupWithoutTerminal();
  if (installs !== undefined) requirePackages(installs);
  if (runs === undefined) return 0;
  const words = runs[0] === "deno" ? [findDeno(), ...runs.slice(1)] : runs;
  const [program = ""] = words;
  if (!isTask && isAbsolute(program)) process.env.PATH = dirname(program) + delimiter + process.env.PATH;
  if (!keepsFolder) process.chdir(pathOf(""));
  forgetTaskFolder();
  return await runChild({ words: [...words, ...args], env }, "SIGTERM");
}

/**
 * Installs and bundles what a subcommand needs.
 *
 * @param {string} name
 * @param {readonly string[]} args
 * @returns {Program}
 */
export function prepare(name, args) {
  ignoreHangupWithoutTerminal();
  requirePackages("page");
  const deno = findDeno();
  return {
    words: [deno, "run", `--preload=${PRELOAD}`, ...denoArguments(name, deno), ...args],
    env: { ...environmentOf(name), FLOTILLA_COMMAND: typedCommand() },
  };
}

/** `deno task` keeps an inherited INIT_CWD, so that of our own task would mislead one that the child starts. */
function forgetTaskFolder() {
  delete process.env.INIT_CWD;
}

/**
 * Whether the launcher stays as the parent of this command, as it does under ./flotilla.
 *
 * @param {string} name
 * @param {readonly string[]} args
 */
function needsParent(name, args) {
  const matches = (/** @type {string} */ pattern) =>
    args.some((word) => pattern.endsWith("*") ? word.startsWith(pattern.slice(0, -1)) : word === pattern);
  return commandNamed(name).execsUnless?.some(matches) ?? true;
}

/** A task's launcher and npm's must stay, to notice the end of their parent. Windows has no exec. */
function canExec() {
  return !isDeno && !isUnderNpm() && process.platform !== "win32";
}

/**
 * Replaces this process, so that every signal reaches the program and no parent takes memory.
 *
 * @param {Program} program
 */
function exec({ words, env }) {
  const [deno = ""] = words;
  process.execve?.(deno === basename(deno) ? findOnPath(deno) ?? deno : deno, words, {
    ...process.env,
    ...env,
    FLOTILLA_ORPHAN_SIGNAL: "",
    DENO_NO_UPDATE_CHECK: "1",
  });
}

/**
 * The commands with which a shell becomes the program, and passes its own arguments on.
 *
 * @param {Program} program
 */
export function shellScript({ words, env }) {
  const variables = Object.entries(env).map(([name, value]) => `${name}=${quote(value)}`);
  return `export DENO_NO_UPDATE_CHECK=1 ${variables.join(" ")}\nexec ${words.map(quote).join(" ")} "$@"`;
}

/**
 * @param {Program} program
 * @param {NodeJS.Signals} orphanSignal what the child gets when this process loses its parent
 * @returns {Promise<number>} the exit code
 */
function runChild({ words: [file = "", ...args], env }, orphanSignal) {
  const child = spawn(file, args, {
    stdio: "inherit",
    env: { DENO_NO_UPDATE_CHECK: "1", ...process.env, ...env },
  });
  const stopForwarding = onEndSignal((signal) => {
    // A terminal sends Ctrl-C to both processes.
    if (signal === "SIGINT" && isatty(0)) return;
    try {
      // After child.kill(), Deno would report the signal instead of the child's exit code.
      if (child.pid !== undefined) process.kill(child.pid, signal);
    } catch {
      // The child has just exited.
    }
  }, orphanSignal);
  return new Promise((resolve, reject) => {
    child.on("error", (error) => reject(new Error(`cannot start ${file}: ${error.message}`)));
    child.on("exit", (code, signal) => {
      stopForwarding();
      if (signal !== null) process.kill(process.pid, signal);
      resolve(code ?? 1);
    });
  });
}
