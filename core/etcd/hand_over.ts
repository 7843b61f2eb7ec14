// Recognises a transfer of leadership by the messages that a member receives. (Thesis §3.10)

import { fromUtf8 } from "../base/bytes.ts";
import type { MemberId, Term } from "../base/ids.ts";
import type { Message } from "../member/raft/message.ts";

export interface HandOver {
  readonly from: MemberId;
  readonly to: MemberId;
  /** The term in which the successor campaigns. */
  readonly term: Term;
}

/**
 * Two messages show a transfer: the leader sends "timeoutNow" to its successor, and the successor's vote requests
 * carry the context "CampaignTransfer".
 * @param leader the leader that the receiver knows before it handles the message.
 */
export function handOverIn(message: Message, leader: MemberId | null): HandOver | null {
  const { kind, from, to, term } = message;
  if (kind === "timeoutNow") return { from, to, term: term + 1 };
  if (kind !== "vote" || leader === null) return null;
  return fromUtf8(message.context) === "CampaignTransfer" ? { from: leader, to: from, term } : null;
}
