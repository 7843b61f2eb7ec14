// English. Present tense; the member, then the cause, then the effect; at most 20 words, digits for counts.

import { listed } from "../../base/language.ts";
import { abbreviate } from "../../base/abbreviate.ts";
import type { VoteReason } from "../../member/raft/reasons.ts";
import { reasonText } from "../../member/trace_text.ts";
import { actionInEnglish } from "./actions_en.ts";
import type { CampaignCause, Sentences } from "./sentences.ts";

export const ENGLISH: Sentences = {
  "role.leads": ({ member, term, waitsForClients }) =>
    waitsForClients
      ? `${member} is the leader in term ${term}.`
      : [`${member} is the leader in term ${term}.`, " It appends an empty entry."],
  "role.asksFirst": ({ member, term, cause }) => [
    campaign(member, cause),
    ` It requests pre-votes for term ${term}.`,
  ],
  "role.asks": ({ member, term, cause, again }) => {
    if (cause === "preVote") {
      return [`A quorum would vote for ${member}.`, ` It requests votes in term ${term}.`];
    }
    if (again) return [`Term ${term - 1} had no winner.`, ` ${member} requests votes in term ${term}.`];
    return [campaign(member, cause), ` It requests votes in term ${term}.`];
  },
  "role.starts": ({ member, term }) => `${member} starts as a follower in term ${term}.`,
  "role.stepsDown": (
    { member, term },
  ) => [`${member} steps down.`, ` It stays in term ${term} as a follower.`],
  "role.seesTerm": ({ member, term, led }) =>
    led ? `${member} sees term ${term} and steps down.` : `${member} sees term ${term} and follows.`,
  "role.gaveUp": ({ member, term }) => [`${member} ends its campaign.`, ` It is a follower in term ${term}.`],
  "role.follows": ({ member, term, leader }) => `${member} follows ${leader} in term ${term}.`,
  "role.leaderless": ({ member, term }) => `${member} is a follower in term ${term}, without a leader.`,
  "quorum.lost": ({ member }) => `${member} has not heard from a quorum for an election timeout.`,
  "vote.ignored": ({ member, leader, ticks }) =>
    member === leader
      ? `${member} is the leader, so it ignores a vote request.`
      : `${member} ignores a vote request: it heard from its leader ${leader} ${count(ticks, "tick")} ago.`,
  "timer.set": ({ member, ticks }) => `${member} waits ${count(ticks, "tick")} for a leader.`,
  "vote.yes": ({ member, candidate, term }) => `${member} votes for ${candidate} in term ${term}.`,
  "vote.no": ({ member, candidate, term, reason }) =>
    `${member} rejects ${candidate} in term ${term}: ${describeVoteReason(reason)}.`,
  "preVote.yes": ({ member, candidate, term }) => `${member} would vote for ${candidate} in term ${term}.`,
  "preVote.no": ({ member, candidate, term, reason }) =>
    `${member} would not vote for ${candidate} in term ${term}: ${describeVoteReason(reason)}.`,
  "tally.own": ({ member, have, needed, pre }) => [
    `${member} ${pre ? "would vote" : "votes"} for itself.`,
    ` It has ${tally(have, needed, pre)}.`,
  ],
  "tally.yes": ({ member, voter, have, needed, pre }) => [
    `${voter} ${pre ? "would grant" : "grants"} its vote.`,
    ` ${member} has ${tally(have, needed, pre)}.`,
  ],
  "tally.no": ({ member, voter, have, needed, pre }) => [
    `${voter} ${pre ? "would not grant" : "does not grant"} its vote.`,
    ` ${member} has ${tally(have, needed, pre)}.`,
  ],
  "log.appended": ({ member, first, last, term }) =>
    `${member} appends ${entries(first, last)} of term ${term}.`,
  "log.overwritten": ({ member, first, last }) =>
    first === last
      ? [`${member}'s entry ${first} was never committed.`, " The leader's entry replaces it."]
      : [
        `${member}'s entries ${first} to ${last} were never committed.`,
        " The leader's entries replace them.",
      ],
  "log.replaced": ({ member, first, last }) =>
    `${member}'s ${entries(first, last)} ${first === last ? "is" : "are"} replaced by the leader's.`,
  "log.repaired": ({ member, writes, first, last }) => [
    `${member} drops ${
      writes.length > 3 ? count(writes.length, "write") : listed(writes.map((one) => abbreviate(one)))
    },`,
    ` which ${writes.length === 1 ? "was" : "were"} never committed, and takes ${entries(first, last)}.`,
  ],
  "probe.offer": ({ member, peer, index, term }) =>
    index === 0
      ? `${member} offers ${peer} its whole log.`
      : `${member} asks ${peer}: do you have entry ${index} from term ${term}?`,
  "probe.rejection": ({ member, index, term }) =>
    term === null
      ? `${member} says no: it has no entry ${index}.`
      : `${member} says no: its entry ${index} is from term ${term}.`,
  "probe.backUp": ({ member, peer, index }) =>
    index === 0
      ? `${member} goes back, and sends ${peer} its log from the start.`
      : [`${member} goes back to entry ${index},`, ` and sends ${peer} what follows it.`],
  "log.committed": ({ member, index }) => `Entry ${index} and all before it are committed at ${member}.`,
  "write.committed": ({ label, disks, size }) => [
    `${abbreviate(label)} is on ${disks} of ${size} disks: committed.`,
    " The write is acknowledged.",
  ],
  "log.applied": ({ member, index, revision }) =>
    `${member} has applied entry ${index}. Its store is at revision ${revision}.`,
  "peer.probed": ({ member, peer, match, next }) =>
    `${member} looks for where ${peer}'s log agrees: ${match} matches, ${next} is tried next.`,
  "peer.replicated": ({ member, peer, match, next }) =>
    `${peer} has acknowledged entry ${match}. ${member} sends ${next} next.`,
  "peer.snapshot": ({ member, peer, next }) =>
    `${member} needs a snapshot to help ${peer}, then entry ${next}.`,
  "config": ({ member, voters, learners }) =>
    learners.length === 0
      ? `${member} counts ${listed(voters)} as ${voters.length === 1 ? "the voter" : "voters"}.`
      : `${member} counts ${listed(voters)} as voters and ${listed(learners)} as ${
        learners.length === 1 ? "a learner" : "learners"
      }.`,
  "config.joint": ({ member, voters, outgoing }) =>
    `${member} needs both quorums: of ${listed(voters)}, and of ${listed(outgoing)}.`,
  "config.empty": ({ member }) => `${member} has no configuration yet.`,
  "refused": ({ member, what, why }) =>
    `${member} rejects ${REFUSED[what] ?? "a message"}: ${reasonText(why)}.`,
  "disk.empty": ({ member }) => `${member} starts with an empty disk.`,
  "disk.recovered": ({ member, term, entryCount, snapshotIndex, tornBytes }) => {
    const snapshot = snapshotIndex > 0 ? `, a snapshot up to entry ${snapshotIndex}` : "";
    const torn = tornBytes > 0 ? ` It cuts off a torn tail of ${count(tornBytes, "byte")}.` : "";
    const read = entryCount === 1 ? "1 entry" : `${entryCount} entries`;
    return [`${member} is back.`, ` It read term ${term}${snapshot} and ${read} from disk.${torn}`];
  },
  "disk.writing": ({ member, bytes }) => `${member} writes ${count(bytes, "byte")}.`,
  "disk.durable": ({ member, index }) =>
    `${member}'s write is on disk. The log there ends at entry ${index}.`,
  "promise.vote": ({ member, candidate, term }) =>
    `${member} has promised its vote in term ${term} to ${candidate}.`,
  "promise.entries": ({ member, index }) => `${member} has acknowledged entry ${index} to the leader.`,
  "promise.term": ({ member, term }) => `${member} has answered in term ${term}.`,
  "snapshot.taken": ({ member, index }) => `${member} takes a snapshot up to entry ${index}.`,
  "snapshot.sent": ({ member, index, peer }) => `${member} sends ${peer} its snapshot up to entry ${index}.`,
  "snapshot.installed": ({ member, index }) =>
    `${member} installs the leader's snapshot up to entry ${index}.`,
  "read.confirmed": ({ member, reader }) => `The leader ${member} allows a read at ${reader}.`,
  "client.asked": ({ member, what }) => `A client asks ${member}: ${what}.`,
  "client.answered": ({ member, outcome }) => `${member} answers its client: ${outcome}.`,
  "stopped": ({ member, why }) => [`${member} stops:`, ` ${reasonText(why)}.`],
  "action": ({ verb, names }) => actionInEnglish(verb, names),
};

/** Names of the requests that a member can reject. Anything else is called "a message". */
const REFUSED: Readonly<Record<string, string>> = {
  campaign: "a campaign",
  confChange: "a configuration change",
  propose: "a write",
  readIndex: "a read",
  snapshot: "a snapshot",
  transferLeader: "a leadership transfer",
  forgetLeader: "a request to forget its leader",
};

function campaign(member: string, cause: CampaignCause): string {
  return {
    timer: `${member}'s election timeout fired.`,
    operator: `We let ${member} campaign.`,
    transfer: `The leader hands over to ${member}.`,
  }[cause];
}

function describeVoteReason(reason: VoteReason): string {
  if (reason.kind !== "newerLog") return `${reason.kind === "other" ? "" : "it "}${reasonText(reason)}`;
  const { own, candidate } = reason;
  return `its log ends at ${own.term}/${own.index}, the candidate's at ${candidate.term}/${candidate.index}`;
}

function tally(have: number, needed: number, pre: boolean): string {
  return `${have} of the ${count(needed, pre ? "yes answer" : "vote")} it needs`;
}

function entries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}

export function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? "" : "s"}`;
}
