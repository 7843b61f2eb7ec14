// What a vote or an acknowledgement claims to be on disk. The checkers compare it with the disk after a crash.

import type { MemberId } from "../../base/ids.ts";
import type { Message } from "../raft/message.ts";
import type { Raft } from "../raft/raft.ts";
import type { TraceEvent } from "../trace.ts";

/** Null for a message that claims nothing. */
export function promiseIn(message: Message, raft: Raft, self: MemberId): TraceEvent | null {
  const { kind, term, reject, index } = message;
  if (kind === "vote") return { kind: "promised", term, vote: self, acknowledged: null };
  if (kind === "voteReply") {
    return { kind: "promised", term, vote: reject ? null : message.to, acknowledged: null };
  }
  // An acknowledgement of an older term does not count: its entries may have been replaced since.
  if (kind !== "appendReply" || term !== raft.term) return null;
  const entryTerm = reject ? null : raft.termAt(index);
  return {
    kind: "promised",
    term,
    vote: null,
    acknowledged: entryTerm === null ? null : { index, term: entryTerm },
  };
}
