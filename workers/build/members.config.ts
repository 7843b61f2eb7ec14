// Bundles the subcommands into `lib/`, for the package: plain JavaScript without dependencies, which Deno
// runs from any folder. Bundles lie two folders deep, like the sources that locate the project's files.

import { fileURLToPath } from "node:url";
import { defineConfig, normalizePath } from "vite";
import { copyAssets, entriesOf } from "../bundle/command_files.ts";
import { LIGHT_SCHEMAS } from "../bundle/light_schemas.ts";
import { PURE_CORE } from "../bundle/pure_core.ts";
import { COMMAND_NAMES, commandNamed } from "../command/commands.js";
import { bundleName } from "../command/deno_arguments.js";

/** With slashes on Windows too, as in Vite's module ids. */
const ROOT = normalizePath(fileURLToPath(new URL("../..", import.meta.url)));

/**
 * Commands that are built together share chunks. `ctl` runs only for a moment, and would also load what the others
 * put into those chunks, so the mode "ctl" builds it afterwards, alone.
 */
export default defineConfig(({ mode }) => {
  const isCtl = mode === "ctl";
  const names = COMMAND_NAMES.filter((name) => (name === "ctl") === isCtl);
  const input = Object.assign({}, ...names.map((name) => entriesOf(bundleName(name), commandNamed(name))));
  const assets = names.flatMap((name) => commandNamed(name).assets ?? []);
  return {
    root: ROOT,
    publicDir: false,
    logLevel: "warn",
    plugins: [copyAssets(assets, "members/"), LIGHT_SCHEMAS],
    ssr: { noExternal: true, target: "node" },
    build: {
      ssr: true,
      ssrEmitAssets: true,
      outDir: "lib",
      emptyOutDir: !isCtl,
      target: "es2023",
      minify: false,
      license: { fileName: isCtl ? "ctl-licenses.md" : "licenses.md" },
      rolldownOptions: {
        input,
        treeshake: PURE_CORE,
        output: {
          entryFileNames: "members/[name].js",
          chunkFileNames: "members/shared-[hash].js",
          // A process keeps the text of its files, twice as large with a single character beyond Latin-1.
          charset: "ascii",
          comments: { legal: true, annotation: false, jsdoc: false },
        },
      },
    },
  };
});
