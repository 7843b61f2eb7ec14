// Enforces which folders may import each other, and which APIs core may not use. ARCHITECTURE.md shows the
// same rules as a diagram.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { basename, dirname } from "node:path/posix";

const ROOT = new URL("../", import.meta.url);

/** For each folder, the others that its files may import. The first folder that holds a file counts. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  "core/base": [],
  // Raft and the key-value store depend neither on each other nor on the member around them.
  "core/member/raft": ["core/base"],
  "core/member/kv": ["core/base"],
  "core/member": ["core/base"],
  "core/etcd": ["core/base", "core/member"],
  "core/cluster": ["core/base", "core/member"],
  "core/teaching": ["core"],
  "workers/browser": ["core"],
  "workers/share": ["core"],
  "workers/bundle": [],
  "workers/command": ["core/base", "workers/bundle", "workers/tools/cli"],
  // The etcd server depends on neither tools nor teaching code.
  "workers/deno": ["core/base", "core/member", "core/etcd", "core/cluster", "workers/bundle/entry_url.ts"],
  "workers/jobs": [
    "core",
    "workers/share",
    "workers/browser/deadline.ts",
    "workers/browser/reasons.ts",
    "workers/browser/polyfills.ts",
  ],
  "workers/tools": [
    "core",
    "workers/command",
    "workers/deno",
    "workers/jobs",
    "workers/share",
    "lessons/write-raft",
    "lessons/incidents",
    "workers/bundle/entry_url.ts",
  ],
  "web": ["core", "workers/browser", "workers/jobs", "workers/share"],
};

/** Each folder in one of these is a feature, with the same name in all of them. */
const FEATURE_FOLDER = /^(?:core\/teaching|workers\/jobs|workers\/tools|web\/pages)\/([^/]+)(?=\/)/;
/** Folders there that any feature may use. */
const SHARED = ["what_if", "puzzles", "cli", "grading", "local_members", "maelstrom"];
/** The folders in these that belong to no feature. */
const SHARED_FOLDERS: Readonly<Record<string, string>> = {
  "core": "base cluster etcd member teaching",
  "core/cluster": "account sentences sim timeline verification",
  "core/cluster/timeline": "saved_runs",
  "core/etcd": "ctl procedures",
  "workers": "browser bundle command deno jobs share tools",
  "workers/command": "build",
  "web":
    "account addresses embed geometry kit offline pages palette public state static_pages story text view",
  "tests":
    "command contracts core embed fuzz golden jobs mutation out paper raft_testdata runner scenarios " +
    "smoke storm support tcp web",
};
/** The files of a feature that other code may import. All others are its internals. */
const PUBLIC: Readonly<Record<string, string>> = {
  "core/teaching/incidents": "case.ts",
  "core/teaching/game": "question.ts rounds.ts",
  "core/teaching/lessons":
    "mod.ts scenario_error.ts script_runs.ts evidence/mod.ts course/lesson.ts course/lesson_prose.ts exam/topics.ts " +
    "course/merged_lessons.ts",
  "core/teaching/logs": "contradictions.ts crash_loss.ts log_rules.ts note.ts plain_line.ts played_shiviz.ts",
  "core/teaching/possible":
    "exam.ts picture.ts sentences.ts sentences_en.ts sentences_zh.ts story.ts story_run.ts",
  "core/teaching/run": "mod.ts",
  "core/teaching/sizing":
    "formulas.ts links.ts losses.ts measured/writes.ts monte_carlo.ts progress.ts shared_failures.ts tolerance_table.ts " +
    "essay/essay_text.ts essay/figure.ts essay/mod.ts sizes.ts verdict.ts answers/answer.ts answers/en.ts " +
    "answers/survival.ts answers/zh.ts model/client_view.ts model/description.ts model/disk.ts",
  "core/teaching/write_raft":
    "counterexample.ts verdict.ts whole_algorithm/check_whole.ts whole_algorithm/grade_whole.ts whole_algorithm/milestones/mod.ts whole_algorithm/texts.ts " +
    "host/decisions.ts host/install.ts host/sandbox.ts host/member/mod.ts host/member/outside_program.ts",
  "workers/jobs/write_raft": "sandbox/quickjs_sandbox.ts",
  "workers/tools/check": "line_program.ts printed.ts program_report.ts words.ts",
  "workers/tools/local_cluster": "gateway.ts local_cluster.ts temporary_cluster.ts",
  "workers/tools/logs": "report.ts words.ts",
  "workers/tools/write_raft": "check_file.ts",
  "web/pages/gallery": "en.ts zh.ts open_rule.svelte.ts",
  "web/pages/lessons":
    "en.ts zh.ts revise/en.ts revise/zh.ts lesson_session.svelte.ts progress.svelte.ts Evidence.svelte",
  "web/pages/classic_scenarios": "en.ts zh.ts open_moment.ts RunWords.svelte",
  "web/pages/possible": "play_story.ts SmallPicture.svelte",
  "web/pages/sizing": "SizingNav.svelte cost/CostTable.svelte essay/EssayFigure.svelte",
};

/** For each folder, the libraries that its files may import. */
const LIBRARIES: Readonly<Record<string, readonly RegExp[]>> = {
  "core/member/kv": [/^sorted-btree\b/],
  "core/member": [/^@bufbuild\/protobuf/, /^@noble\/hashes/],
  "core/etcd": [/^@bufbuild\/protobuf/, /^@noble\/hashes/],
  "core/teaching": [/^@bufbuild\/protobuf\/wire$/, /^@gabrielbryk\/jq-ts$/, /^@noble\/hashes/, /^unbash$/],
  "workers/browser": [/^comlink$/, /^idb$/],
  "workers/jobs": [/^comlink$/, /^acorn$/, /^quickjs-emscripten-core$/, /^@jitl\/quickjs-/],
  "workers/command": [/^node:/, /^vite$/],
  "workers/tools": [/^node:/, /^@bufbuild\/protobuf/, /^comlink$/, /^yaml$/],
  "workers/bundle": [/^node:/, /^rolldown$/],
  "workers/deno": [
    /^node:/,
    /^@bufbuild\/protobuf$/,
    /^@peculiar\/x509$/,
    /^bcryptjs$/,
    /^comlink$/,
    /^jsonwebtoken$/,
    /^yaml$/,
  ],
  "web": [
    /^@codemirror\//,
    /^@lezer\//,
    /^(minisearch|stemmer)$/,
    /^qrcode-generator$/,
    /^svelte/,
    /^d3/,
    /^virtual:(rule-code|lessons|essay|write-raft|incidents)$/,
  ],
};

/**
 * Core is synchronous and deterministic, and runs on any platform. The date of a known moment, in UTC, is the
 * same everywhere.
 */
const FORBIDDEN_IN_CORE =
  /\b(Math\.random|Date\.now|new Date(?!\([^()]+\)\.to(?:JSON|UTCString)\b)|performance\.|setTimeout|setInterval|queueMicrotask|Promise|async |await |indexedDB|BroadcastChannel|Deno\.|window\.|document\.|console\.|TextEncoder|TextDecoder|process\.|globalThis|crypto\.|structuredClone|atob\(|btoa\(|navigator\.|localStorage|new (?:Worker|URL|Blob|Request|Response|AbortController|MessageChannel|EventTarget)\b|requestAnimationFrame|import\.meta)/;

interface SourceFile {
  readonly path: string;
  readonly text: string;
}

async function* sources(folder: string): AsyncGenerator<SourceFile> {
  for await (const entry of Deno.readDir(new URL(folder, ROOT))) {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory) yield* sources(path);
    else if (/\.(ts|svelte)$/.test(entry.name)) {
      yield { path, text: await Deno.readTextFile(new URL(path, ROOT)) };
    }
  }
}

function importsOf(text: string): string[] {
  return [...text.matchAll(/^\s*(?:import|export)\s[^"';]*?from\s+"([^"]+)"|^\s*import\s+"([^"]+)"/gm)]
    .map((match) => match[1] ?? match[2]!);
}

function folderOf(path: string): string | undefined {
  return Object.keys(MAY_IMPORT).find((folder) => path.startsWith(`${folder}/`));
}

/** Relative, or by one of the aliases in package.json. */
const isOwn = (specifier: string): boolean => /^[.#]/.test(specifier);

/** The path of an import, from the root of the project. */
function targetOf(specifier: string, path: string): string {
  if (specifier.startsWith("#")) return specifier.slice(1);
  return new URL(specifier, new URL(path, ROOT)).pathname.slice(ROOT.pathname.length);
}

Deno.test("each folder imports only the folders and libraries listed for it", async () => {
  const violations: string[] = [];
  let importCount = 0;
  for (const root of ["core", "workers", "web"]) {
    for await (const { path, text } of sources(root)) {
      // This runs while the site is built, not in the page.
      if (path.endsWith("/vite_plugin.ts")) continue;
      const folder = folderOf(path);
      if (!folder) {
        violations.push(`${path} is in no folder of MAY_IMPORT`);
        continue;
      }
      for (const specifier of importsOf(text)) {
        importCount += 1;
        if (!isOwn(specifier)) {
          const allowed = (LIBRARIES[folder] ?? []).some((library) => library.test(specifier));
          if (!allowed) violations.push(`${path} imports ${specifier}`);
          continue;
        }
        const target = targetOf(specifier, path);
        const allowed = target === "package.json" ||
          [folder, ...MAY_IMPORT[folder]!].some((other) => `${target}/`.startsWith(`${other}/`));
        if (!allowed) violations.push(`${path} imports ${target}`);
      }
    }
  }

  assert.deepEqual(violations, []);
  assert.ok(importCount > 200, `only ${importCount} imports were found`);
});

Deno.test("a feature is used only through its public files", async () => {
  const violations: string[] = [];
  for (const root of ["core", "workers", "web"]) {
    for await (const { path, text } of sources(root)) {
      // This table loads each page.
      if (path === "web/pages.ts") continue;
      const lazy = [...text.matchAll(/\bimport\("([^"]+)"/g)].map((match) => match[1]!);
      for (const specifier of [...importsOf(text), ...lazy].filter(isOwn)) {
        const target = targetOf(specifier, path);
        const [folder, feature] = FEATURE_FOLDER.exec(target) ?? [];
        if (!folder || SHARED.includes(feature!) || feature === FEATURE_FOLDER.exec(path)?.[1]) continue;
        const isPublic = PUBLIC[folder]?.split(" ").includes(target.slice(folder.length + 1));
        if (!isPublic) violations.push(`${path} imports ${target}, which is not in PUBLIC`);
      }
    }
  }

  assert.deepEqual(violations, []);
});

/** The layers inside `web`, lowest first. A layer imports none above it, not even lazily. */
const WEB_LAYERS = [["text", "geometry", "addresses"], ["kit", "state"], ["view", "what_if", "puzzles"], [
  "pages",
  "pages.ts",
]];

Deno.test("text and geometry import no state, state and kit no view, and no shared layer imports a page", async () => {
  const layerOf = (path: string) =>
    WEB_LAYERS.findIndex((names) => names.includes(/^web\/([^/]+)/.exec(path)?.[1] ?? ""));
  const violations: string[] = [];
  for await (const { path, text } of sources("web")) {
    if (layerOf(path) < 0) continue;
    const lazy = [...text.matchAll(/\bimport\("([^"]+)"/g)].map((match) => match[1]!);
    const targets = [...importsOf(text), ...lazy].filter(isOwn).map((specifier) => targetOf(specifier, path));
    violations.push(
      ...targets.filter((one) => layerOf(one) > layerOf(path)).map((one) => `${path} imports ${one}`),
    );
  }

  assert.deepEqual(violations, []);
});

Deno.test("components read the drawn frame, load through Lazy, and open runs through a stage handle", async () => {
  const violations: string[] = [];
  for await (const { path, text } of sources("web")) {
    if (path.endsWith(".svelte") && /session\.newest|\{#await import/.test(text)) violations.push(path);
    if (path !== "web/state/stage.svelte.ts" && /machine\.host\(/.test(text)) violations.push(path);
  }

  assert.deepEqual(violations, []);
});

Deno.test("no page reads a letter shortcut from event.key, which depends on the keyboard layout", async () => {
  const violations: string[] = [];
  for await (const { path, text } of sources("web")) {
    if (/event\.key(?:\.to(?:Lower|Upper)Case| [!=]== "\w")/.test(text)) {
      violations.push(`${path}: use shortcutKey`);
    }
  }

  assert.deepEqual(violations, []);
});

/** The features of the table in ARCHITECTURE.md. */
function documentedFeatures(): readonly string[] {
  const [, table] = /## Features\n([^]*?)\n## /.exec(
    Deno.readTextFileSync(new URL("ARCHITECTURE.md", ROOT)),
  )!;
  return [...table!.matchAll(/^\| (`.*?)\|/gm)].flatMap(([, cell]) => cell!.match(/\w+/g)!);
}

function foldersIn(folder: string): readonly string[] {
  return [...Deno.readDirSync(new URL(folder, ROOT))].filter(({ isDirectory }) => isDirectory)
    .map(({ name }) => `${folder}/${name}`);
}

Deno.test("each folder is shared or named after a documented feature, and a feature has at most six folders", () => {
  const features = documentedFeatures();
  const parents = [
    "core/teaching",
    "workers/jobs",
    "workers/tools",
    "web/pages",
    ...Object.keys(SHARED_FOLDERS),
  ];
  const folders = parents.flatMap(foldersIn);
  const nameOf = (folder: string) => basename(folder).replaceAll("-", "_");
  const isShared = (folder: string) =>
    SHARED.includes(nameOf(folder)) || SHARED_FOLDERS[dirname(folder)]?.split(" ").includes(nameOf(folder));
  const places = [...folders, ...foldersIn("lessons")].filter((folder) => !isShared(folder));
  const countOf = (feature: string) => places.filter((folder) => nameOf(folder) === feature).length;

  assert.deepEqual(folders.filter((folder) => !isShared(folder) && !features.includes(nameOf(folder))), []);
  assert.deepEqual(features.filter((feature) => countOf(feature) < 1 || countOf(feature) > 6), []);
});

Deno.test("an import that would climb three folders uses an alias, such as #core/", async () => {
  const violations: string[] = [];
  for (const root of ["core", "workers", "web", "tests"]) {
    for await (const { path, text } of sources(root)) {
      const climbing = importsOf(text).filter((specifier) => /^(\.\.\/){3}.*\.(ts|svelte)$/.test(specifier));
      violations.push(...climbing.map((specifier) => `${path} imports ${specifier}`));
    }
  }

  assert.deepEqual(violations, []);
});

// The type checker takes any path that ends in .svelte for a component.
Deno.test("every component that is imported exists", async () => {
  const missing: string[] = [];
  for await (const { path, text } of sources("web")) {
    for (const [, specifier] of text.matchAll(/(?:\bfrom |\bimport\()"([.#][^"]+\.svelte)"/g)) {
      const target = targetOf(specifier!, path);
      if (!existsSync(new URL(target, ROOT))) missing.push(`${path} imports ${target}`);
    }
  }
  assert.deepEqual(missing, []);
});

// Benchmarks and long runs are not type-checked, and most test runs do not load them.
Deno.test("every file that a test or a benchmark imports exists", async () => {
  const missing: string[] = [];
  for await (const { path, text } of sources("tests")) {
    if (path.startsWith("tests/out/")) continue;
    // Some tests hold the text of other files in templates.
    const targets = importsOf(text).filter((specifier) => isOwn(specifier) && !specifier.includes("${")).map((
      specifier,
    ) => targetOf(specifier, path));
    for (const target of targets) {
      if (!existsSync(new URL(target, ROOT))) missing.push(`${path} imports ${target}`);
    }
  }
  assert.deepEqual(missing, []);
});

Deno.test("there are no import cycles", async () => {
  const importsByFile = new Map<string, readonly string[]>();
  for (const root of ["core", "workers", "web"]) {
    for await (const { path, text } of sources(root)) {
      // Pages load each other lazily, but a lazy import within the state is a dependency like any other.
      const lazy = path.startsWith("web/state/") ? [...text.matchAll(/\bimport\("([^"]+)"/g)] : [];
      const relative = [...importsOf(text), ...lazy.map((match) => match[1]!)].filter(isOwn);
      importsByFile.set(path, relative.map((specifier) => targetOf(specifier, path)));
    }
  }
  const circles: string[] = [];
  const visited = new Set<string>();
  const visit = (path: string, importers: readonly string[]): void => {
    const start = importers.indexOf(path);
    if (start >= 0) circles.push([...importers.slice(start), path].join(" -> "));
    else if (!visited.has(path)) {
      for (const target of importsByFile.get(path) ?? []) visit(target, [...importers, path]);
      visited.add(path);
    }
  };
  for (const path of importsByFile.keys()) visit(path, []);

  assert.deepEqual(circles, []);
  assert.ok(importsByFile.size > 400, `only ${importsByFile.size} files were found`);
});

Deno.test("core uses no clock, no random numbers, no promises and no platform API", async () => {
  const violations: string[] = [];
  for await (const { path, text } of sources("core")) {
    if (path.startsWith("core/member/wire/gen/")) continue;
    const code = text.replace(/\/\*[\s\S]*?\*\//g, "").replace(/\/\/.*$/gm, "").replace(
      /`[^`]*`|"[^"\n]*"/g,
      '""',
    );
    code.split("\n").forEach((line, i) => {
      if (FORBIDDEN_IN_CORE.test(line)) violations.push(`${path}:${i + 1} ${line.trim()}`);
    });
  }

  assert.deepEqual(violations, []);
});

// The path in a URL is encoded: "My%20code" is no folder, and neither is "%E6%88%91".
Deno.test("files beside the sources are found in a folder with spaces or 中文 in its name", async () => {
  const wrong: string[] = [];
  for (const folder of ["workers", "lessons", "tests"]) {
    for await (const { path, text } of sources(folder)) {
      if (/import\.meta\.url\)\.pathname/.test(text)) wrong.push(`${path}: use fileURLToPath`);
    }
  }

  assert.deepEqual(wrong, []);
});
