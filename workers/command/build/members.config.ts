// Bundles the subcommands into `lib/`, for the package: plain JavaScript without dependencies, which Deno
// runs from any folder. Bundles lie two folders deep, like the sources that locate the project's files.

import { readdir, readFile } from "node:fs/promises";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig, normalizePath, type Plugin } from "vite";
import { LIGHT_SCHEMAS } from "../../bundle/light_schemas.ts";
import { COMMAND_NAMES, COMMANDS } from "../commands.js";
import { bundleName } from "../deno_arguments.js";

/** With slashes on Windows too, as in Vite's module ids. */
const ROOT = normalizePath(fileURLToPath(new URL("../../..", import.meta.url)));

/** Files that a subcommand starts as threads or processes, through `entryUrl`. */
const PARTS = [
  "workers/deno/credentials/password_worker.ts",
  "workers/jobs/write_raft/check_worker.ts",
  "workers/tools/check/judge_worker.ts",
  "workers/tools/go_lab/run_worker.ts",
  "workers/tools/incidents/ask_main.ts",
  "workers/tools/simulator/hunt_worker.ts",
  "workers/tools/bench/core_bench.ts",
  "workers/tools/bench/tcp_bench.ts",
  "workers/tools/bench/cold_bench.ts",
];

/** The sandbox looks for it beside its own code. */
const WASM = "@jitl/quickjs-ng-wasmfile-release-sync/dist/emscripten-module.wasm";
/** `flotilla go test` compiles the Go files in this folder, and expects them next to its own code. */
const GO_FOLDER = `${ROOT}workers/tools/go_lab`;

const input = Object.fromEntries([
  ...PARTS.map((path) => [basename(path, ".ts"), ROOT + path]),
  ...COMMAND_NAMES.map((name) => [bundleName(name), ROOT + COMMANDS[name].entry]),
]);

export default defineConfig({
  root: ROOT,
  publicDir: false,
  logLevel: "warn",
  plugins: [assets(), LIGHT_SCHEMAS],
  ssr: { noExternal: true, target: "node" },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    outDir: "lib",
    emptyOutDir: true,
    target: "es2023",
    minify: false,
    license: { fileName: "licenses.md" },
    rolldownOptions: {
      input,
      output: {
        entryFileNames: "members/[name].js",
        chunkFileNames: "members/shared-[hash].js",
        // A process keeps the text of its files, twice as large with a single character beyond Latin-1.
        charset: "ascii",
        comments: { legal: true, annotation: false, jsdoc: false },
      },
    },
  },
});

/** Copies the files that the bundles read at run time. */
function assets(): Plugin {
  return {
    name: "assets",
    async generateBundle() {
      const source = await readFile(`${ROOT}node_modules/${WASM}`);
      this.emitFile({ type: "asset", fileName: `members/${basename(WASM)}`, source });
      for (const path of await readdir(GO_FOLDER, { recursive: true })) {
        if (!/\.go(\.txt)?$/.test(path)) continue;
        const text = await readFile(`${GO_FOLDER}/${path}`);
        this.emitFile({ type: "asset", fileName: `members/${path}`, source: text });
      }
    },
  };
}
