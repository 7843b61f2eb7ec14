// Bundles a command, preserving function names and source line numbers in stack traces.

import { type Plugin, rolldown } from "rolldown";
import { LIGHT_SCHEMAS } from "./light_schemas.ts";
import { keepOneMappingPerLine } from "./source_map.ts";
import { bundleUpToDate, folderOf, ROOT, saveManifest, stampOf, type Stamps } from "./stamps.js";

/** Separate entry points: the member starts this worker by file name. */
const MEMBER_WORKERS = { password_worker: `${ROOT}workers/deno/credentials/password_worker.ts` };
/** What the bundle depends on besides its sources: the versions of the packages, and how it is made. */
const BUILD_INPUTS = [
  "deno.lock",
  ...["make_bundle.ts", "light_schemas.ts", "source_map.ts"].map((name) => `workers/bundle/${name}`),
];
/** A process that is starting may still need the parts of the last bundle. */
const RETENTION_MS = 24 * 60 * 60 * 1000;

/**
 * Builds the bundle, unless another process has just done so.
 *
 * @param source the command's entry file, relative to the project.
 *
 * @returns the bundle's entry file.
 */
export async function makeBundle(name: string, source: string): Promise<string> {
  const folder = ROOT + folderOf(name);
  Deno.mkdirSync(folder, { recursive: true });
  using lock = Deno.openSync(`${folder}lock`, { create: true, write: true });
  await lock.lock(true);
  const made = bundleUpToDate(name);
  if (made !== null) return made;

  const stamps: Stamps = Object.fromEntries(BUILD_INPUTS.map((path) => [path, stampOf(path)]));
  await using bundle = await rolldown({
    cwd: ROOT,
    input: { [name]: ROOT + source, ...name === "member" && MEMBER_WORKERS },
    platform: "node",
    logLevel: "silent",
    plugins: [recordStamps(stamps), LIGHT_SCHEMAS],
  });
  const { output } = await bundle.generate({
    dir: folder,
    // The worker keeps its name, because a member may start it much later.
    entryFileNames: (chunk) => chunk.name === name ? "[name]-[hash].mjs" : "[name].mjs",
    chunkFileNames: "[name]-[hash].mjs",
    // One character beyond Latin-1 would double the memory for a file's text.
    charset: "ascii",
    minify: { compress: false, mangle: { keepNames: true }, codegen: true },
    sourcemap: true,
    sourcemapExcludeSources: true,
  });
  for (const file of output) {
    writeFile(folder + file.fileName, file.type === "chunk" ? file.code : smallerMap(file.source as string));
  }
  removeStaleFiles(folder, new Set(output.map(({ fileName }) => fileName)));
  const entry = folderOf(name) +
    output.find((file) => file.type === "chunk" && file.isEntry && file.name === name)!.fileName;
  saveManifest(name, { entry, stamps: { ...stamps, [entry]: stampOf(entry) } });
  return entry;
}

/** Notes the stamp of each source before it is read, so that a later change is noticed. */
function recordStamps(stamps: Stamps): Plugin {
  return {
    name: "stamped",
    load(id) {
      if (!id.startsWith(ROOT) || id.includes("/node_modules/")) return;
      const path = id.slice(ROOT.length);
      stamps[path] = stampOf(path);
    },
  };
}

function smallerMap(json: string): string {
  const map = JSON.parse(json);
  return JSON.stringify({ ...map, names: [], mappings: keepOneMappingPerLine(map.mappings) });
}

/** Only updates the timestamps if the file already has this content. */
function writeFile(path: string, text: string): void {
  if (tryReadText(path) === text) return Deno.utimeSync(path, new Date(), new Date());
  Deno.writeTextFileSync(`${path}.new`, text);
  Deno.renameSync(`${path}.new`, path);
}

function tryReadText(path: string): string | null {
  try {
    return Deno.readTextFileSync(path);
  } catch {
    return null;
  }
}

function removeStaleFiles(folder: string, present: ReadonlySet<string>): void {
  for (const { name } of Deno.readDirSync(folder)) {
    const path = folder + name;
    const isOld = Date.now() - Number(Deno.statSync(path).mtime) > RETENTION_MS;
    if (/\.mjs(\.map)?$/.test(name) && !present.has(name) && isOld) Deno.removeSync(path);
  }
}
