// The entry points of a command's bundle, and the files (assets) that are copied into it unchanged.

import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import type { Plugin } from "rolldown";
import type { Assets, DenoCommand } from "#core/base/extra.ts";
import { ROOT } from "../command/stamps.js";

/**
 * Rolldown's `input`: the source file for each name of an output file. Parts are further entry points that the
 * command loads while it runs. It finds them with `entryUrl`, by their base names.
 */
export function entriesOf(name: string, { entry, parts = [] }: DenoCommand): Record<string, string> {
  const partEntries = parts.map((path) => [basename(path, ".ts"), ROOT + path]);
  return { [name]: ROOT + entry, ...Object.fromEntries(partEntries) };
}

/** @param prefix the folder of the bundle's code, within its output. */
export function copyAssets(assets: readonly Assets[], prefix: string): Plugin {
  return {
    name: "assets",
    generateBundle() {
      // From the path in the bundle to the source. Two commands may need the same file, which is emitted once.
      const sources = new Map<string, string>();
      for (const { folder, files } of assets) {
        const wanted = listFolder(folder).filter((path) => files.test(path));
        for (const path of wanted) sources.set(path, `${folder}/${path}`);
      }
      for (const [path, source] of sources) {
        this.emitFile({ type: "asset", fileName: prefix + path, source: readFileSync(ROOT + source) });
      }
    },
  };
}

/** The paths to watch for changes. The folders are included, so that a new file is noticed too. */
export function assetSources(assets: readonly Assets[]): readonly string[] {
  return assets.flatMap(({ folder }) => {
    const contents = listFolder(folder).map((path) => `${folder}/${path}`);
    return [folder, ...contents];
  });
}

function listFolder(folder: string): readonly string[] {
  return readdirSync(ROOT + folder, { recursive: true, encoding: "utf8" });
}
