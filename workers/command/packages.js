// @ts-check
// Installs a clone's packages when they are first needed, at the versions in deno.lock. Left to itself, Deno
// prints two lines for each, and always includes the test tools, which are more than half of the download.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { NETWORK_ADVICE } from "./download_deno.js";
import { isCheckout, isTask, pathOf } from "./project.js";

/**
 * Installs what the page and the subcommands need: the packages in package.json.
 *
 * @param {string} deno
 */
export async function requirePackages(deno) {
  // `deno task` has installed everything.
  if (!isCheckout || isTask || hasPackages()) return;
  console.error("Downloading Flotilla's packages (first run only)…");
  // Deno installs all that a lockfile lists, so it first prunes a copy, in a project without the test tools.
  const work = mkdtempSync(join(tmpdir(), "flotilla-packages-"));
  try {
    for (const name of ["package.json", "deno.lock"]) copyFileSync(pathOf(name), join(work, name));
    writeFileSync(join(work, "deno.json"), "{}");
    await install(deno, ["--lockfile-only", "--config", join(work, "deno.json")]);
    await install(deno, ["--no-config", "--node-modules-dir=auto", `--lock=${join(work, "deno.lock")}`]);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/**
 * Also installs the packages in deno.json.
 *
 * @param {string} deno
 */
export async function requireTestTools(deno) {
  if (hasPackages() && areInstalled(readJson("deno.json").imports)) return;
  console.error("Downloading the test tools (first run only)…");
  await install(deno, []);
}

export function hasPackages() {
  return areInstalled(readJson("package.json").devDependencies);
}

/** @param {Record<string, string>} versions by name, such as "1.2.3" or "npm:name@1.2.3" */
function areInstalled(versions) {
  try {
    return Object.entries(versions).every(([name, wanted]) =>
      readJson(`node_modules/${name}/package.json`).version === wanted.split("@").at(-1)
    );
  } catch {
    return false;
  }
}

/**
 * @param {string} deno
 * @param {readonly string[]} flags
 */
async function install(deno, flags) {
  const child = spawn(deno, ["install", ...flags], {
    cwd: pathOf(""),
    env: { ...process.env, NO_COLOR: "1", DENO_NO_UPDATE_CHECK: "1" },
    stdio: ["ignore", "ignore", "pipe"],
  });
  const show = (/** @type {string} */ line) =>
    process.stderr.isTTY && process.stderr.write(`\r\x1b[K${line}`);
  let output = "";
  child.stderr.setEncoding("utf8").on("data", (text) => {
    output += text;
    const [started, finished] = [/\.tgz$/gm, /^Initialize /gm].map((line) => output.match(line)?.length ?? 0);
    if (finished) show(`  ${finished} of ${Math.max(started ?? 0, finished)}`);
  });
  const [code] = await once(child, "close");
  show("");
  if (code === 0) return;
  const error = output.slice(Math.max(0, output.search(/^error/m))).trim();
  const cause = error.split("\n").at(-1)?.replace(/^\s*(\d+|error): /, "");
  const advice = /https?:\/\//.test(error) ? `; ${NETWORK_ADVICE}` : "";
  throw new Error(`the packages could not be installed (${cause})${advice}`);
}

/** @param {string} path */
function readJson(path) {
  return JSON.parse(readFileSync(pathOf(path), "utf8"));
}
