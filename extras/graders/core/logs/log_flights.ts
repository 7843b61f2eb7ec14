// Pairs a log's send and receive lines into messages for the space-time diagram. A message with only one of
// the two lines is drawn with zero latency.

import type { MemberId } from "#core/base/ids.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import type { MessageKind } from "#core/member/raft/message.ts";
import type { Note, NotedMessage } from "./note.ts";

/** The longest plausible latency. The course's unreliable network delays messages by a few seconds. */
const LATENCY_MS_MAX = 8_000;

/** Kinds that match each other, since a receiver may log a heartbeat as an append. */
const ALIKE: Partial<Record<MessageKind, MessageKind>> = {
  heartbeat: "append",
  heartbeatReply: "appendReply",
};

export interface LinkedMessage {
  /** Null where the log does not tell what it is. */
  readonly kind: MessageKind | null;
  readonly from: string;
  readonly to: string;
  /** The lines of its two ends; null where the log has none. */
  readonly sent: Note | null;
  received: Note | null;
}

/** @param notes sorted by time. */
export function linkMessages(notes: readonly Note[]): readonly LinkedMessage[] {
  const open = new Map<string, LinkedMessage[]>();
  /** The newest request between two servers, which an answer belongs to. */
  const requests = new Map<string, MessageKind | null>();
  const all: LinkedMessage[] = [];
  for (const note of notes) {
    for (const { way, peer, kind, id } of inOrder(note.messages ?? [])) {
      const [from, to] = way === "sent" ? [note.server, peer] : [peer, note.server];
      const key = id ?? `${from} ${to} ${kind === null ? null : ALIKE[kind] ?? kind}`;
      const before = open.get(key);
      const match = way === "sent" ? undefined : takeLatest(before ?? [], note);
      if (match !== undefined) {
        match.received = note;
        continue;
      }
      const isHeartbeatReply = kind === "appendReply" && requests.get(`${to} ${from}`) === "heartbeat";
      const ends = way === "sent" ? { sent: note, received: null } : { sent: null, received: note };
      const linked: LinkedMessage = { kind: isHeartbeatReply ? "heartbeatReply" : kind, from, to, ...ends };
      all.push(linked);
      if (way === "received") continue;
      requests.set(`${from} ${to}`, kind);
      if (before === undefined) open.set(key, [linked]);
      else before.push(linked);
    }
  }
  return all;
}

/** What a line received comes before what it sent. */
function inOrder(messages: readonly NotedMessage[]): readonly NotedMessage[] {
  return messages.length < 2 ? messages : messages.toSorted((a, b) => a.way.localeCompare(b.way));
}

/** Takes the latest pending message and discards older ones, which may have been lost. */
function takeLatest(sent: LinkedMessage[], { atMs }: Note): LinkedMessage | undefined {
  const [latest] = sent.splice(0).slice(-1);
  return latest !== undefined && atMs - latest.sent!.atMs <= LATENCY_MS_MAX ? latest : undefined;
}

export function flightsOf(
  messages: readonly LinkedMessage[],
  ids: ReadonlyMap<string, MemberId>,
): readonly Flight[] {
  return messages.flatMap(({ kind, from, to, sent, received }, at): Flight[] => {
    const [sender, receiver] = [ids.get(from), ids.get(to)];
    if (sender === undefined || receiver === undefined || sender === receiver) return [];
    const { atMs, text } = (sent ?? received)!;
    return [{
      messageId: String(at + 1),
      // Most messages are appends; the text says what it is.
      kind: kind ?? "append",
      from: sender,
      to: receiver,
      sentAtMs: atMs,
      deliverAtMs: received?.atMs ?? atMs,
      dropped: false,
      reject: false,
      summary: text,
    }];
  }).sort((a, b) => a.sentAtMs - b.sentAtMs);
}
