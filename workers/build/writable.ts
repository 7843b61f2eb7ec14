// Finds out where a build may write, and gives it a private folder where it may not.

import { closeSync, mkdtempSync, openSync, rmdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import process from "node:process";

const REFUSALS = ["EACCES", "EPERM", "EROFS"];

/**
 * Whether this user may change the file or folder, or create it. It tries, because Deno's `access` looks only at
 * the mode, and so misjudges groups, root and read-only mounts.
 */
export function isWritable(path: string): boolean {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return dirname(path) !== path && isWritable(dirname(path));
    if (stats.isDirectory()) rmdirSync(mkdtempSync(join(path, ".probe-")));
    else closeSync(openSync(path, "r+"));
    return true;
  } catch (error) {
    // Any other problem is left to the real write, which names it.
    return !REFUSALS.includes((error as NodeJS.ErrnoException).code ?? "");
  }
}

/** A new folder that no other user can enter. `process.exit` removes it, but `Deno.exit` does not. */
export function privateFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "flotilla-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
