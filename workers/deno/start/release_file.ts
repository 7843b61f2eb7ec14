// Remembers a data directory's last start: which etcd release it emulated, so that a restart needs no flag, and
// whether it had --force-new-cluster, so that a flag that was left on is not taken for a second recovery. A
// directory without this file belongs to the default release.

import { parsedJson } from "#core/base/json.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { DEFAULT_RELEASE, type ReleaseName, RELEASES } from "#core/member/release.ts";
import { exists } from "../disk/files.ts";

/** `forced` is optional in it: a reader that ignores the field only lacks the guard. */
const FORMAT = 1;

const pathIn = (dataDir: string) => `${dataDir}/member/flotilla.json`;

export function storedRelease(dataDir: string): ReleaseName | Refusal {
  const path = pathIn(dataDir),
    remedy = "start this member once with --etcd-release, which rewrites that file";
  try {
    if (!exists(path)) return DEFAULT_RELEASE;
    const { format, release } = Object(parsedJson(Deno.readTextFileSync(path)));
    const known = Object.values(RELEASES).find(({ name }) => name === release);
    return format === FORMAT && known
      ? known.name
      : refusal(`${path} is damaged or from a newer Flotilla`, remedy);
  } catch (error) {
    return refusal(`cannot read ${path}: ${errorText(error)}`, remedy);
  }
}

export function wasForced(dataDir: string): boolean {
  try {
    const { format, forced } = Object(parsedJson(Deno.readTextFileSync(pathIn(dataDir))));
    return format === FORMAT && forced === true;
  } catch {
    // A missing or unreadable file must not stand in the way of a recovery.
    return false;
  }
}

/**
 * Call this while the directory is locked.
 * @returns a warning if it fails, as it may on a full disk.
 */
export function saveStart({ dataDir, release, start: { forceNewCluster } }: MemberConfig): string | null {
  if (storedRelease(dataDir) === release && wasForced(dataDir) === forceNewCluster) return null;
  const fields = { format: FORMAT, release, ...(forceNewCluster && { forced: true }) };
  const path = pathIn(dataDir);
  try {
    Deno.writeTextFileSync(`${path}.tmp`, `${JSON.stringify(fields)}\n`);
    {
      using file = Deno.openSync(`${path}.tmp`, { write: true });
      file.syncSync();
    }
    Deno.renameSync(`${path}.tmp`, path);
    return null;
  } catch (error) {
    return `cannot write ${path}: ${errorText(error)}; give --etcd-release ${release} at the next start`;
  }
}
