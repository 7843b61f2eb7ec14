// The texts of the setup page in English, loaded with it. `zh.ts` has the same shape. Warnings come
// from the plan's own table (core/etcd/setup/sentences.ts).

import { SUPPORT_EN } from "#core/etcd/setup/support.ts";
import type { Obstacle } from "#core/etcd/setup/production/deployment.ts";
import type { ReviewPart, SetupMethod } from "#core/etcd/setup/mod.ts";
import type { TutorialName } from "./form.ts";
import type { OutputKind } from "./output.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

const COUNTS = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
const count = (number: number) => COUNTS[number] ?? String(number);

export const setupEn = {
  title: "Run a real cluster",
  sections: {
    quick: { title: "On this machine", note: "A few commands to get started" },
    machines: { title: "On your own machines", note: "Generate each machine’s files" },
    view: { title: "Live view", note: "Watch a running cluster" },
    check: { title: "Will it start?", note: "Check the files that you have" },
  },
  checkFiles: "Will it start?",
  quick: {
    one: {
      title: "Start one member",
      text: "It serves etcd’s API on port 2379, and prints the commands to try next.",
    },
    three: {
      title: "Add two more",
      text: "Run this in two more terminals. Each new member copies the log, and then gets a vote.",
    },
    designed: {
      title: "Start the cluster from your sheet",
      text: "It runs every member on this machine, with the sheet’s flags and the delays between its sites.",
    },
    write: {
      title: "Write a key",
      text: "Use another terminal. `ctl` takes etcdctl’s commands, so `get hello` reads the key back.",
    },
    view: {
      title: "Watch them in the live view",
      text: "Then isolate the leader there, or stop it with Ctrl+C, and see the others elect a new one.",
    },
    withDeno: (before: string) => `${before} With Deno 2.9 or newer, \`deno task member\` does the same.`,
    otherwise: (flotilla: string) =>
      `\`${flotilla} cluster start\` runs a whole cluster from one terminal. Already running etcd?`,
    attach: "Attach to a running cluster",
  },
  deploy: "On your own machines",
  subtitle: "Fill in this form to get each machine’s commands. Flotilla and etcd take the same flags.",
  votersOnly: "These files start the voters. A learner can only join a running cluster.",
  load: { full: "Your load does not fit this cluster.", tight: "Your load barely fits this cluster." },
  far: (names: readonly string[], areEndpoints: boolean) =>
    `By your description in Sizing, far from the others: ${names.join(", ")}. ${
      areEndpoints
        ? "No script moves the leader to a far member."
        : "The clients’ endpoints leave far members out, and an alert fires when one leads."
    }`,
  addLearner: "How to add a member",
  settings: {
    title: "Settings",
    release: "For etcd",
    endOfLife: (release: string) => `${release} (end of life)`,
    support: SUPPORT_EN,
    general: "Every member gets these flags.",
    advised: "Every member gets these flags, which come from your description in Sizing.",
    change: "Adjust them to your workload",
  },
  quorum: (needed: number, size: number) => `Quorum is ${needed} of ${size}.`,
  survives: (placement: string) =>
    /^\d$/.test(placement) ? "What does this size survive?" : `What does ${placement} survive?`,
  tolerates: (lost: number) =>
    lost === 0
      ? "Any failure stops writes."
      : `The cluster tolerates ${lost} failure${lost === 1 ? "" : "s"}.`,
  filledFrom: "Preset",
  ownForm: "custom",
  tutorials: {
    local: "three on one machine",
    tenNet: "three machines, 10.0.1.x",
    virtual: "three virtual machines, 192.168.10.x",
    service: "three services, 172.31.x",
  } satisfies Record<TutorialName, string>,

  members: "Members",
  /** For screen readers, after the number on a button. */
  sizeUnit: (size: number): string => size === 1 ? " member," : " members,",
  canFail: (count: number) => `${count} can fail`,

  find: "Bootstrap",
  methods: {
    static: "static",
    discovery: "discovery service",
    dns: "DNS",
  } satisfies Record<SetupMethod, string>,
  methodNotes: {
    static: (size: number) =>
      size === 1
        ? "It starts with its own name and peer URL. It needs no other service."
        : `Each member is given the list of all ${count(size)} members. No other service is needed.`,
    discovery: (size: number) =>
      `A discovery service collects ${
        count(size)
      } peer URLs under one token. Use a new token for each cluster.`,
    dns: () => "Members read each other's peer URLs from SRV records, so create those first.",
  } satisfies Record<SetupMethod, (size: number) => string>,
  token: "Token",
  clusterId: "Cluster ID:",
  noClusterId: "no cluster ID until this is corrected",
  discoveryUrl: "Service and token",
  discoveryHow: (size: number) =>
    `curl 'http://127.0.0.1:8087/new?size=${size}' prints a URL, once ${FLOTILLA} discovery start is running`,
  domain: "Domain",

  program: "Program",
  programs: { etcd: "etcd", flotilla: "Flotilla" },
  encryption: "Connections",
  withoutTls: "plain HTTP",
  withTls: "TLS",
  certificateDir: "Certificates in",
  dataDir: "Data directory",

  machines: "Machines",
  columns: { site: "Site", name: "Name", peer: "Peer URL", client: "Client URL", id: "Member ID" },
  field: (column: string, place: number) => `${column}, machine ${place}`,
  noId: "not known yet",
  idByToken: "depends on the token",
  use: (host: string) => `Use ${host}`,

  start: (size: number) => `Try ${count(size)} ${size === 1 ? "member" : "members"} in the playground`,
  startNote: "Starts a cluster of this size in your browser, with default settings.",
  ask: "This replaces the cluster in the tab.",
  startOver: "Start it",
  keep: "Keep the current one",

  kinds: {
    certificates: "Certificates",
    commands: "Commands",
    units: "systemd units",
    procfile: "Procfile",
    records: "SRV records",
    checks: "Health checks",
    kubernetes: "Kubernetes",
    review: "For production",
  } satisfies Record<OutputKind, string>,
  kindNotes: {
    certificates:
      "Run this once, on any machine. It creates a development CA, and certificates for each member and for clients.",
    commands: "Generated from your settings. Each command is for one machine.",
    units:
      "Copy each file to /etc/systemd/system/etcd.service on its machine, then run systemctl enable --now etcd.",
    procfile: `All members on one machine: goreman -f Procfile start, or ${FLOTILLA} cluster start.`,
    records: "Add these records to the domain's DNS zone.",
    checks: "Check that the members have formed one healthy cluster.",
    kubernetes:
      "Use this cluster as Kubernetes’ external etcd, with kubeadm init --config or with an API server that you start yourself.",
    review: "One folder, ready for review. Each file explains its purpose, and what happens without it.",
  } satisfies Record<OutputKind, string>,
  review: {
    included: "Included",
    parts: {
      sandbox: "Sandbox",
      emptyData: "Empty data guard",
      compaction: "Compaction",
      quota: "Quota",
      corruption: "Corruption check",
      renewal: "Certificate renewal",
      snapshots: "Verified snapshots",
      defragmentation: "Defragmentation",
      repair: "Rejoin and restore",
      metrics: "Metrics",
      alerts: "Alerts",
      dashboard: "Dashboard",
    } satisfies Record<ReviewPart, string>,
    file: "File",
    previous: "Previous file",
    next: "Next file",
    places: {
      here: "on your own machine",
      all: "on every member's machine",
      machines: "on one machine",
      monitoring: "for Prometheus and Grafana",
    },
    plain: "Anyone who can reach these ports has full access.",
    obstacles: {
      program: "These files are for etcd itself. Flotilla is for learning and tests.",
      method: "These files need static bootstrapping, because a restore has to name every member.",
      mistake: "There are no files yet. Correct the warnings and ports in the form first.",
      sharedHost: "These files need a machine for each member. Give each one its own address.",
      mixedSchemes: "These files need TLS for all URLs or for none. The form mixes them.",
      words:
        "A name, a host or the token is not valid in these files. Use letters, digits, dots and dashes; up to 60 for names and the token.",
      folders:
        "A directory is not valid in these files. Use separate absolute paths without spaces, such as /var/lib/etcd, and none under /home, /root, /run, /tmp or /var/tmp.",
    } satisfies Record<Obstacle, string>,
    useTls: "Use TLS",
    useEtcd: "Use etcd",
    useList: "Use a static list",
    save: (files: number) => `Save all ${files} as .tar`,
    copy: "Copy this file",
    saved: "Saved. Unpack it with tar -xf etcd-setup.tar.",
  },
  output: "Files",
  all: "all",
  on: (host: string) => `# on ${host}`,
  copy: "Copy",
  copied: "Copied.",
  byHand: "The browser blocked clipboard access. Select the text and copy it manually.",
  save: (files: number) => (files === 1 ? "Save as a file" : `Save as ${count(files)} files`),
  saved: (files: number) => (files === 1 ? "Saved." : `${files} files saved.`),
  link: "Copy the link",
  underlined: "The warning refers to the underlined text.",
};

export type SetupStrings = typeof setupEn;
