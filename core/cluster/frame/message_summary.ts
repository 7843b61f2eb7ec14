// Extracts the fields of a Raft message that the page shows while it is in flight.

import type { ClusterPlan } from "../plan.ts";
import { isAlgorithm } from "../student_code.ts";
import type { Flight, MessageSummary } from "./frame.ts";
import type { Message } from "#core/member/raft/message.ts";

export function summarize(message: Message): MessageSummary {
  const { kind, reject, context, term, logTerm, entries, commit, snapshot } = message;
  // A student's reply has its own fields in the context. As in Figure 2, it does not say where the logs differ.
  const isStudentsRefusal = kind === "appendReply" && reject && context.length > 0;
  const index = isStudentsRefusal ? 0 : message.index;
  return { term, index: snapshot?.meta.index ?? index, logTerm, entryCount: entries.length, commit };
}

/**
 * As in etcd, the answer to an old leader has only a term, and `reject` is not set. The acknowledgement of an empty
 * log looks the same, but only the paper's rules and students' algorithms let a leader's log be empty.
 */
export function answersOldLeader(
  { kind, reject, summary }: Flight,
  { rules, learner }: ClusterPlan,
): boolean {
  const hasOnlyTerm = kind === "appendReply" && !reject && typeof summary !== "string" && summary.index === 0;
  return hasOnlyTerm && rules !== "paper" && !isAlgorithm(learner);
}
