// The answers that scenarios print. Scenario files hold them as expected output, so they keep their released
// wording.

import { count } from "../../cluster/sentences/sentences_en.ts";
import { answerSentences, tally } from "./sentences.ts";
import { list, PHRASES_EN, verb } from "./sentences_en.ts";

export const SCENARIO_EN = answerSentences({
  ...PHRASES_EN,
  because: {
    ...PHRASES_EN.because,
    otherCanLead: ({ election }, nameOf) =>
      `${nameOf(tally(election).own.member)} can lead without it and replace it.`,
    leadsAlready: () => "It leads already.",
    noVote: () => "It has no vote, so it cannot lead.",
    hasVotes: ({ election, needsLinks }) =>
      (needsLinks ? "Once the network is whole again, " : "") +
      `${count(tally(election).grantingUp.length, "member")} would vote for it.`,
    refused: ({ election }, nameOf) => {
      const by = [...tally(election).laterTerm, ...tally(election).sameTermLonger];
      return `${list(by, nameOf)} ${verb(by, "has", "have")} newer entries and would refuse.`;
    },
    runsNot: () => "It does not run, so nothing changes.",
    noVoteToMiss: () => "It has no vote, so the others go on without it.",
    majorityStays: ({ left, needsElection }, nameOf) =>
      needsElection
        ? `Writes wait until one of ${list(left, nameOf)} leads. They are a majority.`
        : `${list(left, nameOf)} are a majority and go on.`,
    majorityEnds: ({ wasThere }) =>
      wasThere ? "The cluster would stop answering writes." : "There is no majority even now.",
    noneElected: () => "No write would be answered.",
    asksMajority: () => "The leader first asks a majority whether it still leads.",
    answersAlone: () => "It answers from its own disk, without asking others.",
    alone: () => "Without it no member can write anything newer.",
    laterElections: () => "Not by the next election. Later ones were not all tried.",
    inSnapshot: () =>
      "Another member has this index only in a snapshot, which does not tell the entry's term.",
    membersChange: () => "The list of members is changing.",
    otherRules: () =>
      "No way was found. These members do not keep all rules of Raft, so nothing can be proven about them.",
    notPlayed: () => "The logs allow it, but the simulator did not get there.",
  },
  steps: {
    ...PHRASES_EN.steps,
    starts: ({ member }, nameOf) => `${nameOf(member)} starts again.`,
    resumes: ({ member }, nameOf) => `${nameOf(member)} runs on.`,
    linksHeal: () => "The network is whole again.",
    cutOff: ({ member }, nameOf) => `The network cuts ${nameOf(member)} off.`,
    campaigns: ({ member, term }, nameOf) =>
      `${nameOf(member)}'s timer runs out. It requests votes for term ${term}.`,
    leads: ({ member, term }, nameOf) => `${nameOf(member)} leads term ${term}.`,
    replaces: ({ member, index }, nameOf) => `${nameOf(member)} leads. Its entries replace entry ${index}.`,
    waits: () => "A client writes, and gets no answer.",
    readsOld: ({ member }, nameOf) => `${nameOf(member)} still answers with the old value.`,
  },
});
