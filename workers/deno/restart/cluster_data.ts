// Finds the data directories of one cluster in a folder that may hold others too. The user is told to delete them,
// so a doubtful directory is omitted.

import { resolve } from "node:path";
import type { MemberInfo } from "#core/member/io.ts";
import { type HeldMember, membersInFolder } from "./folder.ts";
import { creationTimeOf } from "./start_file.ts";

/** A member's own data directory, and those of its peers in this folder. */
export function clusterDataDirs(ownDataDir: string, peers: readonly MemberInfo[]): string[] {
  const createdAtMs = creationTimeOf(ownDataDir);
  const others = membersInFolder().filter(({ dataDir }) => resolve(dataDir) !== resolve(ownDataDir));
  const ofPeers = peers.flatMap((peer) => {
    const matches = others.filter((held) => isDataOf(held, peer, createdAtMs));
    return matches.length === 1 ? [matches[0]!.dataDir] : [];
  });
  return [ownDataDir, ...ofPeers].sort();
}

function isDataOf(held: HeldMember, peer: MemberInfo, sinceMs: number): boolean {
  const { name, start, joined } = held;
  if (joined?.added) return joined.added.id === peer.id;
  if (start === null || start.isStray || name !== peer.name) return false;
  // An earlier cluster at the same address has the same names, and even the same IDs.
  return start.peerUrls.some((url) => peer.peerUrls.includes(url)) && wasWrittenSince(held, sinceMs);
}

function wasWrittenSince({ dataDir, start }: HeldMember, sinceMs: number): boolean {
  const walDir = start?.flags["wal-dir"] ?? `${dataDir}/member/wal`;
  try {
    const segments = [...Deno.readDirSync(walDir)].filter(({ name }) => name.endsWith(".wal"));
    return segments.some(({ name }) => Number(Deno.statSync(`${walDir}/${name}`).mtime) >= sinceMs);
  } catch {
    return false;
  }
}
