// The page and its workers as one script, compiled by the project's own Vite configuration. Each call of the
// script is a new realm: it has its own modules, and takes its globals as arguments.

import { hash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";
import { stampOf } from "../../../workers/command/stamps.js";
import { virtualModules } from "#web/build/virtual_modules.ts";
import { sharing } from "./shared_modules.ts";

export interface Bundle {
  /** Declares `entries`: a function for the page, and one for the path of each worker. */
  readonly code: string;
  readonly css: string;
  /** The modules that the script expects from outside (shared_modules.ts). */
  readonly sharedPaths: readonly string[];
}

export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
export const PAGE_ENTRY = "web/main.ts";
/** Stack traces name this file. */
export const SCRIPT_FILE = join(ROOT, "tests/out/page/page.js");
const RECORD_FILE = join(ROOT, "tests/out/page/page.json");

/** The page's sources, the plugins that build it, and what those read. */
const FOLDERS = ["core", "web", "workers", "lessons", "extras"];
const NOT_OF_THE_PAGE = /^workers\/(deno|tools)\/|\/tests\//;
const SETTINGS = [
  "package.json",
  "package-lock.json",
  "vite.config.ts",
  "tests/support/dom/bundle.ts",
  "tests/support/dom/shared_modules.ts",
];
export const PAGE_SOURCES: readonly string[] = [...FOLDERS, ...SETTINGS];
/** They write files beside the page. */
const UNUSED_PLUGINS = ["plain-pages", "licenses", "preload-watch", "service-worker", "dev-server"];
const ENTRIES = "virtual:entries";
const WORKER_URL = /new Worker\(\s*new URL\("([^"]+)", import\.meta\.url\)/g;

/** Builds the script, unless none of its sources has changed since the last build. */
export async function pageBundle(): Promise<Bundle> {
  // Taken first, so that an edit during the build is noticed.
  const stamp = stampOfSources();
  try {
    const record = JSON.parse(readFileSync(RECORD_FILE, "utf8"));
    if (record.stamp === stamp) return { ...record, code: readFileSync(SCRIPT_FILE, "utf8") };
  } catch {
    // There is no build yet.
  }
  const { code, ...rest } = await build();
  mkdirSync(dirname(SCRIPT_FILE), { recursive: true });
  replaceFile(SCRIPT_FILE, code);
  replaceFile(RECORD_FILE, JSON.stringify({ stamp, ...rest }));
  return { code, ...rest };
}

function stampOfSources(): string {
  const sources = FOLDERS.flatMap((folder) => filesIn(folder)).filter((path) => !NOT_OF_THE_PAGE.test(path));
  return hash("sha1", [...SETTINGS, ...sources].map((path) => `${path} ${stampOf(path).text}`).join());
}

/** Other test processes may be reading it. */
function replaceFile(file: string, text: string): void {
  writeFileSync(`${file}.${Deno.pid}`, text);
  renameSync(`${file}.${Deno.pid}`, file);
}

async function build(): Promise<Bundle> {
  const [vite, { default: configOf }] = await Promise.all([
    import("vite"),
    import("../../../vite.config.ts"),
  ]);
  const { plugins, css } = configOf({ command: "build", mode: "test" });
  const sharedPaths: string[] = [];
  const [{ output }] = await vite.build({
    configFile: false,
    root: join(ROOT, "web"),
    mode: "test",
    cacheDir: dirname(SCRIPT_FILE),
    logLevel: "error",
    publicDir: false,
    css,
    define: { "import.meta.url": "location.href" },
    plugins: [
      entries(),
      sharing(sharedPaths),
      plugins.flat().filter(({ name }) => !UNUSED_PLUGINS.includes(name)),
    ],
    build: {
      write: false,
      minify: false,
      cssMinify: false,
      target: "esnext",
      lib: { entry: ENTRIES, name: "entries", formats: ["iife"], cssFileName: "page" },
      // Even without `minify`, Vite would parse the whole script again to remove dead code.
      rolldownOptions: { input: ENTRIES, output: { minify: false } },
    },
  });
  const styles = output.find(({ fileName }) => fileName === "page.css").source;
  return { code: output[0].code, css: styles, sharedPaths };
}

/** Provides the script's entry, and replaces each worker's URL by its path. */
function entries(): Plugin {
  const pathOf = (file: string) => relative(ROOT, file).replaceAll("\\", "/");
  const workers = ["workers", "extras"].flatMap((folder) =>
    filesIn(folder, /\/(jobs|live)\/(?!job_).*_worker\.ts$/)
  );
  const loaders = [PAGE_ENTRY, ...workers].map((path) =>
    `"${path}": () => import(${JSON.stringify(join(ROOT, path))})`
  );
  return {
    name: "entries",
    enforce: "pre",
    ...virtualModules([ENTRIES], () => `export default { ${loaders} };`),
    transform: {
      filter: { code: "new Worker(" },
      handler: (code, id) =>
        code.replace(WORKER_URL, (_, path) => `new Worker("${pathOf(join(dirname(id), path))}"`),
    },
  };
}

function filesIn(folder: string, pattern = /./): string[] {
  return [...Deno.readDirSync(join(ROOT, folder))].flatMap(({ name, isDirectory, isFile }) => {
    const path = `${folder}/${name}`;
    if (isDirectory) return filesIn(path, pattern);
    return isFile && pattern.test(path) ? [path] : [];
  });
}

if (import.meta.main) await pageBundle();
