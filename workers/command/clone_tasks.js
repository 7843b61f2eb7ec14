// @ts-check
// What only a clone can run: the development server, and the tasks of deno.json that are not subcommands.

import { readFileSync } from "node:fs";
import { delimiter, dirname, isAbsolute } from "node:path";
import process from "node:process";
import { viteArguments } from "./deno_arguments.js";
import { findDeno } from "./find_deno.js";
import { runDeno } from "./launch.js";
import { requirePackages, requireTestTools } from "./packages.js";
import { isCheckout, pathOf } from "./project.js";

/** @returns {Record<string, { description: string }>} */
export function cloneTasks() {
  return isCheckout ? JSON.parse(readFileSync(pathOf("deno.json"), "utf8")).tasks : {};
}

/**
 * Does what `deno task NAME` does, but downloads only what the task needs.
 *
 * @param {string} name
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function runTask(name, args) {
  const deno = findDeno(), cwd = pathOf("");
  if (name === "play" || name === "build" || name === "preview") {
    await requirePackages(deno);
    return await runDeno(deno, [...viteArguments(name), ...args], { cwd, env: {} });
  }
  await requireTestTools(deno);
  const env = isAbsolute(deno) && process.platform !== "win32"
    ? { PATH: `${dirname(deno)}${delimiter}${process.env.PATH}` }
    : {};
  return await runDeno(deno, ["task", "--quiet", name, ...args], { cwd, env });
}
