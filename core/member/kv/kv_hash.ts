// The hash by which members compare their data (etcd's HashKV, mvcc/kvstore.go: HashByRev). It is computed
// over the same bytes as etcd's, so it equals that of a real etcd with this history.

import { viewOf } from "../../base/bytes.ts";
import { crc32c, crc32cOfPart, crc32cOfView } from "../../base/crc32c.ts";
import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import { Pace, type Steps } from "../../base/steps.ts";
import { AFTER_ALL_KEYS } from "./key_text.ts";
import type { ChangeNumber } from "./record_page.ts";
import { NEVER_COMPACTED, REVISION_BYTES, type RevisionPlace, writeRevision } from "./revision.ts";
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
  const changes = { from: log.endOf(from.upTo), end: log.endOf(hashRevision) };
  const hash = yield* hashChanges(log, changes, from.hash, () => true);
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
  return yield* hashChanges(log, { from: 0, end }, HASH_OF_NOTHING, ({ main, isDeletion }, number) => {
    // Not every release keeps these deletions, and all have the same hash.
    if (isDeletion && main === compactRevision) return false;
    const isOld = main <= compactRevision && hasKeys;
    return !(isOld && (isDeletion || superseded.has(number)));
  });
}

type Filter = (place: RevisionPlace, number: ChangeNumber) => boolean;

const revision = new Uint8Array(REVISION_BYTES + 1);

/** Continues `hash` with the changes that `isHashed` accepts. Their bytes are hashed where they are. */
function* hashChanges(
  log: RevisionLog,
  { from, end }: { readonly from: ChangeNumber; readonly end: ChangeNumber },
  hash: number,
  isHashed: Filter,
): Steps<number> {
  let stepBytes = 0;
  for (const { page, firstSlot, endSlot } of log.slotsBetween(from, end)) {
    let view = viewOf(page.bytes);
    for (let slot = firstSlot; slot < endSlot; slot++) {
      const place = page.placeAt(slot), start = page.startAt(slot), sizeBytes = page.sizeAt(slot);
      if (isHashed(place, page.numberAt(slot))) {
        hash = crc32cOfPart(revision, 0, writeRevision(revision, place), hash);
        hash = crc32cOfView(view, start, start + sizeBytes, hash);
      }
      stepBytes += RECORD_COST_BYTES + sizeBytes;
      if (stepBytes < STEP_BYTES) continue;
      yield;
      stepBytes = 0;
      // A page that is shared with other logs may have moved to another buffer.
      view = viewOf(page.bytes);
    }
  }
  return hash;
}
