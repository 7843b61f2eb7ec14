// Remembers which members a local cluster has, and in which sites, once they differ from its placement. The
// file lies beside the data directories, and is ignored once those are deleted.

import { rmSync } from "node:fs";
import { join } from "node:path";
import { placeOfName } from "#core/cluster/identity.ts";
import { isSiteLayout, type SiteLayout } from "#core/cluster/sites/sites.ts";
import { exists, syncFile, syncPath } from "#workers/deno/disk/files.ts";
import { ClusterError } from "../text/cluster_error.ts";

const FILE_NAME = "members.flotilla.json";
const FORMAT = 1;

export interface Roster {
  readonly members: readonly { readonly name: string; readonly isLearner: boolean }[];
  readonly layout: SiteLayout;
}

export function saveRoster(folder: string, { members, layout }: Roster): void {
  const path = join(folder, FILE_NAME);
  const saved = {
    format: FORMAT,
    members: members.map(({ name, isLearner }) => ({ name, isLearner })),
    layout,
  };
  try {
    Deno.writeTextFileSync(`${path}.tmp`, `${JSON.stringify(saved, null, 2)}\n`);
    syncFile(`${path}.tmp`);
    Deno.renameSync(`${path}.tmp`, path);
    syncPath(folder);
  } catch (error) {
    throw new ClusterError(`cannot save the list of members: ${(error as Error).message}`);
  }
}

/**
 * Null if the cluster is new or still has its first members.
 * @throws ClusterError
 */
export function loadRoster(folder: string): Roster | null {
  const path = join(folder, FILE_NAME);
  if (!exists(path)) return null;
  const roster = readRoster(path);
  if (roster === null) {
    throw new ClusterError(
      `${path} is damaged or from a newer Flotilla; delete it to start the original members`,
    );
  }
  if (roster.members.some(({ name }) => exists(join(folder, `${name}.etcd`)))) return roster;
  rmSync(path);
  return null;
}

function readRoster(path: string): Roster | null {
  try {
    const { format, members, layout }: Roster & { format: unknown } = JSON.parse(Deno.readTextFileSync(path));
    const isValid = format === FORMAT && isSiteLayout(layout) &&
      members.every(({ name, isLearner }) => placeOfName(name) !== null && typeof isLearner === "boolean") &&
      new Set(members.map(({ name }) => name)).size === members.length;
    return isValid ? { members, layout } : null;
  } catch {
    return null;
  }
}
