// The texts of the drawers in English.

import { entriesText, labelFrom } from "#web/watch/text/flights_en.ts";
import type { MessageKind } from "#core/member/raft/message.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import type { OperationOutcome } from "#core/cluster/verification/history.ts";
import type { MessageShape } from "#web/kit/geometry/marks.ts";
import { plural } from "#web/watch/text/situation_en.ts";

export type SuggestionReason =
  | "whoLeads"
  | "failsHere"
  | "isDown"
  | "reads"
  | "ownCopy"
  | "history"
  | "health"
  | "handOver"
  | "add"
  | "back";

/** A label of a few characters, written along a line. */
const shorts: Readonly<Partial<Record<MessageKind, (flight: Flight) => string>>> = {
  append: (flight) => labelFrom(flight, (summary) => summary.entryCount === 0 ? "" : entriesText(summary)),
  appendReply: (flight) =>
    flight.reject ? "no" : labelFrom(flight, ({ index }) => index === 0 ? "" : `has ${index}`),
  vote: (flight) => labelFrom(flight, ({ term }) => `term ${term}?`),
  preVote: () => "pre-vote",
  voteReply: ({ reject }) => reject ? "no" : "yes",
  preVoteReply: ({ reject }) => reject ? "no" : "yes",
  readIndex: () => "read?",
  snapshot: () => "snapshot",
};

export const drawersPanelsEn = {
  terminal: {
    against: "against",
    version: "API 3.4, in this tab",
    output: "Terminal",
    moreLines: (count: number) => `And ${count} more ${count === 1 ? "line" : "lines"}.`,
    line: "Command line",
    completion: "Completions",
    greeting:
      "# etcdctl for this tab’s cluster. Tab completes, ↑ recalls, Ctrl+C cancels, help lists the commands.",
    paused: "The cluster is paused. It will respond when you resume.",
    stop: "Stop",
    queued: "waits for the running command",
    notRun: (line: string) => `not run: ${line} (↑ recalls it)`,
    watchFollows: "another branch of the run is on the stage; the watch goes on there",
    leftBehind: {
      request:
        "another branch of the run is on the stage, so no response will come; “What happened” shows whether the request took effect there",
      recording: "a recorded run is on the stage, and this command would change it, so it has ended",
      cluster: "another cluster is on the stage, so the command has ended",
    },
    endpointMoved: (gone: string, name: string) => `${gone} is not a member here; commands now go to ${name}`,
    leaseTakes: (o: { ttl: number; slowdown: number; seconds: number }) =>
      `the clock runs at 1/${o.slowdown} speed, so these ${o.ttl} s take about ${
        o.seconds < 120 ? `${o.seconds} s` : `${Math.round(o.seconds / 60)} min`
      }; raise the speed to see the lease expire sooner`,
    noEndpoint: (endpoint: string) => `no member is listening at ${endpoint}`,
    downloaded: (name: string) => `${name} is in your downloads: a real etcd can be restored from it`,
    twin: "On a real cluster",
    twinWhy: "The equivalent of your last action:",
    twinFirst: "This lists its members:",
    worth: "Worth trying now",
    tries: {
      whoLeads: "shows the leader",
      failsHere: "fails here: no quorum",
      isDown: "fails here: this member is not running",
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
      txn: "Not checked: a transaction writes this key",
      range: "Not checked: a range deletion covers this key",
      lease: "Not checked: this key has a lease, which can delete it",
      keptValue: "Not checked: a put used --ignore-value",
    },
    jump: "Jump to the first violation",
    newest: "Newest",
    byHand: "Place the points yourself",
    whole: "The whole history",
    put: (value: string) => `put ${value}`,
    get: (value: string) => (value === "" ? "get" : `get ${value}`),
    withLease: (label: string) => `${label} (lease)`,
    atRevision: (label: string, revision: number) => `${label} (rev ${revision})`,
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
    wins: (name: string, term: number, count: number) => `${count} won, latest: ${name}, term ${term}`,
    noLeader: (seconds: number) => `no leader, ${seconds.toFixed(1)} s`,
    overlay: (size: number) => `Previous cluster of ${size}`,
    overlayOff: "Hide it",
    before: (size: number, value: string) => `with ${size}: ${value}`,
    from: "−60 s",
    now: "now",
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
};
