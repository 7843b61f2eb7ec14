// @ts-check
// Notices that a git clone's packages are missing or outdated, and has install.js install them. It accepts a
// complete install by npm or by Deno. It runs under Node or under Deno.

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import process from "node:process";
import { externalDeno } from "./find_deno.js";
import { LIBC, PLATFORM } from "./platform.js";
import { isCheckout, isDeno, pathOf } from "../project.js";

/**
 * "page" is what the page and the subcommands need. "tests" adds the test tools, which are half of the download.
 *
 * @typedef {"page" | "tests"} Group
 */

/**
 * A package's entry in package-lock.json.
 *
 * @typedef {object} Locked
 * @property {string} [version]
 * @property {true} [dev]
 * @property {true} [optional]
 * @property {string[]} [os]
 * @property {string[]} [cpu]
 * @property {string[]} [libc]
 */

/** npm writes this list of what it has installed after the last package. */
export const NPM_RECORD = pathOf("node_modules/.package-lock.json");
/** Deno leaves no such list, so install.js writes `denoRecord()` here. */
export const DENO_RECORD = pathOf("node_modules/.deno/installed");

/** Deno's flags for install.js. -RE allows reading files and the environment. */
const INSTALLER_PERMISSIONS = ["-RE", "--allow-run", "--allow-write=node_modules,.cache"];

/**
 * Exits if the install fails. install.js has then said why.
 *
 * @param {Group} group
 */
export function requirePackages(group) {
  if (!isCheckout || hasPackages(group)) return;
  const runtimeArgs = isDeno ? ["run", "--no-config", ...INSTALLER_PERMISSIONS] : [];
  const { status } = spawnSync(process.execPath, [
    ...runtimeArgs,
    "workers/command/install/install.js",
    group,
  ], {
    cwd: pathOf(""),
    stdio: ["ignore", "ignore", "inherit"],
  });
  if (status !== 0) process.exit(1);
}

/** @param {Group} group */
export function hasPackages(group) {
  if (existsSync(NPM_RECORD)) return hasNpmInstalled(group);
  // Unlike npm, Deno does not install the Deno binary, so that has to come from elsewhere.
  return readText(DENO_RECORD) === denoRecord() && hasOtherDeno();
}

/** Identifies what an install by Deno contains: it is outdated once the platform or the lockfile differs. */
export function denoRecord() {
  return `${PLATFORM}\n${readText(pathOf("deno.lock"))}`;
}

/** Whether an installer has completed node_modules, so that the lockfile can update it in place. */
export function isRecordedInstall() {
  /** @param {string} lockfile */
  const isReadable = (lockfile) => Object.keys(packagesIn(lockfile)).length > 0;
  return isReadable(pathOf("package-lock.json")) && (isReadable(NPM_RECORD) || existsSync(DENO_RECORD));
}

/** The folders of the locked packages that npm has not installed in their locked versions. */
export function uninstalledPaths() {
  const installed = packagesIn(NPM_RECORD);
  const locked = Object.entries(packagesIn(pathOf("package-lock.json")));
  return locked
    .filter(([path, { version }]) => !(path in installed) || installed[path]?.version !== version)
    .filter(([path]) => path.startsWith("node_modules/"))
    .map(([path]) => pathOf(path));
}

/** @param {Group} group */
function hasNpmInstalled(group) {
  const installed = packagesIn(NPM_RECORD);
  const locked = Object.entries(packagesIn(pathOf("package-lock.json")));
  if (locked.length === 0) return false;
  return locked.every(([path, entry]) => {
    if (!(path in installed)) return !isNeeded({ path, entry, group });
    const hasLockedVersion = installed[path]?.version === entry.version;
    return hasLockedVersion && existsSync(pathOf(path));
  });
}

/**
 * Whether this group needs the lockfile's package at `path` on this system.
 *
 * @param {{ path: string, entry: Locked, group: Group }} options
 */
function isNeeded({ path, entry, group }) {
  // The lockfile also lists the project and its workspace.
  if (!path.startsWith("node_modules/")) return false;
  // These hold the Deno binary, one package for each platform.
  if (path.startsWith("node_modules/@deno/")) return fitsPlatform(entry) && !hasOtherDeno();
  // The page's packages are the project's devDependencies. The others belong to the test tools' workspace.
  if (group === "page" && !entry.dev) return false;
  return !entry.optional || fitsPlatform(entry);
}

/** Whether Deno is available without its npm package. */
function hasOtherDeno() {
  return isDeno || externalDeno() !== null;
}

/** @param {Locked} entry */
function fitsPlatform({ os = [], cpu = [], libc = [LIBC] }) {
  return os.includes(process.platform) && cpu.includes(process.arch) && libc.includes(LIBC);
}

/**
 * @param {string} lockfile
 * @returns {Record<string, Locked>} by their paths; empty if the file is damaged
 */
function packagesIn(lockfile) {
  try {
    return JSON.parse(readText(lockfile)).packages ?? {};
  } catch {
    return {};
  }
}

/** @param {string} path */
function readText(path) {
  return existsSync(path) ? readFileSync(path, "utf8") : "";
}
