// Tracks LongBytes until their values appear in the key history, and then replaces those values with
// references.

import type { RecordPage } from "../kv/record_page.ts";
import type { RequestOp } from "../kv/requests.ts";
import { decodeLogCommand } from "../wire/request_codec.ts";
import { type HeldValue, LONG_BYTES_MIN, LongBytes } from "./long_bytes.ts";
import { ValueIndex } from "./value_index.ts";

/** The search gives up after this many attempts: the request failed, or the history was compacted. */
const SEARCH_COUNT_MAX = 8;

interface Search {
  readonly long: LongBytes;
  /** Whether they are an entry's data, or else a value. */
  readonly isData: boolean;
  count: number;
}

export class ValueSearch {
  readonly #values = new ValueIndex();
  #searches: Search[] = [];

  /** @param isData whether these bytes are an entry's data, or else a value. */
  add(bytes: Uint8Array, isData: boolean): LongBytes {
    const long = new LongBytes(bytes);
    this.#searches.push({ long, isData, count: 0 });
    return long;
  }

  /** Looks for the pending values in these history pages, which must be full. */
  settle(pages: Iterable<RecordPage>): void {
    this.#values.add(pages);
    this.#searches = this.#searches.filter((search) => !this.#isDone(search));
  }

  #isDone(search: Search): boolean {
    const { long, isData } = search, { bytes } = long;
    const values = isData ? longValuesIn(bytes) : [bytes];
    const held = values.flatMap((value): readonly HeldValue[] => {
      const place = value.buffer === bytes.buffer ? this.#values.find(value) : null;
      return place === null ? [] : [{ ...place, start: value.byteOffset - bytes.byteOffset }];
    });
    search.count += 1;
    if (held.length < values.length && search.count < SEARCH_COUNT_MAX) return false;
    if (held.length > 0) long.settle(held);
    return true;
  }
}

/** The long values that an entry puts, in the order in which they stand in its data. */
function longValuesIn(data: Uint8Array): readonly Uint8Array[] {
  const command = decodeLogCommand(data);
  if (command.kind === "malformed") return [];
  const { request } = command;
  if (request.kind !== "put" && request.kind !== "txn") return [];
  return longValuesOf(request).sort((a, b) => a.byteOffset - b.byteOffset);
}

function longValuesOf(request: RequestOp): Uint8Array[] {
  if (request.kind === "txn") return [...request.success, ...request.failure].flatMap(longValuesOf);
  return request.kind === "put" && request.value.length >= LONG_BYTES_MIN ? [request.value] : [];
}
