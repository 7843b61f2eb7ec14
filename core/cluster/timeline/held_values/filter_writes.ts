// Passes every key and value of requests, log entries and snapshots through a filter, which may note or replace it.

import { concatBytes, EMPTY_BYTES, fromUtf8 } from "#core/base/bytes.ts";
import { readUint32 } from "#core/base/little_endian.ts";
import { keyText } from "#core/base/printed_key.ts";
import type { AuthStoreState } from "#core/member/auth/auth_store.ts";
import { type AuthRequest, isAuthRequest } from "#core/member/auth/requests.ts";
import { keyTextOf } from "#core/member/kv/key_text.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { KvRecord } from "#core/member/kv/record.ts";
import { keyValueSize, writeKeyValue } from "#core/member/kv/record_codec.ts";
import { type Compare, type RequestOp, txnRequest } from "#core/member/kv/requests.ts";
import { decodeLogCommand, encodeLogCommand } from "#core/member/wire/request_codec.ts";

/** As in a request: `rangeEnd` is empty for a single key. */
export interface KeyRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

/** Each method returns its argument itself to keep it. */
export interface Filter {
  key(key: Uint8Array): Uint8Array;
  value(key: Uint8Array, value: Uint8Array): Uint8Array;
  /** The range, and a second one if some of its keys have been replaced by keys outside it. */
  range(range: KeyRange): readonly [KeyRange, KeyRange?];
  /** The first key of a range whose end is not known. */
  rangeStart(key: Uint8Array): Uint8Array;
  /** A user or a role, which stays. The page cannot make one, but a file from elsewhere can have them. */
  account?(name: string, detail: string | null): void;
  /** A torn or damaged record or file, which may hold parts of values. It is never kept. */
  unreadable?(): void;
}

/** @returns the same object if nothing is replaced. */
export function filterRequest(request: RequestOp, filter: Filter): RequestOp {
  switch (request.kind) {
    case "put":
      return changed(request, {
        key: filter.key(request.key),
        value: request.ignoreValue && request.value.length === 0
          ? request.value
          : filter.value(request.key, request.value),
      });
    case "range":
      return filterKeys(request, filter);
    case "deleteRange": {
      if (request.rangeEnd.length === 0) return filterKeys(request, filter);
      const [{ key, rangeEnd }, second] = filter.range(request);
      const first = changed(request, { key, rangeEnd });
      return second ? txnRequest({ success: [first, { ...request, ...second }] }) : first;
    }
    case "txn":
      return changed(request, {
        compare: filterEach(request.compare, (one) => filterCompare(one, filter)),
        success: filterEach(request.success, (one) => filterRequest(one, filter)),
        failure: filterEach(request.failure, (one) => filterRequest(one, filter)),
      });
  }
}

/** For whatever reads a key or a range, such as a watch. */
export function filterKeys<T extends KeyRange>(reader: T, filter: Filter): T {
  const { key, rangeEnd } = reader.rangeEnd.length === 0
    ? { key: filter.key(reader.key), rangeEnd: reader.rangeEnd }
    : filter.range(reader)[0];
  return changed(reader, { key, rangeEnd } as Partial<T>);
}

function filterCompare(compare: Compare, filter: Filter): Compare {
  const { key, target } = compare, filtered = filterKeys(compare, filter);
  if (target.kind !== "value") return filtered;
  return changed(filtered, { target: changed(target, { value: filter.value(key, target.value) }) });
}

export function noteAccount(request: AuthRequest, filter: Filter): void {
  if (!("name" in request)) return;
  const keys = "permission" in request ? request.permission : "key" in request ? request : null;
  const hash = "passwordHash" in request ? request.passwordHash : null;
  const role = "role" in request ? request.role : null;
  filter.account?.(request.name, hash ?? role ?? (keys && `${keyText(keys.key)} ${keyText(keys.rangeEnd)}`));
}

/** @param data of a normal entry. */
export function filterEntry(data: Uint8Array, filter: Filter): Uint8Array {
  if (data.length === 0) return data;
  const command = decodeLogCommand(data);
  if (command.kind !== "command") return data;
  const { id, request, auth } = command;
  if (isAuthRequest(request)) noteAccount(request, filter);
  if (request.kind !== "put" && request.kind !== "deleteRange" && request.kind !== "txn") return data;
  const filtered = filterRequest(request, filter);
  return filtered === request ? data : encodeLogCommand(id, filtered as typeof request, auth).slice();
}

/** @param data as `StateMachine.encode` writes it. If it cannot be read, nothing of it is kept. */
export function filterSnapshot(data: Uint8Array, filter: Filter): Uint8Array {
  if (data.length === 0) return data;
  const storeStart = data.length < 4 ? 0 : 4 + readUint32(data, 0);
  const store = KvStore.decode(data.subarray(storeStart));
  if (!(store instanceof KvStore)) {
    filter.unreadable?.();
    return EMPTY_BYTES;
  }
  const { auth }: { auth?: AuthStoreState } = JSON.parse(fromUtf8(data.subarray(4, storeStart)));
  for (const { name, ...rest } of [...auth?.users ?? [], ...auth?.roles ?? []]) {
    filter.account?.(name, JSON.stringify(rest));
  }

  const original = [...store.records()];
  const records = filterEach(original, (record) => filterRecord(record, filter));
  if (records === original) return data;
  const { revision, compactRevision } = store;
  const rest = KvStore.fromHistory({ records, leases: store.leases(), revision, compactRevision });
  return rest instanceof KvStore ? concatBytes([data.subarray(0, storeStart), rest.encode()]) : EMPTY_BYTES;
}

export function filterRecord(record: KvRecord, filter: Filter): KvRecord {
  if (record.isMark) return record;
  const { kv, isDeletion, modRevision: main, sub } = record;
  const key = filter.key(kv.key), value = isDeletion ? kv.value : filter.value(kv.key, kv.value);
  if (key === kv.key && value === kv.value) return record;
  const version = { ...kv, key: keyTextOf(key), value, isDeletion };
  const bytes = new Uint8Array(keyValueSize(version));
  writeKeyValue(bytes, 0, version);
  return KvRecord.read({ main, sub, isDeletion }, bytes)!;
}

/** @returns the same object if it has these fields already. */
function changed<T extends object>(object: T, fields: Partial<T>): T {
  const isSame = Object.entries(fields).every(([name, value]) => object[name as keyof T] === value);
  return isSame ? object : { ...object, ...fields };
}

/** @returns the same list if no item has changed. */
function filterEach<T>(items: readonly T[], filterOne: (item: T) => T): readonly T[] {
  const filtered = items.map(filterOne);
  return filtered.every((item, at) => item === items[at]) ? items : filtered;
}
