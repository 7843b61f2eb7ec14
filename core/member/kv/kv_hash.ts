// The hash by which members compare their data (etcd's HashKV, mvcc/kvstore.go: HashByRev). It is computed
// over the same bytes as etcd's, so it equals that of a real etcd with this history.

import { crc32c, crc32cOfPart } from "../../base/crc32c.ts";
import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import { Pace, type Steps } from "../../base/steps.ts";
import { AFTER_ALL_KEYS } from "./key_text.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import { NEVER_COMPACTED, REVISION_BYTES, writeRevision } from "./revision.ts";
import type { RevisionLog } from "./revision_log.ts";
import type { KvTables } from "./tables.ts";

/** The hash starts with the name of etcd's bucket of records: "key". */
const HASH_OF_NOTHING = crc32c(new Uint8Array([0x6b, 0x65, 0x79]));

/** What one step hashes: a few milliseconds. */
const STEP_BYTES = 2 * 1024 * 1024;
/** Reading a record costs as much as hashing this many bytes. */
const RECORD_COST_BYTES = 512;
/** Keys that one step looks at. */
const STEP_KEYS = 8_192;

export interface KvHash {
  readonly kind: "hashKv";
  /** CRC-32C, 0 to 2^32 - 1. */
  readonly hash: number;
  /**
   * Hashes of two members can be compared only if this and `hashRevision` are equal. -1 before the first
   * compaction.
   */
  readonly compactRevision: Revision;
  /** The newest revision that was hashed. */
  readonly hashRevision: Revision;
}

/**
 * The tables must not change between the steps.
 * @param revision the last revision to hash; 0 for the present one.
 */
export function* hashKv(tables: KvTables, revision: Revision): Steps<KvHash | EtcdError> {
  const { log, compactRevision } = tables;
  if (revision > 0 && revision < compactRevision) return ETCD_ERRORS.compacted;
  if (revision > 0 && revision > tables.revision) return ETCD_ERRORS.futureRevision;

  const hashRevision = revision === 0 ? tables.revision : revision;
  const hash = compactRevision === NEVER_COMPACTED
    ? yield* hashAll(log, hashRevision)
    : yield* hashKept(tables, hashRevision);
  return { kind: "hashKv", hash, compactRevision, hashRevision };
}

/**
 * The last hash of each history. While a history has never been compacted, the next hash continues from
 * there.
 */
const hashed = new WeakMap<RevisionLog, { readonly upTo: Revision; readonly hash: number }>();
const HASHED_NOTHING = { upTo: 0, hash: HASH_OF_NOTHING };

function* hashAll(log: RevisionLog, hashRevision: Revision): Steps<number> {
  const known = hashed.get(log) ?? HASHED_NOTHING;
  const isBehind = known.upTo <= hashRevision;
  const from = isBehind ? known : HASHED_NOTHING;
  let { hash } = from;
  let stepBytes = 0;
  for (const [, record] of log.records(log.endOf(from.upTo))) {
    if (record.modRevision > hashRevision) break;
    hash = hashOn(hash, record);
    stepBytes += RECORD_COST_BYTES + record.sizeBytes();
    if (stepBytes < STEP_BYTES) continue;
    yield;
    stepBytes = 0;
  }
  if (isBehind) hashed.set(log, { upTo: hashRevision, hash });
  return hash;
}

/**
 * Leaves out what the next compaction would remove, so that a member that has not compacted yet has the same
 * hash as one that has. When no key exists, etcd leaves out nothing.
 */
function* hashKept({ index, log, compactRevision }: KvTables, hashRevision: Revision): Steps<number> {
  const end = log.endOf(hashRevision);
  let hasKeys = false;
  yield* index.walk({ from: "", end: AFTER_ALL_KEYS }, new Pace(STEP_KEYS), (_, newest) => {
    return hasKeys = log.versionBefore(newest, end) !== 0;
  });
  const superseded = new Set<ChangeNumber>(), pace = new Pace(STEP_KEYS);
  for (const number of log.supersededFrom(0, end, log.endOf(compactRevision))) {
    superseded.add(number);
    if (pace.spend(1)) yield* pace.rest();
  }
  let hash = HASH_OF_NOTHING, stepBytes = 0;
  for (const [number, record] of log.records()) {
    if (number >= end) break;
    stepBytes += RECORD_COST_BYTES + record.sizeBytes();
    if (stepBytes >= STEP_BYTES) {
      yield;
      stepBytes = 0;
    }
    // Not every release keeps these deletions, and all have the same hash.
    if (record.isDeletion && record.modRevision === compactRevision) continue;
    const isOld = record.modRevision <= compactRevision && hasKeys;
    if (isOld && (record.isDeletion || superseded.has(number))) continue;
    hash = hashOn(hash, record);
  }
  return hash;
}

const revision = new Uint8Array(REVISION_BYTES + 1);

function hashOn(hash: number, { modRevision, sub, isDeletion, bytes, start, end }: KvRecord): number {
  const revisionEnd = writeRevision(revision, { main: modRevision, sub, isDeletion });
  return crc32cOfPart(bytes, start, end, crc32cOfPart(revision, 0, revisionEnd, hash));
}
