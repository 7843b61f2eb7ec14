// The command palette's English strings. `zh.ts` has the same shape.

import { extraLabels } from "../extras.ts";
import type { EntryKind } from "./kinds.ts";

export const paletteEn = {
  title: "Find",
  ask: "Search: a question, an error, an action",
  loading: "Loading…",
  none: (question: string) => `No results for “${question}”.`,
  kinds: {
    verb: "Actions",
    view: "Views",
    setting: "Settings",
    page: "Pages",
    lesson: "Lessons",
    essay: "Sizing guide",
    incident: "Incidents",
    moment: "Classic scenarios",
    word: "Glossary",
    flag: "Flags",
  } as Readonly<Record<EntryKind, string>>,
  pages: {
    playground: "Watch: the playground",
    learn: "Learn: all lessons",
    lab: "Sizing calculator: fault tolerance, speed and capacity",
    attach: "Live view: attach to a running cluster",
    gallery: "Raft bug gallery: what breaks without each rule",
    moments: "Classic scenarios",
    possible: "Can this happen? Questions for an exam",
    setup: "Real cluster: run it, or set it up",
    snapshot: "Open an etcd snapshot: check or restore a backup",
    crashes: "Crash the leader 100 times: compare election timeouts",
    table: "Fault tolerance table, for 1 to 9 members",
    glossary: "Glossary of Raft and etcd",
    ...extraLabels("en", "result"),
  } as Readonly<Record<string, string>>,
  /** More words that find a page or a lesson, by its name in an address. */
  keywords: {
    playground: "browser, Web Worker, IndexedDB, BroadcastChannel, visualization",
    lab:
      "estimate, Kubernetes, memory, disk size, table, latency, p99, data center, data centre, availability zone, recommend a placement, change availability or uptime, 99.9",
    setup: "deno task member, TCP, set up, install, deploy, systemd, Docker",
    crashes: "experiment, projector, lecture, classroom, homework, assignment, split votes, Figure 16",
    glossary: "terms, terminology, vocabulary, definitions",
    "election": "how it works, candidate, vote, split vote, random timeout",
    "commit": "election restriction, outdated or stale log, behind, become leader",
    "prevote": "rising term, rejoin, disruptive server",
    "tolerance": "3 or 5 nodes, odd or even, cluster size",
    "your-turn": "exercise, practice, brief",
    "exam": "quiz, test yourself, self-test",
    "meet-the-crew":
      "introduction, beginner, why Raft, write to a follower, forward to the leader, port 2379, port 2380",
    "real-thing": "pseudo cluster, local cluster, standalone, goreman, Procfile",
    "static-start": "static configuration, bootstrap",
    "membership": "scale out, scale in, scale up, scale down, expand, runtime reconfiguration",
    "exactly-once": "retry, idempotent, idempotency",
    "stale-leader": "safe to read from a follower, consistent read",
    "linearizable": "ReadIndex, read index",
  } as Readonly<Record<string, string>>,
  /** What the main pages offer, for the full-text search. */
  contents: {
    playground:
      "Watch a Raft cluster run in your browser: an animated simulation of elections, replication, crashes and partitions. Each member is a Web Worker that stores its data in IndexedDB.",
    lab:
      "Calculate and plan the size of a cluster: three or five members, sites, database size, quota, timeouts, memory, cores and disk space, for your keys and writes, for Kubernetes or for Patroni.",
    setup:
      "Start one member or three locally over TCP, use etcdctl and open the live view. Generate the flags, configuration, systemd units, TLS certificates and production files for your machines.",
    snapshot:
      "Back up a cluster with etcdctl snapshot save. Open the backup to check its keys and leases, and get the commands that restore it.",
  } as Readonly<Record<string, string>>,
  size: (size: number): string => (size === 1 ? "A new cluster of one" : `A new cluster of ${size} members`),
  undo: "Undo the last action",
  align: "Align the election timers",
  spread: "Stagger the election timers",
  bringBack: "Bring all members back",
  pace: "Automatic speed",
  timing: "Timing: set the heartbeat interval, election timeout, round trip and packet loss",
  realTime: "Real time: as fast as etcd",
  keys: "↑ ↓ choose · Enter runs · Esc closes",
};

export type PaletteStrings = typeof paletteEn;
