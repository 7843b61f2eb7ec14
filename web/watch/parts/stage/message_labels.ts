// The labels of messages on the stage. Identical messages from one sender share a label, and heartbeats have none.
// Nor has a client's write, which travels with its command.

import { refusalIn } from "#core/cluster/frame/cast_votes.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import { answersOldLeader } from "#core/cluster/frame/message_summary.ts";
import type { Strings } from "#web/text/en.ts";
import { entriesText } from "#web/watch/text/flights_en.ts";
import { reasonText } from "#web/watch/drawings/words/member_facts.ts";
import type { MessageFacts, Wordings } from "#web/watch/drawings/words/word.ts";
import { writesIn } from "#web/watch/model/write_progress.ts";

/** Only a sender's newest labels are shown. */
const SENDER_LABEL_COUNT_MAX = 2;

interface Labelled {
  readonly flights: readonly Flight[];
  readonly text: Strings;
}

export function messageFacts(frame: ClusterFrame, shown: Labelled): MessageFacts[] {
  const byLabel = new Map<string, MessageFacts>();
  for (const flight of shown.flights.toSorted((a, b) => a.sentAtMs - b.sentAtMs)) {
    const sender = frame.members.findIndex(({ id }) => id === flight.from);
    const wordings = sender < 0 ? [] : labelOf(flight, frame, shown);
    if (wordings.length > 0) byLabel.set(`${sender} ${wordings[0]}`, { sender, kind: flight.kind, wordings });
  }
  const all = [...byLabel.values()];
  return all.filter((label) =>
    all.filter(({ sender }) => sender === label.sender).slice(-SENDER_LABEL_COUNT_MAX).includes(label)
  );
}

function labelOf(flight: Flight, frame: ClusterFrame, { text: { stage } }: Labelled): Wordings {
  const { kind, reject, summary } = flight;
  if (typeof summary === "string") return [];
  const text = stage.labels;
  const no = (reason: string | null) =>
    reason === null ? [text.no] : [stage.because(text.no, reason), text.no];
  switch (kind) {
    case "vote":
    case "preVote":
    case "snapshot":
    case "readIndex":
    case "timeoutNow":
      return [text[kind]];
    case "voteReply":
    case "preVoteReply":
      return reject ? no(reasonText(refusalIn(frame, flight), stage)) : [text.yes];
    case "append":
      if (summary.entryCount === 0 || writesIn(flight, frame.members).length > 0) return [];
      return [text.entries(entriesText(summary), summary.entryCount)];
    case "appendReply":
      if (answersOldLeader(flight, frame.plan)) return no(stage.refusals.newerTerm);
      if (reject) return no(summary.index === 0 ? null : stage.refusals.mismatch);
      return summary.index === 0 ? [] : [text.has(summary.index)];
    default:
      return [];
  }
}
