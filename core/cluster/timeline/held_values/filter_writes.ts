// Takes keys out of requests, log entries and snapshots. A write keeps its place in the log, as the deletion of a
// key that does not exist, so indexes, terms and messages stay as they were.

import { concatBytes, EMPTY_BYTES, utf8 } from "#core/base/bytes.ts";
import { readUint32 } from "#core/base/little_endian.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { deleteRangeRequest, type RequestOp } from "#core/member/kv/requests.ts";
import { decodeLogCommand, encodeLogCommand } from "#core/member/wire/request_codec.ts";

/** Asked at every mention of a key. `value` is null for one without a value, such as a deletion. */
export type Keeps = (key: Uint8Array, value: Uint8Array | null) => boolean;

/** Stands in for the keys that are taken out. */
export const REMOVED_KEY: Uint8Array = utf8("(removed)");
/** Stands for the keys of a torn or damaged record or file, which may still hold parts of their values. */
export const UNREADABLE_KEY: Uint8Array = utf8("(unreadable)");

/** @returns the same object if nothing is taken out. */
export function filterRequest(request: RequestOp, keeps: Keeps): RequestOp {
  switch (request.kind) {
    case "put":
      return keeps(request.key, request.ignoreValue ? null : request.value)
        ? request
        : deleteRangeRequest({ key: REMOVED_KEY });
    case "range":
    case "deleteRange":
      // A range stays, because it also concerns other keys.
      return request.rangeEnd.length > 0 || keeps(request.key, null)
        ? request
        : { ...request, key: REMOVED_KEY };
    case "txn": {
      const compare = request.compare.filter(({ key, target }) =>
        keeps(key, target.kind === "value" ? target.value : null)
      );
      const success = request.success.map((op) => filterRequest(op, keeps));
      const failure = request.failure.map((op) => filterRequest(op, keeps));
      const isSame = compare.length === request.compare.length &&
        success.every((op, at) => op === request.success[at]) &&
        failure.every((op, at) => op === request.failure[at]);
      return isSame ? request : { ...request, compare, success, failure };
    }
  }
}

/** @param data of a normal entry. */
export function filterEntry(data: Uint8Array, keeps: Keeps): Uint8Array {
  if (data.length === 0) return data;
  const command = decodeLogCommand(data);
  if (command.kind !== "command") return data;
  const { id, request, auth } = command;
  if (request.kind !== "put" && request.kind !== "deleteRange" && request.kind !== "txn") return data;
  const filtered = filterRequest(request, keeps);
  return filtered === request ? data : encodeLogCommand(id, filtered as typeof request, auth).slice();
}

/** @param data as `StateMachine.encode` writes it. If it cannot be read, nothing of it is kept. */
export function filterSnapshot(data: Uint8Array, keeps: Keeps): Uint8Array {
  const storeStart = data.length < 4 ? 0 : 4 + readUint32(data, 0);
  const store = KvStore.decode(data.subarray(storeStart));
  if (!(store instanceof KvStore)) return EMPTY_BYTES;
  const records = [...store.records()].filter(({ isMark, isDeletion, kv }) =>
    isMark || keeps(kv.key, isDeletion ? null : kv.value)
  );
  if (records.length === store.recordCount) return data;
  const { revision, compactRevision } = store;
  const rest = KvStore.fromHistory({ records, leases: store.leases(), revision, compactRevision });
  return rest instanceof KvStore ? concatBytes([data.subarray(0, storeStart), rest.encode()]) : EMPTY_BYTES;
}
