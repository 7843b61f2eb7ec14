// Remembers which etcd release a data directory's member emulates, so that a restart needs no flag. A
// directory without this file belongs to the default release.

import { parsedJson } from "#core/base/json.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { DEFAULT_RELEASE, type ReleaseName, RELEASES } from "#core/member/release.ts";
import { exists } from "../files.ts";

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

/**
 * Call this while the directory is locked.
 * @returns a warning if it fails, as it may on a full disk.
 */
export function saveRelease(dataDir: string, release: ReleaseName): string | null {
  if (storedRelease(dataDir) === release) return null;
  const path = pathIn(dataDir);
  try {
    Deno.writeTextFileSync(`${path}.tmp`, `${JSON.stringify({ format: FORMAT, release })}\n`);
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
