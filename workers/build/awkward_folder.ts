// The characters in a clone's path with which Vite's tasks fail, each in an obscure way of its own.

import { sep } from "node:path";

/** Deno takes a star for the wildcard of the imports in package.json, and a backslash for a separator. */
const BREAKS_IMPORTS = /[*\\]/;
/** Vite takes these for the start of a URL's fragment or query. */
const BREAKS_BUNDLING = /[#?]/;
/** The development server uses its own path as a replacement string, in which `$1`, `$a` and `$$` are special. */
const BREAKS_ALIASES = /\$([\w$]|\{.*\})/;

/**
 * @param root the clone's real path
 * @param task as in `viteArguments`
 * @returns a sentence with the cause and the remedy; null if the task works there.
 */
export function folderProblem(root: string, task: string): string | null {
  const names = root.split(sep);
  for (const [at, name] of names.entries()) {
    const found = patternsOf(task).map((pattern) => pattern.exec(name)).find((match) => match !== null);
    if (found === undefined) continue;
    const folder = names.slice(0, at + 1).join(sep);
    const sign = found[0][0];
    return `the site cannot be built in ${folder}, because its name contains "${sign}"; ` +
      `rename that folder, or move the clone to a path without "${sign}"`;
  }
  return null;
}

function patternsOf(task: string): readonly RegExp[] {
  if (task === "preview") return [BREAKS_IMPORTS];
  if (task === "play" || task === "serve") return [BREAKS_IMPORTS, BREAKS_BUNDLING, BREAKS_ALIASES];
  return [BREAKS_IMPORTS, BREAKS_BUNDLING];
}
