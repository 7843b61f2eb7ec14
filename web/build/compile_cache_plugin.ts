// Keeps Svelte's output on disk between starts of `npm start`, which otherwise spends half of its time
// compiling components that have not changed. So do the tests that run the page in process. Releases never use it.

import { hash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { pathOf } from "../../workers/command/project.js";

const COMPILERS = ["vite-plugin-svelte:compile", "vite-plugin-svelte:compile-module"];
/**
 * The compiler's packages, and this file. They are read as the compiler is loaded: later, the files
 * might describe another compiler than the one that runs.
 */
const SETTINGS_HASH = hashOf([
  "package-lock.json",
  "node_modules/svelte/package.json",
  "node_modules/@sveltejs/vite-plugin-svelte/package.json",
  "web/build/compile_cache_plugin.ts",
]);

export function withCompileCache(plugins: Plugin[]): Plugin[] {
  // Vite loads its configuration again when that changes.
  const settings = `${SETTINGS_HASH} ${hashOf(["vite.config.ts"])}`;
  for (const { name, transform } of plugins) {
    if (!COMPILERS.includes(name) || typeof transform !== "object") continue;
    const compile = transform.handler;
    transform.handler = async function (code, id, options) {
      const { command, mode, cacheDir, consumer, isProduction } = this.environment.config;
      if (command !== "serve" && mode !== "test") return compile.call(this, code, id, options);
      // One file for each module, so the cache does not grow with edits.
      const folder = join(cacheDir, "svelte"), file = join(folder, `${hash("sha1", id)}.json`);
      const key = hash("sha256", `${settings} ${mode} ${consumer} ${isProduction} ${code}`);
      try {
        const cached = JSON.parse(readFileSync(file, "utf8"));
        if (cached.key === key) return cached.result;
      } catch {
        // Missing, or written only in part.
      }
      const result = await compile.call(this, code, id, options);
      try {
        mkdirSync(folder, { recursive: true });
        writeFileSync(file, JSON.stringify({ key, result }));
      } catch {
        // Without the cache, the next start compiles this again.
      }
      return result;
    };
  }
  return plugins;
}

function hashOf(paths: readonly string[]): string {
  return hash("sha256", paths.map((path) => readFileSync(pathOf(path), "utf8")).join());
}
