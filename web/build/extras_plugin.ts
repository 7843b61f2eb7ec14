// Turns the extras' declarations into the modules through which the page loads them. See extra_modules.d.ts.

import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { normalizePath, type Plugin } from "vite";
import { pathOf } from "../../workers/command/project.js";
import { EXTRAS } from "../extras.ts";
import { virtualModules } from "./virtual_modules.ts";

const specifier = (path: string) => JSON.stringify(normalizePath(pathOf(path)));

const MODULES: Readonly<Record<string, () => string>> = {
  "virtual:extra-pages"() {
    const pages = EXTRAS.map(({ page }) => `"${page.name}": () => import(${specifier(page.entry)})`);
    return `export const pages = { ${pages} };`;
  },
  "virtual:extra-search"() {
    const paths = EXTRAS.flatMap(({ search }) => search ?? []);
    return `${paths.map((path, at) => `import search${at} from ${specifier(path)};`).join("")}
      export const extras = [${paths.map((_, at) => `search${at}`)}];`;
  },
  "virtual:code-host"() {
    const host = EXTRAS.find(({ codeHost }) => codeHost)?.codeHost;
    return host === undefined
      ? `export async function installCodeHost() { throw new Error("This site cannot run students' code."); }`
      : `export { installCodeHost } from ${specifier(host)};`;
  },
};

export function extras(): Plugin {
  const contents = new Map(EXTRAS.flatMap(({ content }) => content ? [[content.module, content.entry]] : []));
  const names = [...Object.keys(MODULES), ...contents.keys()];
  return {
    name: "extras",
    ...virtualModules(names, function (name) {
      const entry = contents.get(name);
      if (entry === undefined) return MODULES[name]!();
      const folder = dirname(pathOf(entry));
      for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
        if (file.includes(".")) this.addWatchFile(join(folder, file));
      }
      return content(pathOf(entry));
    }),
  };
}

async function content(file: string): Promise<string> {
  const { pageContent } = await import(pathToFileURL(file).href);
  const values = pageContent();
  return `export const { ${Object.keys(values)} } = JSON.parse(${JSON.stringify(JSON.stringify(values))});`;
}
