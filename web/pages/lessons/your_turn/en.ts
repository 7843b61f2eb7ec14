// The texts of "Your turn". zh.ts has the same shape.

import { COUNTS } from "#core/teaching/sizing/answers/en.ts";
import type { Loss } from "#core/teaching/sizing/losses.ts";

const members = (count: number) => `${COUNTS[count]} member${count === 1 ? "" : "s"}`;

export const yourTurnEn = {
  title: "Your turn",
  invitation: "Your turn: design a cluster",
  solved: (count: number, all: number) => `${count} of ${all} briefs solved`,
  briefs: "Briefs",
  brief: (number: number, isSolved: boolean) => `Brief ${number}${isSolved ? ", solved" : ""}`,
  another: "Another",
  unknown: (seedMax: number) =>
    `This address names no brief, so here is another. Briefs are numbered 1 to 3, and seeds 1 to ${seedMax}.`,
  seed: (seed: number) => `Seed ${seed}. Everyone who opens this address gets the same brief.`,
  task: (siteCount: number) => `You have ${COUNTS[siteCount]} sites. Use as few members as you can.`,
  needs: {
    "member": "Writes must go on if any one member fails.",
    "site": "Writes must go on if any one site fails.",
    "two-members": "Writes must go on if one member fails while another is being upgraded.",
    "site+member": "Writes must go on if a site fails while a member elsewhere is being upgraded.",
  },
  noNeeds: "The cluster is for tests. After any failure, it can simply be rebuilt.",
  limit: (site: string, ms: number, coversUpgrades: boolean) =>
    `Clients and the leader are in ${site}. A write must take at most ${ms} ms${
      coversUpgrades ? ", even while a follower is down for an upgrade" : ""
    }. After a failure, it may be slower.`,
  site: (name: string) => `Site ${name}`,
  machines: (count: number) => `${count} machine${count === 1 ? "" : "s"}`,
  home: "has the leader",
  roundTrip: (ms: number, site: string) => `${ms} ms to ${site} and back`,
  add: (name: string) => `Add a member to site ${name}`,
  remove: (name: string) => `Remove a member from site ${name}`,
  placed: (size: number, counts: string) => `${size} ${size === 1 ? "member" : "members"}: ${counts}`,
  refusals: {
    empty: "Press + to place a member.",
    siteFull: "That site has no more machines.",
    clusterFull: "Nine members is the limit.",
    leader: "The leader stays in that site.",
  },
  breakIt: "Try to break it",
  cannot: "It cannot be done",
  waiting: "Flotilla tries every failure in the brief. If one breaks your design, you see it happen here.",
  titles: {
    stops: "It breaks: writes stop.",
    slow: "It breaks: writes are too slow.",
    wasteful: "It holds, but it wastes machines.",
    cheapest: "It holds, and nothing smaller does.",
    impossible: "Right: it cannot be done.",
    possible: "It can be done.",
  },
  without: (loss: Loss, names: readonly string[]): string =>
    "site" in loss
      ? `Without site ${names[loss.site]}${loss.kind === "site" ? "" : " and one more member"}`
      : `With ${members(loss.kind === "member" ? 1 : 2)} down`,
  left: (without: string, { left, size, quorum }: { left: number; size: number; quorum: number }) =>
    left === 0
      ? `${without}, no member is left.`
      : `${without}, ${left} of ${size} ${left === 1 ? "is" : "are"} left, and a write needs ${quorum}.`,
  slow: (upgraded: string | null, { ms, msMax }: { ms: number; msMax: number }) =>
    `${
      upgraded ? `While a follower in ${upgraded} is down` : "Even with every member up"
    }, the quorum needs a far site, so a write takes ${ms} ms. The limit is ${msMax} ms.`,
  fast: (ms: number, isUpgrade: boolean) =>
    `A quorum survives each failure, and a write takes ${ms} ms${
      isUpgrade ? " even during an upgrade" : ""
    }.`,
  upgrade: "A follower is being upgraded",
  wasteful: (size: number) => `You can meet this brief with fewer than ${members(size)}.`,
  alone: "No failure has to be survived, so one member is enough.",
  possible: "Place some members, and see what breaks them. More than half must be left after each failure.",
  obstacles: {
    sites:
      "One of two sites always has at least half of the members, so losing it stops writes. It takes three sites.",
    machines: "However you use these machines, one of the failures takes out at least half of the members.",
    latency:
      "A write that fast needs a quorum near the leader, and no placement has that and also survives these failures.",
  },
  change: "Change the design",
  next: "Next brief",
  sizing: "Open it in Sizing",
  run: "Run this design on your machine",
  earlier: "What you wrote about sizing in “Explain it”",
};

export type YourTurnStrings = typeof yourTurnEn;
