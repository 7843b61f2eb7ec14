// The texts of the drawers and of the inspector's tabs in English. `panels_zh.ts` has the same shape, which
// the type checker enforces. Commands, flags and etcd's own messages are not translated: they are the same in
// every language.

import { entriesText, labelFrom } from "../watch/stage/flights_en.ts";
import type { MessageKind } from "#core/member/raft/message.ts";
import type { Flight } from "#core/cluster/frame.ts";
import type { OperationOutcome } from "#core/cluster/verification/history.ts";
import type { MessageShape } from "../kit/geometry/marks.ts";
import type { KeyVersion } from "../watch/inspector/key_lanes.ts";

export type SuggestionReason =
  | "whoLeads"
  | "failsHere"
  | "reads"
  | "ownCopy"
  | "history"
  | "health"
  | "handOver"
  | "add"
  | "back";

const plural = (count: number, one: string, many: string) => (count === 1 ? `1 ${one}` : `${count} ${many}`);

/** The display name of a client id: "w3" is a writer of the load. */
function clientNames(client: string): string {
  if (client === "you") return "you";
  if (client === "shell") return "the terminal";
  return client.startsWith("w") ? `writer ${client.slice(1)}` : `reader ${client.slice(1)}`;
}

const messageKinds: Readonly<Record<MessageKind, string>> = {
  propose: "Proposal",
  append: "Append",
  appendReply: "Append reply",
  vote: "Vote request",
  voteReply: "Vote reply",
  preVote: "Pre-vote request",
  preVoteReply: "Pre-vote reply",
  snapshot: "Snapshot",
  heartbeat: "Heartbeat",
  heartbeatReply: "Heartbeat reply",
  transferLeader: "Leadership transfer",
  timeoutNow: "Campaign now",
  readIndex: "ReadIndex request",
  readIndexReply: "ReadIndex reply",
};

/** A label of a few characters, written along a line. */
const shorts: Readonly<Partial<Record<MessageKind, (flight: Flight) => string>>> = {
  append: (flight) => labelFrom(flight, (summary) => summary.entryCount === 0 ? "" : entriesText(summary)),
  appendReply: (flight) => flight.reject ? "no" : labelFrom(flight, ({ index }) => `has ${index}`),
  vote: (flight) => labelFrom(flight, ({ term }) => `term ${term}?`),
  preVote: () => "pre-vote",
  voteReply: ({ reject }) => reject ? "no" : "yes",
  preVoteReply: ({ reject }) => reject ? "no" : "yes",
  readIndex: () => "read?",
  snapshot: () => "snapshot",
};

const recordNames: Readonly<Record<string, string>> = {
  segmentHead: "Segment header",
  hardState: "Term, vote and commit",
  snapshotMark: "Snapshot marker",
  none: "Bytes without a header",
};

const FIELD_SHORT: Readonly<Record<string, string>> = {
  "body bytes": "size",
  "previous check": "chain",
  "body check": "body CRC",
  "header check": "CRC",
  kind: "kind",
};

export const panelsEn = {
  clientNames,
  clientShort: (client: string) => (client === "you" ? "Y" : client === "shell" ? "$" : client.toUpperCase()),

  copy: { copy: "Copy", copied: "Copied", byHand: "Select the text and copy it manually." },

  disk: {
    snapshot: "snapshot",
    segment: (sequence: number) => `segment ${sequence}`,
    open: "open",
    sealed: "sealed",
    bytes: (count: number) => `${count.toLocaleString("en")} B`,
    hidden: (count: number) => `${plural(count, "older record", "older records")} not drawn`,
    empty: "This disk holds no files.",
    keyEntry: "entry",
    keyState: "term, vote, commit",
    keyHead: "file header",
    record: (kind: string, index: number) =>
      kind.startsWith("entry") ? `Record of entry ${index}` : recordNames[kind] ?? kind,
    where: (offset: number, segment: number) => `byte ${offset} of segment ${segment}`,
    recordLabel: (r: { kind: string; index: number; label: string; torn: boolean }) =>
      `${r.kind.startsWith("entry") ? `entry ${r.index}` : recordNames[r.kind] ?? r.kind}${
        r.kind === "hardState" ? `, commit ${r.index}` : ""
      }${r.label === "" ? "" : `: ${r.label}`}${r.torn ? ", torn" : ""}`,
    hex: "Bytes of the record",
    fields: "Fields of the record",
    field: (name: string): string => name,
    fieldsShort: (names: readonly string[]): string =>
      names.map((name) => FIELD_SHORT[name] ?? name).join(", "),
    kinds: {
      segmentHead: "header",
      entryNormal: "an entry",
      hardState: "term and vote",
      snapshotMark: "a marker",
      entryConfChangeV1: "a configuration change",
      entryConfChangeV2: "a configuration change",
    } as Readonly<Record<string, string>>,
    lastOfWrite: (number: number) => `${number}, last of its write`,
    matches: "matches",
    broken: "does not match",
    missing: "missing",
    missingBytes: (count: number) => `${plural(count, "byte", "bytes")} missing`,
    tear: "Torn, not corrupt.",
    tearWhy: (there: number, whole: number) =>
      `The header is complete. The body stops at ${there} of ${whole} bytes.`,
    tearHead: "The header is incomplete: the write was interrupted, and was never acknowledged.",
    rot: "Corrupt, not torn.",
    rotWhy: (index: number | null) =>
      index === null
        ? "Later records follow, so these bytes were once complete. The member refuses to start."
        : `Entry ${index} was once complete. The member refuses to start: replace it with a new member.`,
    restart: (name: string) => `Restart ${name}`,
    cutsAt: (offset: number) => `It truncates at byte ${offset}. The leader sends the rest.`,
  },

  keys: {
    lanes: "Keys and their revisions",
    keyHead: "key",
    revisionHere: (revision: number) => `Revision ${revision} here`,
    clusterAt: (revision: number) => `the cluster is at ${revision}`,
    appliedBy: (name: string) => `applied by ${name}`,
    moreKeys: (count: number) => `${plural(count, "more key", "more keys")} not drawn.`,
    noKeys: "No keys yet. Put one below.",
    recorded: "Keys appear when the recording ends: reading them now would change the replay.",
    cannotSay: (name: string) => `${name} is not running.`,
    versionTitle: (v: { key: string; value: string | null; revision: number; version: number }) =>
      v.value === null
        ? `${v.key} deleted at ${v.revision}`
        : `${v.key}=${v.value}, revision ${v.revision}, version ${v.version}`,
    born: (v: KeyVersion | null) =>
      v === null ? "" : `created at ${v.createRevision}, changed at ${v.revision}, version ${v.version}`,
    deletedAt: (revision: number) => `deleted at ${revision}`,
    noKey: "no such key",
    atOnce: (value: string) => `${value}, immediately`,
    afterQuorum: (value: string) => `${value}, after a round trip to a quorum`,
    afterEntry: (index: number) => `after entry ${index}`,
    noLeader: "no response: there is no leader",
    futureRevision: "future revision",
    leaseLeft: (left: number, granted: number) => `${left} s left of ${granted} s`,
    leaseHolds: (keys: string) => `Attached: ${keys}. The leader tracks its TTL.`,
    leaseHoldsNone: "No keys attached. The leader tracks its TTL.",
    watches: (what: string) => `The terminal watches ${what}`,
    watchWaits: "No changes yet.",
    watchSeen: (revision: number) => `Received up to revision ${revision}.`,
  },

  flags: {
    title: "Flags",
    what: "This member’s configuration, as etcd flags.",
    ours: "Run it as a Flotilla process",
    etcd: "Run it with etcd",
    clockNote: "This page’s timeouts are too short for etcd, so both commands use etcd’s defaults.",
    etcdNote: "etcd 3.4 needs a flag for pre-vote. Later releases enable it by default.",
  },

  terminal: {
    against: "against",
    version: "API 3.4, in this tab",
    output: "Terminal",
    line: "Command line",
    completion: "Completions",
    greeting:
      "# etcdctl for this tab’s cluster. Tab completes, ↑ recalls, Ctrl+C cancels, help lists the commands.",
    paused: "The cluster is paused. It will respond when you resume.",
    noEndpoint: (endpoint: string) => `no member is listening at ${endpoint}`,
    downloaded: (name: string) => `${name} is in your downloads: a real etcd can be restored from it`,
    twin: "On a real cluster",
    twinWhy: "The equivalent of your last action:",
    worth: "Worth trying now",
    tries: {
      whoLeads: "shows the leader",
      failsHere: "fails here: no quorum",
      reads: "linearizable: needs a quorum",
      ownCopy: "serializable: may be stale",
      history: "every change so far",
      health: "tests each member",
      handOver: "transfers leadership",
      add: "adds a member",
      back: "restarts it",
    } as Readonly<Record<SuggestionReason, string>>,
  },

  spaceTime: {
    title: "Space-time",
    how: "Each lane is a member. Each line between lanes is a message.",
    heartbeats: "Heartbeats",
    beats: { counted: "counted", drawn: "drawn", hidden: "hidden" },
    find: "Message type",
    all: "all",
    shapes: {
      append: "● append",
      vote: "◆ vote",
      preVote: "◇ pre-vote",
      heartbeat: "○ heartbeat",
      snapshot: "▰ snapshot",
      read: "▲ read",
      client: "■ proposal",
      lead: "♛ transfer",
    } as Readonly<Record<MessageShape, string>>,
    span: "Window",
    ms: (ms: number) => (ms >= 1000 ? `${+(ms / 1000).toFixed(1)} s` : `${Math.round(ms)} ms`),
    hold: "Freeze",
    shiviz: "Save",
    shivizTitle: "Save this diagram as a ShiViz log",
    follow: "Follow",
    hiddenOnes: "Hidden:",
    hide: (name: string) => `Hide ${name}`,
    show: (name: string) => `Show ${name}`,
    quiet: (ms: number) => `${ms >= 1000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms)} ms`} quiet`,
    now: "now",
    held: "held",
    here: "shown above",
    acked: "heartbeats acknowledged",
    lost: "lost",
    short: (flight: Flight) => shorts[flight.kind]?.(flight) ?? "",
  },

  history: {
    title: "Client history",
    key: "key",
    none: "No client requests yet. Start the load, or write a key.",
    fine: "✓ linearizable",
    broken: "Not linearizable",
    stale: (count: number) => `Not linearizable: ${count === 1 ? "a stale read" : `${count} stale reads`}`,
    staleRead: (
      o: { member: string; got: string | null; newer: string | null; wasRead: boolean },
    ) =>
      `${o.member} served a local read and returned “${o.got ?? "no such key"}”. Before that read began, ${
        o.wasRead
          ? `a client had read “${o.newer}”`
          : `${o.newer === null ? "a deletion" : `the write of “${o.newer}”`} had been acknowledged`
      }. etcd allows this for serializable reads; it does not violate Raft.`,
    open: {
      middle: "Not checked: the start is missing",
      many: "Not checked: too many concurrent requests",
      beyond: "Not checked: it has transactions",
    },
    jump: "Jump to the first violation",
    newest: "Newest",
    byHand: "Place the points yourself",
    whole: "The whole history",
    put: (value: string) => `put ${value}`,
    get: (value: string) => (value === "" ? "get" : `get ${value}`),
    del: "del",
    outcomes: {
      ok: "succeeded",
      failed: "rejected: had no effect",
      unknown: "no response: outcome unknown",
      waiting: "pending",
    } as Readonly<Record<OperationOutcome, string>>,
    opTitle: (o: { client: string; what: string; outcome: string; why: string }) =>
      `${o.client}: ${o.what}, ${o.outcome}${o.why === "" ? "" : ` (${o.why})`}`,
    legend: {
      answered: "succeeded; the dot is its linearization point",
      refused: "rejected: had no effect",
      unknown: "no response: outcome unknown",
      order: "an order that explains every response",
    },
  },

  load: {
    label: "Load generator",
    writers: "Writers",
    readers: "Readers",
    rate: "Each",
    perSecond: (count: number) => `${count} per second`,
    noLimit: "at full speed",
    keys: "Keys",
    reads: "Reads",
    linearizable: "linearizable",
    serializable: "serializable",
    at: "Endpoint",
    leader: "the leader",
    any: "round-robin",
    start: "Start",
    stop: "Stop",
    stress: "Stress",
    stressTitle: "16 writers sending back-to-back requests",
    answered: (answered: number, refused: number) =>
      `${answered.toLocaleString("en")} succeeded${
        refused === 0 ? "" : `, ${refused.toLocaleString("en")} did not`
      }`,
  },

  meters: {
    title: "Metrics",
    how: "The last 60 seconds of cluster time.",
    writes: "Write throughput",
    second: "per second",
    commit: "Commit latency",
    half: (most: string) => `ms median, ${most} p99`,
    messages: "Messages sent by the leader",
    bytes: "Bytes sent by the leader",
    kilobytes: "kB per second",
    syncs: "Disk syncs, all members",
    elections: "Elections",
    minute: "in the last minute",
    wins: (name: string, term: number) => `latest: ${name}, term ${term}`,
    noLeader: (seconds: number) => `no leader, ${seconds.toFixed(1)} s`,
    overlay: (size: number) => `Previous cluster of ${size}`,
    overlayOff: "Hide it",
    before: (size: number, value: string) => `with ${size}: ${value}`,
    from: "−60 s",
    now: "now",
  },

  entry: {
    title: (index: number) => `Entry ${index}`,
    close: "Stop following it",
    stations: { log: "in its log", disk: "on its disk", committed: "committed", applied: "applied" },
    unit: "ms",
    after: (ms: number) => (ms < 0.05 ? "0" : `+${ms.toFixed(1)}`),
    another: "has another entry here",
    before: "had it before this page opened",
    missing: "does not have it",
    held: (needed: number, ms: number, isCommitted: boolean) =>
      `On ${plural(needed, "disk", "disks")} after ${ms.toFixed(1)} ms. ${
        isCommitted ? "It is committed and cannot be lost." : "No leader has committed it yet."
      }`,
    open: (needed: number) =>
      needed === 1
        ? "It commits once 1 member has stored it."
        : `It commits once ${needed} members have stored and acknowledged it.`,
  },

  events: {
    title: "Events",
    kind: "Kind",
    kinds: {
      all: "all",
      notable: "notable",
      election: "elections",
      log: "log",
      disk: "disk",
      operator: "actions",
      client: "clients",
    },
    member: "Member",
    everyone: "all",
    find: "Find",
    count: (count: number) => plural(count, "event", "events"),
    at: "Time",
    what: "What happened",
    twin: "On a real machine",
    jump: "Go to this moment",
  },

  message: {
    label: "Message",
    close: "Close",
    kinds: messageKinds,
    flying: (ms: number) => `in flight, due in ${ms} ms`,
    held: "held until you deliver it",
    fate: "What happens to it",
    fates: { hold: "Hold", drop: "Drop", duplicate: "Duplicate", deliver: "Deliver now" },
    branches: "This opens a branch in the simulator, where you can change every message.",
    landed: "received",
    lost: "dropped",
    says: "Content",
    sent: "Sent",
    lands: "Arrives",
    wouldLand: "Would have arrived",
    size: "Size",
    bytes: (count: number) => `${count} bytes`,
  },
};

/** The texts that every language must have here. */
export type PanelStrings = typeof panelsEn;
