// @ts-check
// Finds the Deno that runs the subcommands.

import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import process from "node:process";
import { isDeno } from "../project.js";
import { LIBC, PLATFORM } from "./platform.js";
import { denoVersionProblem } from "./runtimes.js";

const EXECUTABLE = process.platform === "win32" ? "deno.exe" : "deno";

/**
 * Tries, in order: the Deno that runs this, $DENO, the one that npm has installed, and the PATH.
 *
 * @returns {string} its path
 * @throws {Error} with what to install
 */
export function findDeno() {
  if (isDeno) return process.execPath;
  const packaged = process.env.DENO ? null : packagedDeno();
  if (packaged !== null) return packaged;
  const external = externalDeno();
  if (external !== null) return checkVersion(external);
  throw new Error(
    LIBC === "glibc"
      ? "Deno was not found; install it from https://deno.com"
      : "this command needs Deno, whose official builds do not run on this system (musl); install the " +
        "system's package, such as `apk add deno`, or use an image with glibc",
  );
}

/** The user's own Deno. It may be a version manager's shim, which needs the user's environment. */
export function externalDeno() {
  return process.env.DENO || findOnPath("deno");
}

/** @param {string} name without an extension */
export function findOnPath(name) {
  const files = process.platform === "win32" ? [`${name}.exe`, name] : [name];
  const folders = (process.env.PATH ?? "").split(delimiter);
  return files.flatMap((file) => folders.map((folder) => join(folder, file))).find(isExecutable) ?? null;
}

/** @param {string} deno */
function checkVersion(deno) {
  const version = versionOf(deno);
  if (version === undefined) {
    throw new Error(`${deno} is not Deno; set DENO to the path of Deno's executable`);
  }
  const problem = denoVersionProblem(version, deno);
  if (problem !== null) throw new Error(problem);
  return deno;
}

/** @param {string} deno */
function versionOf(deno) {
  return /^deno (\S+)/.exec(spawnSync(deno, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[1];
}

/** The executable in the package's optional dependency for this platform; null where it was left out. */
function packagedDeno() {
  try {
    const description = createRequire(import.meta.url).resolve(`@deno/${PLATFORM}/package.json`);
    const path = join(description, "..", EXECUTABLE);
    return isExecutable(path) ? path : null;
  } catch {
    return null;
  }
}

/** @param {string} path */
function isExecutable(path) {
  try {
    const stats = statSync(path);
    return stats.isFile() && (process.platform === "win32" || (stats.mode & 0o111) !== 0);
  } catch {
    return false;
  }
}
