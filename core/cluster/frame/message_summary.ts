// Extracts the fields of a Raft message that the page shows while it is in flight.

import type { MessageSummary } from "./frame.ts";
import type { Message } from "#core/member/raft/message.ts";

export function summarize({ term, index, logTerm, entries, commit, snapshot }: Message): MessageSummary {
  return { term, index: snapshot?.meta.index ?? index, logTerm, entryCount: entries.length, commit };
}
