// Configures how the site is built and served. All URLs are relative, so that `dist/` works from any folder
// of a static host, and nothing is inlined, so that a strict Content-Security-Policy works.

import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";
import { lessons } from "./web/build/lessons_plugin.ts";
import { withCompileCache } from "./web/build/compile_cache_plugin.ts";
import { extras } from "./web/build/extras_plugin.ts";
import { preloadWatch } from "./web/build/preload_plugin.ts";
import { serviceWorker } from "./web/build/service_worker_plugin.ts";
import { plainPages } from "./web/build/static_pages_plugin.ts";
import { watchChunks } from "./web/build/watch_chunks.ts";
import { devServer } from "./web/build/dev_server_plugin.ts";
import { licenses } from "./workers/build/licenses.ts";
import { ruleCode } from "./web/build/rule_code_plugin.ts";

/** Slow machines would trigger warnings about the time spent in plugins. */
const checks = { pluginTimings: false };

export default defineConfig(({ command }) => ({
  root: "web",
  base: "./",
  // The plugins import the core only when they need it, so that `npm start` starts sooner.
  plugins: [
    // The bundling development server never reloads emitted CSS, so there each component injects its own.
    withCompileCache(
      svelte({
        configFile: false,
        emitCss: command === "build",
        compilerOptions: { runes: true, discloseVersion: false },
      }),
    ),
    lessons(),
    extras(),
    ruleCode(),
    plainPages(),
    licenses(),
    preloadWatch(),
    serviceWorker(),
    devServer(),
  ],
  // `npm start` serves a bundle, with lazily built pages and hot reloading, because a thousand separate
  // modules would take seconds per visit. The task disables V8's optimizing compiler, which costs more CPU
  // than it saves in such a short run.
  experimental: { bundledDev: true },
  // Otherwise the first start spends seconds pre-bundling Svelte for server-side rendering.
  environments: { ssr: { optimizeDeps: { exclude: ["svelte"] } } },
  // Otherwise Vite searches for a PostCSS configuration at each start.
  css: { postcss: {} },
  // A member is a module worker: it shares the page's own modules.
  worker: { format: "es", rolldownOptions: { checks } },
  build: {
    outDir: "../dist",
    emptyOutDir: true,
    // The oldest supported browsers. workers/browser/polyfills.ts has the functions that they lack.
    target: ["safari16.4", "firefox115", "chrome109"],
    // In kB. The largest chunks are the extras' workers, which load on demand. A test limits each entry page.
    chunkSizeWarningLimit: 1_000,
    rolldownOptions: {
      checks,
      output: {
        codeSplitting: {
          groups: [
            // Svelte's runtime stays cached when the site changes.
            { name: "svelte", test: /node_modules[\\/]svelte[\\/]/, tags: ["$initial"] },
            // The rest of what all pages share is one chunk, because twenty small requests add latency.
            { name: "first", tags: ["$initial"] },
            ...command === "build" ? watchChunks() : [],
            // The code editor is most of the Write Raft page, and changes less often than the rest.
            { name: "editor", test: /node_modules[\\/]@(codemirror|lezer)/ },
          ],
        },
      },
    },
  },
}));
