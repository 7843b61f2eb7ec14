// English summaries of Raft messages.

import type { Flight, MessageSummary } from "#core/cluster/frame/frame.ts";

export type FlightStrings = Readonly<
  Record<Flight["kind"], (summary: MessageSummary, reject: boolean) => string>
>;

/** "append 17..18, term 3", "vote for term 4". */
export function flightText({ kind, summary, reject }: Flight, text: FlightStrings): string {
  return typeof summary === "string" ? summary : text[kind](summary, reject);
}

/** A label made of a message's numbers; none for a message from another program's log. */
export function labelFrom({ summary }: Flight, label: (summary: MessageSummary) => string): string {
  return typeof summary === "string" ? "" : label(summary);
}

export function entriesText({ index, entryCount }: MessageSummary): string {
  return entryCount === 1 ? `${index + 1}` : `${index + 1}..${index + entryCount}`;
}

export const flightsEn: FlightStrings = {
  append: (m) =>
    `append ${m.entryCount === 0 ? `nothing new, commit ${m.commit}` : entriesText(m)}, term ${m.term}`,
  appendReply: ({ index, term }, reject) => {
    if (index === 0) return `${reject ? "rejected" : "append reply"}, term ${term}`;
    return reject ? `rejected: mismatch at ${index}` : `matches up to ${index}`;
  },
  vote: ({ term }) => `vote request, term ${term}`,
  voteReply: ({ term }, reject) => reject ? `vote rejected, term ${term}` : `vote granted, term ${term}`,
  preVote: ({ term }) => `pre-vote request, term ${term}`,
  preVoteReply: ({ term }, reject) => reject ? `pre-vote rejected` : `pre-vote granted, term ${term}`,
  heartbeat: ({ commit, term }) => `heartbeat, commit ${commit}, term ${term}`,
  heartbeatReply: ({ term }) => `heartbeat reply, term ${term}`,
  snapshot: ({ index, term }) => `snapshot up to ${index}, term ${term}`,
  propose: ({ entryCount }) =>
    `${entryCount === 1 ? "a proposal" : `${entryCount} proposals`} for the leader`,
  readIndex: () => "ReadIndex request",
  readIndexReply: ({ index }) => `read index ${index}`,
  transferLeader: () => "leadership transfer request",
  timeoutNow: ({ term }) => `campaign now, term ${term}`,
};
