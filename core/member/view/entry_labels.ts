// Describes an entry in a few characters, for log cells and traces.

import { fromUtf8 } from "../../base/bytes.ts";
import type { ConfChange, Entry } from "../raft/types.ts";
import { confChangeCodec } from "../wire/conf_change_codec.ts";
import { decodeLogCommand } from "../wire/request_codec.ts";
import { isLongTxnEntry } from "../wire/write_codec.ts";
import type { MemberInfo } from "../io.ts";
import { contextOfRead } from "../replication/logged_read.ts";
import type { InternalEntry, LogCell } from "./view.ts";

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
  const { request } = command;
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

export type EntryCaption = Pick<LogCell, "label" | "internal">;

export function entryCaption(entry: Entry, members: readonly MemberInfo[]): EntryCaption {
  const label = entryLabel(entry, members), internal = internalOf(entry);
  return internal === null ? { label } : { label, internal };
}

function internalOf({ kind, data }: Entry): InternalEntry | null {
  if (kind !== "normal" || isLongTxnEntry(data)) return null;
  if (data.length === 0) return { kind: "noOp" };
  const command = decodeLogCommand(data);
  if (command.kind === "malformed") return null;
  const { request } = command;
  if (request.kind === "publish") return { kind: "publish", name: clip(request.name) };
  return request.kind === "clusterVersion" ? { kind: "clusterVersion" } : null;
}

/** Whether a client changes keys with this entry. */
export function isClientWrite({ kind, data }: Entry): boolean {
  if (kind !== "normal" || data.length === 0) return false;
  if (isLongTxnEntry(data)) return true;
  const command = decodeLogCommand(data);
  return command.kind !== "malformed" &&
    ["put", "deleteRange", "txn", "compact"].includes(command.request.kind);
}

/** Each view asks for the same entries again, so each is decoded once. */
const confChanges = new WeakMap<Entry, ConfChange>();

function confChangeLabel(entry: Entry, members: readonly MemberInfo[]): string {
  if (entry.kind === "normal") return "";
  let change = confChanges.get(entry);
  if (change === undefined) confChanges.set(entry, change = confChangeCodec.decode(entry.kind, entry.data));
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
