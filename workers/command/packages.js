// @ts-check
// Installs a clone's packages when they are first needed, and again when the lockfile or the platform has
// changed. npm downloads them, and Deno links them offline, so `deno task` finds the layout that it expects.
// The test tools, which are more than half of the download, come only with the first task that needs them.

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import process from "node:process";
import { findOnPath } from "./find_deno.js";
import { hasAnyTestTool, isInstalled, isUnpacked, lockedTree } from "./locked_packages.js";
import { downloadError, NpmDownload } from "./npm_download.js";
import { isCheckout, isTask, pathOf } from "./project.js";

/** @typedef {import("./locked_packages.js").LockedPackage} LockedPackage */
/** @typedef {import("./locked_packages.js").LockedTree} LockedTree */

let isComplete = false;

/**
 * Installs what the page and the subcommands need: the packages in package.json.
 *
 * @param {string} deno
 */
export async function requirePackages(deno) {
  // `deno task` has installed everything.
  if (!isCheckout || isTask || hasPackages()) return;
  // Deno removes the packages that it is not asked for.
  await install(deno, { hasTestTools: hasAnyTestTool(), what: "Flotilla's packages" });
}

/**
 * Also installs the packages in deno.json.
 *
 * @param {string} deno
 */
export async function requireTestTools(deno) {
  if (isInstalled(lockedTree({ hasTestTools: true, cpus: [process.arch] }))) return;
  await install(deno, { hasTestTools: true, what: "the test tools" });
}

export function hasPackages() {
  return isComplete ||= isInstalled(lockedTree({ hasTestTools: false, cpus: [process.arch] }));
}

/**
 * @param {string} deno
 * @param {{ hasTestTools: boolean, what: string }} options
 */
async function install(deno, { hasTestTools, what }) {
  // Under emulation, as with Rosetta, Node and Deno can be built for different processors.
  const cpu = cpuOf(deno);
  if (!isInstalled(lockedTree({ hasTestTools, cpus: [cpu] }))) {
    const tree = lockedTree({ hasTestTools, cpus: [cpu, process.arch] });
    const missing = tree?.all.filter((one) => !isUnpacked(one)) ?? [];
    if (tree === null || missing.length > 0) {
      const isFirst = hasTestTools ? !hasAnyTestTool() : missing.length === tree?.all.length;
      console.error(`Downloading ${what} (${isFirst ? "first run only" : "some are missing or outdated"})…`);
    }
    forgetDamaged(missing);
    // Deno downloads by itself where there is no npm, and when it has to update deno.lock.
    if (tree === null || findOnPath("npm") === null) await denoInstall(deno, { cwd: pathOf("") });
    else await installWithNpm(deno, { tree, missing, hasTestTools });
  }
  isComplete = true;
}

/** @param {string} deno */
function cpuOf(deno) {
  const { stdout } = spawnSync(deno, ["--version"], { encoding: "utf8" });
  return /\baarch64-/.test(stdout) ? "arm64" : /\bx86_64-/.test(stdout) ? "x64" : process.arch;
}

/**
 * Deno trusts its own records of what it has unpacked and linked.
 *
 * @param {readonly LockedPackage[]} missing
 */
function forgetDamaged(missing) {
  for (const one of missing) {
    if (!isUnpacked(one)) rmSync(pathOf(`${one.folder}/.initialized`), { force: true });
  }
  rmSync(pathOf("node_modules/.deno/.setup-cache.bin"), { force: true });
}

/**
 * @param {string} deno
 * @param {{ tree: LockedTree, missing: readonly LockedPackage[], hasTestTools: boolean }} options
 */
async function installWithNpm(deno, { tree, missing, hasTestTools }) {
  const download = new NpmDownload(missing);
  // Deno ignores a project that lies inside node_modules.
  const cwd = mkdtempSync(join(tmpdir(), "flotilla-packages-"));
  try {
    if (missing.length > 1) await tryOne(missing);
    if (missing.length > 0) await runNpm(download, missing.length);
    // A command that started at the same time may have finished, and be using the packages.
    if (isInstalled(tree)) return;
    // Deno gets a cache that holds the downloads, and a project and a home without an .npmrc.
    const cache = join(download.folder, "deno");
    for (const one of missing) {
      const path = join(cache, "npm", "registry.npmjs.org", one.name, one.version);
      mkdirSync(dirname(path), { recursive: true });
      if (!existsSync(path)) renameSync(download.pathOf(one), path);
    }
    copyFileSync(pathOf("package.json"), join(cwd, "package.json"));
    writeFileSync(join(cwd, "deno.lock"), JSON.stringify(tree.lockfile));
    if (hasTestTools) copyFileSync(pathOf("deno.json"), join(cwd, "deno.json"));
    else writeFileSync(join(cwd, "deno.json"), '{ "nodeModulesDir": "auto" }');
    symlinkSync(pathOf("node_modules"), join(cwd, "node_modules"), "junction");
    const npmSettings = Object.keys(process.env).filter((name) => /^npm_config_/i.test(name));
    const env = { ...Object.fromEntries(npmSettings.map((name) => [name, undefined])), DENO_DIR: cache };
    await denoInstall(deno, { cwd, flags: ["--cached-only"], env: { ...env, HOME: cwd, USERPROFILE: cwd } });
  } finally {
    download.remove();
    rmSync(cwd, { recursive: true, force: true });
  }
}

/**
 * If a proxy refuses its tunnels, npm fails only while it has no more requests than sockets. With more, it
 * reconnects forever.
 *
 * @param {readonly LockedPackage[]} missing
 */
async function tryOne(missing) {
  const download = new NpmDownload(missing.slice(0, 1));
  await runNpm(download, missing.length).finally(() => download.remove());
}

/**
 * @param {NpmDownload} download
 * @param {number} count of packages
 */
async function runNpm(download, count) {
  const [command, options] = download.prepare({ isCached: true });
  const child = spawn(command, { ...options, stdio: ["ignore", "ignore", "pipe"] });
  const show = (/** @type {string} */ line) =>
    process.stderr.isTTY && process.stderr.write(`\r\x1b[K${line}`);
  let output = "";
  child.stderr.setEncoding("utf8").on("data", (text) => {
    output += text;
    show(`  ${Math.min(count, new Set(output.match(/[^/]+\.tgz\b/g)).size)} of ${count}`);
  });
  const [code] = await once(child, "close");
  show("");
  if (code !== 0) throw downloadError("the packages", output);
}

/**
 * @param {string} deno
 * @param {{ cwd: string, flags?: readonly string[], env?: Record<string, string | undefined> }} options
 */
async function denoInstall(deno, { cwd, flags = [], env = {} }) {
  const child = spawn(deno, ["install", ...flags], {
    cwd,
    env: { ...process.env, ...env, NO_COLOR: "1", DENO_NO_UPDATE_CHECK: "1" },
    stdio: ["ignore", "ignore", "pipe"],
  });
  let output = "";
  child.stderr.setEncoding("utf8").on("data", (text) => output += text);
  const [code] = await once(child, "close");
  if (code === 0) return;
  const error = output.slice(Math.max(0, output.search(/^error/m))).replace(/^Stack backtrace:[^]*/m, "")
    .trim();
  const cause = error.split("\n").at(-1)?.replace(/^\s*((\d+|error): )?/, "").replace(/\/\/[^/\s]*@/g, "//");
  const advice = /https?:\/\//.test(error)
    ? "; Deno needs the network, and HTTPS_PROXY or DENO_CERT if yours has a proxy or a CA"
    : "";
  throw new Error(`the packages could not be installed (${cause})${advice}`);
}
