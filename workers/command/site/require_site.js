// @ts-check
// The package contains the built site. A clone builds it whenever it does not match the sources. The build is a
// process of its own, so a command that serves the site needs no permission to write.

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import process from "node:process";
import { readUpToDateSite, siteUpToDate } from "./site_stamps.js";
import { viteArguments } from "../commands.js";
import { findDeno } from "../install/find_deno.js";
import { requirePackages } from "../install/packages.js";
import { isCheckout, pathOf, SITE } from "../project.js";
import { decodeSite, readSite } from "./site_files.js";

/** Encoded, the site has about 25 MB. */
const OUTPUT_BYTES_MAX = 500_000_000;

/**
 * The current site, which is built first if necessary. Exits if that fails; the build has then said why.
 *
 * @returns {import("./site_files.js").Site}
 */
export function requireSite() {
  const built = builtSite();
  if (built !== null) return built;
  if (!isCheckout) throw new Error("the package lacks its site; install Flotilla again");
  const { status, stdout } = runBuild("supply");
  if (status !== 0) process.exit(1);
  // A plugin may have printed something before the site's line.
  return decodeSite(stdout.slice(stdout.lastIndexOf("\n") + 1));
}

/** @returns {import("./site_files.js").Site | null} null if dist/ is missing, outdated or being built */
export function builtSite() {
  if (isCheckout) return readUpToDateSite();
  return existsSync(`${SITE}/index.html`) ? readSite(SITE) : null;
}

/**
 * Updates dist/ for a subcommand that may start no build itself. Where that fails, the build says why, and the
 * subcommand does its work without the page.
 */
export function refreshSite() {
  if (isCheckout && !siteUpToDate()) runBuild("refresh");
}

/** @param {"supply" | "refresh"} task */
function runBuild(task) {
  requirePackages("page");
  const { status, signal, stdout, error } = spawnSync(findDeno(), viteArguments(task), {
    cwd: pathOf(""),
    env: { ...process.env, NODE_ENV: "production" },
    stdio: ["ignore", "pipe", "inherit"],
    encoding: "utf8",
    maxBuffer: OUTPUT_BYTES_MAX,
  });
  if (error || signal) throw new Error(`the site could not be built: ${error?.message ?? signal}`);
  return { status, stdout };
}
