// @ts-check
// Finds the Deno that runs the subcommands.

import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import process from "node:process";
import { DENO_PACKAGE, downloadDeno, DOWNLOADED_DENO, EXECUTABLE } from "./download_deno.js";
import { isCheckout, isTask } from "./project.js";
import { DENO_VERSION, denoVersionProblem } from "./runtimes.js";

/**
 * Tries, in order: the Deno of the running task, $DENO, the package's own or the clone's, and the PATH. A clone
 * downloads the pinned version if it can, because another one may format or check the sources differently.
 *
 * @returns {string} its path
 * @throws {Error} with what to install
 */
export function findDeno() {
  if (isTask) return process.execPath;
  if (process.env.DENO) return checkVersion(process.env.DENO);
  if (isCheckout && isExecutable(DOWNLOADED_DENO)) return DOWNLOADED_DENO;
  const packaged = packagedDeno();
  if (packaged !== null) return packaged;
  const found = findOnPath("deno");
  if (found !== null && versionOf(found) === DENO_VERSION) return found;
  if (isCheckout && hasGlibc() && findOnPath("npm") !== null) {
    try {
      downloadDeno();
      return DOWNLOADED_DENO;
    } catch (error) {
      if (found === null) throw error;
    }
  }
  if (found !== null) return checkVersion(found);
  throw new Error(
    hasGlibc()
      ? "Deno was not found; install it from https://deno.com"
      : "this command needs Deno, whose official builds do not run on this system (musl); install the " +
        "system's package, such as `apk add deno`, or use an image with glibc",
  );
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

/** False on musl systems such as Alpine Linux. */
function hasGlibc() {
  if (process.platform !== "linux") return true;
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (process.report.getReport());
  return header.glibcVersionRuntime !== undefined;
}

/** The executable in the package's optional dependency for this platform; null where it was left out. */
function packagedDeno() {
  if (!hasGlibc()) return null;
  try {
    const description = createRequire(import.meta.url).resolve(`${DENO_PACKAGE}/package.json`);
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
