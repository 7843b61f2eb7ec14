// Adds the plain pages to the site. They have two small builds of their own: their script, which shares no
// chunk with the playground, and their renderer, which runs here. `deno task play` builds them when one is
// first requested.

import { svelte } from "@sveltejs/vite-plugin-svelte";
import { Buffer } from "node:buffer";
import { readdir } from "node:fs/promises";
import { basename, extname, resolve } from "node:path";
import { build, type BuildOptions, type Plugin, type ResolvedConfig, type Rolldown } from "vite";
import { extras } from "./extras_plugin.ts";
import { lessons } from "./lessons_plugin.ts";
import type { Assets, renderPages } from "../static_pages/render.ts";

const PLAIN_PATH =
  /^\/((zh\/)?(sizing|fault-tolerance|glossary|lessons\/[\w-]+)\/?|sitemap\.xml|assets\/plain-.+)$/;
const MEDIA_TYPES: Record<string, string> = {
  ".js": "text/javascript",
  ".css": "text/css",
  ".xml": "text/xml",
};

export function plainPages(): Plugin {
  let config: ResolvedConfig;
  return {
    name: "plain-pages",
    configResolved: (resolved) => void (config = resolved),
    async generateBundle() {
      // The tests build other roots with the same configuration.
      if (config.command !== "build" || basename(config.root) !== "web") return;
      for (const [fileName, source] of await plainFiles(config)) {
        this.emitFile({ type: "asset", fileName, source });
      }
    },
    configureServer({ middlewares, watcher }) {
      let files: Promise<Map<string, string>> | null = null;
      middlewares.use((request, response, next) => {
        const path = PLAIN_PATH.exec(request.url!.split("?")[0]!)?.[1];
        if (path === undefined) return next();
        if (!/[./]/.test(path.slice(-4))) {
          return void response.writeHead(302, { Location: `/${path}/` }).end();
        }
        if (files === null) {
          watcher.add([config.root, resolve(config.root, "../lessons")]).once("change", () => (files = null));
        }
        (files ??= plainFiles(config)).then((built) => {
          const text = built.get(path.replace(/\/$/, "/index.html"));
          if (text === undefined) return next();
          response.writeHead(200, { "Content-Type": MEDIA_TYPES[extname(path)] ?? "text/html" }).end(text);
        }, next);
      });
    },
  };
}

/** The text of each file, by its path in the site. */
async function plainFiles(config: ResolvedConfig): Promise<Map<string, string>> {
  const [client, server] = await Promise.all([
    bundle(config, "start.ts", { target: config.build.target, cssCodeSplit: false, modulePreload: false }),
    bundle(config, "render.ts", { ssr: true }),
  ]);
  const [script, style] = [/start.*\.js$/, /\.css$/].map((name) =>
    [...client.keys()].find((key) => name.test(key))!
  );
  const previews = await readdir(resolve(config.publicDir, "previews"));
  const assets: Assets = { script: script!, style: { path: style!, text: client.get(style!)! }, previews };
  const code = Buffer.from(`${[...server.values()][0]}\n//# sourceURL=render.js`).toString("base64");
  const renderer: { renderPages: typeof renderPages } = await import(`data:text/javascript;base64,${code}`);
  const { readCourse, readEssays } = await import("#lessons/course.ts");
  const content = { ...readCourse(), essays: readEssays(), labels: readEssays("pages_") };
  return new Map([...client, ...renderer.renderPages(content, assets)]);
}

async function bundle(
  { root, base }: ResolvedConfig,
  entry: string,
  options: BuildOptions,
): Promise<Map<string, string>> {
  const names = {
    entryFileNames: "assets/plain-[name]-[hash].js",
    chunkFileNames: "assets/plain-[hash].js",
    assetFileNames: "assets/plain-[hash][extname]",
  };
  const rolldownOptions = {
    input: resolve(root, "static_pages", entry),
    // The search's texts stay in two chunks, each below Vite's size limit.
    output: { ...names, codeSplitting: { groups: [{ name: "lessons", test: /virtual:lessons/ }] } },
    checks: { pluginTimings: false },
  };
  const { output } = await build({
    configFile: false,
    root,
    // The development server's is "/". With a relative one, Rolldown 1.6 panics on Svelte's development code.
    base,
    logLevel: "warn",
    plugins: [svelte({ configFile: false }), lessons(), extras()],
    ssr: { noExternal: true },
    worker: { format: "es", rolldownOptions: { output: names } },
    build: { ...options, write: false, rolldownOptions },
  }) as Rolldown.RolldownOutput;
  return new Map(
    output.map((
      file,
    ) => [file.fileName, file.type === "chunk" ? file.code : Buffer.from(file.source).toString()]),
  );
}
