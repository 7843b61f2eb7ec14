// Compares the members' data by the hash of their keys: once before a member serves, and at intervals on the
// leader, which raises the alarm CORRUPT for a member whose data differs. (etcdserver/corrupt.go)

import type { MemberId, Revision } from "#core/base/ids.ts";
import { differs, raiseCorrupt, refusalOfData } from "#core/etcd/corruption.ts";
import type { KvHash } from "#core/member/kv/mod.ts";
import type { MemberDriver } from "#core/member/driver.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { Log } from "./process/log.ts";
import { fetchPeerHash } from "./peer/ask_peer.ts";
import type { PeerTls } from "./peer/peer_target.ts";
import type { Refusal } from "#core/base/refusal.ts";

interface CheckedMember {
  readonly member: Pick<Member, "id" | "leads" | "machine">;
  readonly tls: PeerTls | null;
}

type OwnHash = Pick<KvHash, "hash" | "compactRevision" | "hashRevision">;

/** The members whose keys differ from this member's. */
async function differingPeers(own: OwnHash, { member, tls }: CheckedMember): Promise<readonly MemberId[]> {
  const { members } = member.machine;
  const peers = members.list().filter(({ id }) => id !== member.id);
  const answers = await Promise.all(peers.map(async ({ id, peerUrls }: MemberInfo) => {
    for (const url of peerUrls) {
      const theirs = await fetchPeerHash(url, own.hashRevision, tls);
      if (theirs !== null) return differs(own, theirs) ? [id] : [];
    }
    return [];
  }));
  return answers.flat();
}

/** Refuses to start a member whose data differs from its peers'. Returns null if it may start. */
export async function refusalOfCorruptData(checked: CheckedMember): Promise<Refusal | null> {
  const { kv } = checked.member.machine;
  const own = kv.hashKv(kv.revision);
  if (own.kind !== "hashKv") return null;
  return refusalOfData(checked.member.id, await differingPeers(own, checked));
}

/** @returns the timer, which the caller clears. */
export function watchForCorruption(
  { driver, intervalMs, log, ...checked }: CheckedMember & {
    readonly driver: MemberDriver;
    readonly intervalMs: number;
    readonly log: Log;
  },
): ReturnType<typeof setInterval> {
  let checkedCompaction = -1;
  return setInterval(async () => {
    if (!checked.member.leads) return;
    const { revision, compactRevision } = checked.member.machine.kv;
    const own = await hashInSteps(driver, revision);
    const differing = own ? await differingPeers(own, checked) : [];
    if (compactRevision !== checkedCompaction) {
      checkedCompaction = compactRevision;
      log.info("etcdserver", `compared the members' keys after the compaction at ${compactRevision}`, {
        msg: "finished compaction hash check",
        "number-of-hashes-checked": 1,
      });
    }
    raiseCorrupt(checked.member, driver, differing, (line) => log.error("etcdserver", line));
  }, intervalMs);
}

/** The member's hash at this revision, computed between its other work; null when there is none. */
export function hashInSteps(driver: MemberDriver, hashRevision: Revision): Promise<OwnHash | null> {
  return new Promise((resolve) => {
    driver.request({ kind: "hashKv", revision: hashRevision }, (response) => {
      const found = response.kind === "ok" && response.result.kind === "hashKv" ? response.result : null;
      resolve(found && { ...found, hashRevision });
    }, { kind: "member" });
  });
}
