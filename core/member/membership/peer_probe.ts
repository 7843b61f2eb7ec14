// How a follower learns whether another follower has reached its term. Raft has no message for that, since followers
// send each other nothing. So the probe is a pre-vote for a term that is long over: it changes nothing at its
// receiver, and etcd answers it with its own term in every role.

import { EMPTY_BYTES, equalBytes, utf8 } from "../../base/bytes.ts";
import type { MemberId, Term } from "../../base/ids.ts";
import { isReply, type Message, message, type MessageKind } from "../raft/message.ts";

const PROBE = utf8("Probe");

export function probe(ends: { readonly from: MemberId; readonly to: MemberId }): Message {
  return message({ kind: "preVote", ...ends, term: 1, context: PROBE });
}

/** Flotilla answers before Raft sees the probe, so that it is not reported as part of an election. */
export function probeReply({ from, to }: Message, term: Term): Message {
  return message({ kind: "preVoteReply", from: to, to: from, term, reject: true, context: PROBE });
}

/** True for a probe, and for Flotilla's reply to one. */
export function isProbe({ kind, context = EMPTY_BYTES }: Pick<Message, "kind"> & Partial<Message>): boolean {
  return (kind === "preVote" || kind === "preVoteReply") && equalBytes(context, PROBE);
}

/** A view draws a probe as what it is for, and not as a vote. */
export function shownAs(sent: Message): Pick<Message, "kind" | "reject"> {
  if (!isProbe(sent)) return { kind: sent.kind, reject: sent.reject };
  return { kind: isReply(sent.kind) ? "heartbeatReply" : "heartbeat", reject: false };
}

/** A member that is cut off asks for votes in terms that it knows nothing of, and a pre-vote is granted for one. */
const CAMPAIGN_KINDS: ReadonlySet<MessageKind> = new Set(["vote", "preVote"]);

/** Whether the message shows that its sender has taken part in the message's term. */
export function provesTerm({ kind, term, reject }: Message): boolean {
  return term > 0 && !CAMPAIGN_KINDS.has(kind) && (kind !== "preVoteReply" || reject);
}
