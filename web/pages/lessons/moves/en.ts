// The texts of a step with free moves, beside those of "What happened". zh.ts has the same shape.

import type { Verb } from "#core/teaching/lessons/moves/moves.ts";
import type { StaleRead } from "#core/cluster/verification/stale_read.ts";
import type { Refusal } from "./votes.ts";

export const movesEn = {
  /** The buttons. A site's button gets the site's name, and a write's gets its key and value. */
  verbs: {
    crash: () => "Crash",
    restart: () => "Restart",
    isolate: () => "Isolate",
    rejoin: () => "Rejoin",
    "drop-incoming": () => "Drop incoming",
    "drop-outgoing": () => "Drop outgoing",
    campaign: () => "Campaign",
    write: (pair) => `Write ${pair}`,
    read: () => "Default read",
    "serializable-read": () => "Serializable read",
    fail: (site) => `Fail site ${site}`,
    repair: (site) => `Repair site ${site}`,
    cut: () => "Cut the link between them",
    mend: () => "Repair the link",
  } as Readonly<Record<Verb, (target: string) => string>>,
  undo: "Undo",
  undone: "Undone.",
  unmoved: (size: number) => `The cluster has ${size} members. It is your move.`,
  continue: "Continue",
  concede: "It cannot be done",
  example: "An example, not your own moves",
  through: (member: string) => `Through ${member} (select a member to change):`,
  solved: {
    erased: (write: string) => `Solved: ${write} is gone from every disk.`,
    impossible: (write: string) => `Solved: ${write} cannot be erased.`,
    stale: ({ key, value, newer }: StaleRead) =>
      `Solved: the client read ${value}, although ${key} is ${newer}.`,
    crashes: (count: number, size: number) => `Solved: ${count} crashes stop a cluster of ${size}.`,
    site: (site: string) => `Solved: losing site ${site} stops all writes.`,
    scattered: (count: number, groups: readonly number[]) =>
      `Solved: ${count} members run without a leader, in groups of ${groups.slice(0, -1).join(", ")} and ${
        groups.at(-1)
      }.`,
    outage: (ms: number) => `Solved: your outage lasted ${ms} ms.`,
  },
  outage: (ms: number) =>
    ms === 0 ? "No outage: the leader kept its quorum." : `Your outage lasted ${ms} ms.`,
  ownStore: (member: string) => `${member} answered from its own store, without asking a quorum.`,
  done: {
    "drop-incoming": (name: string) => `You dropped all messages to ${name}.`,
    "drop-outgoing": (name: string) => `You dropped all messages from ${name}.`,
    rejoin: (name: string) => `You reconnected ${name}.`,
    fail: (site: string) => `Site ${site} is down.`,
    repair: (site: string) => `Site ${site} is back.`,
    cut: () => "The link is cut.",
    mend: () => "The link is repaired.",
  },
  refused: (voters: string, { candidate, why }: { candidate: string; why: Refusal }) =>
    why === "longer"
      ? `${voters} refused: ${candidate}’s log ends in the same term, but is shorter.`
      : `${voters} refused: ${candidate}’s log ends in a lower term.`,
  unreached: (voters: string) => `Its request did not reach ${voters}.`,
  notNeeded: "It did not have to wait for the other votes.",
  lacking: ({ write, count, needed }: { write: string; count: number; needed: number }) =>
    `A winner needs ${needed} votes, and only ${count} ${count === 1 ? "log lacks" : "logs lack"} ${write}.`,
  sendsNext: (leader: string) => `Next, ${leader} sends its log.`,
  sent: (leader: string) => `${leader} sent its log.`,
  copies: (write: string, holders: string) => `${write} is still on ${holders}.`,
  erased: (write: string) => `${write} is gone from every disk.`,
  outOfReach: (write: string) => `${write} is committed now, so it can no longer be erased.`,
  committedBy: (leader: string) => `${leader} had it when it won, and copied it to a majority.`,
  written: (write: string) => `The write ${write} succeeded.`,
  committed: (count: number, all: number) => `The write was committed once ${count} of ${all} disks had it.`,
  timedOut: { write: "The write timed out.", read: "The read timed out." },
  noQuorum: (member: string, { count, all, needed }: { count: number; all: number; needed: number }) =>
    count === 1
      ? `${member} reaches no other member, and a quorum is ${needed} of ${all}.`
      : `${member} is in a group of only ${count}, and a quorum is ${needed} of ${all}.`,
  ownQuorum: (site: string) => `Site ${site} is a majority by itself.`,
  repairsFirst: "Choosing another failure undoes this one.",
};

export type MoveStrings = typeof movesEn;
