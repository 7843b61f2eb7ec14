// Takes keys out of the plain data of a run: its actions, its recording and its members' states. Requests, entries,
// snapshots and disks are recognised by their shape, so it does not matter which message or queue holds them.

import { concatBytes } from "#core/base/bytes.ts";
import type { RequestOp } from "#core/member/kv/requests.ts";
import { filterDisk } from "./filter_disk.ts";
import { filterEntry, filterRequest, filterSnapshot, type Keeps, REMOVED_KEY } from "./filter_writes.ts";

type Fields = Readonly<Record<string, unknown>>;

export function filterRun<T>(data: T, keeps: Keeps): T {
  return filterPart(data, keeps) as T;
}

function filterPart(part: unknown, keeps: Keeps): unknown {
  if (Array.isArray(part)) return part.map((one) => filterPart(one, keeps));
  if (part instanceof Map) {
    return isDisk(part)
      ? filterFiles(part, keeps)
      : new Map([...part].map(([name, one]) => [name, filterPart(one, keeps)]));
  }
  if (typeof part !== "object" || part === null || Object.getPrototypeOf(part) !== Object.prototype) {
    return part;
  }
  const fields = part as Fields, { kind, key, data, meta } = fields;
  if (isRequest(fields)) return filterRequest(part as RequestOp, keeps);
  if (data instanceof Uint8Array && kind === "normal") return { ...fields, data: filterEntry(data, keeps) };
  if (data instanceof Uint8Array && meta !== undefined) return { meta, data: filterSnapshot(data, keeps) };
  // A watch.
  if (key instanceof Uint8Array && !keeps(key, null)) return { ...fields, key: REMOVED_KEY };
  return Object.fromEntries(Object.entries(fields).map(([name, one]) => [name, filterPart(one, keeps)]));
}

function isRequest({ kind, key, compare }: Fields): boolean {
  if (kind === "txn") return Array.isArray(compare);
  return key instanceof Uint8Array && (kind === "put" || kind === "range" || kind === "deleteRange");
}

function isDisk(map: ReadonlyMap<unknown, unknown>): boolean {
  return [...map].some(([name, file]) => /^(wal|snap)\//.test(`${name}`) && typeof file === "object");
}

/** A recording has each file as its bytes, and a simulated disk as a list of chunks. */
function filterFiles(files: ReadonlyMap<string, Uint8Array | Uint8Array[]>, keeps: Keeps): unknown {
  const image = new Map(
    [...files].map(([name, file]) => [name, Array.isArray(file) ? concatBytes(file) : file]),
  );
  return new Map(
    [...filterDisk(image, keeps)].map((
      [name, bytes],
    ) => [name, Array.isArray(files.get(name)) ? [bytes] : bytes]),
  );
}
