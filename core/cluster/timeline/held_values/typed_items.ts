// Lists what a link or a file would hold that is not provably the page's own, and marks what the store no longer has.

import { equalBytes } from "#core/base/bytes.ts";
import { bytesOfKeyText, keyText, valueText } from "#core/base/printed_key.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { FROM_KEY_END, prefixEnd } from "#core/member/kv/requests.ts";
import type { ClusterEvent } from "../../events.ts";
import type { SimRun } from "../run.ts";
import { restarted } from "./filtered_runs.ts";
import { covers, type Held, rangeOf } from "./held.ts";
import { isOwnKey, ownValues, PLACEHOLDER } from "./own_writes.ts";

/** All texts are as the page prints them. */
export interface TypedItem {
  readonly kind: "value" | "key" | "prefix" | "range" | "account" | "unreadable";
  readonly key: string;
  /** The value, the end of a range, or what is known of an account. */
  readonly detail: string | null;
  /** Null for what the store has, or needs. "notStored" is a key that was only read, or a write that was not applied. */
  readonly mark: "deleted" | "overwritten" | "notStored" | null;
}

export interface Origin {
  /** The run at the end of what is shared. */
  readonly run: SimRun;
  /** Its events, and those of the runs that it has branched from. */
  readonly events: readonly ClusterEvent[];
}

/** @returns the marked items first, and then by key. */
export function typedItems(held: Held, { run, events }: Origin): readonly TypedItem[] {
  const store = newestStore(run) ?? newestStore(restarted(run, run.sim.ids, "any")) ?? new KvStore();
  const stored = (key: string) => store.keyValueAt(bytesOfKeyText(key), store.revision);
  const isOwn = ownValues(held.values, { events, versionOf: (key) => stored(key)?.version ?? 0 });
  const wasStored = historyOf(store);

  const keys = [...held.values].flatMap(([key, all]): TypedItem[] => {
    const values = [...all].filter((value) => !PLACEHOLDER.test(value));
    const kv = stored(key), present = kv && valueText(kv.value);
    if (values.length === 0) {
      return isOwnKey(key) ? [] : [{ kind: "key", key, detail: null, mark: kv ? null : "notStored" }];
    }
    const markOf = (value: string) =>
      value === present ? null : !wasStored(key, value) ? "notStored" : kv ? "overwritten" : "deleted";
    return values.filter((value) => !isOwn(key, value))
      .map((value) => ({ kind: "value", key, detail: value, mark: markOf(value) }));
  });
  const lasting = [...held.values.keys()].filter((key) => isOwnKey(key) || stored(key)).map(bytesOfKeyText);
  const ranges = [...held.ranges].flatMap(([key, ends]) => rangeItems(key, ends, lasting));
  const accounts = [...held.accounts].flatMap(([key, details]) =>
    (details.size > 0 ? [...details] : [null]).map((
      detail,
    ) => ({ kind: "account", key, detail, mark: null } as const))
  );
  const unreadable = held.hasUnreadable ? [UNREADABLE] : [];
  return [...keys, ...ranges, ...accounts, ...unreadable].sort((a, b) =>
    Number(a.mark === null) - Number(b.mark === null) || Number(a.key > b.key) - Number(a.key < b.key)
  );
}

const UNREADABLE: TypedItem = { kind: "unreadable", key: "", detail: null, mark: "notStored" };

/** A range stays if it covers one of the `lasting` keys. */
function rangeItems(key: string, ends: ReadonlySet<string>, lasting: readonly Uint8Array[]): TypedItem[] {
  if (ends.size === 0) return isOwnKey(key) ? [] : [{ kind: "range", key, detail: null, mark: "notStored" }];
  return [...ends].flatMap((end): TypedItem[] => {
    const range = rangeOf(key, end), isPrefix = equalBytes(range.rangeEnd, prefixEnd(range.key));
    const isOpen = equalBytes(range.rangeEnd, FROM_KEY_END);
    if (isOwnKey(key) && (isPrefix || isOwnKey(end))) return [];
    const mark = lasting.some((one) => covers(range, one)) ? null : "notStored";
    return [{ kind: isPrefix ? "prefix" : "range", key, detail: isPrefix || isOpen ? null : end, mark }];
  });
}

/** After a compaction, any value may have been stored. */
function historyOf(store: KvStore): (key: string, value: string) => boolean {
  if (store.compactRevision > 0) return () => true;
  const pairs = new Set([...store.records()].map(({ kv }) => `${keyText(kv.key)}\n${valueText(kv.value)}`));
  return (key, value) => pairs.has(`${key}\n${value}`);
}

/** Null if no member runs. */
function newestStore({ sim }: SimRun): KvStore | null {
  const machines = sim.capture().slots.flatMap(({ member }) => member?.consensus.machine ?? []);
  const newest = machines.sort((a, b) => b.applied - a.applied)[0];
  return newest === undefined ? null : KvStore.restore(newest.kv);
}
