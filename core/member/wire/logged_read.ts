// A linearizable read as an entry of the log: it changes nothing, and once it is committed, the member that
// asked may read at its index. For algorithms without a read index.

import { concatBytes, copyBytes, fromUtf8, utf8 } from "../../base/bytes.ts";

/** No client's request begins with a zero byte, so the state machine passes over the entry. */
const READ = utf8("\0read ");

export function loggedRead(context: Uint8Array): Uint8Array {
  return concatBytes([READ, context]);
}

/** The context of the read; null for other entries. */
export function contextOfRead(data: Uint8Array): Uint8Array | null {
  if (data.length < READ.length || data[0] !== 0) return null;
  return fromUtf8(data.subarray(0, READ.length)) === "\0read " ? copyBytes(data, READ.length) : null;
}
