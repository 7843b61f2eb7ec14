// Finds the members that have not caught up, by one round of core/etcd/catch_up.ts.

import { setTimeout as pause } from "node:timers/promises";
import type { LogIndex, MemberId, Revision } from "#core/base/ids.ts";
import { CATCH_UP_ROUND_MS, type Lag } from "#core/etcd/catch_up.ts";
import type { Member } from "#core/member/member.ts";
import type { PeerData } from "./peer_data.ts";

const POLL_MS = 100;
/** A new connection takes two round trips. */
const PROBE_MS_MAX = 2_000;

/** As much as a member tells. etcd's peer port tells only the revision. */
export interface Position {
  readonly commit?: LogIndex;
  readonly applied?: LogIndex;
  readonly revision?: Revision;
}

/** Returns at once if all have applied what is committed. A member that tells nothing has not caught up. */
export async function findLagging<M>(
  members: readonly M[],
  ask: (member: M) => Promise<Position>,
): Promise<Lag<M>[]> {
  const endMs = performance.now() + CATCH_UP_ROUND_MS;
  const first = await Promise.all(members.map(ask));
  const committed = Math.max(...first.map(({ commit = 0 }) => commit));
  const newestRevision = Math.max(...first.map(({ revision = 0 }) => revision));
  const hasCaughtUp = ({ applied, revision }: Position) =>
    (applied ?? revision) !== undefined && (applied ?? Infinity) >= committed &&
    (revision ?? Infinity) >= newestRevision;
  const follow = async (member: M, position: Position): Promise<Lag<M>[]> => {
    // Each gets a second chance, even if another one's answer has used up the time.
    for (let retryCount = 0; !hasCaughtUp(position); retryCount++) {
      if (retryCount > 0 && performance.now() > endMs) {
        return [{ member, applied: position.applied ?? null, committed }];
      }
      await pause(POLL_MS);
      position = await ask(member);
    }
    return [];
  };
  return (await Promise.all(members.map((member, at) => follow(member, first[at]!)))).flat();
}

/** Among this member and the peers that it reaches. */
export function findLaggingPeers({ member, peers, reaches }: {
  readonly member: Member;
  readonly peers: PeerData;
  readonly reaches: (peer: MemberId) => boolean;
}): Promise<Lag<MemberId>[]> {
  const reached = member.machine.members.list().map(({ id }) => id).filter((id) =>
    id !== member.id && reaches(id)
  );
  return findLagging([member.id, ...reached], async (id) => {
    const { commit, machine: { applied, kv, members } } = member;
    if (id === member.id) return { commit, applied, revision: kv.revision };
    return await positionAt(members.get(id)?.peerUrls ?? [], peers);
  });
}

async function positionAt(urls: readonly string[], peers: PeerData): Promise<Position> {
  const probe = async (hashes: boolean) => {
    const answers = await peers.probeAll(urls, { hashes, msMax: PROBE_MS_MAX });
    return answers.values().find((answer) => answer.kind === "member");
  };
  const answer = await probe(false);
  // etcd tells its revision only together with a hash.
  const holdings = answer && (answer.holdings ?? (await probe(true))?.holdings);
  const details = holdings?.details;
  return { commit: details?.commit?.index, applied: details?.applied, revision: holdings?.revision };
}
