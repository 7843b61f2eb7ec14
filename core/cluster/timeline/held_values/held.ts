// Collects every key, value and range in the data of a run, as the page prints them.

import { compareBytes } from "#core/base/bytes.ts";
import { bytesOfKeyText, keyText, valueText } from "#core/base/printed_key.ts";
import { FROM_KEY_END } from "#core/member/kv/requests.ts";
import { filterRun } from "./filter_run.ts";
import type { KeyRange } from "./filter_writes.ts";

export interface Held {
  /** A key that is only read or deleted has no value. */
  readonly values: ReadonlyMap<string, ReadonlySet<string>>;
  /** The ends of the ranges, by their first keys. A request that reached no member has left no end. */
  readonly ranges: ReadonlyMap<string, ReadonlySet<string>>;
  /** What is known of each user and role, such as the hash of a password. */
  readonly accounts: ReadonlyMap<string, ReadonlySet<string>>;
  readonly hasUnreadable: boolean;
}

/** @param data plain data that is about to be encoded. */
export function heldIn(data: unknown): Held {
  const [values, ranges, accounts] = [newSets(), newSets(), newSets()];
  let hasUnreadable = false;
  filterRun(data, {
    key(key) {
      note(values, keyText(key), null);
      return key;
    },
    value(key, value) {
      note(values, keyText(key), valueText(value));
      return value;
    },
    range(range) {
      note(ranges, keyText(range.key), keyText(range.rangeEnd));
      return [range];
    },
    rangeStart(key) {
      note(ranges, keyText(key), null);
      return key;
    },
    account: (name, detail) => note(accounts, name, detail),
    unreadable: () => hasUnreadable = true,
  });
  return { values, ranges, accounts, hasUnreadable };
}

export function covers({ key: first, rangeEnd }: KeyRange, key: Uint8Array): boolean {
  const isOpen = compareBytes(rangeEnd, FROM_KEY_END) === 0;
  return compareBytes(first, key) <= 0 && (isOpen || compareBytes(key, rangeEnd) < 0);
}

export function rangeOf(key: string, rangeEnd: string): KeyRange {
  return { key: bytesOfKeyText(key), rangeEnd: bytesOfKeyText(rangeEnd) };
}

function newSets(): Map<string, Set<string>> {
  return new Map();
}

function note(sets: Map<string, Set<string>>, name: string, item: string | null): void {
  const set = sets.get(name) ?? new Set();
  sets.set(name, item === null ? set : set.add(item));
}
