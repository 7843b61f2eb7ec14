// The texts of "Your turn". zh.ts has the same shape.

import { COUNTS } from "#core/teaching/sizing/answers/en.ts";

const members = (count: number) => `${COUNTS[count]} member${count === 1 ? "" : "s"}`;

interface Counts {
  readonly left: number;
  readonly size: number;
  readonly quorum: number;
}

export const yourTurnEn = {
  title: "Your turn",
  invitation: "Your turn: design a cluster",
  lede: "Each brief lists what a cluster must survive.",
  solved: (count: number, all: number) => `${count} of ${all} solved`,
  briefs: "Briefs",
  brief: (number: number, isSolved: boolean) => `Brief ${number}${isSolved ? ", solved" : ""}`,
  another: "Another",
  seed: (seed: number) => `Seed ${seed}. Everyone who opens this address gets the same brief.`,
  sites: (count: number) => `You have ${COUNTS[count]} sites.`,
  task: "Use as few members as you can.",
  needs: {
    "none": "The cluster is for tests. After any failure, it can simply be rebuilt.",
    "member": "Writes must go on if any one member fails.",
    "site": "Writes must go on if any one site fails.",
    "two-members": "Writes must go on if one member fails while another is being upgraded.",
    "site+member": "Writes must go on if a site fails while a member elsewhere is being upgraded.",
  },
  limit: (site: string, ms: number, coversUpgrades: boolean) =>
    `The clients and the leader are in ${site}. While that is so, a write must take at most ${ms}\u00a0ms${
      coversUpgrades ? ", even while a follower is down for an upgrade" : ""
    }. After a failure, it may be slower.`,
  marks: { met: "Met", broken: "Not met", playing: "Being tested", open: "Not tested" },
  site: (name: string) => `Site ${name}`,
  siteFailed: (name: string) => `Site ${name} failed`,
  machines: (count: number, used: number) =>
    `${count} machine${count === 1 ? "" : "s"}, ${used} member${used === 1 ? "" : "s"}`,
  holds: (name: string, count: number) => `Site ${name} has ${members(count)}.`,
  design: (sites: readonly string[], size: number) => {
    if (size === 0) return "No member is placed.";
    return sites.length === 1 ? sites[0]! : `${sites.join(" ")} That is ${COUNTS[size]} in all.`;
  },
  home: "clients are here",
  roundTrip: (ms: number, site: string) => `${ms} ms round trip to ${site}`,
  add: (name: string) => `Add a member to site ${name}`,
  remove: (name: string) => `Remove a member from site ${name}`,
  howTo: "Press + to place a member, and − to remove it.",
  refusals: {
    empty: "Place a member first.",
    clusterFull: "Nine members is the limit.",
    home: "Place a member in the clients’ site first.",
  },
  scenes: {
    healthy: "Every member is running.",
    upgrade: (site: string) => `A follower in site ${site} is down for an upgrade.`,
    member: (hasUpgrade: boolean): string =>
      hasUpgrade ? "A member fails during an upgrade." : "The leader fails.",
    site: (name: string, hasUpgrade: boolean) =>
      `Site ${name} fails${hasUpgrade ? " during an upgrade" : ""}.`,
  },
  states: {
    upgraded: "down for an upgrade",
    failed: "failed",
    stranded: "no quorum",
    electing: "no leader",
  },
  strip: {
    writes: "Writes",
    upgrade: "upgrade",
    failure: "failure",
    election: "election",
    noQuorum: "no quorum",
    label: (written: number, all: number) => `${written} of ${all} writes succeeded`,
  },
  watch: "Replay with all controls",
  breakIt: "Try to break it",
  cannot: "It cannot be done",
  skip: "Skip to the result",
  replay: "Replay",
  titles: {
    stops: "It breaks: writes stop.",
    slow: "It breaks: writes are too slow.",
    wasteful: "It holds, but it wastes machines.",
    cheapest: "It holds, and nothing smaller does.",
    impossible: "Right: it cannot be done.",
    possible: "Not quite: there is a design that works.",
  },
  enough: ({ left, size, quorum }: Counts) =>
    `At worst, ${left} of ${size} are left, and a write needs ${quorum}.`,
  tooFew: ({ left, size, quorum }: Counts) =>
    left === 0
      ? "No member is left."
      : `Only ${left} of ${size} ${left === 1 ? "is" : "are"} left, and a write needs ${quorum}.`,
  slow: (ms: number, isUpgrade: boolean) =>
    `${isUpgrade ? "During the upgrade, the" : "The"} quorum needs a far site, so a write takes ${ms} ms.`,
  fast: (ms: number, isUpgrade: boolean) =>
    `A write takes ${ms} ms${isUpgrade ? ", even during an upgrade" : ""}.`,
  alone: "No failure has to be survived.",
  rules: {
    stops: (advice: string) => `More than half must be left. ${advice}`,
    slow: (advice: string) => `A write waits for the nearest majority. ${advice}`,
  },
  advice: {
    add: "Add members.",
    remove: "Remove members: fewer can do it.",
    move: "You have enough members, but some must move.",
    addAndMove: "You need more members, and some must move.",
    removeAndMove: "Fewer members can do it, but some must move.",
    test: "Your design looks ready. Try to break it.",
    concede: "Can any design meet this brief?",
  },
  hints: {
    tooFew: (step: string) => `You need more members. ${step}`,
    tooMany: (step: string) => `Fewer members will do. ${step}`,
    crowded: (site: string, step: string) =>
      `Losing site ${site} would take out at least half of your members. ${step}`,
    add: (site: string) => `Add one to site ${site}.`,
    remove: (site: string) => `Remove one from site ${site}.`,
    move: (from: string, to: string) => `Move one from site ${from} to site ${to}.`,
    concede: {
      sites: "Can each of two sites have less than half of the members? If not, it cannot be done.",
      machines: "Do these machines ever leave a majority after the worst failure? If not, it cannot be done.",
      latency:
        "Can a majority be near the leader, and still survive these failures? If not, it cannot be done.",
    },
  },
  wasteful: (size: number) => `You can meet this brief with fewer than ${members(size)}.`,
  leaderMoves: (site: string, { ms, isTooSlow }: { ms: number; isTooSlow: boolean }) =>
    `etcd cannot pin the leader. If a member in ${site} wins an election, a write takes ${ms} ms${
      isTooSlow ? " until you run `etcdctl move-leader`" : ", which is still within the limit"
    }.`,
  obstacles: {
    sites:
      "One of two sites always has at least half of the members, so losing it stops writes. It takes three sites.",
    machines: "However you use these machines, one of the failures takes out at least half of the members.",
    latency:
      "A write that fast needs a quorum near the leader, and no placement has that and also survives these failures.",
  },
  next: "Next brief",
  leave: "Skip to the next lesson",
  run: "Run your design",
  sizing: "Analyse this design",
  earlier: "What you wrote about sizing in “Explain it”",
};

export type YourTurnStrings = typeof yourTurnEn;
