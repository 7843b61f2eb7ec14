// Sorts the pairs of a range by another field than their keys.

import { writeUint64 } from "../../base/big_endian.ts";
import { SpanSorter } from "../../base/span_sort.ts";
import type { Pace, Steps } from "../../base/steps.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { RangeRequest, SortTarget } from "./requests.ts";
import type { RevisionLog } from "./revision_log.ts";

/** Numbers sort like their big-endian bytes. */
const NUMBER_BYTES = 8;

const NUMBERS: Readonly<Record<Exclude<SortTarget, "key" | "value">, (record: KvRecord) => number>> = {
  version: (record) => record.version,
  create: (record) => record.createRevision,
  mod: (record) => record.modRevision,
};

/**
 * Equal pairs keep their order, also when sorting descending. etcd leaves it to its sort routine, which does
 * the same for up to a dozen pairs.
 * @param found in ascending order of their keys.
 */
export function* sortPairs(
  log: RevisionLog,
  { sortOrder, sortTarget }: RangeRequest,
  { found, pace }: { readonly found: ChangeNumber[]; readonly pace: Pace },
): Steps<ChangeNumber[]> {
  if (sortTarget === "key") return found.reverse();
  const sorter = new SpanSorter(found.length, { isDescending: sortOrder === "descend", pace });
  const numbers = new Uint8Array(sortTarget === "value" ? 0 : NUMBER_BYTES * found.length);
  for (let at = 0; at < found.length; at++) {
    const record = log.record(found[at]!);
    if (sortTarget === "value") {
      sorter.add(record.bytes, { start: record.valueStart, length: record.valueBytes });
    } else {
      writeUint64(numbers, NUMBER_BYTES * at, NUMBERS[sortTarget](record));
      sorter.add(numbers, { start: NUMBER_BYTES * at, length: NUMBER_BYTES });
    }
    if (pace.spend(1)) yield* pace.rest();
  }
  const order = yield* sorter.sort();
  return found.map((_, at) => found[order[at]!]!);
}
