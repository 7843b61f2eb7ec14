// One HTML file serves every address, and it names only the scripts that all pages need. This plugin adds a small
// script that requests Watch's files alongside them, if the address is Watch's. Otherwise the browser would learn
// of those files only after it has downloaded and run the others.

import type { Plugin, Rolldown } from "vite";
import { WATCH_MODULE_IDS } from "./watch_chunks.ts";

export function preloadWatch(): Plugin {
  let fileName = "";
  return {
    name: "preload-watch",
    apply: "build",
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
      const holdsWatch = ({ moduleIds }: Rolldown.OutputChunk) =>
        WATCH_MODULE_IDS.some((id) => moduleIds.includes(id));
      const shared = filesOf(chunks.filter(({ isEntry }) => isEntry), bundle);
      const files = [...filesOf(chunks.filter(holdsWatch), bundle)].filter((file) => !shared.has(file));
      const worker = Object.keys(bundle).find((name) => name.startsWith("assets/member_worker-"));
      const source = `(${preload})(...${JSON.stringify([files, worker ?? null])});\n`;
      fileName = this.getFileName(this.emitFile({ type: "asset", name: "preload.js", source }));
    },
    transformIndexHtml: {
      order: "post",
      // A script after the stylesheet would wait for it, unless it is `async`.
      handler: () => [{ tag: "script", attrs: { async: true, src: `./${fileName}` }, injectTo: "head" }],
    },
  };
}

/** These chunks, with all that they import by statements, and their styles. */
function filesOf(chunks: readonly Rolldown.OutputChunk[], bundle: Rolldown.OutputBundle): Set<string> {
  const files = new Set(chunks.map(({ fileName }) => fileName));
  for (const name of files) {
    const file = bundle[name];
    if (file?.type !== "chunk") continue;
    for (const other of [...file.imports, ...file.viteMetadata?.importedCss ?? []]) files.add(other);
  }
  return files;
}

/** Runs in the browser. The links are like those that Vite adds for an import, so nothing is requested twice. */
function preload(files: readonly string[], worker: string | null): void {
  // "", "#/?lang=zh", "#/watch/timing" or "#/run?n=5"
  const watch = /^#?\/?(?:watch|(?<run>run))?(?:\/timing|(?<crashes>\/crashes))?\/?(?:\?|$)/i.exec(
    location.hash,
  )?.groups;
  if (watch === undefined) return;
  const arrivals = files.map((href) =>
    new Promise((onload) => {
      const kind = href.endsWith(".css") ? { rel: "preload", as: "style" } : { rel: "modulepreload" };
      const link = Object.assign(document.createElement("link"), { ...kind, crossOrigin: "", href, onload });
      document.head.append(link);
    })
  );
  if (worker === null || watch["run"] || watch["crashes"]) return;
  // The members' script follows while the page runs its own and draws. Any earlier, it would delay those.
  Promise.all(arrivals).then(() => fetch(worker)).then((response) => response.blob()).catch(() => {});
}
