// The file in which a member keeps which of its peers are etcd, so that it still knows while they are down.
//
//   {"format":1,"peers":{"8e9e05c52164694d":"3.4.23"}}

import type { MemberId } from "#core/base/ids.ts";
import { parsedJson } from "#core/base/json.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { exists, syncFile, syncPath } from "../disk/files.ts";

const FORMAT = 1;
const MEMBER_ID = /^[0-9a-f]{16}$/;

/** The version of each peer that is etcd; null if it is not known. */
export type EtcdVersions = ReadonlyMap<MemberId, string | null>;

export interface StoredEtcdPeers {
  readonly kind: "etcdPeers";
  /** Null without a file: in a new data directory, and in one of release 0.12.0 or earlier. */
  readonly versions: EtcdVersions | null;
}

const pathIn = (dataDir: string) => `${dataDir}/member/etcd_peers.json`;

export function readEtcdPeers(dataDir: string): StoredEtcdPeers | Refusal {
  const path = pathIn(dataDir);
  const remedy = "delete that file, and start this member while its etcd peers are running";
  try {
    if (!exists(path)) return { kind: "etcdPeers", versions: null };
    const versions = versionsIn(Deno.readTextFileSync(path));
    if (versions === null) return refusal(`${path} is damaged or from a newer Flotilla`, remedy);
    return { kind: "etcdPeers", versions };
  } catch (error) {
    return refusal(`cannot read ${path}: ${errorText(error)}`, remedy);
  }
}

function versionsIn(text: string): EtcdVersions | null {
  const { format, peers } = Object(parsedJson(text));
  if (format !== FORMAT || typeof peers !== "object" || peers === null) return null;
  const versions = new Map<MemberId, string | null>();
  for (const [id, version] of Object.entries(peers)) {
    if (!MEMBER_ID.test(id) || (version !== null && typeof version !== "string")) return null;
    versions.set(id as MemberId, version);
  }
  return versions;
}

/**
 * Call this while the directory is locked.
 * @returns a warning if it fails, as it may on a full disk.
 */
export function writeEtcdPeers(dataDir: string, versions: EtcdVersions): string | null {
  const path = pathIn(dataDir), draft = `${path}.tmp`;
  try {
    Deno.writeTextFileSync(
      draft,
      `${JSON.stringify({ format: FORMAT, peers: Object.fromEntries(versions) })}\n`,
    );
    syncFile(draft);
    Deno.renameSync(draft, path);
    syncPath(`${dataDir}/member`);
    return null;
  } catch (error) {
    return `cannot write ${path}: ${
      errorText(error)
    }; restart this member only while its etcd peers are running`;
  }
}
