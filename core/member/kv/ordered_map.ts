// The only import of the B+ tree library (sorted-btree). Its default export is a class under a bundler and a
// module object under Node and Deno, so the class is taken from a value with the same name under both. Only
// the methods that the store needs are exported.

import { EmptyBTree } from "sorted-btree";
import { bulkLoad } from "sorted-btree/extended/bulkLoad.js";

/** What `editRange` does with a pair. It ends after one with a `break`. */
export interface Edit<V> {
  readonly value?: V;
  readonly delete?: true;
  readonly break?: true;
}

/** A map kept in key order. Reads and single changes cost O(log n). */
export interface OrderedMap<K, V> {
  readonly size: number;
  get(key: K): V | undefined;
  /** Sets the value of a key; true when the key is new. */
  set(key: K, value: V): boolean;
  /** True when the map had the key. */
  delete(key: K): boolean;
  /** The pair with the greatest key below this one. */
  nextLowerPair(key: K): [K, V] | undefined;
  /** Pairs in key order, starting at `lowestKey` if it is given. The map must not change meanwhile. */
  entries(lowestKey?: K): IterableIterator<[K, V]>;
  /**
   * Calls `onFound` for the keys from `low` to `high` in order, until it returns a break. It must not change
   * the map.
   */
  forRange(
    low: K,
    high: K,
    includeHigh: boolean,
    onFound: (key: K, value: V) => { readonly break: true } | undefined | void,
  ): unknown;
  /**
   * Like `forRange`. The pairs get the values that `onFound` returns, or are deleted. It must not change the
   * map in any other way.
   */
  editRange(
    low: K,
    high: K,
    includeHigh: boolean,
    onFound: (key: K, value: V) => Edit<V> | undefined | void,
  ): unknown;
  /** A separate map with the same pairs, in O(1): nodes are shared until one of the maps changes them. */
  clone(): OrderedMap<K, V>;
}

type OrderedMapClass = new <K, V>(
  entries: undefined,
  compare: (a: K, b: K) => number,
) => OrderedMap<K, V>;

const BTree = EmptyBTree.constructor as OrderedMapClass;

/** The library's default. */
const NODE_KEYS_MAX = 32;
const compareTexts = (a: string, b: string): number => (a < b ? -1 : a === b ? 0 : 1);

/** An empty map over strings, in the order of their UTF-16 code units. */
export function orderedByText<V>(): OrderedMap<string, V> {
  return new BTree<string, V>(undefined, compareTexts);
}

/**
 * A map of keys that are sorted already. This is much faster than setting them one by one, but takes a single
 * long step.
 */
export function fromSortedTexts<V>(keys: string[], values: V[]): OrderedMap<string, V> {
  return bulkLoad(keys, values, NODE_KEYS_MAX, compareTexts) as OrderedMap<string, V>;
}
