// @ts-check
// `install.js page|tests` installs a git clone's packages from its lockfiles; "tests" adds the test tools.
// npm does that wherever it can, so that its registry, proxy, CA and login apply. A launcher that runs
// under Deno uses `deno install`, unless npm has made node_modules. Each installer leaves a file (`NPM_RECORD`, `DENO_RECORD`), by
// which packages.js recognises a complete install.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import process from "node:process";
import { externalDeno, findDeno, findOnPath } from "./find_deno.js";
import { denoError, npmError } from "./install_errors.js";
import { withInstallLock } from "./install_lock.js";
import {
  DENO_RECORD,
  denoRecord,
  hasPackages,
  isRecordedInstall,
  NPM_RECORD,
  uninstalledPaths,
} from "./packages.js";
import { isDeno, pathOf } from "../project.js";

const NPM_FLAGS = [
  // By default, npm retries in silence for 70 seconds.
  "--fetch-retries=1",
  "--fetch-retry-mintimeout=1000",
  // These override any of the user's settings that would change what is installed.
  "--ignore-scripts",
  "--no-save",
  "--package-lock",
  "--include=dev",
  "--include=optional",
  "--global=false",
  "--location=project",
  "--install-strategy=hoisted",
  "--dry-run=false",
  "--package-lock-only=false",
  "--engine-strict=false",
  // The output is parsed for downloads and errors.
  "--no-audit",
  "--no-fund",
  "--no-update-notifier",
  "--no-color",
  "--json=false",
  "--loglevel=http",
];
const TEST_TOOLS = pathOf("node_modules/flotilla-test-tools");
/** Both installers name each archive that they download, such as d3-7.9.0.tgz. */
const ARCHIVE_NAME = /[^/]+\.tgz\b/g;
/** Moves the terminal's cursor to the start of its line, and erases that line. */
const CLEAR_LINE = "\r\x1b[K";

try {
  const group = process.argv[2] === "tests" ? "tests" : "page";
  await withInstallLock(() => install(group));
} catch (error) {
  console.error(`flotilla: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}

/** @param {import("./packages.js").Group} group */
async function install(group) {
  // A command that started at the same time may have done it.
  if (hasPackages(group)) return;
  if (await adoptDenoInstall()) return;
  const prefersNpm = !isDeno || existsSync(NPM_RECORD);
  if (!prefersNpm || findOnPath("npm") === null) return await installWithDeno(findDeno());
  await installWithNpm(group);
  if (hasPackages(group)) return;
  // npm installs for Node's processor. Under emulation, as with Rosetta, Deno can be built for another one.
  if (isDeno) return await installWithDeno(findDeno());
  throw new Error("npm left out a package for this system, as it does when that download fails; try again");
}

/**
 * A user's own `deno install` leaves no record. This writes one if Deno confirms, without the network, that nothing
 * is missing.
 *
 * @returns whether such an install was found complete.
 */
async function adoptDenoInstall() {
  if (existsSync(NPM_RECORD) || !existsSync(pathOf("node_modules/.deno"))) return false;
  const deno = isDeno ? process.execPath : externalDeno();
  if (deno === null) return false;
  const { code } = await run(deno, ["install", "--cached-only"]);
  if (code !== 0) return false;
  writeFileSync(DENO_RECORD, denoRecord());
  return true;
}

/** @param {string} deno */
async function installWithDeno(deno) {
  announce("Flotilla's packages", isFirstInstall());
  for (const record of [NPM_RECORD, DENO_RECORD]) rmSync(record, { force: true });
  const { code, output } = await run(deno, ["install"]);
  if (code !== 0) throw denoError(output);
  writeFileSync(DENO_RECORD, denoRecord());
}

/** @param {import("./packages.js").Group} group */
async function installWithNpm(group) {
  const lacksOnlyTools = existsSync(NPM_RECORD) && hasPackages("page");
  if (lacksOnlyTools) announce("the test tools", !existsSync(TEST_TOOLS));
  else announce("Deno and Flotilla's packages", isFirstInstall());
  await tryRegistry();
  const wantsTools = group === "tests" || existsSync(TEST_TOOLS);
  const workspaces = wantsTools ? ["--workspaces", "--include-workspace-root"] : ["--workspaces=false"];
  if (!isRecordedInstall()) return await runNpm(["ci", ...workspaces]);
  // An interrupted install can leave a package half unpacked, and npm would take it for a whole one.
  const doubtful = existsSync(NPM_RECORD) ? uninstalledPaths() : [];
  for (const path of [DENO_RECORD, ...doubtful]) rmSync(path, { recursive: true, force: true });
  // `npm ci` would empty node_modules, which a running `npm start` would not survive.
  await runNpm(["install", ...workspaces]);
}

/**
 * If a proxy refuses its tunnels, npm fails only while it has no more requests than sockets. With more, it
 * reconnects forever. So it first asks for one package, before node_modules is emptied.
 */
async function tryRegistry() {
  const { devDependencies } = JSON.parse(readFileSync(pathOf("package.json"), "utf8"));
  const [name, version] = Object.entries(devDependencies)[0] ?? [];
  await runNpm(["cache", "add", `${name}@${version}`]);
}

/** @param {readonly string[]} args */
async function runNpm(args) {
  const { code, output } = await run("npm", [...args, ...NPM_FLAGS]);
  if (code !== 0) throw npmError(output);
}

function isFirstInstall() {
  return !existsSync(NPM_RECORD) && !existsSync(DENO_RECORD);
}

/**
 * @param {string} what
 * @param {boolean} isFirst
 */
function announce(what, isFirst) {
  console.error(`Downloading ${what} (${isFirst ? "first run only" : "some are missing or outdated"})…`);
}

/**
 * Runs an installer, and counts its downloads on the terminal.
 *
 * @param {string} program
 * @param {readonly string[]} args
 */
async function run(program, args) {
  // npm also trusts a CA that the user has named only for Deno.
  const NODE_EXTRA_CA_CERTS = process.env.NODE_EXTRA_CA_CERTS ?? process.env.DENO_CERT;
  // On Windows, npm is a batch file, which only a shell starts.
  const shell = program === "npm" && process.platform === "win32";
  const command = shell ? [program, ...args].join(" ") : program;
  const child = spawn(command, shell ? [] : args, {
    shell,
    cwd: pathOf(""),
    env: { ...process.env, NODE_EXTRA_CA_CERTS, NO_COLOR: "1", DENO_NO_UPDATE_CHECK: "1" },
    stdio: ["ignore", "ignore", "pipe"],
  });
  // After Ctrl-C, npm would wait for its downloads, which may have stalled.
  process.on("SIGINT", () => child.kill("SIGKILL"));
  let output = "";
  child.stderr.setEncoding("utf8").on("data", (text) => {
    output += text;
    const archives = new Set(output.match(ARCHIVE_NAME));
    showProgress(`  ${archives.size} packages`);
  });
  const [code] = await once(child, "close");
  showProgress("");
  if (child.killed) throw new Error("the install was interrupted; the next command starts it again");
  return { code, output };
}

/** @param {string} line replaces the last one */
function showProgress(line) {
  if (process.stderr.isTTY) process.stderr.write(CLEAR_LINE + line);
}
