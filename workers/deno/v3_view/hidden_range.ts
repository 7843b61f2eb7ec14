// The range of keys that holds the v2 store, and the parts of a v3 client's range that lie outside it.
//
//          key                                            rangeEnd
//           ├───── before ─────┼─── hidden ───┼─── after ────┤
//                           __v2__/        __v2__0

import { compareBytes, utf8 } from "#core/base/bytes.ts";
import { prefixEnd } from "#core/member/kv/requests.ts";
import type { KeyRange } from "#core/member/kv/txn.ts";
import { V2_PREFIX } from "./v2_layout.ts";

export const HIDDEN: KeyRange = { key: utf8(V2_PREFIX), rangeEnd: prefixEnd(utf8(V2_PREFIX)) };

export function isHidden(key: Uint8Array): boolean {
  return key[0] === HIDDEN.key[0] && HIDDEN.key.every((byte, at) => key[at] === byte);
}

export function reachesHidden({ key, rangeEnd }: KeyRange): boolean {
  if (rangeEnd.length === 0) return isHidden(key);
  if (compareBytes(key, HIDDEN.rangeEnd) >= 0) return false;
  return isOpenEnded(rangeEnd) || (compareBytes(rangeEnd, HIDDEN.key) > 0 && compareBytes(rangeEnd, key) > 0);
}

/** In the order of their keys: none, one or two. Call this for a range that `reachesHidden`. */
export function visibleParts({ key, rangeEnd }: KeyRange): KeyRange[] {
  const beginsBefore = compareBytes(key, HIDDEN.key) < 0;
  const endsAfter = isOpenEnded(rangeEnd) || compareBytes(rangeEnd, HIDDEN.rangeEnd) > 0;
  return [
    ...(beginsBefore ? [{ key, rangeEnd: HIDDEN.key }] : []),
    ...(endsAfter ? [{ key: HIDDEN.rangeEnd, rangeEnd }] : []),
  ];
}

function isOpenEnded(rangeEnd: Uint8Array): boolean {
  return rangeEnd.length === 1 && rangeEnd[0] === 0;
}
