// The project's own files and their imports, for the tests that read the code.

import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path/posix";

const ROOT = new URL("../../", import.meta.url);

export interface SourceFile {
  readonly path: string;
  readonly text: string;
  /** Paths from the project's root, or names of libraries. */
  readonly imports: readonly string[];
  /** Those that remain once the types are removed. */
  readonly valueImports: readonly string[];
  readonly lazyImports: readonly string[];
}

/** Everything except starter projects, exercises' answers and tests' output. */
export const ALL_FILES: readonly SourceFile[] = ["core", "workers", "web", "lessons", "extras", "tests"]
  .flatMap((folder) =>
    readdirSync(new URL(folder, ROOT), { recursive: true, encoding: "utf8" })
      .map((path) => `${folder}/${path.replaceAll("\\", "/")}`)
  )
  .filter((path) => /\.(ts|js|svelte)$/.test(path) && !/^tests\/out\/|^extras\/\w+\/content\/.*\//.test(path))
  .map((path) => {
    const text = readFileSync(new URL(path, ROOT), "utf8");
    const targets = (pattern: RegExp) =>
      [...text.matchAll(pattern)].map(([, specifier]) => targetOf(specifier!, path))
        // Some tests hold the text of other files in templates.
        .filter((target) => !target.includes("${"));
    return {
      path,
      text,
      imports: targets(/^\s*(?:(?:import|export)\s[^"';]*?from|import)\s+"([^"]+)"/gm),
      valueImports: targets(/^\s*(?:(?:import|export)\s(?!type\b)[^"';]*?from|import)\s+"([^"]+)"/gm),
      lazyImports: targets(/\bimport\("([^"]+)"/g),
    };
  });

export const SOURCES = ALL_FILES.filter(({ path }) => !/(^|\/)tests\//.test(path));

export const isOwn = (target: string): boolean =>
  /^(core|workers|web|lessons|extras|tests|bin)\/|^[\w.]+\.(json|ts)$/.test(target);

function targetOf(specifier: string, path: string): string {
  if (specifier.startsWith("#")) return specifier.slice(1);
  return specifier.startsWith(".") ? join(dirname(path), specifier) : specifier;
}
