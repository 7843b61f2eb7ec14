// The texts of a class in English: projector, phones and lesson plan. `zh.ts` has the same shape.

import type { SafetyViolation } from "../../core/incident_recorder.ts";
import type { PlannedRound } from "./lesson_plan.ts";

/** One part of the lesson plan. */
export interface PlanWords {
  readonly happens: string;
  readonly pause: string;
  readonly ask: string;
  readonly answer: string;
}

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? "" : "s"}`;

function harmed(harm: SafetyViolation, isOne = false): string {
  if (harm.kind === "broken") return "violated a guarantee";
  return harm.kind === "stale"
    ? "served a stale read"
    : isOne
    ? `lost ${harm.write}`
    : "lost an acknowledged write";
}

export const classEn = {
  title: "A class plays Raft",
  open: {
    title: "Open play",
    lede: "Election timers run freely, and a client keeps writing. The teacher causes the faults.",
  },
  link: {
    connecting: "Connecting to the class …",
    noClass:
      "This page shows a class that flotilla class has started. Run that command, and open the address that it prints.",
    lost:
      "No connection to flotilla class. The clusters wait. If the command has ended, run it again and open its new address.",
    replaced: "Another window shows this class now.",
    takeOver: "Show it here",
  },
  join: "Join with your phone",
  joinHow: "Scan the QR code, or open the address and type the digits.",
  localOnly: "Only this computer can join. For phones, run flotilla class --lan.",
  qr: "Code for joining. Press to fill the screen.",
  phones: (phoneCount: number, raftCount: number) =>
    count(phoneCount, "phone") + (raftCount > 0 ? ` · Raft plays ${count(raftCount, "seat")}` : ""),
  planned: "The lesson",
  more: "More rounds",
  fullScreen: "Full screen",
  cluster: (letter: string) => `Cluster ${letter}`,
  headline: (harm: SafetyViolation, clusterCount: number, all: number) =>
    `${clusterCount} of ${count(all, "cluster")} ${harmed(harm)}.`,
  otherHarms: (clusterCount: number) => `${clusterCount} more violated another guarantee.`,
  allKept: (all: number) =>
    all === 1 ? "The cluster kept every guarantee." : `All ${all} clusters kept every guarantee.`,
  answered: (done: number, all: number) => `${done} of ${all} have answered.`,
  stopWaiting: "Do not wait",
  startingPoint: (lede: string) => `Starting point: ${lede}`,
  over: "The round is over.",
  status: {
    lost: "lost a write",
    stale: "served a stale read",
    broken: "violated a guarantee",
    thinking: (phoneCount: number) => `${phoneCount} thinking`,
    leads: (name: string) => `${name} leads`,
    electing: "electing",
    noLeader: "no leader",
  },
  seat: { thinks: "is thinking", answered: "has answered", raft: "Raft plays" },
  rounds: "Rounds",
  cut: "Partition the class",
  heal: "Heal",
  stopPhones: (phoneCount: number) => `Stop ${count(phoneCount, "phone")}`,
  stopLeaders: "Stop leaders",
  slow: "Slow network",
  normal: "Normal speed",
  pause: "Pause and discuss",
  discuss: "Discuss",
  again: "Play it again",
  next: (title: string) => `Next: ${title}`,

  talk: {
    none: "No question has closed yet.",
    had: (phoneCount: number | null) =>
      phoneCount === null ? "A member had to decide this:" : `${phoneCount} phones had to decide this:`,
    of: (number: number, all: number) => `${number} of ${all}`,
    previous: "Previous decision",
    following: "Next decision",
    said: (phoneCount: number, answer: string) => `${phoneCount} chose “${answer}”`,
    few: "Fewer than five phones had this question, so no numbers are shown.",
    right: "right",
    secondTime: (phoneCount: number) => `Asked again: ${phoneCount}`,
    fewAgain: "Asked again: fewer than five answers.",
    askAgain: "Ask the class again",
    closePoll: (done: number, all: number) => `Close: ${done} of ${all} have answered`,
    showNumbers: "Show the numbers",
    showAnswer: "Show what followed",
    followed: (clusterCount: number, harm: SafetyViolation | null) =>
      `${count(clusterCount, "cluster")} ${harm === null ? "kept every guarantee" : harmed(harm, true)}.`,
    wouldFollow: (harm: SafetyViolation | null) =>
      `A cluster that we played with this answer ${
        harm === null ? "kept every guarantee" : harmed(harm, true)
      }.`,
    others: (clusterCount: number) =>
      `${count(clusterCount, "more cluster")} with this answer ended differently.`,
    soFar: "So far: the round is not over.",
    lucky: "It went well this time, and is still unsafe.",
    careful: "Safe, but it can keep a client waiting.",
    watch: (letter: string | null) => letter === null ? "Show its story" : `Story of cluster ${letter}`,
    toDecision: "Back to the decision",
    back: "Back to all clusters",
  },

  phone: {
    youAre: (name: string) => `You are ${name}`,
    everyone: "A question for all",
    suppose: (name: string) => `Suppose you are ${name}`,
    cannotKnow: (what: string) => `You cannot know ${what}.`,
    tooLate: "Too late? Then correct Raft answers for you.",
    sent: "Sent. Others are still thinking.",
    lobby: "You have a seat.",
    lobbyNote: "Keep this page open and the screen on. The round starts soon.",
    paused: "Look at the projector.",
    full: "All seats are taken.",
    watch: (letter: string) => `Watch cluster ${letter}. You get a seat as soon as one is free.`,
    missed: (answer: string) => `Raft answered for you: ${answer}.`,
    restarts: "You start again when the ring is empty.",
    idle: "Raft plays your member.",
    idleNote: "Two questions in a row got no answer.",
    resume: "Play again",
  },

  plan: {
    lede:
      "45 minutes, from the first vote to Figure 8, for up to 120 phones. Each phone is one member of a cluster of five. The class needs to know nothing about Raft.",
    before: "Before the class",
    steps: [
      "Play the rounds once yourself: it takes ten minutes.",
      "In the room, run this command on the laptop at the projector. It opens the projector's page.",
      "Join with one phone. Some campus networks keep devices apart: then open a hotspot or bring a router, and run the command again.",
    ],
    rehearse: "Without --lan, only browser tabs on the laptop can join, which is enough for a rehearsal.",
    minutes: (from: number, to: number) => `${from}–${to} min`,
    labels: { happens: "What happens", pause: "When to pause", ask: "Ask", answer: "Expect" },
    play: "Play this round alone",
    print: "Print the plan",
    opening: {
      title: "Join",
      text:
        "Show the code, and ask for screens that stay on. Say only this: five servers keep one list of writes, a leader is elected for a numbered term, and a write that was acknowledged to a client must never be lost.",
    },
    parts: {
      "first-vote": {
        happens:
          "infra1 is elected and writes x=1. It stops, and infra2 is elected for term 2. One wrong answer does no harm yet.",
        pause: "At the end. Go to the decision “You have 2 of 5 votes”.",
        ask: "Why three votes, and not two, or all five?",
        answer:
          "Two groups of three always share a member; two groups of two need not. With five, one stopped member would stop all.",
      },
      "two-candidates": {
        happens:
          "infra1 and infra5 ask in the same term, and only infra3 hears both. A second vote makes two leaders, and x=1 is lost.",
        pause: "At the end. Go to the second request that infra3 got.",
        ask: "Both candidates were equally good. Why must infra3 reject the second?",
        answer: "The shared member is what stops a second majority, but only if it votes once in a term.",
      },
      "missing-write": {
        happens:
          "x=7 is acknowledged, and is on infra1, infra4 and infra5. infra1 stops, and infra2 asks without x=7. One vote from infra4 or infra5 loses it.",
        pause:
          "At the end. Show the numbers, let neighbours argue for two minutes, ask the class again, and only then show what followed.",
        ask: "You cannot know whether x=7 was acknowledged. What is the safe thing to assume?",
        answer:
          "That it was. Each majority contains a member that has it, and that member rejects any candidate without it.",
      },
      "confirm": {
        happens:
          "infra5 is cut off together with infra4, and x=7 reaches two disks. The other three elect infra2. If infra5 commits x=7, it is lost.",
        pause: "At the end. Go to “x=7 is on 2 of 5 disks”.",
        ask: "x=7 is also removed where infra5 waited. Why is no guarantee violated there?",
        answer: "No client was told that it is safe. The guarantee begins with the acknowledgement.",
      },
      "open": {
        happens:
          "Wait for the first write. Press “Stop leaders”, wait for new ones, then “Partition the class”. Heal it after a minute.",
        pause: "During the partition.",
        ask:
          "Hands up if your cluster can still commit a write on your side. Who has a leader, and still cannot?",
        answer:
          "Only a side with three running members can. A leader on the smaller side keeps its role, but commits nothing.",
      },
      "figure-8": {
        happens:
          "infra1 wins term 3, and replicates x=2 from term 1 to a third disk. It stops. infra5, whose log ends with x=3 of term 2, is elected and replaces x=2.",
        pause:
          "At the end. Go to “x=2 is on 3 of 5 disks”, and ask the class again: only infra1 had this question.",
        ask: "A majority has x=2, and every vote for infra5 was right. What would have made x=2 safe?",
        answer:
          "An entry from term 3 after it, on a majority. Those logs would be more up-to-date than infra5's, and it could not win.",
      },
    } satisfies Record<PlannedRound, PlanWords>,
    closing: {
      title: "Close",
      text:
        "Let everyone write down one reason to refuse a vote. As homework, the other five rounds, and then the same rules as code in Write Raft.",
    },
    notesTitle: "Good to know",
    notes: [
      "All clusters start a round from the same state, and differ by their answers alone. In all rounds but open play, we choose which member times out.",
      "A phone has 20 seconds for an answer. Raft plays empty seats, locked screens and late answers, and these are not counted.",
      "Totals are hidden when there are fewer than five answers. In a small class, “Ask the class again” gives the question to every phone.",
      "Injecting a fault ends the round's script, and the clusters continue in open play.",
    ],
  },
};

export type ClassStrings = typeof classEn;
