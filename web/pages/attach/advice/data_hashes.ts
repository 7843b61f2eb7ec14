// Compares the members' data while the alarm CORRUPT is on. The alarm itself does not tell which member is
// damaged: it names those that differ from the leader, and the leader can be the damaged one (etcd-io/etcd
// 14849).
//
// The alarm refuses all writes. So members that have applied it hold the same revision, unless one is
// damaged.

import type { Json, RequestResult } from "../connection/answer.ts";
import type { Endpoint } from "../connection/endpoints.ts";
import { type HexId, readHeader } from "../connection/responses.ts";
import {
  alarmsOf,
  type AnsweringMember,
  isAnswering,
  type KnownMember,
  type Situation,
} from "./situation.ts";

export interface DataHash {
  readonly id: HexId;
  /**
   * etcd 3.4 has no `hashkv` in its JSON gateway. The hash of its whole database also covers users and
   * members.
   */
  readonly of: "keys" | "database";
  readonly hash: string;
  readonly revision: number;
  /** Hashes of keys can be compared only when this is equal. */
  readonly compactRevision: number;
}

export interface Hashes {
  /** The cluster's `hashCacheKey` at the time the hashes were fetched. */
  readonly basis: string;
  readonly hashes: readonly DataHash[];
}

export type Comparison =
  /** There are too few hashes, or they are inconclusive. */
  | { readonly kind: "open" }
  /** The keys differ, and no hash has a majority. */
  | { readonly kind: "noMajority" }
  | {
    readonly kind: "majority";
    readonly sound: readonly AnsweringMember[];
    readonly differing: readonly KnownMember[];
    readonly uncompared: readonly KnownMember[];
  };

export type AskMember = (endpoint: Endpoint, path: string) => Promise<RequestResult<Json>>;

/** Returns a key that changes whenever the hashes may have changed, or null if there is no CORRUPT alarm. */
export function hashCacheKey(situation: Situation): string | null {
  if (!situation.alarms.has("CORRUPT")) return null;
  return JSON.stringify(
    situation.members.map((
      { id, name, status },
    ) => [id, name, status?.header.revision, status?.errors.toSorted()]),
  );
}

/** Makes each member read its whole database, so call it only once per `hashCacheKey`. */
export async function fetchHashes(situation: Situation, ask: AskMember): Promise<Hashes> {
  const members = comparable(situation);
  const askAll = (of: DataHash["of"], path: string) =>
    Promise.all(members.map(async (member) => readHash(await ask(member.endpoint, path), member.id, of)))
      .then((all) => all.filter((hash) => hash !== null));
  const ofKeys = await askAll("keys", "/v3/maintenance/hashkv");
  const hashes = ofKeys.length > 0 ? ofKeys : await askAll("database", "/v3/maintenance/hash");
  return { basis: hashCacheKey(situation) ?? "", hashes };
}

/**
 * Excludes learners, which reject hash requests, and members without the alarm, which have not applied all
 * entries yet.
 */
export function comparable({ members }: Situation): readonly AnsweringMember[] {
  return members.filter(isAnswering)
    .filter(({ isLearner, status }) => !isLearner && alarmsOf(status).includes("CORRUPT"));
}

function readHash(asked: RequestResult<Json>, id: HexId, of: DataHash["of"]): DataHash | null {
  if (asked.kind !== "ok") return null;
  const header = readHeader(asked.value);
  const { hash, compact_revision: compacted } = asked.value;
  if (header?.memberId !== id || typeof hash !== "number") return null;
  return {
    id,
    of,
    hash: String(hash),
    revision: header.revision,
    compactRevision: Number(compacted ?? 0) || 0,
  };
}

/** Looks for a hash that a majority of all voters shares. Unresponsive voters count towards the total. */
export function compare(situation: Situation, asked: Hashes | null): Comparison {
  if (asked === null || asked.basis !== hashCacheKey(situation)) return { kind: "open" };
  const hashes = asked.hashes;
  const equalTo = (one: DataHash) =>
    hashes.filter(({ hash, revision }) => hash === one.hash && revision === one.revision);
  const common = hashes.find((one) => equalTo(one).length >= situation.quorum);
  const differs = (one: DataHash, other: DataHash) =>
    one.revision !== other.revision ||
    (one.compactRevision === other.compactRevision && one.hash !== other.hash);
  if (common === undefined) {
    // Healthy members can have different database hashes, because each etcd 3.4 member salts passwords
    // independently.
    const isProven = hashes.some((one) => one.of === "keys" && hashes.some((other) => differs(one, other)));
    return { kind: isProven ? "noMajority" : "open" };
  }
  const among = (some: readonly DataHash[]) => (member: KnownMember) =>
    some.some(({ id }) => id === member.id);
  const isHealthy = among(equalTo(common)), isDiffering = among(hashes.filter((one) => differs(one, common)));
  const { members } = situation;
  return {
    kind: "majority",
    sound: members.filter(isAnswering).filter(isHealthy),
    differing: members.filter(isDiffering),
    uncompared: members.filter((one) => one.state !== "unstarted" && !isHealthy(one) && !isDiffering(one)),
  };
}
