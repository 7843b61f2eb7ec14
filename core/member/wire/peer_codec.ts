// Raft messages as bytes: `Message` <-> raftpb.Message, byte for byte as etcd writes it. Every message
// between members passes here, so the fields are read and written directly and not by reflection (a test
// compares the bytes with the generated schema's). Scalars are written even when zero, as in etcd, and
// missing ones are read as zero.
//
// Frames may come from an untrusted sender. Decoding never throws, allocates in proportion to the size of the
// frame, and refuses messages that no correct member sends.

import { SharedBuffer } from "../../base/shared_buffer.ts";
import { concatBytes, EMPTY_BYTES } from "../../base/bytes.ts";
import type { MemberId } from "../../base/ids.ts";
import type { Message, MessageKind } from "../raft/message.ts";
import type { ConfState, Entry, EntryKind, Snapshot } from "../raft/types.ts";
import { readConfChange } from "./conf_change_codec.ts";
import { decodeOrExplain, type Malformed, MalformedBytes } from "./malformed.ts";
import { ProtoReader, ProtoWriter } from "./proto_cursor.ts";

/** Largest message that is read as one piece. Snapshots between processes are streamed, and may be larger. */
export const MESSAGE_BYTES_MAX = 512 * 1024 * 1024;
/** Far more than one append holds. It limits the objects that a small hostile message can create. */
export const MESSAGE_ENTRY_COUNT_MAX = 65_536;
/** Members in each list of a configuration. */
export const CONF_STATE_MEMBER_COUNT_MAX = 1024;

/**
 * raftpb.MessageType. The missing numbers (MsgHup, MsgBeat, …) are etcd's local messages, which are never
 * sent.
 */
const KIND_NUMBERS: Readonly<Record<MessageKind, number>> = {
  propose: 2,
  append: 3,
  appendReply: 4,
  vote: 5,
  voteReply: 6,
  snapshot: 7,
  heartbeat: 8,
  heartbeatReply: 9,
  transferLeader: 13,
  timeoutNow: 14,
  readIndex: 15,
  readIndexReply: 16,
  preVote: 17,
  preVoteReply: 18,
};
const KINDS: readonly (MessageKind | undefined)[] = Array.from(
  { length: Math.max(...Object.values(KIND_NUMBERS)) + 1 },
  (_, number) => (Object.keys(KIND_NUMBERS) as MessageKind[]).find((kind) => KIND_NUMBERS[kind] === number),
);

/** raftpb.EntryType: an entry kind's number is its index here. */
const ENTRY_KINDS: readonly EntryKind[] = ["normal", "confChangeV1", "confChangeV2"];

const EMPTY_CONF_STATE: ConfState = {
  voters: [],
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
};
const EMPTY_SNAPSHOT: Snapshot = {
  meta: { index: 0, term: 0, confState: EMPTY_CONF_STATE },
  data: EMPTY_BYTES,
};

const writer = new ProtoWriter();
/** etcd writes this into every message without a snapshot. */
const NO_SNAPSHOT = encodeSnapshot(EMPTY_SNAPSHOT);

/** The bytes that etcd writes for this message. */
export function encodeMessage(message: Message): Uint8Array {
  const { snapshot } = message;
  writer.begin();
  writeBeforeSnapshot(message);
  if (snapshot === null) writer.bytes(9, NO_SNAPSHOT);
  else {
    const start = writer.open(9);
    writeSnapshot(snapshot);
    writer.close(start);
  }
  writeAfterSnapshot(message);
  return writer.finish();
}

/**
 * The same bytes before and after the snapshot's data, which may be larger than anything else.
 * @param dataBytes the size of the data.
 */
export function encodeAroundSnapshot(
  message: Message & { readonly snapshot: Snapshot },
  dataBytes: number,
): { readonly before: Uint8Array; readonly after: Uint8Array } {
  const metaField = encodeSnapshot({ meta: message.snapshot.meta, data: EMPTY_BYTES });
  const dataHead = dataBytes === 0 ? EMPTY_BYTES : bytesHead(1, dataBytes);
  writer.begin();
  writeBeforeSnapshot(message);
  const before = writer.finish();
  writer.begin();
  writeAfterSnapshot(message);
  const after = writer.finish();
  const snapshotHead = bytesHead(9, dataHead.length + dataBytes + metaField.length);
  return { before: concatBytes([before, snapshotHead, dataHead]), after: concatBytes([metaField, after]) };
}

/** Tag and length of a field with bytes. */
function bytesHead(field: number, length: number): Uint8Array {
  const head = [field << 3 | 2];
  let rest = length;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) head.push(rest % 0x80 | 0x80);
  return Uint8Array.from([...head, rest]);
}

function writeBeforeSnapshot(message: Message): void {
  writer.number(1, KIND_NUMBERS[message.kind]);
  writer.id(2, message.to);
  writer.id(3, message.from);
  writer.number(4, message.term);
  writer.number(5, message.logTerm);
  writer.number(6, message.index);
  for (const entry of message.entries) writeEntry(entry);
  writer.number(8, message.commit);
}

function writeAfterSnapshot(message: Message): void {
  writer.bool(10, message.reject);
  writer.number(11, message.rejectHint);
  if (message.context.length > 0) writer.bytes(12, message.context);
}

/**
 * The message in `bytes`, which shares no memory with them. Refused are unknown and local message types,
 * members with id zero, numbers beyond the safe integers, invalid conf changes, and anything above the
 * limits.
 */
export function decodeMessage(bytes: Uint8Array): Message | Malformed {
  return decodeOrExplain(() => {
    if (bytes.length > MESSAGE_BYTES_MAX) throw new MalformedBytes(`message of ${bytes.length} bytes`);
    return readMessage(bytes, readSnapshot);
  });
}

/**
 * A message with a snapshot of any size. The snapshot's data is a view of `bytes`, which must not change any
 * more.
 */
export function decodeSnapshotMessage(bytes: Uint8Array): Message | Malformed {
  return decodeOrExplain(() => readMessage(bytes, readSnapshotInPlace));
}

/** raftpb.Snapshot as bytes. */
export function encodeSnapshot(snapshot: Snapshot): Uint8Array {
  writer.begin();
  writeSnapshot(snapshot);
  return writer.finish();
}

/**
 * The snapshot in `bytes`, which shares no memory with them. A snapshot at index 0 is malformed, because it
 * is empty.
 */
export function decodeSnapshot(bytes: Uint8Array): Snapshot | Malformed {
  return decodeOrExplain(() => {
    const snapshot = readSnapshot(new ProtoReader(bytes));
    if (snapshot === null) throw new MalformedBytes("snapshot at index 0");
    return snapshot;
  });
}

/** A buffer for each entry would cost more than decoding it. */
const ENTRIES = new SharedBuffer();

function writeEntry(entry: Entry): void {
  const start = writer.open(7);
  writer.number(1, ENTRY_KINDS.indexOf(entry.kind));
  writer.number(2, entry.term);
  writer.number(3, entry.index);
  if (entry.data.length > 0) writer.bytes(4, entry.data);
  writer.close(start);
}

function writeSnapshot({ data, meta }: Snapshot): void {
  if (data.length > 0) writer.bytes(1, data);
  const metaStart = writer.open(2);
  const confStart = writer.open(1);
  writeConfState(meta.confState);
  writer.close(confStart);
  writer.number(2, meta.index);
  writer.number(3, meta.term);
  writer.close(metaStart);
}

function writeConfState(state: ConfState): void {
  const lists = [state.voters, state.learners, state.votersOutgoing, state.learnersNext];
  lists.forEach((list, at) => {
    for (const id of list) writer.id(at + 1, id);
  });
  writer.bool(5, state.autoLeave);
}

function readMessage(bytes: Uint8Array, snapshotReader: (reader: ProtoReader) => Snapshot | null): Message {
  const reader = new ProtoReader(bytes);
  let kindNumber = 0, from: MemberId | null = null, to: MemberId | null = null;
  let term = 0, logTerm = 0, index = 0, commit = 0, rejectHint = 0, reject = false;
  let snapshot: Snapshot | null = null, context: Uint8Array = EMPTY_BYTES;
  const entries: Entry[] = [];
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) kindNumber = reader.number("type");
    else if (field === 2) to = readId(reader, "to");
    else if (field === 3) from = readId(reader, "from");
    else if (field === 4) term = reader.number("term");
    else if (field === 5) logTerm = reader.number("logTerm");
    else if (field === 6) index = reader.number("index");
    else if (field === 7) {
      if (entries.length === MESSAGE_ENTRY_COUNT_MAX) throw new MalformedBytes("too many entries");
      entries.push(reader.nested(readEntry));
    } else if (field === 8) commit = reader.number("commit");
    else if (field === 9) snapshot = reader.skipIfSame(NO_SNAPSHOT) ? null : reader.nested(snapshotReader);
    else if (field === 10) reject = reader.bool();
    else if (field === 11) rejectHint = reader.number("rejectHint");
    else if (field === 12) context = reader.bytes();
    else reader.skip(); // a field of a later release
  }
  const kind = KINDS[kindNumber];
  if (kind === undefined) throw new MalformedBytes(`message type ${kindNumber} does not travel`);
  if (from === null || to === null) throw new MalformedBytes("message without sender or receiver");
  if (kind === "snapshot" && snapshot === null) {
    throw new MalformedBytes("snapshot message without a snapshot");
  }
  return { kind, from, to, term, logTerm, index, entries, commit, reject, rejectHint, snapshot, context };
}

function readEntry(reader: ProtoReader): Entry {
  let kindNumber = 0, term = 0, index = 0, data: Uint8Array = EMPTY_BYTES;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) kindNumber = reader.number("entry type");
    else if (field === 2) term = reader.number("entry term");
    else if (field === 3) index = reader.number("entry index");
    else if (field === 4) data = ENTRIES.copy(reader.view());
    else reader.skip(); // a field of a later release
  }
  const kind = ENTRY_KINDS[kindNumber];
  if (kind === undefined) throw new MalformedBytes(`entry type ${kindNumber}`);
  // Raft decodes a conf change when it is applied, where an invalid one could only stop the member. It is
  // refused here instead, and only the message is lost.
  if (kind !== "normal") readConfChange(kind, data);
  return { index, term, kind, data };
}

/** Null for an empty snapshot, which has index 0. */
function readSnapshot(reader: ProtoReader): Snapshot | null {
  return snapshotIn(reader, () => reader.bytes());
}

function readSnapshotInPlace(reader: ProtoReader): Snapshot | null {
  return snapshotIn(reader, () => reader.view());
}

function snapshotIn(reader: ProtoReader, readData: () => Uint8Array): Snapshot | null {
  let meta = EMPTY_SNAPSHOT.meta, data: Uint8Array = EMPTY_BYTES;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) data = readData();
    else if (field === 2) meta = reader.nested(readSnapshotMeta);
    else reader.skip(); // a field of a later release
  }
  return meta.index === 0 ? null : { meta, data };
}

function readSnapshotMeta(reader: ProtoReader): Snapshot["meta"] {
  let confState = EMPTY_CONF_STATE, index = 0, term = 0;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) confState = reader.nested(readConfState);
    else if (field === 2) index = reader.number("snapshot index");
    else if (field === 3) term = reader.number("snapshot term");
    else reader.skip(); // a field of a later release
  }
  return { index, term, confState };
}

function readConfState(reader: ProtoReader): ConfState {
  const voters: MemberId[] = [], learners: MemberId[] = [];
  const votersOutgoing: MemberId[] = [], learnersNext: MemberId[] = [];
  const lists = [voters, learners, votersOutgoing, learnersNext];
  let autoLeave = false;
  while (reader.next()) {
    const list = lists[reader.field - 1];
    if (list !== undefined) {
      if (list.length === CONF_STATE_MEMBER_COUNT_MAX) throw new MalformedBytes("too many members");
      list.push(readId(reader, "member of a configuration"));
    } else if (reader.field === 5) autoLeave = reader.bool();
    else reader.skip(); // a field of a later release
  }
  // Senders sort these lists, but Raft depends on the order, so it is not left to them.
  for (const list of lists) list.sort();
  return { voters, learners, votersOutgoing, learnersNext, autoLeave };
}

function readId(reader: ProtoReader, what: string): MemberId {
  const id = reader.id();
  if (id === "0000000000000000") throw new MalformedBytes(`${what} is member 0`);
  return id as MemberId;
}
