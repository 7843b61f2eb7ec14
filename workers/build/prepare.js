// @ts-check
// Builds the site into `dist/` and the subcommands into `lib/`. npm runs this before `npm pack`, and when it
// installs Flotilla from a Git URL. It also runs it after every install in a clone, where nothing is built.

import "../../bin/node_version.cjs";
import { existsSync, realpathSync } from "node:fs";
import process from "node:process";
import { pathOf } from "../command/project.js";
import { stripManifest } from "./packed_manifest.js";

const command = process.env.npm_command ?? "";
const isPacking = ["pack", "publish"].includes(command);

// For a Git URL, npm runs this twice. The first time, with this variable, it only installs the build tools.
if (process.env._PACOTE_NO_PREPARE_) process.exit(0);
if (isInstallInOwnClone()) process.exit(0);

if (!existsSync(pathOf("node_modules/vite"))) {
  console.error("flotilla: the build tools are missing; run `npm install` in this folder first");
  process.exit(1);
}
// Skip Vite's slow check that the configuration could be loaded natively: `deno task build` does load it so.
process.env.VITE_CONFIG_NATIVE_IGNORE_WARNING = "true";
const { build } = await import("vite");
// Suppress the timing warnings that slow machines trigger.
const quiet = { rolldownOptions: { checks: { pluginTimings: false } } };
await build({ configFile: pathOf("vite.config.ts"), logLevel: "warn", build: quiet });
for (const mode of ["production", "ctl"]) {
  await build({ configFile: pathOf("workers/build/members.config.ts"), mode, build: quiet });
}
if (isPacking) stripManifest();

/** The second time for a Git URL has the same command, but npm's project is then the user's, and not this one. */
function isInstallInOwnClone() {
  const project = process.env.npm_config_local_prefix;
  if (project === undefined || isPacking || ["run", "run-script"].includes(command)) return false;
  return existsSync(project) && realpathSync(project) === realpathSync(pathOf(""));
}
