// The texts of the bootstrap lessons' picture and commands, in English.

import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";

export const startEn = {
  caption: {
    idle: "No member is running.",
    registered: (taken: number, size: number) =>
      `${taken} of ${size} slots ${taken === 1 ? "is" : "are"} taken.`,
    exited: (name: string) => `${name} has exited.`,
    proxy: (name: string) => `${name} runs as a proxy.`,
    clusters: (count: number) => `There are ${count} separate clusters.`,
    waits: (name: string) => `${name} is waiting for a majority.`,
    leads: (name: string) => `${name} is the leader.`,
  },
  sources: {
    "initial-cluster": "Member list",
    "discovery-token": "Discovery service",
    "discovery": "Discovery service",
    "discovery-srv": "DNS",
  },
  size: (count: number) => `size ${count}`,
  free: "free slot",
  record: "SRV record",
  cluster: (letter: string) => `Cluster ${letter}`,
  noCluster: "No cluster yet",
  running: (count: number, all: number) => `${count} of ${all} running`,
  term: "term",
  states: {
    ready: "not started",
    refused: "exited",
    registered: "registered",
    waiting: "waiting",
    leader: "leader",
    follower: "follower",
    proxy: "proxy",
    stopped: "stopped",
  },
  data: "In the data directory",
  empty: "nothing",
  differs: "differs",
  log: "From their logs, in Flotilla’s words",
  sentences: inEnglish,
  advice: "How to fix it",
  edit: { more: "More flags", start: "Start", stop: "Stop", removeData: "Remove its data" },
  real: {
    title: "Do it for real",
    lede:
      "You need a clone of Flotilla, and Node or Deno. Stop any members that you started earlier, then run each command in its own terminal. On one machine, the members differ by port.",
    steps: {
      service: () => "Start a single member as the discovery service",
      size: () => "Give the token three slots",
      member: (name: string) => `Start ${name}`,
      write: () => "Write a key",
      read: (name: string) => `Read it from ${name}`,
    },
    prints: "Wait for:",
    end: (folders: string) =>
      `Ctrl+C stops a member. To start over, stop them all and remove the \`${folders}\` folders.`,
  },
};

export type StartStrings = typeof startEn;
