// Divides Watch's first screen into a few chunks, by the pages that share them. Left to itself, the bundler makes
// a chunk for each combination of pages: over sixty files, which add requests and compress worse.

import { fileURLToPath } from "node:url";
import { normalizePath, type Rolldown } from "vite";

/** What Watch imports on demand before its first paint. */
const WATCH = {
  session: ["start/session_parts.ts"],
  watch: ["watch/layout/Playground.svelte"],
  host: ["watch/state/own_cluster/open.ts"],
};
/** A module of Watch goes into the first of these chunks whose files import it. */
const CHUNKS = {
  common: ["pages/sizing/SizingPage.svelte", "pages/lessons/LearnPage.svelte"],
  cluster: [
    "pages/gallery/GalleryPage.svelte",
    "pages/classic_scenarios/MomentsPage.svelte",
    "pages/possible/PossiblePage.svelte",
  ],
  ...WATCH,
};

/** An import of D3 names all its parts, so the graph does not tell which of them a page uses. */
const D3 = /node_modules\/(d3|internmap)/;

export const WATCH_MODULE_IDS: readonly string[] = Object.values(WATCH).flat().map(idOf);

export function watchChunks(): Rolldown.CodeSplittingGroup[] {
  return Object.entries(CHUNKS).map(([chunkName, paths]) => {
    let own: ReadonlySet<string> | undefined, watch: ReadonlySet<string> | undefined;
    return {
      includeDependenciesRecursively: false,
      name: (id, graph) => {
        own ??= importedBy(paths.map(idOf), graph);
        watch ??= importedBy(WATCH_MODULE_IDS, graph);
        return own.has(id) && watch.has(id) && !D3.test(id) ? chunkName : null;
      },
    };
  });
}

function importedBy(ids: readonly string[], graph: Rolldown.ChunkingContext): Set<string> {
  const found = new Set(ids);
  for (const id of found) for (const other of graph.getModuleInfo(id)?.importedIds ?? []) found.add(other);
  return found;
}

function idOf(path: string): string {
  return normalizePath(fileURLToPath(new URL(`../${path}`, import.meta.url)));
}
