// Groups the rows of the list under their prefixes, so that each shows the part of its key that differs.

import type { KeyRow } from "../connection/responses.ts";
import { compareKeys, shownKey } from "./key_bytes.ts";
import type { GoneKey } from "./key_list.svelte.ts";

const KEY_BYTES_MAX = 1_000;
/** "/services/api/" and "api1", or "/services/" and "api/". */
const LAST_PART = /^(?<prefix>.*\/)?(?<name>.+)$/;

export interface NamedRow {
  readonly row: KeyRow;
  readonly prefix: string;
  readonly name: string;
  /** Null for a key that exists. */
  readonly goneAtMs: number | null;
}

/** In etcd's order, but the keys without a prefix are first, since they have no heading. */
export function keyGroups(
  rows: readonly KeyRow[],
  gone: readonly GoneKey[],
): readonly (readonly [prefix: string, rows: readonly NamedRow[]])[] {
  const named = [...rows.map((row) => ({ row, goneAtMs: null })), ...gone]
    .sort((a, b) => compareKeys(a.row.key, b.row.key))
    .map((one) => {
      const { prefix = "", name = "" } = LAST_PART.exec(shownKey(one.row.key, KEY_BYTES_MAX))?.groups ?? {};
      return { ...one, prefix, name };
    });
  return [...Map.groupBy(named, ({ prefix }) => prefix)].sort(([a], [b]) =>
    Number(b === "") - Number(a === "")
  );
}
