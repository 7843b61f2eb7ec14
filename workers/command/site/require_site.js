// @ts-check
// The package contains the built site. A clone builds it whenever it does not match the sources.

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import process from "node:process";
import { siteUpToDate } from "../site_stamps.js";
import { viteArguments } from "../commands.js";
import { findDeno } from "../install/find_deno.js";
import { requirePackages } from "../install/packages.js";
import { isCheckout, pathOf, SITE } from "../project.js";

export function hasSite() {
  return isCheckout ? siteUpToDate() : existsSync(`${SITE}/index.html`);
}

export function requireSite() {
  if (hasSite()) return;
  if (!isCheckout) throw new Error("the package lacks its site; install Flotilla again");
  requirePackages("page");
  const { status } = spawnSync(findDeno(), viteArguments("refresh"), {
    cwd: pathOf(""),
    env: { ...process.env, NODE_ENV: "production" },
    stdio: ["ignore", "ignore", "inherit"],
  });
  if (status !== 0) throw new Error("the site could not be built");
}
