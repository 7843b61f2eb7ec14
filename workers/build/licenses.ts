// Lists the licences of the site's dependencies in `licenses.md`. Vite's own list covers only the page,
// because each worker is a separate build.

import { readdirSync, readFileSync } from "node:fs";
import { normalizePath, type Plugin, type Rolldown } from "vite";

/** The innermost package in a module's path. The IDs of generated modules start with a zero byte. */
const PACKAGE_FOLDER = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

export function licenses(): Plugin {
  const folders = new Set<string>();
  const collect = (bundle: Rolldown.OutputBundle) => {
    for (const id of Object.values(bundle).flatMap((file) => file.type === "chunk" ? file.moduleIds : [])) {
      const folder = PACKAGE_FOLDER.exec(normalizePath(id))?.[0];
      if (folder !== undefined) folders.add(folder);
    }
  };
  const inWorker: Plugin = { name: "worker-licenses", generateBundle: (_, bundle) => collect(bundle) };
  return {
    name: "licenses",
    apply: "build",
    config: () => ({ worker: { plugins: () => [inWorker] } }),
    generateBundle(_, bundle) {
      collect(bundle);
      const notices = [...new Set([...folders].map(noticeOf))].sort();
      const source = ["# Licenses", "The site and its workers bundle these packages.", ...notices].join(
        "\n\n",
      );
      this.emitFile({ type: "asset", fileName: "licenses.md", source: `${source}\n` });
    },
  };
}

function noticeOf(folder: string): string {
  const read = (file: string) => readFileSync(`${folder}/${file}`, "utf8").trim();
  const { name, version, license } = JSON.parse(read("package.json"));
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file)).sort();
  return [`## ${name} - ${version}${license ? ` (${license})` : ""}`, ...files.map(read)].join("\n\n");
}
