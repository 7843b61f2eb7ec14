// Rules for the code that neither the linter nor the type checker knows.

import assert from "node:assert/strict";
import { ALL_FILES, SOURCES } from "./support/source_files.ts";

/**
 * Core is synchronous and deterministic, and runs on any platform. The date of a known moment, in UTC, is the
 * same everywhere.
 */
const FORBIDDEN_IN_CORE =
  /\b(Math\.random|Date\.now|new Date(?!\([^()]+\)\.to(?:JSON|UTCString)\b)|performance\.|setTimeout|setInterval|queueMicrotask|Promise|async |await |indexedDB|BroadcastChannel|Deno\.|window\.|document\.|console\.|TextEncoder|TextDecoder|process\.|globalThis|crypto\.|structuredClone|atob\(|btoa\(|navigator\.|localStorage|new (?:Worker|URL|Blob|Request|Response|AbortController|MessageChannel|EventTarget)\b|requestAnimationFrame|import\.meta)/;

/** The one file that wraps TextEncoder and TextDecoder, which every runtime has. */
const UTF8_CODEC = "core/base/bytes.ts";

const PAGE_FILES = SOURCES.filter(({ path }) => /^(extras\/\w+\/)?web\//.test(path));

const matching = (files: typeof SOURCES, pattern: RegExp) =>
  files.filter(({ text }) => pattern.test(text)).map(({ path }) => path);

Deno.test("core, and each extra's core, uses no clock, no random numbers, no promises and no platform API", () => {
  const files = SOURCES.filter(({ path }) => /^(extras\/\w+\/)?core\//.test(path) && !path.includes("/gen/"));

  const violations = files.flatMap(({ path, text }) =>
    text.replace(/\/\*[\s\S]*?\*\//g, "").replace(/\/\/.*$/gm, "").replace(/`[^`]*`|"[^"\n]*"/g, '""')
      .split("\n").filter((line) =>
        FORBIDDEN_IN_CORE.test(path === UTF8_CODEC ? line.replace(/Text(En|De)coder/g, "") : line)
      ).map((line) => `${path}: ${line.trim()}`)
  );

  assert.deepEqual(violations, []);
});

Deno.test("components read the drawn frame, load through Lazy, and open runs through a stage handle", () => {
  const components = PAGE_FILES.filter(({ path }) => path.endsWith(".svelte"));

  assert.deepEqual(matching(components, /player\.frame\b|\{#await import/), []);
  assert.deepEqual(matching(PAGE_FILES, /runs\.open\(/), ["web/watch/state/stage_lock.svelte.ts"]);
});

Deno.test("letter shortcuts come from shortcutKey, because event.key depends on the keyboard layout", () => {
  assert.deepEqual(matching(PAGE_FILES, /event\.key(?:\.to(?:Lower|Upper)Case| [!=]== "\w")/), []);
});

Deno.test("an object lists its fields itself, and does not pack them into spread literals", () => {
  assert.deepEqual(matching(ALL_FILES, /^\s*\.\.\.\{( \w|$)/m), []);
});

// Node runs the JavaScript files as they are, and some tasks run them without the project's configuration.
Deno.test("an import of TypeScript that would climb three folders uses an alias, such as #core/", () => {
  assert.deepEqual(matching(ALL_FILES, /\bfrom "(\.\.\/){3}.*\.(ts|svelte)"/), []);
});

// The path in a URL is encoded: "My%20code" is no folder, and neither is "%E6%88%91".
Deno.test("files beside the sources are found with fileURLToPath, which works in a folder named 中文", () => {
  assert.deepEqual(matching(ALL_FILES, /import\.meta\.url\)\.pathname/), []);
});
