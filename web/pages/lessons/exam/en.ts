// The closing exam in English, loaded with its page. `zh.ts` has the same shape.

import type { ExamCase } from "#core/teaching/lessons/exam/cases.ts";

type Of<Topic> = Extract<ExamCase, { readonly topic: Topic }>;
type Count = { readonly count: number; readonly needed: number };

type Spare = Readonly<Record<"voters" | "off" | "quorum", number>>;
type Wait = Readonly<
  Record<"nearMs" | "farMs" | "left" | "quorum", number> & Record<"placement" | "lost" | "other", string>
>;

const YES_NO = { yes: "Yes", no: "No" };

export const examEn = {
  title: "Can you reason about a cluster you have never seen?",
  lede: (count: number) => `${count} questions about randomly generated clusters. There is no time limit.`,
  making: "Generating clusters …",
  questionOf: (number: number, all: number) => `Question ${number} of ${all}`,
  rows: "Each row is a member's log, written as the terms of its entries.",
  asPossible: "Members may have crashed, and messages may have been lost, but no disk has lost anything.",
  asFuture: "This is the state now. There is no leader yet, and all links work.",
  stopped: (names: string, count: number) => `${names} ${count === 1 ? "has" : "have"} stopped.`,
  possible: "Can these logs exist at the same moment?",
  lost: (index: number, term: number) =>
    `Can entry ${index} of term ${term}, the outlined one, still be lost?`,
  options: {
    possible: YES_NO,
    lost: YES_NO,
    lead: YES_NO,
    stop: YES_NO,
    read: YES_NO,
    linearizable: YES_NO,
    oneAtATime: YES_NO,
    joint: YES_NO,
    exactlyOnce: YES_NO,
    snapshot: YES_NO,
    preVote: YES_NO,
  },
  cases: {
    linearizable: {
      given: "At first x is 0. Each bar runs from a client's request to its response.",
      question: "Is this history linearizable?",
      order: (steps: readonly string[]) => `This order is valid: ${steps.join(", ")}.`,
    },
    oneAtATime: {
      given: (old: string, next: string) =>
        `The members are ${old}. One entry changes the configuration to ${next}, without joint consensus.`,
      question: "Can the change lead to two leaders in one term?",
      split: (old: string, next: string) =>
        `${old} are a majority of the old configuration, and ${next} of the new one. They share no member.`,
      overlap: (old: number, next: number, all: number) =>
        `The old configuration needs ${old} votes and the new one ${next}. There are only ${all} members, and each has one vote.`,
    },
    joint: {
      given: (old: string, next: string, votes: string) =>
        `Joint consensus is in force. The old configuration is ${old}; the new one is ${next}. A candidate has the votes of ${votes}, its own included.`,
      question: "Is it elected?",
      reason: (old: Count, next: Count) =>
        `It needs a majority of each configuration. Of the old one it has ${old.count} and needs ${old.needed}; of the new one it has ${next.count} and needs ${next.needed}.`,
    },
    exactlyOnce: {
      given: ({ copies, snapshotIndex, hasTable }: Of<"exactlyOnce">) =>
        `A client has retried: its numbered command is committed as entries ${copies[0]} and ${
          copies[1]
        }. Members skip a command whose number is in their client table. infra3 installs a snapshot up to entry ${snapshotIndex}, which ${
          hasTable ? "includes" : "does not include"
        } that table, and applies all later entries.`,
      question: "Does the command take effect twice on infra3?",
      steps: {
        snapshot: (index: number) => `Snapshot up to ${index}`,
        carriedOut: (index: number) => `→ Entry ${index} is executed`,
        skipped: (index: number) => `→ Entry ${index} is skipped`,
        effect: (count: number) =>
          ["No effect yet", "Has taken effect once", "Has taken effect twice"][count]!,
        known: "Its number is in the table",
        unknown: "Its number is not in the table",
      },
      forgotten: ({ copies }: Of<"exactlyOnce">) =>
        `The snapshot has the effect of entry ${copies[0]}, but not its number. So entry ${
          copies[1]
        } looks new.`,
      inTable: ({ copies }: Of<"exactlyOnce">) =>
        `The snapshot has the number of entry ${copies[0]} in its table, so entry ${copies[1]} is skipped.`,
      bothInLog: ({ copies }: Of<"exactlyOnce">) =>
        `Both copies come after the snapshot. infra3 notes the number at entry ${
          copies[0]
        }, and skips entry ${copies[1]}.`,
    },
    snapshot: {
      given: ({ firstIndex, lastIndex }: Of<"snapshot">) =>
        `The leader has a snapshot up to entry ${
          firstIndex - 1
        }, and its log begins with entry ${firstIndex}. A follower returns with entries 1 to ${lastIndex}, all of them committed.`,
      question: "Does the follower need the snapshot?",
      gone: ({ lastIndex }: Of<"snapshot">) =>
        `It needs entry ${lastIndex + 1} next, and the leader's log no longer has it.`,
      kept: ({ firstIndex, lastIndex }: Of<"snapshot">) =>
        `It needs nothing before entry ${lastIndex + 1}, and the leader has its log from ${firstIndex} on.${
          lastIndex < firstIndex
            ? ` The snapshot records the term of entry ${lastIndex}, which the append needs.`
            : ""
        }`,
    },
    preVote: {
      given: ({ hasPreVote, term, timeouts }: Of<"preVote">) =>
        `Five members run ${
          hasPreVote ? "with" : "without"
        } pre-vote, and infra1 is the leader in term ${term}. infra5 is isolated, and times out ${timeouts} times. Then the partition heals.`,
      question: "Does infra1 have to step down?",
      stepsDown: ({ term, timeouts }: Of<"preVote">) =>
        `Without pre-vote, infra5 has reached term ${
          term + timeouts
        }. A leader that sees a higher term steps down.`,
      stays: ({ term }: Of<"preVote">) =>
        `infra5 only asked whether it would win, and no majority said yes. It is still in term ${term}, and follows infra1 again.`,
    },
  },
  sizing: {
    never: "It never commits",
    spare: ({ voters, off, quorum }: Spare) => ({
      given:
        `A cluster has ${voters} voters and one learner. Somebody switched off ${off} of the voters without removing ${
          off === 1 ? "it" : "them"
        }.`,
      question: "How many more voters can fail while writes continue?",
      reason: `The quorum is still ${quorum} of ${voters}, and ${
        voters - off
      } voters are running. The learner does not count.`,
    }),
    placement: (right: string) => ({
      given: "3+2 means three voters in one site and two in another.",
      question: "Which placement keeps accepting writes after the loss of any one site?",
      reason: `Only in ${right} does every site hold less than half of the votes.`,
    }),
    wait: ({ placement, nearMs, farMs, lost, other, left, quorum }: Wait) => ({
      given:
        `A cluster is placed ${placement} in sites A, B and C, with its leader in A. The round trip from A is ${nearMs} ms to B and ${farMs} ms to C. Site ${lost} has failed.`,
      question: "How long does a write wait for the network?",
      reason: left < quorum
        ? `The quorum is ${quorum}, and only ${left} voters are left.`
        : `The quorum is ${quorum}, which site A does not have alone. The leader waits for one round trip to site ${other}.`,
    }),
  },
  list: (names: readonly string[]) =>
    names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`,
  sentence: (word: string) => `${word}.`,
  back: "Back to the last question",
  result: (right: number, all: number) => `${right} of ${all} right`,
  allRight: "You can reason about clusters you have never seen.",
  again: "Review these lessons",
  lessonOf: (number: number) => `Lesson ${number}`,
  missed: (count: number) => `${count} wrong`,
  right: "Right",
  wrong: "Wrong",
  said: (answer: string) => `You said ${answer}.`,
  show: "Show the run",
  rule: "Show the rule",
  sameAgain: "Take this exam again",
  another: "Another exam",
  seed: (seed: number) => `Exam ${seed}. The same number gives the same questions.`,
  toExam: "Back to the exam",
  isPossible: "Yes.",
  isImpossible: (rule: string) => `No: ${rule}.`,
  and: " and ",
  /** Between two sentences. */
  space: " ",
};

export type ExamStrings = typeof examEn;
