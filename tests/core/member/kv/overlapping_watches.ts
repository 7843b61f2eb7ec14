// Plays seeded writes, compactions and overlapping watches, and hashes every response and the hub's state.

import { StateHash, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import {
  deleteRangeRequest,
  KvStore,
  type KvWriteRequest,
  WatchHub,
  type WatchRequest,
  type WatchResponse,
} from "#core/member/kv/mod.ts";
import { compact, eventTexts, put } from "./kv_helpers.ts";

const STREAMS = [1, 2, 3];
const ROUND_COUNT = 40;

export type Take = (hub: WatchHub, store: KvStore, stream: number) => WatchResponse | null;

export function hashOfWatches(seed: number, take: Take): string {
  const prng = new Prng(seed);
  const hash = new StateHash();
  const store = new KvStore();
  let hub = new WatchHub(store.revision);
  for (const stream of STREAMS) hub.openStream(stream);
  for (let round = 0; round < ROUND_COUNT; round++) {
    for (const request of writesOf(prng)) {
      const { changes } = store.apply(request);
      if (changes !== null) hub.onChanges(store.revision, changes);
    }
    if (prng.below(12) === 0) {
      store.apply(compact(1 + prng.below(store.revision)));
      hub.onCompacted(store.compactRevision);
    }
    for (const stream of STREAMS) {
      hub.create(store, stream, watchOf(prng, store));
      hub.cancel(stream, prng.below(ROUND_COUNT));
      for (let left = prng.pick([0, 3, 30]); left > 0; left--) hash.addText(textOf(take(hub, store, stream)));
    }
    hash.addText(JSON.stringify(hub.capture()));
    if (prng.below(8) === 0) hub = WatchHub.restore(hub.capture());
  }
  return hash.digest();
}

function keyOf(prng: Prng, length: number): string {
  return Array.from({ length }, () => prng.pick([..."abcde"])).join("");
}

/** Among them are more versions of one key, and more deletions at once, than the hub handles one by one. */
function writesOf(prng: Prng): KvWriteRequest[] {
  const prefix = keyOf(prng, 2);
  const deletion = deleteRangeRequest({ key: utf8(prefix), rangeEnd: utf8(`${prefix}z`) });
  const puts = (length: number, keyAt: (at: number) => string) =>
    Array.from({ length }, (_, at) => put(keyAt(at), `${at}`));
  switch (prng.below(16)) {
    case 0:
      return puts(prng.pick([1_000, 1_100]), () => prefix);
    case 1:
      return [...puts(1_010, (at) => prefix + at), deletion];
    default:
      return [...puts(prng.below(120), () => keyOf(prng, 2 + prng.below(2))), deletion];
  }
}

function watchOf(prng: Prng, { revision, compactRevision }: KvStore): WatchRequest {
  const key = keyOf(prng, 1 + prng.below(2));
  return {
    watchId: 0,
    key: utf8(key),
    rangeEnd: utf8(prng.pick(["", "\0", `${key}z`, `${key}z`, `${key}c`, keyOf(prng, 2)])),
    startRevision: prng.pick([0, Math.max(1, compactRevision), prng.below(revision + 50)]),
    prevKv: prng.below(3) === 0,
    noPut: prng.below(6) === 0,
    noDelete: prng.below(6) === 0,
  };
}

function textOf(response: WatchResponse | null): string {
  if (response === null) return "none";
  const { events: held, ...head } = response;
  const events = "events" in held ? held.events : held;
  return JSON.stringify([head, eventTexts(events), events.map(({ prevKv }) => prevKv?.modRevision)]);
}
