// Vite bundles each worker again at every start of `npm start`. This keeps the bundles that Watch and the
// lessons wait for.

import { hash } from "node:crypto";
import { basename, join, posix } from "node:path";
import { normalizePath, type Plugin, type Rolldown } from "vite";
import { ROOT } from "../../workers/bundle/stamps.js";
import { cachedIn } from "../../workers/bundle/dev_cache.ts";

/** These import only TypeScript and packages, so they need none of Vite's plugins. */
const WORKER_URL = /(?<=new Worker\(new URL\()"([./\w]*\/(?:member|historian|exam)_worker\.ts)"/;
const PROJECT = normalizePath(ROOT).replace(/\/?$/, "/");

interface WorkerBundle {
  readonly fileName: string;
  readonly code: string;
  readonly map: string;
}

export function devWorkers(): Plugin {
  return {
    name: "dev-workers",
    apply: "serve",
    enforce: "pre",
    transform: {
      filter: { id: /\.ts$/, code: /(member|historian|exam)_worker\.ts"/ },
      async handler(code, id) {
        const path = WORKER_URL.exec(code)?.[1];
        if (path === undefined) return;
        const { base, cacheDir, define = {} } = this.environment.config;
        const entry = posix.join(posix.dirname(id), path);
        const cached = await cachedIn(
          join(cacheDir, "workers", `${basename(entry)}.json`),
          (dependOn) => bundleWorker(entry, { define, dependOn }),
        ).catch(() => null);
        // Vite tries again, and shows the mistake in the page.
        if (cached === null) return;
        const { value: { fileName, code: source, map }, stamps } = cached;
        this.emitFile({ type: "asset", fileName, source });
        this.emitFile({ type: "asset", fileName: `${fileName}.map`, source: map });
        for (const source of Object.keys(stamps)) this.addWatchFile(PROJECT + source);
        // Vite leaves a computed URL alone. No line moves, so the module's source map still holds.
        return { code: code.replace(WORKER_URL, `String(${JSON.stringify(base + fileName)})`), map: null };
      },
    },
  };
}

async function bundleWorker(
  entry: string,
  { define, dependOn }: { define: Record<string, string>; dependOn: (path: string) => void },
): Promise<WorkerBundle> {
  ["web/build/dev_workers_plugin.ts", "web/build/dev_server_plugin.ts"].forEach(dependOn);
  const sources: Rolldown.Plugin = {
    name: "sources",
    load(id) {
      const path = normalizePath(id);
      if (path.startsWith(PROJECT) && !path.includes("/node_modules/")) dependOn(path.slice(PROJECT.length));
    },
  };
  const { rolldown } = await import("rolldown");
  const bundle = await rolldown({
    cwd: ROOT,
    input: entry,
    platform: "browser",
    logLevel: "silent",
    transform: { define },
    plugins: [sources],
  });
  const { output: [{ code, map }] } = await bundle.generate({ codeSplitting: false, sourcemap: "hidden" })
    .finally(() => bundle.close());
  const name = `${basename(entry, ".ts")}-${hash("sha1", code).slice(0, 8)}.js`;
  return { fileName: `assets/${name}`, code: `${code}\n//# sourceMappingURL=${name}.map`, map: String(map) };
}
