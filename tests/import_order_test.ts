// In every source folder, imports run one way, types and lazy imports included. A folder's parts are its files
// and its subfolders.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { SOURCES } from "./support/source_files.ts";

/**
 * These gather the texts that lie beside the components of many parts. Those components then read them back as one
 * typed object, so that a missing translation is a compile error. They may import other texts from anywhere.
 */
const TEXT_GATHERERS = [
  "web/text/en.ts",
  "web/text/zh.ts",
  "web/text/panels_en.ts",
  "web/text/panels_zh.ts",
  "web/pages/lessons/en.ts",
  "web/pages/lessons/zh.ts",
  "web/pages/sizing/en.ts",
];
const TEXT_FILE = /[/_](en|zh)\.ts$/;

/** An import, as seen from the innermost folder that holds both files. */
interface Use {
  readonly folder: string;
  readonly from: string;
  readonly to: string;
  readonly description: string;
}

const USES: readonly Use[] = SOURCES
  .filter(({ path }) => /^(core|workers|web)\//.test(path))
  .flatMap(({ path, imports, lazyImports }) =>
    [...imports, ...lazyImports]
      .filter((target) => !(TEXT_GATHERERS.includes(path) && TEXT_FILE.test(target)))
      .map((target) => useOf(path, target))
  )
  // tests/boundaries_test.ts has the rules between core, workers, web and the libraries.
  .filter(({ folder }) => folder !== "");

function useOf(path: string, target: string): Use {
  const [own, other] = [path.split("/"), target.split("/")];
  const depth = own.findIndex((name, at) => name !== other[at]);
  const folder = own.slice(0, depth).join("/");
  return { folder, from: own[depth], to: other[depth], description: `${path} imports ${target}` };
}

Deno.test("no folder has parts that import each other", () => {
  const circles = [...Map.groupBy(USES, ({ folder }) => folder)].flatMap(([folder, uses]) => {
    const targets = Map.groupBy(uses, ({ from }) => from);
    const importsByPart = new Map(
      [...targets].map(([part, own]) => [part, [...new Set(own.map(({ to }) => to))]]),
    );
    return cyclesIn(importsByPart).map((cycle) => `in ${folder}: ${cycle}`);
  });

  assert.deepEqual(circles, []);
  assert.ok(new Set(USES.map(({ folder }) => folder)).size > 100, "too few folders were found");
});

for (const folder of ["core/member", "web"]) {
  Deno.test(`${folder} has the order that its README gives`, () => {
    const order = orderInReadme(folder);
    const parts = readdirSync(new URL(`../${folder}`, import.meta.url))
      .filter((name) => SOURCES.some(({ path }) => `${path}/`.startsWith(`${folder}/${name}/`)));

    const upward = USES.filter((use) => use.folder === folder && order.get(use.to)! >= order.get(use.from)!);

    assert.deepEqual([...order.keys()].sort(), parts.sort());
    assert.deepEqual(upward.map(({ description }) => description), []);
  });
}

/** Reads rows such as "| 3 | `wire`, `trace.ts` | …". */
function orderInReadme(folder: string): Map<string, number> {
  const readme = readFileSync(new URL(`../${folder}/README.md`, import.meta.url), "utf8");
  const order = new Map<string, number>();
  for (const { groups } of readme.matchAll(/^\| (?<rank>\d+) +\|(?<parts>[^|]+)\|/gm)) {
    for (const [, part] of groups.parts.matchAll(/`([^`]+)`/g)) order.set(part, Number(groups.rank));
  }
  return order;
}

Deno.test("no files import each other, in the extras and the texts too", () => {
  // Pages load each other lazily.
  assert.deepEqual(cyclesIn(new Map(SOURCES.map(({ path, imports }) => [path, imports]))), []);
});

function cyclesIn(importsByFile: ReadonlyMap<string, readonly string[]>): string[] {
  const cycles: string[] = [];
  const visited = new Set<string>();
  const visit = (path: string, importers: readonly string[]): void => {
    const start = importers.indexOf(path);
    if (start >= 0) cycles.push([...importers.slice(start), path].join(" -> "));
    else if (!visited.has(path)) {
      for (const target of importsByFile.get(path) ?? []) visit(target, [...importers, path]);
      visited.add(path);
    }
  };
  for (const path of importsByFile.keys()) visit(path, []);
  return cycles;
}
