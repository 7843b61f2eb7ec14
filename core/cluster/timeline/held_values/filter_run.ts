// Passes the plain data of a run through a filter: its actions, its recording and its members' states. Requests,
// entries, snapshots and disks are recognised by their shape, so it does not matter which message or queue holds them.

import { concatBytes, utf8 } from "#core/base/bytes.ts";
import { bytesOfKeyText, keyText, valueText } from "#core/base/printed_key.ts";
import { type AuthRequest, isAuthRequest } from "#core/member/auth/requests.ts";
import { shortText } from "#core/member/clients/request_facts.ts";
import type { RequestOp } from "#core/member/kv/requests.ts";
import { decodeMessage, encodeMessage } from "#core/member/wire/peer_codec.ts";
import type { RecordingEntry } from "../../recording/format.ts";
import { filterDisk } from "./filter_disk.ts";
import {
  type Filter,
  filterEntry,
  filterKeys,
  filterRequest,
  filterSnapshot,
  type KeyRange,
  noteAccount,
} from "./filter_writes.ts";
import { noteMemory } from "./note_memory.ts";

type RequestWords = Extract<RecordingEntry, readonly ["request", ...unknown[]]>;
type Fields = Readonly<Record<string, unknown>>;

export function filterRun<T>(data: T, filter: Filter): T {
  return filterPart(data, filter) as T;
}

function filterPart(part: unknown, filter: Filter): unknown {
  if (isRequestWords(part)) return filterWords(part, filter);
  if (Array.isArray(part)) return part.map((one) => filterPart(one, filter));
  if (part instanceof Map) {
    return isDisk(part)
      ? filterFiles(part, filter)
      : new Map([...part].map(([name, one]) => [name, filterPart(one, filter)]));
  }
  if (typeof part !== "object" || part === null || Object.getPrototypeOf(part) !== Object.prototype) {
    return part;
  }
  const fields = part as Fields, { kind, key, rangeEnd, data, meta, frame } = fields;
  if (isRequest(fields)) return filterRequest(part as RequestOp, filter);
  if (data instanceof Uint8Array && kind === "normal") return { ...fields, data: filterEntry(data, filter) };
  if (data instanceof Uint8Array && meta !== undefined) return { meta, data: filterSnapshot(data, filter) };
  if (frame instanceof Uint8Array) return { ...fields, frame: filterFrame(frame, filter) };
  if (typeof kind === "string" && isAuthRequest({ kind })) {
    noteAccount(part as AuthRequest, filter);
    return part;
  }
  if (noteMemory(fields, filter)) return part;
  // A watch.
  if (key instanceof Uint8Array && rangeEnd instanceof Uint8Array) {
    return filterKeys(part as KeyRange, filter);
  }
  return Object.fromEntries(Object.entries(fields).map(([name, one]) => [name, filterPart(one, filter)]));
}

function isRequestWords(part: unknown): part is RequestWords {
  return Array.isArray(part) && part[0] === "request" && Array.isArray(part[2]);
}

/** A recording also has each request in the words of its chapter, even one that reached no member. */
function filterWords(entry: RequestWords, filter: Filter): RequestWords {
  const [, afterMs, [verb, keyWord, valueWord], sent] = entry;
  if (keyWord === undefined || (verb !== "put" && verb !== "del" && verb !== "get")) return entry;
  const original = bytesOfKeyText(keyWord), summary = sent?.summary;
  const isRange = summary === undefined || ("key" in summary && summary.key !== shortText(original, keyText));
  const key = isRange && verb !== "put" ? filter.rangeStart(original) : filter.key(original);
  const keepsValue = valueWord === "" && summary?.kind === "put" && summary.value !== "";
  const value = valueWord === undefined || keepsValue ? null : filter.value(original, utf8(valueWord));

  const words = [verb, keyText(key), ...(valueWord === undefined ? [] : [value ? valueText(value) : ""])];
  if (words[1] === keyWord && words[2] === valueWord) return entry;
  const shown = {
    key: shortText(key, keyText) + (isRange ? "*" : ""),
    ...(value && { value: shortText(value) }),
  };
  return ["request", afterMs, words, sent && { ...sent, summary: { ...sent.summary, ...shown } }];
}

/** A message in flight. */
function filterFrame(frame: Uint8Array, filter: Filter): Uint8Array {
  const message = decodeMessage(frame);
  return message.kind === "malformed" ? frame : encodeMessage(filterRun(message, filter));
}

function isRequest({ kind, key, compare }: Fields): boolean {
  if (kind === "txn") return Array.isArray(compare);
  return key instanceof Uint8Array && (kind === "put" || kind === "range" || kind === "deleteRange");
}

function isDisk(map: ReadonlyMap<unknown, unknown>): boolean {
  return [...map].some(([name, file]) => /^(wal|snap)\//.test(`${name}`) && typeof file === "object");
}

/** A recording has each file as its bytes, and a simulated disk as a list of chunks. */
function filterFiles(files: ReadonlyMap<string, Uint8Array | Uint8Array[]>, filter: Filter): unknown {
  const image = new Map(
    [...files].map(([name, file]) => [name, Array.isArray(file) ? concatBytes(file) : file]),
  );
  return new Map(
    [...filterDisk(image, filter)].map((
      [name, bytes],
    ) => [name, Array.isArray(files.get(name)) ? [bytes] : bytes]),
  );
}
