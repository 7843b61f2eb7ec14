// The Sizing page in English. The answers themselves are shared with the terminal. zh.ts has the same shape.

import { listed } from "#core/base/language.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { SHEET_EN } from "#core/teaching/sizing/answers/sheet_en.ts";
import type { Loss } from "#core/teaching/sizing/losses.ts";
import { tableEn } from "./table/en.ts";

export const sizingEn = {
  answers: ANSWER_EN,
  sheet: SHEET_EN,
  placement: tableEn.placement,
  title: "Size your etcd cluster",
  close: "Close",
  setUp: "Set it up",
  setUpVoters: "Set up the voters",
  share: {
    link: "Copy link",
    text: "Copy as text",
    print: "Print",
    copied: "Copied",
    linkNotCopied: "Copy it from the address bar",
    textNotCopied: "Select the sheet, and copy it yourself",
  },
  showSheet: (placement: string) => `Show the sheet for ${placement}`,
  folds: {
    survive: "Every loss, each with its simulation",
    withFlags: "Only with the sheet’s flags",
    assumptions: "What was measured, and what was not",
  },
  footer: {
    guide: "Guide: How many members, and where?",
    questions: "Common questions",
    printable: "Printable tables",
  },
  bySize: {
    toggle: "Fault tolerance table for 1 to 9 members",
    uptimes: "Change the uptime of members and sites",
    title: "How many members may fail?",
    advice:
      "Most clusters need three or five. More members survive more failures, but the leader must send every write to each.",
    why: "Why is four no safer than three?",
    sites: {
      title: "Are your members placed differently?",
      text:
        "A site is whatever fails as a whole: a rack, a zone or a data centre. 3+2 means three members in one " +
        "site and two in another; L marks a learner.",
    },
  },
  editor: {
    title: "Your cluster",
    edit: "Edit",
    done: "Show the answers",
    assumed: (parts: readonly string[]) => `Assumed: ${parts.join(", ").toLowerCase()}`,
    noAnswer: (field: string) => `To get an answer, correct “${field}”.`,
    discard: "Undo my edit",
    members: "Members per site, or the sites’ names",
    membersHint: "Give counts (2+2+1), or give names (dc1, dc2, cloud) for a recommendation.",
    survive: "Must survive losing",
    goals: {
      "member": "a member",
      "two-members": "two members",
      "site": "a site",
      "site+member": "a site and a member",
    },
    limits: "Limits and uptimes",
    limitsLine: (availability: string | null, latencyMs: number | null) =>
      `${availability ? `Available ${availability}` : "Any availability"}, ${
        latencyMs === null ? "any write latency" : `writes within ${latencyMs} ms`
      }`,
    any: "any",
    latencyHint: "From any site with a member, wherever the leader is, on an idle cluster.",
    apart: "How far apart are the sites?",
    voter: "Voter",
    learner: "Learner",
    drag: "Drag to another site, or click here and then there",
    moveFrom: (name: string) => `Move a member from ${name}`,
    moveTo: (name: string) => `Move it to ${name}`,
    addSite: "Add a site",
    full: "Nine members is the limit. Drag one here to give it a new site.",
    local: "Within a site",
    distances: { building: "One building", zones: "Zones", regions: "Regions" },
    enter: {
      roundTrips: "Enter round trips",
      disk: "Enter your disk",
      workload: "Enter your workload and release",
    },
    ignoredInLink: (settings: readonly string[]) =>
      `Sizing cannot use this part of the link, so it is ignored: ${settings.join(", ")}`,
    pingHint: "Use the times that ping reports.",
    badRoundTrip: (max: number) => `Write 0 to ${max} ms, like 1.5 or 30 ms.`,
    leaderHint: "etcd has no leader priorities, so any election can move it.",
  },
  fields: {
    "fsync": "Typical fsync",
    "scale": "Scale",
    "keys": "Keys",
    "db-size": "DB size today",
    "key-bytes": "Key size",
    "value-bytes": "Value size",
    "writes": "Writes per second",
    "retention": "History limit",
    "quota": "Quota",
    "clients": "Requests in flight",
    "watchers": "Watching clients",
    "snapshot-count": "Snapshot count",
    "availability": "Lowest availability",
    "latency": "Slowest write",
    "up": "Uptime of a member",
    "zoneUp": "Uptime of a site",
  },
  workload: {
    preset: "Preset",
    presets: {
      general: "General",
      kubernetes: "Kubernetes",
      patroni: "Patroni",
      discovery: "Service discovery",
    },
    scales: { kubernetes: "Nodes", patroni: "Database clusters", discovery: "Instances" },
    notes: {
      kubernetes:
        "Objects include pods, Secrets and Events. The nodes’ Leases and the control plane’s own load are added.",
      patroni: "Many database clusters can share one etcd, each under its own name.",
      discovery: "Each instance has one key. Renewing its lease is not a write.",
    },
    release: "etcd release",
    unsupported: (release: string) => `${release} (end of life)`,
    orSize: "Or DB size today",
    objects: "Objects",
    unknown: "unknown",
    hint: "Without compaction, enter “none” as the history limit.",
  },
  table: {
    caption: (placement: string) => `Fault tolerance of ${placement}`,
    siteAndMember: "A site and a member",
    stop: (exceptions: readonly string[]) =>
      `all writes stop${exceptions.length > 0 ? `, unless the site is ${listed(exceptions, "or")}` : ""}`,
    pause: (range: string) => `pause ${range}`,
    hint: "Select a row to play it. Clients use their own site’s members.",
    assumptions: "Assumptions",
  },
  compare: {
    start: "Compare",
    stop: "Stop comparing",
    with: "Compared with",
    use: (placement: string) => `Use ${placement}`,
  },
  player: {
    label: "Simulation of the selected row",
    title: (loss: Loss, names: readonly string[]): string => {
      if ("link" in loss) return `The link ${names[loss.link[0]]}–${names[loss.link[1]]} fails`;
      if ("site" in loss) {
        return `Site ${names[loss.site]} ${loss.kind === "site" ? "fails" : "and a member fail"}`;
      }
      return {
        "none": "Nothing fails",
        "member": "One member fails",
        "two-members": "Two members fail",
      }[loss.kind];
    },
    replay: "Replay",
    open: "Open in Watch",
    failed: (why: string) => `The simulator did not start: ${why}`,
    term: "term",
    writesTake: "writes take",
    bars: "One bar for each acknowledged write, in the colour of its term",
    pause: "failover pause",
    noQuorum: "no quorum",
    spare: (count: number, hasFailed: boolean) =>
      count === 0
        ? "The next voter to fail can stop all writes."
        : `Writes continue even if ${count} ${hasFailed ? "more " : ""}${
          count === 1 ? "voter fails" : "voters fail"
        }.`,
    retry: "Clients must retry the writes that they sent during the pause.",
    cutOff: (site: string) => `Site ${site} cannot reach the leader.`,
    untilRepaired:
      "Until the link is back, that site serves only serializable reads, which may be stale. A member that restarts there serves none, and nobody can log in.",
    stopped: (quorum: number, left: number) =>
      left === 0 ? "No voter is left." : `A leader needs ${quorum} votes and can get only ${left}.`,
    forced: (site: string) => `A survivor in ${site} becomes a cluster of one.`,
    lost: (isLost: boolean): string =>
      isLost ? "The last acknowledged write is lost." : "No write is lost in this run.",
  },
  recovery: {
    title: "Ways to recover, best first",
    repair: ["Bring back enough members for a quorum,", " with their disks. Nothing is lost."],
    repairLink: ["Repair the link.", " The cluster recovers by itself, and nothing is lost."],
    restore: {
      "can-lose": [
        "If they are gone, keep them off and restore a snapshot",
        " from a survivor. Writes that never reached it are lost.",
      ],
      "copy-survives": [
        "If they are gone, keep them off and restore a snapshot",
        " from a survivor. The last few writes can be lost.",
      ],
      "one-side": [
        "Otherwise, turn one side off and restore a snapshot",
        " on the other. Restoring both causes split brain.",
      ],
      "restore-only": [
        "If they are gone, keep them off and restore the learner’s database.",
        " It may lack recent writes. etcd cannot force a new cluster from a learner.",
      ],
      "backup-only": ["If they are gone, restore a backup.", " Every write since then is lost."],
    },
    force: ["As a last resort, force a new cluster.", " It risks the same writes, and etcd discourages it."],
    showSteps: "Show the steps",
    stepsTitle: "Restore a snapshot",
    guide: "More on recovery in the guide",
    play: "Play it",
  },
  verify: {
    title: "Try this loss on real processes",
    row: (expected: readonly string[]) =>
      "This starts a temporary cluster, causes the loss and tries a write from each site. " +
      `Expect ${expected.join(", ")}.`,
    needs:
      "You need Flotilla, a POSIX shell and etcdctl. Add `--etcd PATH` after the placement to run real etcd.",
    install: "Get Flotilla",
  },
  speed: {
    leaderIn: (site: string) => `Leader in ${site}`,
    worstCase: "the worst case",
    parts: { disk: "fsync", quorum: "leader to quorum", trip: "client to leader" },
    moveBack: "How to move it back",
    measureDisk: "Measure your disk",
    change: "Change",
  },
  fit: {
    quota: (size: string) => `${size} quota`,
    stopsHere: "writes stop here",
    farAbove: "far above this chart",
    settles: (size: string) => `The file stays at ${size}`,
    fullIn: (time: string) => `Full in ${time}`,
    inUse: "Space in use",
    uncompacted: (time: string) => `Without compaction: full in ${time}`,
    basis: (lines: readonly string[], assumed: string | null) =>
      `For ${lines.join(", ")}${assumed ? ` (${assumed})` : ""}.`,
    why: "Why a database grows",
    watchers: "More on watchers",
    running: "Is your cluster already running?",
    hardwareGuide: "etcd’s hardware guide",
  },
};

export type SizingStrings = typeof sizingEn;
