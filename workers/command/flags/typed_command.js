// @ts-check
// Works out what the user typed before the subcommand, so that the commands we print can be pasted.

import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import process from "node:process";
import { findOnPath } from "../install/find_deno.js";
import { isCheckout, isDeno, isTask, pathOf } from "../project.js";

const IS_WINDOWS = process.platform === "win32";
/** The command in the root of a clone. */
export const IN_CLONE = IS_WINDOWS ? ".\\flotilla" : "./flotilla";

export function typedCommand() {
  // A Deno from npx or from the clone's launcher is on the PATH only while the command runs.
  const isTemporary = process.execPath.includes("_npx") ||
    process.execPath.startsWith(pathOf("node_modules"));
  const hasDeno = isTask && !isTemporary && findOnPath("deno") !== null;
  if (isCheckout) return commandIn(process.cwd(), hasDeno ? "deno task" : IN_CLONE);
  if (process.env.npm_command === "exec") return "npx flotilla";
  if (findOnPath("flotilla") !== null) return "flotilla";
  return byRuntime();
}

/** For the hints of bin/etcd. Never `deno task`, whose member would look for its data in the clone's root. */
export function commandBesideEtcd() {
  // Another subcommand has started this member.
  if (process.env.FLOTILLA_COMMAND) return process.env.FLOTILLA_COMMAND;
  // A service may have its Deno only in $DENO, and the package's `flotilla` needs Node.
  const findsRuntime = !isDeno || (isCheckout && findOnPath("deno") !== null);
  return findsRuntime ? typedCommand() : byRuntime();
}

/** What starts the development server in a clone. */
export function startCommand() {
  const command = typedCommand();
  return command === IN_CLONE && !isDeno ? "npm start" : `${command} dev`;
}

/**
 * Adapts a command to a folder. `deno task` needs --config wherever the nearest project is not the clone.
 *
 * @param {string} folder
 * @param {string} command
 */
export function commandIn(folder, command) {
  if (command === IN_CLONE && resolve(folder) !== resolve(pathOf(""))) {
    // PowerShell does not run a quoted path.
    return IS_WINDOWS ? byRuntime() : quote(pathOf("flotilla"));
  }
  if (!command.endsWith(" task") || nearestProject(resolve(folder)) === resolve(pathOf(""))) return command;
  return `${command} --config ${quote(pathOf("deno.json"))}`;
}

/**
 * Quotes a word for the platform's shell.
 *
 * @param {string} word
 */
export function quote(word) {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  return IS_WINDOWS ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
}

function byRuntime() {
  if (!isDeno) return `node ${quote(pathOf("bin/flotilla.cjs"))}`;
  const deno = findOnPath("deno") === null ? quote(process.execPath) : "deno";
  return `${deno} run --no-config -A ${quote(pathOf("bin/without_node.js"))}`;
}

/**
 * @param {string} folder
 * @returns {string}
 */
function nearestProject(folder) {
  const isProject = ["deno.json", "deno.jsonc", "package.json"].some((name) =>
    existsSync(join(folder, name))
  );
  return isProject || dirname(folder) === folder ? folder : nearestProject(dirname(folder));
}
