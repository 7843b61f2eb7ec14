// The texts of the playground's buttons and headline in English.

import type { TwoLeaders } from "#core/cluster/frame/situation.ts";
import { list, Word } from "./situation_en.ts";

const side = (names: readonly string[]) => names.length > 3 ? `${Word(names.length)} members` : list(names);

export const watchEn = {
  details: "Members",
  column: "Beside the stage",
  account: "What happened",
  logs: "Logs",
  allControls: "All controls",
  actions: "Actions",
  write: (pair: string) => `Write ${pair}`,
  read: (key: string) => `Read ${key}`,
  crash: (name: string) => `Crash ${name}`,
  restart: (name: string) => `Restart ${name}`,
  resume: (name: string) => `Resume ${name}`,
  bringAllBack: "Bring all back",
  partition: "Partition",
  timing: "Timing",
  timingChanged: "Timing (changed)",
  heal: "Heal the network",
  undo: "Undo",
  undoTitle: (action: string) => `Undo (U): ${action}`,
  undone: (action: string) => `Undone: ${action}`,
  choices: {
    write: "Write through which member?",
    read: "Read from which member?",
    crash: "Crash or restart which member?",
  },
  through: (name: string) => `Through ${name}`,
  from: (name: string) => `From ${name}`,
  serializable: "Serializable read (may be stale)",
  otherKey: "Another key …",
  story: "A partition, step by step",
  repair: "A log repair, step by step",
  storyNeeds: "Not now: this needs your own cluster, with three or more voters and healthy disks and links.",
  draw: "Draw your own",
  drawHint: "Drag a line across the links to cut them.",
  drawOneWay: "Hold Alt to cut one direction.",
  drawDone: "Done",
  term: "term",
  value: (key: string, value: string) => `${key} is ${value}`,
  request: {
    waiting: "waiting …",
    ok: "✓ committed",
    failed: "✕ failed",
    unknown: "? no answer",
    none: "not found",
  },
  carriesOn: (names: readonly string[]) => `${side(names)} ${names.length === 1 ? "carries" : "carry"} on.`,
  canElect: (names: readonly string[]) => `${side(names)} can elect a leader.`,
  isStuck: (names: readonly string[]) => `${side(names)} cannot commit anything.`,
  ledBy: (name: string, term: number) => `${name} leads term ${term}. `,
  oneSide: (needed: number, size: number) =>
    `A quorum is ${needed} of ${size}, so only one side can have it.`,
  twoLeaders: (older: string, newer: string) => `Two leaders: ${older} and ${newer}.`,
  onlyOne: (name: string) => `Only ${name} can commit.`,
  olderLeader: ({ older, newer }: TwoLeaders) =>
    `${older.name} still leads term ${older.term}, because it has not heard of term ${newer.term}.`,
  unsaved: "This is a simulated copy.",
  unsavedWhy:
    "Your cluster’s disks are as you left them. A reload returns to them, and offers your last run as a recording.",
  backToSaved: "Back to your saved cluster",
};
