// The member's code is loaded once for each test process, and not again for each page and worker. So it starts at
// no cost, and stays optimized. It uses no global of a realm, and keeps only caches. The rest of `core` stays in
// the page's script, because each realm must install its own host for students' code.

import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";

const ROOT_URL = new URL("../../../", import.meta.url);
const SHARED_FILE = /^core\/(base|member|etcd)\/.*\.ts$/;

/** The script reads the modules from a variable of this name. */
export const SHARED_VARIABLE = "sharedModules";

/** Replaces each shared module by a reference to it, and adds its path to `paths`. */
export function sharing(paths: string[]): Plugin {
  return {
    name: "sharing",
    enforce: "pre",
    async load(id) {
      const path = relative(fileURLToPath(ROOT_URL), id).replaceAll("\\", "/");
      if (!SHARED_FILE.test(path)) return null;
      paths.push(path);
      return `export const { ${Object.keys(await load(path))} } = ${SHARED_VARIABLE}["${path}"];`;
    },
  };
}

export async function loadShared(paths: readonly string[]): Promise<Record<string, unknown>> {
  return Object.fromEntries(await Promise.all(paths.map(async (path) => [path, await load(path)])));
}

function load(path: string): Promise<object> {
  return import(new URL(path, ROOT_URL).href);
}
