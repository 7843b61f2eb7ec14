// @ts-check
// Turns a row of the command table into the arguments of `deno run`. They work from any folder.

import { spawnSync } from "node:child_process";
import { bundleUpToDate } from "./stamps.js";
import { COMMAND_NAMES, commandNamed } from "./commands.js";
import { isCheckout, isDeno, pathOf } from "./project.js";

/** Deno's cache of compiled code saves little, and once it is large, members that start together wait for it. */
export const BUNDLE_FLAGS = ["--no-config", "--no-code-cache"];

/**
 * Everything between `deno run` and the user's arguments.
 *
 * @param {string} name
 * @param {string} deno the path of the executable
 */
export function denoArguments(name, deno) {
  const { args = [] } = commandNamed(name);
  return [...denoFlags(name), ...entryArguments(name, deno), ...args];
}

/**
 * The variables that the command starts with. A member reports its limit of open files as a metric, but has
 * no way to ask for it. Deno raises the soft limit to the hard one.
 *
 * @param {string} name
 * @returns {Readonly<Record<string, string>>}
 */
export function environmentOf(name) {
  const { env = {} } = commandNamed(name);
  if (name !== "member") return env;
  const { stdout } = spawnSync("/bin/sh", ["-c", "ulimit -Hn"], { encoding: "utf8" });
  return { ...env, FLOTILLA_MAX_FILES: stdout?.trim() ?? "" };
}

/** @param {string} name */
export function denoFlags(name) {
  const { permissions, readsEnv = [], v8Flags } = commandNamed(name);
  return [
    "--no-prompt",
    ...(v8Flags === undefined ? [] : [`--v8-flags=${v8Flags.join()}`]),
    ...permissions,
    // preload.js reads these two.
    readsEnv === "all"
      ? "--allow-env"
      : `--allow-env=${[...readsEnv, "FLOTILLA_COMMAND", "FLOTILLA_ORPHAN_SIGNAL"]}`,
  ];
}

/**
 * Commands with the same entry file share a bundle, named after the first of them.
 *
 * @param {string} name
 */
export function bundleName(name) {
  return COMMAND_NAMES.find((first) => commandNamed(first).entry === commandNamed(name).entry) ?? name;
}

/**
 * @param {string} name
 * @param {string} deno
 */
function entryArguments(name, deno) {
  if (!isCheckout) return ["--no-config", pathOf(`lib/members/${bundleName(name)}.js`)];
  const file = bundleUpToDate(bundleName(name)) ?? makeBundle(bundleName(name), deno);
  if (file === commandNamed(name).entry) return ["--config", pathOf("deno.json"), pathOf(file)];
  return [...BUNDLE_FLAGS, pathOf(file)];
}

/**
 * @param {string} name
 * @param {string} deno
 * @returns {string} the file to start: the bundle, or the source file if bundling has failed
 */
function makeBundle(name, deno) {
  // deno-fmt-ignore
  const args = [
    "run", "--no-prompt", "--no-config", "--node-modules-dir=manual", "--allow-read", "--allow-env",
    "--allow-write=.cache", "--allow-ffi=node_modules", "workers/bundle/entry.ts", name,
  ];
  const cwd = pathOf("");
  // spawnSync reads the whole environment, which a subcommand that starts another may not do.
  const { stdout } = isDeno
    ? new Deno.Command(deno, { args, cwd, stderr: "inherit" }).outputSync()
    : spawnSync(deno, args, { cwd, stdio: ["ignore", "pipe", "inherit"] });
  if (!stdout?.length) throw new Error(`${deno} could not bundle ${name}`);
  return new TextDecoder().decode(stdout).trim();
}
