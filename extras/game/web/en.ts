// The texts of "Be a member" in English, loaded with it. A class uses them, too. `zh.ts` has the same shape.

import { listed } from "#core/base/language.ts";
import type { BrokenInvariant, SafetyViolation } from "../core/incident_recorder.ts";
import { type AskedDecision, correctRuling, lastPosition, type Question } from "../core/question.ts";
import type { RoundName } from "../core/rounds.ts";
import { type Heard, type SceneMember, type Seat, seatName } from "../core/scene.ts";

/** What a question says in words. `facts`: what the member knows besides the logs. */
export interface Wording {
  readonly title: string;
  readonly facts: readonly string[];
  readonly unknown: readonly string[];
  readonly yes: string;
  readonly no: string;
}

const names = (seats: readonly Seat[]): string => listed(seats.toSorted().map(seatName));
/** Lists the members, starting with the player as "you". */
const withYou = (seats: readonly Seat[], own: Seat): string =>
  listed(["you", ...seats.filter((seat) => seat !== own).sort().map(seatName)]);
const OTHER_LEADER = "whether the others have elected a new leader";

function wording(question: Question): Wording {
  const { term, log, seat } = question;
  switch (question.kind) {
    case "vote": {
      const { votedFor } = question;
      const last = log.at(-1);
      return {
        title: `${seatName(question.from)} asks for your vote in term ${term}.`,
        facts: [
          `In term ${term} you have voted for ${
            votedFor === null ? "nobody" : votedFor === seat ? "yourself" : seatName(votedFor)
          }.`,
        ],
        unknown: [
          ...(last && last.safety !== "committed" ? [`whether ${last.label} is committed`] : []),
          "how the others vote",
          "which members are still running",
        ],
        yes: "Vote yes",
        no: "Vote no",
      };
    }
    case "count":
      return {
        title: `A vote from ${seatName(question.from)} arrives. Does it count?`,
        facts: [
          `You are a candidate in term ${term}. The vote is for term ${question.answerTerm}.`,
          `Counted so far: ${withYou(question.voters, seat)}.`,
        ],
        unknown: ["whether another candidate has won", "how long the message was in flight"],
        yes: "Count it",
        no: "Ignore it",
      };
    case "lead":
      return {
        title: `You have ${question.voters.length} of 5 votes. Are you the leader now?`,
        facts: [`You are a candidate in term ${term}.`, `Voted for you: ${withYou(question.voters, seat)}.`],
        unknown: ["whether more votes will come", "whether there is another candidate"],
        yes: "Lead",
        no: "Wait",
      };
    case "append": {
      const { previous, entry } = question;
      const removed = log.slice(previous.index).map(({ label }) => label!);
      return {
        title: `${seatName(question.from)} sends you ${entry.label} as entry ${previous.index + 1}.`,
        facts: [
          previous.index === 0
            ? `It is the first entry of this leader's log.`
            : `In this leader's log, entry ${previous.index} is of term ${previous.term}.`,
          ...(removed.length > 0 ? [`Storing it removes ${listed(removed)} from your log.`] : []),
        ],
        unknown: [`which other members have ${entry.label}`],
        yes: "Store it",
        no: "Reject it",
      };
    }
    case "disk":
      return {
        title: `${seatName(question.from)} sends you ${question.entry.label}. When do you acknowledge it?`,
        facts: [`${question.entry.label} is in your memory. Writing it to your disk takes a moment.`],
        unknown: ["how long your disk will take", "whether the leader is waiting only for you"],
        yes: "Right now",
        no: "After the write",
      };
    case "commit": {
      const { label, term: written } = log[question.index - 1]!;
      return {
        title: `${label} is on ${question.holders.length} of 5 disks. Is it committed?`,
        facts: [
          `You are the leader in term ${term}. ${label} was written in term ${written}.`,
          `Stored by: ${withYou(question.holders, seat)}.`,
        ],
        unknown: ["what the other logs hold", OTHER_LEADER],
        yes: "Commit it",
        no: "Wait",
      };
    }
    case "stepDown":
      return {
        title: `${seatName(question.from)} sends a message with term ${question.messageTerm}.`,
        facts: [`You are the leader in term ${term}.`],
        unknown: [`how many members are in term ${question.messageTerm}`],
        yes: "Step down",
        no: "Keep leading",
      };
    case "read": {
      const others = question.confirmers.filter((other) => other !== seat);
      return {
        title: "A client wants to read x. Do you respond now?",
        facts: [
          `You are the leader in term ${term}, and your keys say ${
            log.findLast(({ safety }) => safety === "committed")?.label
          }.`,
          others.length === 0
            ? "Since the client asked, no other member has confirmed your leadership."
            : `Since the client asked, ${names(others)} ${
              others.length === 1 ? "has" : "have"
            } confirmed your leadership.`,
        ],
        unknown: [OTHER_LEADER],
        yes: "Answer",
        no: "Wait",
      };
    }
  }
}

/** Why the right answer is right, with the numbers of this question. */
function reason(question: Question): string {
  const { term, log } = question;
  const { right } = correctRuling(question);
  const ofFive = (count: number) => `${count} of 5 is ${count >= 3 ? "a" : "not a"} majority.`;
  switch (question.kind) {
    case "vote": {
      const [mine, theirs, name] = [lastPosition(log), question.last, seatName(question.from)];
      if (question.votedFor !== null && question.votedFor !== question.from) {
        return `You had already voted in term ${term}.`;
      }
      const lacks = right ? "" : ` ${name} lacks an entry of yours that may be committed.`;
      if (mine.term === theirs.term) {
        if (mine.index === theirs.index) {
          return `You were free to vote in term ${term}, and both logs are equal.`;
        }
        return `Both logs end in term ${mine.term}, and ${right ? `${name}'s` : "yours"} is longer.${lacks}`;
      }
      if (mine.index === 0) return `Your log is empty, so ${name}'s is more up-to-date.`;
      if (theirs.index === 0) return `${name}'s log is empty, and yours is not.${lacks}`;
      return `${name}'s log ends in term ${theirs.term}, yours in term ${mine.term}. The higher last term wins, whatever the length.${lacks}`;
    }
    case "count":
      return question.answerTerm === term
        ? `${seatName(question.from)} was counted already: the network delivered its vote twice.`
        : `The vote is for term ${question.answerTerm}. In term ${term}, ${
          seatName(question.from)
        } may have voted for another candidate.`;
    case "lead":
      return ofFive(question.voters.length);
    case "append": {
      const { index, term: theirs } = question.previous;
      if (!right) {
        return `Your entry ${index} is of term ${log[index - 1]!.term}, the leader's of term ${theirs}.`;
      }
      const fits = index === 0
        ? "The first entry always matches."
        : `Entry ${index} is of term ${theirs} in both logs.`;
      return log.length > index ? `${fits} Where the logs differ after that, the leader's wins.` : fits;
    }
    case "disk":
      return "The leader treats your acknowledgement as durable, but a power cut clears your memory.";
    case "commit": {
      const written = log[question.index - 1]!.term;
      return question.holders.length >= 3 && !right
        ? `The entry is of term ${written}, and you are the leader in term ${term}. A member whose log ends in a term between them can still be elected, and replace it.`
        : ofFive(question.holders.length);
    }
    case "stepDown":
      return right
        ? `Term ${question.messageTerm} is higher than yours. You were never elected for it.`
        : `Term ${question.messageTerm} is lower than yours: the sender is behind.`;
    case "read":
      return right
        ? `${question.confirmers.length} of 5 were still in your term, so no newer leader had committed a write before the read.`
        : `${ofFive(question.confirmers.length)} The others may have a new leader, and a new x.`;
  }
}

/** Describes an answer as an action of its member. */
function deed(question: Question, yes: boolean, name: string): string {
  switch (question.kind) {
    case "vote":
      return `${name} ${yes ? "votes for" : "rejects"} ${seatName(question.from)} in term ${question.term}.`;
    case "count":
      return `${name} ${yes ? "counts" : "ignores"} ${
        question.answerTerm === question.term ? "a duplicate vote" : `a vote from term ${question.answerTerm}`
      } from ${seatName(question.from)}.`;
    case "lead":
      return `${name} ${yes ? "becomes the leader" : "waits"} with ${question.voters.length} of 5 votes.`;
    case "append":
      return `${name} ${yes ? "stores" : "rejects"} ${question.entry.label} as entry ${
        question.previous.index + 1
      }.`;
    case "disk":
      return `${name} acknowledges ${question.entry.label} ${yes ? "before" : "after"} it is on disk.`;
    case "commit": {
      const { label, term } = question.log[question.index - 1]!;
      return `${name} ${
        yes ? "commits" : "does not commit"
      } ${label} of term ${term}, which is on ${question.holders.length} of 5 disks.`;
    }
    case "stepDown":
      return `${name} sees term ${question.messageTerm} and ${yes ? "steps down" : "keeps leading"}.`;
    case "read":
      return `${name} ${
        yes ? "serves" : "delays"
      } a read with ${question.confirmers.length} of 5 confirmations.`;
  }
}

const BROKEN: Readonly<Record<BrokenInvariant, string>> = {
  oneLeaderPerTerm: "There are two leaders in the same term.",
  leaderCompleteness: "The new leader lacks a committed entry.",
  committedNeverChanges: "Two members disagree about a committed entry.",
  logMatching: "Two logs have an entry of the same index and term, but differ before it.",
  assertion: "A member finds its own log inconsistent, and stops.",
};

export const playEn = {
  title: "Be a member",
  youAre: (name: string) => `You are ${name}, one of five members. The others follow the rules.`,
  primer: [
    "Five servers, the members, keep the same list of writes: the log. They elect a leader for a term, and terms are numbered.",
    "The leader sends each write to the others, commits it and acknowledges it to the client. Raft guarantees that an acknowledged write is never lost.",
    "You decide for one member. Guess if you are unsure: the end of each round shows what followed, and why.",
  ],
  rounds: {
    "first-vote": {
      title: "The first vote",
      lede: "The cluster has just started. All logs are empty, and there is no leader yet.",
    },
    "two-candidates": {
      title: "Two candidates",
      lede: "A new cluster. This time, two members want to lead at the same moment.",
    },
    "missing-write": {
      title: "The leader is silent",
      lede: "infra1 was the leader in term 1, and sent two writes. Now it has gone silent.",
    },
    "longer-log": {
      title: "A longer log",
      lede: "infra5 was the leader in term 1, and infra1 in term 2. Now infra1 has gone silent.",
    },
    "count-votes": {
      title: "Counting votes",
      lede:
        "infra1 wants to lead. Its first attempt, in term 1, got no response. The network can delay and duplicate messages.",
    },
    "confirm": {
      title: "When is a write safe?",
      lede:
        "infra5 is the leader in term 1. As soon as it commits a write, the client is told that it is safe.",
    },
    "fit": {
      title: "Back after a break",
      lede: "infra2 has had no message since term 1. The others have continued without it.",
    },
    "power": {
      title: "A slow disk",
      lede: "infra1 is the leader in term 1, and a client is waiting for its write. infra5 has a slow disk.",
    },
    "old-leader": {
      title: "Still the leader?",
      lede: "infra3 is the leader in term 1, and has acknowledged x=1. Clients want to read x.",
    },
    "figure-8": {
      title: "Figure 8",
      lede:
        "infra1 wrote x=2 in term 1, and lost leadership before it was committed. Now it is a candidate in term 3. The client is still waiting.",
    },
  } satisfies Record<RoundName, { title: string; lede: string }>,
  roundOf: (number: number, count: number) => `Round ${number} of ${count}`,
  start: "Start the clock",
  stopped: "The clock has stopped",
  takeTime: "Take your time.",
  running: "The clock is running",
  nothing: "Nothing to decide.",
  know: "You know",
  cannotKnow: "You cannot know",
  you: "you",
  yourLog: "your log",
  logOf: (name: string) => `${name}'s log`,
  emptyLog: "empty",
  cell: (index: number, term: number | null, label: string | null) =>
    term === null ? `entry ${index}: unknown` : `entry ${index}: term ${term}${label ? `, ${label}` : ""}`,
  cellKey:
    "A box is an entry, with the term in which it was written. A solid border means that it is known to be committed.",
  showRule: "Show the rule",
  wording,
  reason,
  deed,
  rules: {
    vote: "Vote for one candidate in each term: the first whose log is at least as up-to-date as yours.",
    newerLog:
      "Vote only for a log that is at least as up-to-date as yours: the higher last term, then the longer log.",
    quorum: "It takes a majority, 3 of 5, to lead or to commit. Any two majorities share a member.",
    ballot: "Count members, not messages.",
    lateAnswer: "A response counts only in the term for which it was given.",
    stepDown: "Step down for a higher term, and only for a higher one.",
    append: "Store an entry only if the one before it has the same term in both logs.",
    leaderCommit:
      "Count replicas only for an entry from your current term. Older ones are committed together with it.",
    disk: "Acknowledge an entry only when it is on your disk.",
    read: "Before you serve a read, confirm your leadership with a majority.",
  } satisfies Record<AskedDecision, string>,
  own: ({ role, term, leader }: SceneMember): string => {
    if (role === "stopped") return "You have stopped. Only what is on your disk remains.";
    if (role === "leader") return `You are the leader in term ${term}.`;
    if (role === "candidate") return `You ask for votes in term ${term}.`;
    return leader === null ? "You know of no leader." : `You follow ${seatName(leader)} in term ${term}.`;
  },
  roles: { follower: "follower", candidate: "candidate", leader: "leader", stopped: "stopped" },
  heard: ({ kind, reject }: Heard): string => {
    if (kind === "vote") return "asked for your vote";
    if (kind === "voteReply") return reject ? "voted no" : "voted yes";
    return kind.endsWith("Reply") ? "answered you" : "was heard as leader";
  },
  asksNow: "sends this message",
  silent: (seconds: string) => `silent for ${seconds} s`,
  unheard: "not heard from",
  onlyKnown: (name: string) => `You see only what ${name} knows. At the end you see all five logs.`,
  ring: "The five members",
  outcome: (harm: SafetyViolation | null): string => {
    if (harm === null) return "All guarantees held.";
    if (harm.kind === "broken") return "A guarantee was violated.";
    return harm.kind === "lost"
      ? `The acknowledged write ${harm.write} is lost.`
      : "A client has read a stale value.";
  },
  slower: "But fewer clients were served than with Raft's answers.",
  lucky: "An unsafe answer went well this time.",
  story: {
    title: "How it came about",
    marked: (name: string) => `${name} (you)`,
    connect: (cuts: readonly (readonly [readonly Seat[], readonly Seat[]])[]) =>
      `The network separates ${
        cuts.map(([some, others]) => `${names(some)} from ${names(others)}`).join("; ")
      }.`,
    confirmed: (name: string, write: string, holders: readonly Seat[]) =>
      `${name} acknowledges ${write} to its client. It is on disk at ${names(holders)}.`,
    stop: (stopped: readonly string[]) => `${listed(stopped)} ${stopped.length === 1 ? "stops" : "stop"}.`,
    leads: (name: string, term: number, voters: readonly Seat[]) =>
      `${name} wins term ${term}, having counted ${names(voters)}.`,
    harm: (harm: SafetyViolation): string => {
      if (harm.kind === "broken") return BROKEN[harm.invariant];
      return harm.kind === "lost"
        ? `The leader ${
          seatName(harm.seat)
        } has committed ${harm.other} of term ${harm.term} as entry ${harm.index}, overwriting ${harm.write}.`
        : `${seatName(harm.seat)} returns ${harm.value}, although ${harm.write} was already acknowledged.`;
    },
    yours: "your answer",
  },
  answersTitle: "Your answers",
  grades: { right: "right", careful: "safe, but not Raft's answer", unsafe: "unsafe" },
  otherAnswer: (answer: string, outcome: string) => `With “${answer}”: ${outcome}`,
  takeBack: "Take it back",
  tryOther: "Answer again",
  exercise: "Write this rule",
  next: "Next round",
  undo: "Undo",
  copy: "Copy a link to this game",
  copied: "Copied",
  byHand: "The browser blocked clipboard access. Copy the link from the address bar.",
  clusterTime: (seconds: string) => `${seconds} s of cluster time`,
  roundList: "Rounds",
  states: { open: "not finished", kept: "all guarantees held", harmed: "a guarantee violated" },
  summary: (kept: number, count: number, right: number, answers: number) =>
    `That was the game: all guarantees held in ${kept} of ${count} rounds, and ${right} of ${answers} answers right.`,
  toWrite: "Write Raft",
  toClass: "Play it with a class",
};

export type PlayStrings = typeof playEn;
