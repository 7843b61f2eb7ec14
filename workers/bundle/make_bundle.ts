// Bundles one of `flotilla`'s commands with Rolldown, preserving function names and source line numbers in stack
// traces.

import { existsSync, readdirSync } from "node:fs";
import { isAbsolute, relative, sep } from "node:path";
import { type OutputAsset, type OutputChunk, rolldown } from "rolldown";
import { commandNamed } from "../command/commands.js";
import { DENO_RECORD, NPM_RECORD } from "../command/install/packages.js";
import { type Bundle, storeBundle } from "./bundle_store.ts";
import { assetSources, copyAssets, entriesOf } from "./command_files.ts";
import { LIGHT_SCHEMAS } from "./light_schemas.ts";
import { PURE_CORE } from "./pure_core.ts";
import { keepOneMappingPerLine } from "./source_map.ts";
import { BUNDLES, bundleUpToDate, ROOT } from "../command/stamps.js";

/**
 * An edit of these outdates every bundle. They hold compiler settings and Rolldown's version, and all that a start
 * script relies on: the shell's code, the lockfiles, and the record of whichever installer has run.
 */
const SETTINGS_FILES = [
  "package.json",
  "tsconfig.json",
  "node_modules/rolldown/package.json",
  "flotilla",
  "bin/runtime.sh",
  "package-lock.json",
  "deno.lock",
  relative(ROOT, NPM_RECORD),
  relative(ROOT, DENO_RECORD),
];
/** The bundler's code, and the launcher's, with the table of commands. */
const CODE_FOLDERS = [
  "workers/bundle",
  "workers/command",
  "workers/command/install",
  "workers/command/flags",
];
/** Such as "make_bundle.ts" or "stamps.js". */
const CODE_FILE = /^\w+\.[jt]s$/;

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
  const command = commandNamed(name);
  const assets = command.assets ?? [];
  await using bundler = await rolldown({
    cwd: ROOT,
    input: entriesOf(name, command),
    platform: "node",
    treeshake: PURE_CORE,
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
  const watchFiles = await bundler.watchFiles;
  // The installer's record stands for the packages' files, which are hundreds.
  const modules = watchFiles.filter(isAbsolute).map((path) => relative(ROOT, path))
    .filter((path) => !path.startsWith(`node_modules${sep}`));
  return {
    files: new Map(output.map((file) => [file.fileName, contentOf(file)])),
    sources: [...modules, ...assetSources(assets), ...bundlerSources()],
  };
}

/** A source map is cut down to line numbers. Other files are unchanged. */
function contentOf(file: OutputChunk | OutputAsset): Uint8Array | string {
  if (file.type === "chunk") return file.code;
  if (!file.fileName.endsWith(".mjs.map")) return file.source;
  const map = JSON.parse(file.source as string);
  return JSON.stringify({ ...map, names: [], mappings: keepOneMappingPerLine(map.mappings) });
}

/** What goes into every bundle, and the files in which the optional features in extras/ declare their commands. */
function bundlerSources(): readonly string[] {
  const codePaths = CODE_FOLDERS.flatMap((folder) => {
    const names = readdirSync(ROOT + folder).filter((name) => CODE_FILE.test(name));
    return names.map((name) => `${folder}/${name}`);
  });
  const extras = existsSync(`${ROOT}extras`) ? readdirSync(`${ROOT}extras`) : [];
  const declarations = extras.map((name) => `extras/${name}/extra.js`);
  return [...SETTINGS_FILES, ...codePaths, ...declarations].filter((path) => existsSync(ROOT + path));
}
