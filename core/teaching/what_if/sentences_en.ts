// The English phrases for what-if questions and their answers.

import { listed } from "../../base/language.ts";
import type { MemberId } from "../../base/ids.ts";
import type { Ballot, Election, Missing } from "./question.ts";
import { answerSentences, type NameOf, tally } from "./sentences.ts";
import { count } from "../../cluster/sentences/sentences_en.ts";

export const ANSWERS_EN = answerSentences({
  questions: {
    lost: ({ index, term, hasRival }) =>
      `Can entry ${index}${hasRival ? ` of term ${term}` : ""} still be lost?`,
    lead: ({ member }, nameOf) => `Can ${nameOf(member)} be elected next?`,
    stop: ({ member }, nameOf) => `Is it safe to stop ${nameOf(member)}?`,
    read: ({ member, serializable }, nameOf) =>
      `Can a ${serializable ? "serializable" : "linearizable"} read from ${nameOf(member)} be stale?`,
  },
  word: ({ answer }) => ({ yes: "Yes.", no: "No.", undecided: "Inconclusive." })[answer],
  because: {
    gone: ({ replacedBy }, nameOf) =>
      replacedBy === null
        ? "It is lost: no disk has it."
        : `It is lost: ${nameOf(replacedBy.member)} has an entry of term ${replacedBy.term} in its place.`,
    otherCanLead: ({ election, holders, leaderTerm }, nameOf, question) => {
      const { own, granting, grantingDown } = tally(election);
      const name = nameOf(own.member);
      const without = granting.filter((id) => !holders.includes(id));
      const outvoted = granting.filter((id) => holders.includes(id));
      const disks = `${count(holders.length, "disk")} ${verb(holders, "has", "have")} it`;
      return [
        `${name} can be elected without it, and then overwrite it.`,
        sentences(
          leaderTerm === null || question.kind !== "lost"
            ? `${disks}, but it is not committed.`
            : `${disks}, but it is not committed: the leader is in term ${leaderTerm}, and this entry is from term ${question.term}.`,
          without.length >= election.needed
            ? `${list(without, nameOf)} do not have it, and they form a quorum that would elect ${name}.`
            : `${name}'s log ends in term ${own.lastTerm}, so even ${list(outvoted, nameOf)}, which ${
              verb(outvoted, "has", "have")
            } the entry, would vote for it: voters compare last terms before log lengths.`,
          grantingDown.length > 0 && `${list(grantingDown, nameOf)} can be restarted.`,
        ),
      ];
    },
    everyMajorityHasIt: ({ holders, anchor, othersLastTerm, committed }, nameOf, question) => {
      const isLater = question.kind === "lost" && anchor.index > question.index;
      return [
        "Every majority includes a member that has it.",
        sentences(
          committed && "It is committed.",
          `A new leader needs a majority of the votes, so it needs a vote from ${
            list(holders, nameOf, "or")
          }.`,
          isLater && `In their logs, it is followed by entry ${anchor.index} from term ${anchor.term}.`,
          othersLastTerm === null
            ? "They reject any candidate that lacks the entry."
            : `No other log ends in a term above ${anchor.term}, so they reject any candidate that lacks the entry.`,
          "This holds as long as no disk loses data.",
        ),
      ];
    },
    leadsAlready: () => "It is already the leader.",
    noVote: () => "It is not a voter, so it cannot be elected.",
    hasVotes: ({ election, needsLinks, leadsAloneIn, hasRivals }, nameOf) => {
      const { own, grantingUp, grantingDown, longerButOlder } = tally(election);
      const votes = `${count(grantingUp.length, "member")} would vote for it.`;
      return [
        needsLinks ? `Once the partition heals, ${votes}` : votes,
        sentences(
          leadsAloneIn !== null &&
            `It still considers itself the leader of term ${leadsAloneIn}, but it has no quorum, so it cannot commit.`,
          logEnd(own),
          `It needs ${election.needed} of ${election.ballots.length} votes, and gets them from ${
            list(grantingUp, nameOf)
          }.`,
          longerButOlder.length > 0 &&
            `${list(longerButOlder, nameOf)} ${
              verb(longerButOlder, "has", "have")
            } more entries, but a lower last term, and terms are compared first.`,
          refusals(election, nameOf),
          grantingDown.length > 0 && isDown(grantingDown, nameOf),
          hasRivals && "It also needs luck: another member can time out first, and win.",
        ),
      ];
    },
    votesTooLate: ({ timeoutMs }) => [
      "Votes arrive too late.",
      `The round trip to a quorum takes longer than the longest election timeout, ${timeoutMs} ms. A candidate starts over before its votes are back.`,
    ],
    staysDown: ({ election }, nameOf) => {
      const { own, granting, grantingUp, grantingDown } = tally(election);
      const needs = `It needs ${election.needed} of ${election.ballots.length} votes.`;
      return [
        own.isDown
          ? "Not while it is down."
          : `Not while ${list(grantingDown, nameOf)} ${verb(grantingDown, "stays", "stay")} down.`,
        sentences(
          needs,
          !own.isDown &&
            `Of the running members, only ${list(grantingUp, nameOf)} would vote for it.`,
          refusals(election, nameOf),
          `Once all members are back, it can win with votes from ${list(granting, nameOf)}.`,
        ),
      ];
    },
    refused: ({ election, mayCatchUp }, nameOf) => {
      const { own, granting, laterTerm, sameTermLonger } = tally(election);
      const by = [...laterTerm, ...sameTermLonger];
      return [
        `${list(by, nameOf)} ${verb(by, "is", "are")} more up to date, and would not vote for it.`,
        sentences(
          logEnd(own),
          refusals(election, nameOf),
          `It needs ${election.needed} of ${election.ballots.length} votes, but can get only ${granting.length}.`,
          mayCatchUp && "It must first catch up with a leader.",
        ),
      ];
    },
    runsNot: () => "It is not running, so nothing changes.",
    noVoteToMiss: () => "It is not a voter, so the quorum does not depend on it.",
    majorityStays: ({ left, needed, voterCount, needsElection }, nameOf) => [
      needsElection
        ? `${list(left, nameOf)} still form a quorum. Writes resume once they elect a leader.`
        : `${list(left, nameOf)} still form a quorum, so writes continue.`,
      `The quorum is ${needed} of ${voterCount}, and ${left.length} remain connected. No committed entry is lost.`,
    ],
    majorityEnds: ({ left, missing, needed, voterCount, wasThere }, nameOf) => [
      wasThere ? "The cluster would lose quorum, and writes would stop." : "Quorum is already lost.",
      sentences(
        `The quorum is ${needed} of ${voterCount}, and ${
          left.length === 0 ? "no voter" : `only ${list(left, nameOf)}`
        } would remain${left.length > 1 ? " connected" : ""}.`,
        missingVoters(missing, nameOf),
      ),
    ],
    noneElected: ({ left }, nameOf) => [
      "Writes would stop.",
      `${list(left, nameOf)} would be enough, but none of them gets elected over the remaining links.`,
    ],
    asksMajority: () => "The leader first confirms its leadership with a quorum (ReadIndex).",
    answersAlone: () => "It serves the read from its local data, without contacting other members.",
    alone: () => "No write can commit without this member.",
    laterElections: () => "Not in the next election. Later elections were not fully explored.",
    inSnapshot: () => "Another member has compacted this index, so the term of its entry is unknown.",
    membersChange: () => "A membership change is in progress.",
    otherRules: () => "No example was found, but these members break Raft's rules, so there is no proof.",
    notElected: () => "It has the votes, but with this cluster's timing it did not win in the simulator.",
    trials: ({ left, resumedCount, trialCount, withinMs }, nameOf) => [
      resumedCount > 0
        ? "It depends on luck."
        : "A quorum remains, but writes did not continue in the simulator.",
      sentences(
        `${list(left, nameOf)} would form a quorum.`,
        `With this cluster's timing, writes continued in ${resumedCount} of ${count(trialCount, "trial")}.`,
        `A trial gives up after ${withinMs / 1000} s without a commit.`,
      ),
    ],
    notPlayed: () => "The logs allow it, but the simulator could not reproduce it.",
  },
  steps: {
    stops: ({ member }, nameOf) => `${nameOf(member)} stops.`,
    starts: ({ member }, nameOf) => `${nameOf(member)} restarts.`,
    resumes: ({ member }, nameOf) => `${nameOf(member)} resumes.`,
    linksHeal: () => "The partition heals.",
    cutOff: ({ member }, nameOf) => `A partition isolates ${nameOf(member)}.`,
    appendsLost: ({ to }, nameOf) => `Entries on their way to ${list(to, nameOf)} are lost.`,
    campaignsInVain: ({ members }, nameOf) =>
      `${list(members, nameOf)} ${
        verb(members, "campaigns, but its", "campaign, but their")
      } messages are lost.`,
    campaigns: ({ member, term }, nameOf) => `${nameOf(member)} times out and campaigns in term ${term}.`,
    votes: ({ voters }, nameOf) => `${list(voters, nameOf)} ${voters.length === 1 ? "votes" : "vote"} yes.`,
    leads: ({ member, term }, nameOf) => `${nameOf(member)} is elected in term ${term}.`,
    replaces: ({ member, index }, nameOf) => `${nameOf(member)} is elected, and overwrites entry ${index}.`,
    giveUp: ({ members, index }, nameOf) =>
      members.length === 1
        ? `${nameOf(members[0]!)} comes back. Its entry ${index} is overwritten.`
        : `${list(members, nameOf)} come back. Their entry ${index} is overwritten.`,
    writes: ({ member, index }, nameOf) => `A client writes, and ${nameOf(member)} commits entry ${index}.`,
    waits: () => "A client writes, and gets no response.",
    readsOld: ({ member }, nameOf) => `${nameOf(member)} still returns the stale value.`,
  },
});

function logEnd({ lastIndex, lastTerm }: Ballot): string {
  return lastIndex === 0 ? "Its log is empty." : `Its last entry is ${lastIndex}, from term ${lastTerm}.`;
}

function refusals(election: Election, nameOf: NameOf): string {
  const { laterTerm: later, sameTermLonger: longer } = tally(election);
  return sentences(
    later.length > 0 && `${list(later, nameOf)} would vote no, having a higher last term.`,
    longer.length > 0 && `${list(longer, nameOf)} would vote no, having the same last term but a longer log.`,
  );
}

function missingVoters({ down, cutOff, fullDisks }: Missing, nameOf: NameOf): string {
  return sentences(
    down.length > 0 && isDown(down, nameOf),
    cutOff.length > 0 && `${list(cutOff, nameOf)} ${verb(cutOff, "is", "are")} running, but unreachable.`,
    fullDisks.length > 0 &&
      `${list(fullDisks, nameOf)} ${verb(fullDisks, "has a full disk", "have full disks")}.`,
  );
}

function isDown(members: readonly MemberId[], nameOf: NameOf): string {
  return `${list(members, nameOf)} ${verb(members, "is", "are")} down.`;
}

function sentences(...parts: readonly (string | false)[]): string {
  return parts.filter((part) => part !== false && part !== "").join(" ");
}

function verb({ length }: readonly unknown[], one: string, several: string): string {
  return length === 1 ? one : several;
}

function list(members: readonly MemberId[], nameOf: NameOf, last: "and" | "or" = "and"): string {
  return listed(members.map(nameOf).sort(), last);
}
