// A message's fields under the names that Figures 2 and 13 of the Raft paper give them.

import type { Flight } from "#core/cluster/frame/frame.ts";
import { answersOldLeader } from "#core/cluster/frame/message_summary.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { entriesText } from "#web/watch/text/flights_en.ts";

export function paperFields(flight: Flight, plan: ClusterPlan): readonly (readonly [string, string])[] {
  const { kind, reject, summary } = flight;
  if (typeof summary === "string") return [];
  const { term, index, logTerm, entryCount, commit: leaderCommit } = summary;
  const vote = { term, lastLogIndex: index, lastLogTerm: logTerm },
    voteReply = { term, voteGranted: !reject };
  const entries = `[${entryCount === 0 ? "" : entriesText(summary)}]`;
  const byKind: Partial<Record<Flight["kind"], object>> = {
    vote,
    preVote: vote,
    voteReply,
    preVoteReply: voteReply,
    append: { term, prevLogIndex: index, prevLogTerm: logTerm, entries, leaderCommit },
    appendReply: { term, success: !reject && !answersOldLeader(flight, plan) },
    heartbeat: { term, leaderCommit },
    heartbeatReply: { term },
    snapshot: { term, lastIncludedIndex: index },
  };
  return Object.entries(byKind[kind] ?? {}).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, `${value}`] as const]
  );
}
