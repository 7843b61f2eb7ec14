// @ts-check
// Builds the site into `dist/` and the subcommands into `lib/`. npm runs this before `npm pack`, and when it
// installs Flotilla from a Git URL.

import "../../../bin/node_version.cjs";
import { existsSync } from "node:fs";
import process from "node:process";
import { pathOf } from "../project.js";

// For a Git URL, npm runs this twice. The first time, with this variable, it only installs the build tools.
if (process.env._PACOTE_NO_PREPARE_) process.exit(0);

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
await build({ configFile: pathOf("workers/command/build/members.config.ts"), build: quiet });
