// Finds the data directories of one cluster in a folder that may hold others too. The user is told to delete them,
// so a doubtful directory is omitted.

import { resolve } from "node:path";
import type { MemberId } from "#core/base/ids.ts";
import { hasClusterFlags } from "#core/etcd/join/remembered.ts";
import { RECORD_HEADER_BYTES } from "#core/member/wal/record.ts";
import { decodeHead, HEAD_RECORD_BYTES, type WalIdentity } from "#core/member/wal/segment.ts";
import { readLargeFile } from "../disk/read_large_file.ts";
import { type HeldMember, memberIn, membersInFolder } from "./folder.ts";
import { creationTimeOf } from "./start_file.ts";

/** A member's own data directory, and those of these peers in this folder. */
export function clusterDataDirs(ownDataDir: string, ids: readonly MemberId[]): string[] {
  const others = membersInFolder().filter(({ dataDir }) => resolve(dataDir) !== resolve(ownDataDir));
  // The ID of an added member depends on the time, so no other cluster has it.
  const joined = ids.flatMap((id) => onlyDirOf(others.filter((held) => held.joined?.added?.id === id)));

  // An earlier cluster at the same address has founders with the same names, and even the same IDs.
  const sinceMs = Math.min(...[ownDataDir, ...joined].map(creationTimeOf));
  const recent = others.filter((held) =>
    !held.joined?.added && !held.start?.isStray && wasWrittenSince(held, sinceMs)
  );
  const clusterId = identityOf(memberIn(ownDataDir) ?? { dataDir: ownDataDir, start: null })?.clusterId;
  const holds = (held: HeldMember, id: MemberId) => {
    const identity = identityOf(held);
    return identity?.memberId === id && identity.clusterId === clusterId && !isFoundedAfter(held, sinceMs);
  };
  const configured = ids.flatMap((id) => onlyDirOf(recent.filter((held) => holds(held, id))));
  return [ownDataDir, ...joined, ...configured].sort();
}

/** Of two directories with the same member, one is a copy that the user may want to keep. */
function onlyDirOf(matches: readonly HeldMember[]): string[] {
  return matches.length === 1 ? [matches[0]!.dataDir] : [];
}

/** A member that starts alone is older than the rest of its cluster. */
function isFoundedAfter({ dataDir, start }: HeldMember, sinceMs: number): boolean {
  const isAlone = start !== null && !start.needsSettings && !hasClusterFlags(start.flags);
  return isAlone && creationTimeOf(dataDir) > sinceMs;
}

type Place = Pick<HeldMember, "dataDir" | "start">;

function wasWrittenSince(place: Place, sinceMs: number): boolean {
  try {
    return segmentsOf(place).some((path) => Number(Deno.statSync(path).mtime) >= sinceMs);
  } catch {
    return false;
  }
}

function identityOf(place: Place): WalIdentity | null {
  try {
    const heads = segmentsOf(place).map((path) =>
      decodeHead(readLargeFile(path, RECORD_HEADER_BYTES, HEAD_RECORD_BYTES))
    );
    return heads.find((head) => head.kind === "head")?.identity ?? null;
  } catch {
    return null;
  }
}

function segmentsOf({ dataDir, start }: Place): string[] {
  const walDir = start?.flags["wal-dir"] ?? `${dataDir}/member/wal`;
  return [...Deno.readDirSync(walDir)].filter(({ name }) => name.endsWith(".wal")).map(({ name }) =>
    `${walDir}/${name}`
  );
}
