// The texts of a first visit and a return visit in English.

import { type Rich } from "#web/text/rich.ts";
import { plural, term, Word, word } from "#web/watch/text/situation_en.ts";

export const introEn = {
  firstRun: {
    headline: "A Raft cluster like etcd’s, in your browser.",
    opening: (size: number) =>
      `${Word(size)} members, each with its own log. The first to time out starts an election.`,
    leads: (size: number, name: string) =>
      `${Word(size)} members, each with its own log. The leader, ${name}, sends heartbeats to the others.`,
    sameCore: [
      "This is not an animation: the same core runs in this tab and ",
      "as a real cluster over TCP",
      ".",
    ],
    crash: "Crash the leader",
    countdown: (name: string, seconds: number) => `${name} will crash automatically in ${seconds} s`,
    skip: "Skip the intro",
    partition: "Cause a partition",
    sizes: "Three or five members?",
    gone: ["The leader is gone.", "The cluster is not."] as readonly string[],
    waiting: (name: string) =>
      [`${name} lost power. The others are still waiting for its heartbeats.`] as Rich,
    askingFirst: (
      name: string,
    ): Rich => [`${name} timed out. It requests pre-votes to see whether it could win.`],
    asking: (name: string, number: number): Rich => [
      `${name} timed out. It requests votes in `,
      term(number),
      ".",
    ],
    after: (name: string, number: number, needed: number, size: number): Rich => [
      `${name} timed out, requested votes in `,
      term(number),
      ` and got them. ${Word(needed)} of ${word(size)} is a quorum.`,
    ],
    back: (name: string) => `Bring ${name} back`,
    kept: (number: number) => `Its term (${number}), vote and log are still on disk.`,
    next: {
      break: ["Break it yourself", "crashes, pauses, partitions"],
      learn: ["Learn how it works", "lesson 1: five minutes, on a cluster like this"],
      partition: ["Cause a partition", "and write to both sides, step by step"],
      open: "Open",
    },
    notes: {
      heartbeat: ["Heartbeats.", "They reset the election timers."],
      timer: (name: string) => ["Election timer.", "If this ring runs out,", `${name} starts an election.`],
      term: (
        number: number,
      ) => [`Term ${number}.`, "Each election starts a new", "term, shown in a new colour."],
    },
    now: (slowdown: number) =>
      slowdown === 1 ? "playing in real time" : `playing at 1/${slowdown} of real time`,
  },

  returned: {
    headline: (first: string, last: string, count: number) =>
      `${first === last ? first : `${first}–${last}`} replayed ${
        plural(count, "entry", "entries")
      } from disk.`,
    text:
      "Terms, votes and logs are on disk. Leadership is not: the first member to time out starts an election.",
    textOne: "Its term, its vote and its log are on disk. It elects itself again.",
    member: "Member",
    entries: "Entries",
    term: "Term",
    vote: "Vote",
    commit: "Commit",
    go: "Continue",
    startOver: "Start over with empty disks",
    sure: "Delete the disks?",
  },
};
