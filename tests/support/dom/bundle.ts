// The page and its workers as one script, compiled by the project's own Vite configuration. Each call of the
// script is a new realm: it has its own modules, and takes its globals as arguments.

import { hash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";

export interface Bundle {
  /** Declares `entries`: a function for the page, and one for the path of each worker. */
  readonly code: string;
  readonly css: string;
}

export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
export const PAGE_ENTRY = "web/main.ts";
/** Stack traces name this file. */
export const SCRIPT_FILE = join(ROOT, "tests/out/page/page.js");
const RECORD_FILE = join(ROOT, "tests/out/page/page.json");

const SETTINGS = ["deno.lock", "vite.config.ts", "tests/support/dom/bundle.ts"];
/** They write files beside the page. */
const UNUSED_PLUGINS = ["plain-pages", "licenses", "service-worker", "dev-server"];
const WORKER_URL = /new Worker\(\s*new URL\("([^"]+)", import\.meta\.url\)/g;

/** Builds the script, unless none of its sources has changed since the last build. */
export async function pageBundle(): Promise<Bundle> {
  try {
    const { sources, stamp, css } = JSON.parse(readFileSync(RECORD_FILE, "utf8"));
    if (stampOf(sources) === stamp) return { code: readFileSync(SCRIPT_FILE, "utf8"), css };
  } catch {
    // There is no build yet, or one of its sources is gone.
  }
  const { code, css, sources } = await build();
  mkdirSync(dirname(SCRIPT_FILE), { recursive: true });
  replaceFile(SCRIPT_FILE, code);
  replaceFile(RECORD_FILE, JSON.stringify({ sources, stamp: stampOf(sources), css }));
  return { code, css };
}

function stampOf(files: readonly string[]): string {
  return hash("sha1", files.map((file) => statSync(join(ROOT, file))).map((s) => [s.mtimeMs, s.size]).join());
}

/** Other test processes may be reading it. */
function replaceFile(file: string, text: string): void {
  writeFileSync(`${file}.${Deno.pid}`, text);
  renameSync(`${file}.${Deno.pid}`, file);
}

async function build(): Promise<Bundle & { readonly sources: readonly string[] }> {
  const [vite, { default: configOf }] = await Promise.all([
    import("vite"),
    import("../../../vite.config.ts"),
  ]);
  const { plugins, css } = configOf({ command: "build", mode: "test" });
  const sources = new Set([...SETTINGS, ...filesIn("lessons"), ...filesIn("extras", /\/content\//)]);
  const [{ output }] = await vite.build({
    configFile: false,
    root: join(ROOT, "web"),
    mode: "test",
    cacheDir: dirname(SCRIPT_FILE),
    logLevel: "error",
    publicDir: false,
    css,
    define: { "import.meta.url": "location.href" },
    plugins: [entries(sources), plugins.flat().filter(({ name }) => !UNUSED_PLUGINS.includes(name))],
    build: {
      write: false,
      minify: false,
      cssMinify: false,
      target: "esnext",
      lib: { entry: join(ROOT, "entries"), name: "entries", formats: ["iife"], cssFileName: "page" },
    },
  });
  const styles = output.find(({ fileName }) => fileName === "page.css").source;
  return { code: output[0].code, css: styles, sources: [...sources] };
}

/** Provides the script's entry, replaces each worker's URL by its path, and collects the source files. */
function entries(sources: Set<string>): Plugin {
  const pathOf = (file: string) => relative(ROOT, file).replaceAll("\\", "/");
  const workers = ["workers", "extras"].flatMap((folder) =>
    filesIn(folder, /\/(jobs|live)\/(?!job_).*_worker\.ts$/)
  );
  return {
    name: "entries",
    enforce: "pre",
    resolveId: (id) => pathOf(id) === "entries" ? "\0entries" : undefined,
    load: (id) =>
      id !== "\0entries"
        ? undefined
        : `export default { ${
          [PAGE_ENTRY, ...workers].map((path) =>
            `"${path}": () => import(${JSON.stringify(join(ROOT, path))})`
          )
        } };`,
    transform(code, id) {
      if (/^[^\0?]*$/.test(id) && !id.includes("node_modules")) sources.add(pathOf(id));
      if (!code.includes("new Worker(")) return;
      return code.replace(WORKER_URL, (_, path) => `new Worker("${pathOf(join(dirname(id), path))}"`);
    },
  };
}

function filesIn(folder: string, pattern = /./): string[] {
  return [...Deno.readDirSync(join(ROOT, folder))].flatMap(({ name, isDirectory }) => {
    const path = `${folder}/${name}`;
    return isDirectory ? filesIn(path, pattern) : pattern.test(path) ? [path] : [];
  });
}

if (import.meta.main) await pageBundle();
