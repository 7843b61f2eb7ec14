// Bundles a command, preserving function names and source line numbers in stack traces.

import { existsSync, readdirSync } from "node:fs";
import { isAbsolute, relative } from "node:path";
import { type OutputAsset, type OutputChunk, rolldown } from "rolldown";
import { commandNamed } from "../command/commands.js";
import { type Bundle, storeBundle } from "./bundle_store.ts";
import { assetSources, copyAssets, entriesOf } from "./command_files.ts";
import { LIGHT_SCHEMAS } from "./light_schemas.ts";
import { keepOneMappingPerLine } from "./source_map.ts";
import { BUNDLES, bundleUpToDate, ROOT } from "./stamps.js";

/** How imports are resolved and compiled, the bundler's version, and the table of commands. */
const SETTINGS = [
  "package.json",
  "tsconfig.json",
  "node_modules/rolldown/package.json",
  "workers/command/commands.js",
  "workers/command/extras.js",
];

/**
 * Builds the bundle, unless another process has just done so.
 *
 * @returns the bundle's entry file.
 */
export async function makeBundle(name: string): Promise<string> {
  Deno.mkdirSync(ROOT + BUNDLES, { recursive: true });
  using lock = Deno.openSync(`${ROOT}${BUNDLES}${name}.lock`, { create: true, write: true });
  await lock.lock(true);
  return bundleUpToDate(name) ?? storeBundle(name, await build(name));
}

async function build(name: string): Promise<Bundle> {
  const command = commandNamed(name), assets = command.assets ?? [];
  await using bundler = await rolldown({
    cwd: ROOT,
    input: entriesOf(name, command),
    platform: "node",
    // Rolldown only warns of an import that it cannot resolve, and leaves it in the bundle.
    onLog(_level, log, report) {
      if (log.code === "UNRESOLVED_IMPORT") report("error", log);
    },
    plugins: [LIGHT_SCHEMAS, copyAssets(assets, "")],
  });
  const { output } = await bundler.generate({
    // The source maps' paths start here.
    dir: `${ROOT}${BUNDLES}${name}`,
    entryFileNames: "[name].mjs",
    chunkFileNames: "[name]-[hash].mjs",
    // One character beyond Latin-1 would double the memory for a file's text.
    charset: "ascii",
    minify: { compress: false, mangle: { keepNames: true }, codegen: true },
    sourcemap: true,
    sourcemapExcludeSources: true,
  });
  const modules = (await bundler.watchFiles).filter(isAbsolute).map((path) => relative(ROOT, path));
  return {
    files: new Map(output.map((file) => [file.fileName, contentOf(file)])),
    sources: [...modules, ...assetSources(assets), ...SETTINGS, ...bundlerSources()],
  };
}

function contentOf(file: OutputChunk | OutputAsset): Uint8Array | string {
  if (file.type === "chunk") return file.code;
  if (!file.fileName.endsWith(".mjs.map")) return file.source;
  const map = JSON.parse(file.source as string);
  return JSON.stringify({ ...map, names: [], mappings: keepOneMappingPerLine(map.mappings) });
}

/** This folder's code, and the extras' rows of the table of commands. */
function bundlerSources(): readonly string[] {
  const own = readdirSync(`${ROOT}workers/bundle`).filter((name) => /^\w+\.[jt]s$/.test(name));
  const extras = existsSync(`${ROOT}extras`) ? readdirSync(`${ROOT}extras`) : [];
  const declarations = extras.map((name) => `extras/${name}/extra.js`).filter((path) =>
    existsSync(ROOT + path)
  );
  return [...own.map((name) => `workers/bundle/${name}`), ...declarations];
}
