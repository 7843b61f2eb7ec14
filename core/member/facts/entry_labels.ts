// Describes an entry in a few characters, for log cells and traces.

import { fromUtf8 } from "../../base/bytes.ts";
import type { ConfChange, Entry } from "../raft/types.ts";
import { confChangeCodec } from "../wire/conf_change_codec.ts";
import { decodeLogCommand, type LogRequest } from "../wire/request_codec.ts";
import { isLongTxnEntry } from "../wire/write_codec.ts";
import type { MemberInfo } from "../io.ts";
import { contextOfRead } from "../wire/logged_read.ts";
import { changeDetails, type EntryDetails, requestDetails } from "./entry_details.ts";

const LABEL_LENGTH_MAX = 24;

/** "x=7", "del x", "txn", "read", "no-op", "+infra4"; no longer than a log cell can show. */
export function entryLabel(entry: Entry, members: readonly MemberInfo[]): string {
  if (entry.kind !== "normal") return confChangeLabel(entry, members);
  if (entry.data.length === 0) return "no-op";
  if (isLongTxnEntry(entry.data)) return "txn";
  const command = decodeLogCommand(entry.data);
  if (command.kind === "malformed") {
    if (contextOfRead(entry.data) !== null) return "read";
    // etcd 3.4 sends a read of its v2 store through the log for each request of /health. It changes nothing.
    return command.why.includes("v2 QGET") ? "health" : "?";
  }
  return requestLabel(command.request);
}

function requestLabel(request: LogRequest): string {
  switch (request.kind) {
    case "put":
      return clip(`${shown(request.key)}=${request.ignoreValue ? "…" : shown(request.value)}`);
    case "deleteRange":
      return clip(`del ${shown(request.key)}${request.rangeEnd.length > 0 ? "…" : ""}`);
    case "compact":
      return `compact ${request.revision}`;
    case "publish":
      return clip(`hello ${request.name}`);
    default:
      return request.kind;
  }
}

export interface EntryCaption {
  /** A few characters: "x=7", "del x", "txn", "no-op", "+n4". */
  readonly label: string;
  /** Only for an entry that a member writes by itself. A client's key can have any label. */
  readonly internal?: InternalEntry;
  /** Set only if the label is incomplete. */
  readonly details?: EntryDetails;
}

export type InternalEntry =
  | { readonly kind: "noOp" | "clusterVersion" }
  | { readonly kind: "publish"; readonly name: string };

export function entryCaption(entry: Entry, members: readonly MemberInfo[]): EntryCaption {
  if (entry.kind !== "normal") {
    return withDetails(confChangeLabel(entry, members), decodedChange(entry, entry.kind).details);
  }
  if (entry.data.length === 0) return { label: entryLabel(entry, members), internal: { kind: "noOp" } };
  const command = isLongTxnEntry(entry.data) ? null : decodeLogCommand(entry.data);
  const isDecoded = command !== null && command.kind !== "malformed";
  return isDecoded ? requestCaption(command.request) : { label: entryLabel(entry, members) };
}

export function requestCaption(request: LogRequest): EntryCaption {
  const label = requestLabel(request);
  if (request.kind === "publish") return { label, internal: { kind: "publish", name: clip(request.name) } };
  if (request.kind === "clusterVersion") return { label, internal: { kind: "clusterVersion" } };
  return withDetails(label, requestDetails(request, label));
}

function withDetails(label: string, details: EntryDetails | null): EntryCaption {
  return details === null ? { label } : { label, details };
}

/** Whether a client changes keys with this entry. */
export function isClientWrite({ kind, data }: Entry): boolean {
  if (kind !== "normal" || data.length === 0) return false;
  if (isLongTxnEntry(data)) return true;
  const command = decodeLogCommand(data);
  return command.kind !== "malformed" &&
    ["put", "deleteRange", "txn", "compact"].includes(command.request.kind);
}

interface DecodedChange {
  readonly change: ConfChange;
  readonly details: EntryDetails | null;
}

/** Each view asks for the same entries again, so each is decoded once. */
const decodedChanges = new WeakMap<Entry, DecodedChange>();

function decodedChange(entry: Entry, kind: Exclude<Entry["kind"], "normal">): DecodedChange {
  const known = decodedChanges.get(entry);
  if (known) return known;
  const change = confChangeCodec.decode(kind, entry.data);
  const decoded = { change, details: changeDetails(change) };
  decodedChanges.set(entry, decoded);
  return decoded;
}

function confChangeLabel(entry: Entry, members: readonly MemberInfo[]): string {
  if (entry.kind === "normal") return "";
  const { change } = decodedChange(entry, entry.kind);
  // The two entries of joint consensus have the paper's names.
  if (change.changes.length !== 1) return change.changes.length === 0 ? "new" : "old+new";
  const { kind, member } = change.changes[0]!;
  const name = members.find((known) => known.id === member)?.name || member.slice(0, 4);
  const learner = entry.kind === "confChangeV2" ? "−" : "+L ";
  return clip({ remove: "−", update: "~", addLearner: learner, addVoter: "+" }[kind] + name);
}

function shown(bytes: Uint8Array): string {
  return fromUtf8(bytes.subarray(0, LABEL_LENGTH_MAX * 4));
}

function clip(text: string): string {
  const characters = [...text];
  return characters.length <= LABEL_LENGTH_MAX
    ? text
    : characters.slice(0, LABEL_LENGTH_MAX - 1).join("") + "…";
}
