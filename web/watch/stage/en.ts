// The texts of the stage in English.

import type { Flight } from "#core/cluster/frame/frame.ts";
import { flightsEn, flightText } from "./flights_en.ts";

export const stageEn = {
  stage: {
    /** What a message says, in a few words. */
    labels: {
      vote: "vote?",
      preVote: "pre-vote?",
      yes: "yes",
      no: "no",
      has: (index: number) => `has ${index}`,
      entries: (range: string, count: number) => `${count === 1 ? "entry" : "entries"} ${range}`,
      snapshot: "snapshot",
      readIndex: "read?",
      timeoutNow: "campaign!",
    },
    summary: (flight: Flight) => flightText(flight, flightsEn),
    label: "Cluster view",
    memberLabel: (m: { name: string; role: string; term: number; commit: number; last: number }) =>
      `${m.name}, ${m.role}, term ${m.term}, committed ${m.commit} of ${m.last}`,
    linkLabel: (a: string, b: string) => `Link between ${a} and ${b}`,
    inSite: (site: string) => `in site ${site}`,
    outside: "outside",
    removed: "removed",
    you: "you",
    stale: "leader, stale",
    noMajority: "leader, no quorum",
    starting: "starting",
    notes: {
      answers: (count: number, peers: number) => `${count} of ${peers} respond`,
      votes: (have: number, needed: number) => `${have} ${have === 1 ? "vote" : "votes"}, needs ${needed}`,
      nearlyOut: "about to time out",
      votedFor: (name: string) => `voted for ${name}`,
      keeps: (count: number) => (count === 1 ? "1 entry on its disk" : `${count} entries on its disk`),
      wiped: "its disk is empty",
      starting: "reading its disk",
      refused: "cannot start",
      elsewhere: "runs in another tab",
    },
    gauge: {
      label: (count: number, size: number) => `On ${count} of ${size} disks`,
      quorum: "quorum",
      committed: "committed",
    },
    waterLabel: (count: number, size: number) => `quorum, ${count} of ${size}`,
    cut: "cut",
    paused: "Paused",
    resume: "Resume",
    onlyPicturePaused: "Only the picture is paused. The cluster keeps running.",
    hangs: (name: string, seconds: number) =>
      `The worker of ${name} hangs: it has made no progress for over ${seconds} seconds. The clock is waiting for it.`,
    pausedBecause: {
      hidden: "Paused while this tab was hidden",
      late: "Paused: this computer was asleep or overloaded",
    },
    heal: "Heal",
    healTitle: "Heal all links",
    count: (count: number) => `×${count}`,
    key: {
      open: "Legend",
      follower: "follower",
      candidate: "candidate",
      leader: "leader",
      timer: "election timer",
      term: "term",
      vote: "vote request",
      append: "append",
      heartbeat: "heartbeat",
      reply: "reply: yes, no",
      stopped: "stopped",
    },
  },
};
