// Enforces which folders may import each other. ARCHITECTURE.md shows the same rules as a diagram.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { ALL_FILES, isOwn, SOURCES } from "./support/source_files.ts";

const WIRE = "@bufbuild/protobuf @noble/hashes";
const PAGE = "core web workers/browser workers/jobs workers/share svelte d3 virtual:";
const JOBS =
  "core workers/share workers/browser/deadline workers/browser/reasons workers/browser/polyfills comlink";
const TOOLS =
  "core workers/tools workers/routes workers/command workers/deno workers/jobs workers/share workers/bundle/entry_url " +
  "node: @bufbuild/protobuf comlink string-width yaml";

/** What each folder may import besides itself, by the beginnings of paths. The first row that fits counts. */
const MAY_IMPORT: Readonly<Record<string, string>> = {
  "core/base": "nanotar @exodus/bytes",
  "core/member/raft": "core/base",
  "core/member/kv": "core/base sorted-btree",
  "core/member": `core/base ${WIRE}`,
  "core/etcd": `core/base core/member ${WIRE}`,
  "core/cluster": "core/base core/member",
  "core/teaching": `core ${WIRE}`,
  "lessons": "core node:",
  "workers/browser": "core comlink idb",
  "workers/share": "core @bufbuild/protobuf",
  "workers/jobs": JOBS,
  "workers/routes": "node:",
  "workers/bundle": "workers/command node: rolldown @jridgewell/",
  "workers/command/extras.js": "extras/*/extra.js",
  "workers/build": "core/base bin workers/command workers/bundle workers/tools/cli node: vite",
  "workers/command": "core/base bin workers/routes node:",
  "workers/deno":
    "core/base core/member core/etcd core/cluster workers/routes workers/bundle/entry_url node: " +
    "@bufbuild/protobuf @peculiar/x509 reflect-metadata bcryptjs comlink jsonwebtoken ws yaml",
  "workers/tools": TOOLS,
  "web/extras.ts": "core/base extras/*/extra.js",
  "web": `${PAGE} @bufbuild/protobuf minisearch stemmer`,
  "extras/*/extra.js": "",
  "extras/*/core": `core extras/*/core ${WIRE} @gabrielbryk/jq-ts diff unbash yaml`,
  "extras/*/content": "extras/*/core workers/command/project node:",
  "extras/*/jobs": `${JOBS} workers/jobs extras/*/core extras/*/jobs acorn quickjs-emscripten-core @jitl/`,
  // Only the type of a screen.
  "extras/*/tools/phone/": "extras/*/web/class/phone_screen.ts",
  "extras/*/tools": `${TOOLS} extras/*/core extras/*/content extras/*/jobs fflate`,
  "extras/*/web": `${PAGE} extras/*/core extras/*/jobs @codemirror/ @lezer/ qrcode-generator`,
};

/** The extras that each extra builds on. Any of them may link to another's page. */
const BUILDS_ON: Readonly<Record<string, string>> = { game: "write_raft", graders: "write_raft" };

const extraOf = (path: string) => /^extras\/(\w+)/.exec(path)?.[1];
const anyExtra = (path: string) => path.replace(/^extras\/\w+/, "extras/*");

/** The imports for which `isWrong` holds. */
function wrongImports(files: typeof SOURCES, isWrong: (path: string, target: string) => boolean): string[] {
  return files.flatMap(({ path, imports, lazyImports }) =>
    [...imports, ...lazyImports].filter((target) => isWrong(path, target)).map((target) =>
      `${path} imports ${target}`
    )
  );
}

Deno.test("each folder imports only the folders and libraries listed for it", () => {
  // These run while the site is built, not in the page.
  const files = SOURCES.filter(({ path }) => !path.startsWith("web/build/"));

  const wrong = wrongImports(files, (path, target) => {
    const row = Object.entries(MAY_IMPORT).find(([folder]) => anyExtra(path).startsWith(folder)) ?? [];
    const allowed = [...row, "package.json core/base/extra.ts valibot"].join(" ").split(" ").filter(Boolean);
    return !allowed.some((start) => anyExtra(target).startsWith(start));
  });

  assert.deepEqual(wrong, []);
  assert.ok(files.flatMap(({ imports }) => imports).length > 2000, "too few imports were found");
});

Deno.test("only the readers of people's JSON and scripts import Valibot", () => {
  const readers = /\/(saved_runs\/\w+|run_link|page_request|report_file|script_input|base\/schema)\.ts$/;
  const isSchema = (target: string) => target === "valibot" || target === "core/base/schema.ts";

  assert.deepEqual(wrongImports(SOURCES, (path, target) => isSchema(target) && !readers.test(path)), []);
});

Deno.test("an extra imports only the extra that it builds on", () => {
  const wrong = wrongImports(SOURCES, (path, target) => {
    const [own, other] = [extraOf(path), extraOf(target)];
    return !!own && !!other && ![own, BUILDS_ON[own]].includes(other) && !target.endsWith("/addresses.ts");
  });

  assert.deepEqual(wrong, []);
});

/** The layers of Watch that each may import besides itself. */
const WATCH_LAYERS: Readonly<Record<string, readonly string[]>> = {
  layout: ["parts", "drawings", "state", "text", "model"],
  parts: ["drawings", "state", "text", "model"],
  drawings: ["text", "model"],
  state: ["model"],
  text: ["model"],
  model: [],
};
const WATCH = SOURCES.filter(({ path }) => path.startsWith("web/watch/"));

Deno.test("Watch's imports go down its layers, types included, and no part imports another", () => {
  const wrong = wrongImports(WATCH, (path, target) => {
    const [layer, part] = path.split("/").slice(2);
    const [targetLayer, targetPart] = target.split("/").slice(2);
    if (!target.startsWith("web/watch/")) return false;
    if (layer === targetLayer) return layer === "parts" && part !== targetPart;
    return !WATCH_LAYERS[layer].includes(targetLayer);
  });

  assert.deepEqual(wrong, []);
  assert.deepEqual(new Set(WATCH.map(({ path }) => path.split("/")[2])), new Set(Object.keys(WATCH_LAYERS)));
});

Deno.test("Watch's state, texts and model import no component", () => {
  const isBelow = /^web\/watch\/(state|text|model)\//;

  assert.deepEqual(
    wrongImports(WATCH, (path, target) => isBelow.test(path) && target.endsWith(".svelte")),
    [],
  );
});

Deno.test("the list of lessons does not wait for the simulator", () => {
  const loaded = loadedWith("web/pages/lessons/LearnPage.svelte");

  assert.ok(loaded.has("web/pages/lessons/LessonRow.svelte"));
  assert.ok(!loaded.has("core/teaching/lessons/mod.ts") && !loaded.has("core/cluster/sim/simulator.ts"));
});

// Under Deno, node:net alone takes three times as long to load as the runtime takes to start.
Deno.test("ctl starts with none of Node's modules", () => {
  const modules = [...loadedWith("workers/tools/ctl/main.ts")].filter((path) => path.startsWith("node:"));

  assert.deepEqual(modules, []);
});

Deno.test("texts and geometry import neither state nor components", () => {
  const isPure = /^web\/((text|addresses)\/|(watch|kit)\/(.*geometry\/|.*[/_](en|zh)\.ts$))/;

  assert.deepEqual(
    wrongImports(SOURCES, (path, target) => isPure.test(path) && target.includes(".svelte")),
    [],
  );
});

// Deno runs pending microtasks in the middle of such a load. One that needs the same module then throws.
Deno.test("the server loads no module synchronously while it runs", () => {
  const loaders = SOURCES.filter(({ path, text }) =>
    /^workers\/(deno|routes)\//.test(path) && /\b(getBuiltinModule|createRequire)\(/.test(text)
  );

  assert.deepEqual(loaders.map(({ path }) => path), []);
});

// The type checker takes any path that ends in .svelte for a component, and does not see tests or benchmarks.
Deno.test("every file that is imported exists", () => {
  assert.deepEqual(
    wrongImports(ALL_FILES, (_, target) => isOwn(target) && !existsSync(target.split("?")[0]!)),
    [],
  );
});

/** The files and libraries that load before the entry runs. */
function loadedWith(entry: string): Set<string> {
  const loaded = new Set([entry]);
  for (const path of loaded) {
    for (const target of SOURCES.find((file) => file.path === path)?.valueImports ?? []) loaded.add(target);
  }
  return loaded;
}
