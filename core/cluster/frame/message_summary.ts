// Extracts the fields of a Raft message that the page shows while it is in flight.

import type { MessageSummary } from "./frame.ts";
import type { Message } from "#core/member/raft/message.ts";

export function summarize(message: Message): MessageSummary {
  const { kind, reject, context, term, logTerm, entries, commit, snapshot } = message;
  // A student's reply has its own fields in the context. As in Figure 2, it does not say where the logs differ.
  const isStudentsRefusal = kind === "appendReply" && reject && context.length > 0;
  const index = isStudentsRefusal ? 0 : message.index;
  return { term, index: snapshot?.meta.index ?? index, logTerm, entryCount: entries.length, commit };
}
