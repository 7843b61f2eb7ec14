// @ts-check
// Finds a subcommand or a task in the table (commands.js), and runs it. Exit codes: 0 done, 1 failed, 2 not
// understood. Node takes several milliseconds for each module, so a command imports only what it needs.

import { existsSync } from "node:fs";
import { COMMANDS, LAUNCHER_COMMANDS, TASKS } from "./commands.js";
import { isCheckout, pathOf, version } from "./project.js";

/**
 * `flotilla ARGS`
 *
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export function run([name = "play", ...args]) {
  return dispatch(name, args, { asTask: false }).catch(report);
}

/**
 * `deno task NAME ARGS`, and `npm start`
 *
 * @param {string} name
 * @param {readonly string[]} args
 */
export function runTask(name, args) {
  return dispatch(name, args, { asTask: true }).catch(report);
}

/**
 * @param {string} name
 * @param {readonly string[]} args
 * @param {{ asTask: boolean }} options
 * @returns {Promise<number>}
 */
async function dispatch(name, args, { asTask }) {
  const task = isCheckout ? rowIn(TASKS, name) : undefined;
  const inLauncher = asTask && task ? undefined : rowIn(LAUNCHER_COMMANDS, name);
  const entry = inLauncher?.entry ?? task?.entry;
  if (entry !== undefined || rowIn(COMMANDS, name)) requireBuild();
  if (entry !== undefined) {
    const { asksForHelp, helpOf } = await import("./flags/flags.js");
    const { COMMAND, main } = await import(new URL(`../../${entry}`, import.meta.url).href);
    return asksForHelp(args) ? say(helpOf(COMMAND)) : await main(args);
  }
  if (task || rowIn(COMMANDS, name)) {
    const { launch, launchTask } = await import("./launch.js");
    if (task) return await launchTask(task, args);
    return await launch(name, args, asTask && COMMANDS[name]?.taskRunsInRoot ? pathOf("") : undefined);
  }
  if (name === "--version" || name === "-v") return say(version());
  const { fullOverview, shortOverview, unknownSubcommand } = await import("./flags/overview.js");
  if (["help", "--help", "-h", "--all"].includes(name)) {
    return say([name, ...args].includes("--all") ? fullOverview() : shortOverview());
  }
  // `flotilla --port 8000` is `flotilla play --port 8000`.
  if (name.startsWith("-")) return await dispatch("play", [name, ...args], { asTask });
  throw unknownSubcommand(name);
}

/** With `ignore-scripts`, npm packs a Git URL without building it, and does not say so. */
function requireBuild() {
  if (isCheckout || existsSync(pathOf("lib"))) return;
  throw new Error("npm did not build this package; pack and install it again, with --ignore-scripts=false");
}

/**
 * @template Row
 * @param {Readonly<Record<string, Row>>} table
 * @param {string} name
 */
function rowIn(table, name) {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

/** @param {string} text */
function say(text) {
  console.log(text);
  return 0;
}

/** @param {unknown} error */
async function report(error) {
  const { fileErrorSentence } = await import("./flags/file_error.js");
  const { UsageError } = await import("./flags/flags.js");
  const fileError = fileErrorSentence(error);
  console.error(`flotilla: ${fileError ?? (error instanceof Error ? error.message : error)}`);
  return error instanceof UsageError || fileError !== null ? 2 : 1;
}
