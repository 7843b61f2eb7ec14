// The texts of the page that attaches to a running cluster, in English, loaded with the page. `zh.ts` has the
// same shape. Messages from etcd itself keep etcd's wording.

import { catchingUpText, type Lag } from "#core/etcd/catch_up.ts";
import type { EndpointError } from "./connection/endpoints.ts";
import type { NoResponse } from "./connection/gateway.ts";
import { adviceEn } from "./advice/en.ts";
import { list } from "#web/watch/text/situation_en.ts";
import type { ClientHarm } from "#core/cluster/clients/client_harm.ts";

const figure = new Intl.NumberFormat("en").format;
const counted = (count: number, one: string, many = `${one}s`) =>
  `${figure(count)} ${count === 1 ? one : many}`;
const are = (names: readonly string[]) => `${names.join(", ")} ${names.length === 1 ? "is" : "are"}`;

export const attachEn = {
  title: "Attach to a running cluster",
  lede: "Watch Flotilla members or a real etcd cluster (3.4 or later) through their HTTP API.",
  endpoints: "Client URLs",
  endpointsHint:
    "Separate several with commas; the scheme defaults to http. Leave empty to use the one shown. One member leads to the others.",
  connect: "Connect",
  hasUsers: "Authentication is enabled",
  user: "User",
  password: "Password",
  whoHint: "kept in memory until you detach; sent in plain text unless the URL is https",
  gives: [
    "The leader, and which members respond",
    "Each member’s applied index and revision",
    "Keys, leases and alarms as they change",
  ],
  nothingYet:
    "No request is sent before you press Connect. After that, saving or deleting a key changes your real cluster.",
  permission: {
    asks:
      "Your browser will ask whether this page may access your local network. Allow it: the page contacts only these addresses.",
    denied:
      "Your browser does not let this page reach your local network. Allow it in the site settings, next to the address bar, or open Flotilla from your own machine.",
  },
  example: "127.0.0.1:2379",
  otherwise: {
    lead: "No cluster at hand?",
    snapshot: "Open a snapshot of one",
    setup: "Set one up",
  },
  needs: "Requirements",
  needItems: [
    "A running cluster: three Flotilla members on this machine, or your own etcd.",
    "Members that admit this page. By default, Flotilla admits the pages on localhost, and etcd all. For any other, Flotilla needs this flag:",
    "Addresses that your browser can reach. Some browsers let a page on HTTPS use plain HTTP only with localhost.",
    "A load balancer works too: one address for all members. The page then shows one member at a time.",
  ],
  traceNeed:
    "Flotilla members also report votes, messages, timers and their log. Under authentication, they need this flag:",

  errors: {
    none: () => "Enter the client URL of at least one member.",
    tooMany: (max: number) => `At most ${max} addresses.`,
    notUrl: (text: string) =>
      `“${text}” is not a valid address. Use the form 127.0.0.1:2379 or http://10.0.1.10:2379.`,
    scheme: (text: string) => `“${text}”: a web page can only use http:// and https://.`,
    secret: (host: string) => `The address of ${host} contains a user name or password. Remove it.`,
    path: (text: string) => `“${text}”: a client URL must not have a path.`,
  },
  error(error: EndpointError): string {
    switch (error.kind) {
      case "none":
        return attachEn.errors.none();
      case "tooMany":
        return attachEn.errors.tooMany(error.max);
      default:
        return attachEn.errors[error.kind](error.text);
    }
  },

  silence: (why: NoResponse["why"], host: string, origin: string): string => {
    return {
      unreachable: `No response from ${host}. It is down, or your browser cannot reach it from here.`,
      timeout: `${host} accepts the connection but does not respond.`,
      cors:
        `${host} responds, but its CORS settings block this page. Start that member with --cors '${origin}'.`,
      origin:
        `${host} responds, but does not admit this page. Start that member with --cors 'local,${origin}'.`,
      host:
        `${host} does not know that name. Use its IP address, or start that member with --host-whitelist 'local,${
          host.replace(/:\d+$/, "")
        }'.`,
      mixed:
        `No response from ${host}. It may be down. Some browsers also keep a page on HTTPS from using plain HTTP: then open Flotilla from http://localhost, or enable TLS on the members.`,
      foreign: `The server at ${host} is not etcd, or its JSON gateway is off (--enable-grpc-gateway).`,
      tooLarge: `The response from ${host} is too large for the page.`,
    }[why];
  },
  /** A possible reason why an https address does not answer. */
  certificate: (url: string) =>
    `Does your browser trust its certificate? Open ${url}/version in a tab to see.`,
  foreignCluster: (host: string) => `${host} belongs to another cluster. It is not counted.`,
  retry: "Retry",
  newEndpoint: (host: string) => `Connect to ${host} too`,

  attachedTo: (host: string) => `attached · ${host}`,
  commandGone:
    "The command that opened this view has ended, so the page can now only watch. For its controls, run it again and open the new address.",
  forFaults:
    "For buttons that write and cut links, open the address that `cluster start` or `cluster view` prints.",
  local: {
    healBy: "To heal the network, run this on the members’ machine:",
    faults: {
      paused: (names: readonly string[]) => `${are(names)} paused.`,
      stopped: (names: readonly string[]) => `${are(names)} stopped.`,
      wiped: (names: readonly string[]) => `${are(names)} wiped and cannot rejoin.`,
      isolated: (names: readonly string[]) => `${are(names)} isolated.`,
      cut: (_names: readonly string[]): string => "Some links are cut.",
      delayed: (names: readonly string[]) => `Messages from ${names.join(", ")} are delayed.`,
    },
    repairs: {
      paused: "Resume",
      stopped: "Restart",
      wiped: "Replace",
      isolated: "Reconnect",
      cut: "Reconnect",
      delayed: "Remove delay",
    },
    states: { paused: "paused", stopped: "stopped", wiped: "wiped" },
    changing: "Changing the membership. This can take a few seconds.",
    unmanaged: (names: readonly string[]) =>
      `Added by hand: ${
        names.join(", ")
      }. Such members bypass the relays, so partitions and delays are unavailable.`,
    site: "Site",
  },
  login: {
    title: "Authentication is on.",
    missing: "Log in to read from this cluster.",
    wrong: "The user name or password is wrong.",
    notRoot: "This version of etcd shows its status only to users with the root role.",
    submit: "Log in",
  },
  detach: "Detach",
  quorum: (needed: number, voters: number) => `Quorum is ${needed} of ${voters}.`,
  answersWithoutLeader: (answering: number) => `${answering} responding, no leader.`,
  answersApart: (answering: number, apart: number) =>
    `${answering} responding, ${apart} out of touch with the leader.`,
  answersCaughtUp: (answering: number, caughtUp: number) => `${answering} responding, ${caughtUp} caught up.`,
  quorumAnswers: (answering: number, needed: number): string =>
    `${answering} responding, ${
      answering === needed ? "with none to spare" : `${answering - needed} to spare`
    }.`,
  tooFew: "Too few respond for a quorum.",
  tooFewAnswers: (answering: number, needed: number, voters: number) =>
    `${answering} of ${voters}; it takes ${needed}.`,

  roles: {
    leader: "leader",
    follower: "follower",
    learner: "learner",
    candidate: "candidate",
    preCandidate: "pre-candidate",
    silent: "no response",
    needsLogin: "login required",
    asking: "connecting",
    notAsked: "not polled",
    unstarted: "not started",
    unlisted: "not in member list",
  },
  release: (release: { etcd: string; flotilla: string | null }) =>
    release.flotilla === null ? `etcd ${release.etcd}` : `Flotilla ${release.flotilla}`,
  askedEvery: "polled every 0.5 s",
  live: "live trace",
  silentFor: (seconds: number) => `no response for ${figure(seconds)} s`,

  slowDisks: (names: readonly string[], ms: number, limitMs: number) =>
    `Disk syncs are slow on ${
      names.join(", ")
    }: the p99 reaches about ${ms} ms, and etcd advises under ${limitMs} ms.`,
  measureDisk: "Measure your disk",
  words: {
    asking: ["Connecting.", "The cluster appears with the first response."],
    awaited: ["Connecting.", "Some members have yet to respond."],
    nobody: ["No response.", "The page keeps retrying, and shows the cluster as soon as a member responds."],
    refused: ["This page is refused.", "A member responds, but needs a flag to admit this page."],
    login: ["Login required.", "The members respond, but show nothing without a login."],
    harm: (
      members: readonly string[],
      { leaseCount, watchCount, hasFailures }: Omit<ClientHarm, "members">,
    ) => [
      `The programs that use ${list(members)} are in trouble.`,
      [
        leaseCount > 0 && `${leaseCount === 1 ? "One lease is" : `${leaseCount} leases are`} lost.`,
        watchCount > 0 && `${watchCount === 1 ? "One watch is" : `${watchCount} watches are`} behind.`,
        hasFailures && "Requests are failing.",
      ].filter(Boolean).join(" "),
    ],
    noMajority: "No quorum.",
    noQuorum: (absent: readonly string[], { needed, voters }: { needed: number; voters: number }) => [
      "No quorum.",
      `${list(absent)} ${
        absent.length === 1 ? "does" : "do"
      } not respond, and the rest cannot get ${needed} of ${voters} votes or commit a write.`,
    ],
    noLeader: ["No leader.", "Members respond, but none of them is the leader. Writes are blocked."],
    changing: ["Leadership is changing.", "The members’ responses do not agree yet."],
    silentLeader: (leader: string, term: number) => [
      `${leader} does not respond.`,
      `It was elected in term ${term}. It has stopped, or is unreachable from here.`,
    ],
    whole: (leader: string, term: number, answering: number, count: number) => [
      `${leader} is the leader in term ${term}.`,
      count === 1
        ? "It is the only member."
        : answering < count
        ? `${answering} of ${count} members respond.`
        : `${count === 2 ? "Both" : `All ${count}`} members respond.`,
    ],
    apart: (leader: string, term: number, apart: readonly string[]) => [
      `${leader} is the leader in term ${term}.`,
      `${apart.join(", ")} ${
        apart.length === 1 ? "is reachable, but does" : "are reachable, but do"
      } not follow it.`,
    ],
    stalled: (leader: string, term: number, stalled: readonly string[]) => [
      `${leader} is the leader in term ${term}.`,
      `${stalled.join(", ")} ${stalled.length === 1 ? "is" : "are"} behind, and not catching up.`,
    ],
    catchingUp: (leader: string, term: number, lagging: readonly Lag<string>[]) => [
      `${leader} is the leader in term ${term}.`,
      lagging.map((lag) => `${lag.member} is ${catchingUpText(lag)}.`).join(" "),
    ],
    partly: (leader: string, term: number, silent: readonly string[]) => [
      `${leader} is the leader in term ${term}.`,
      `${silent.join(", ")} ${
        silent.length === 1 ? "does" : "do"
      } not respond: stopped, or unreachable from here.`,
    ],
  },
  duties: adviceEn,
  messageRate: (count: string, what: string) => `${count} ${what}${count === "1" ? "" : "s"}/s`,
  /** By the kind of message. */
  counted: {
    vote: "vote request",
    preVote: "pre-vote",
    snapshot: "snapshot",
    append: "append",
    heartbeat: "heartbeat",
    readIndex: "read",
    propose: "proposal",
  },
  log: {
    notDrawn: "What is not drawn",
    upTo: (index: number) => `≤ ${figure(index)}`,
    applied: (index: number) => `applied up to ${figure(index)}; the entries are not reported`,
    appliedShort: (index: number) => `applied to ${figure(index)}`,
    more: "rest not reported",
    lastAnswer: (seconds: number, applied: number, term: number) =>
      `last response ${figure(seconds)} s ago: applied to ${figure(applied)}, term ${term}`,
    neverAnswered: "no response yet",
    notAsked: "not polled",
    unstarted: "added, but not started yet",
    reports: (name: string) =>
      `${name} reports: term, leader, applied index, revision, database size, members, alarms.`,
    never:
      "etcd does not report timers, votes, messages, log entries, clients or what is on disk, so they are not drawn.",
    untraced:
      "Start Flotilla’s members with `--experimental-flotilla-trace` to see timers, votes, messages, log entries and clients too.",
  },

  present: { notes: "Right now:", panel: "This panel shows the present, not the moment on the stage." },
  panes: {
    label: "What is shown",
    logOrKeys: "Log or keys",
    log: "Log",
    keys: "Keys",
    members: "Members",
    duties: "To do",
  },
  from: "Read from",
  whoeverLeads: (name: string) => (name === "" ? "the leader" : `${name} (leader)`),
  readFrom: (revision: number) => `revision ${figure(revision)}`,
  keys: {
    prefix: "Key prefix",
    head: { key: "Key", value: "Value", revision: "Revision", lease: "Lease" },
    shown: (shown: number, count: number) =>
      shown === count ? counted(count, "key") : `${figure(shown)} of ${counted(count, "key")}`,
    none: "No keys.",
    live: "Changes appear live.",
    notLive: "The watch was closed. Reconnecting.",
    version: (version: number) => `version ${figure(version)}`,
    changes: (changes: number) =>
      changes === 0
        ? "Unchanged since we attached. The term it was written in is not reported."
        : changes === 1
        ? "One change since we attached."
        : `${figure(changes)} changes since we attached.`,
    deleted: "deleted",
    ended: { expired: "lease expired", revoked: "lease revoked", unknown: "lease is gone" },
    keepsLease: (id: string) => `Saving keeps its lease, ${id}`,
    name: "Key",
    value: "Value",
    editor: "Key editor",
    newKey: "New key",
    get: "Get",
    save: "Save",
    delete: "Delete",
    close: "Close the editor",
    warning: "Save and Delete change your real cluster.",
    indented: "Indented for reading, and saved on one line.",
    byte: (example: string) => `${example} is one byte.`,
    outcomes: {
      waiting: () => "Waiting for the response.",
      needKey: () => "Enter a key first.",
      notSent: () => "Nothing was sent: no member responds, or a login is required.",
      notJson: () => "Not saved: the value was JSON, and this text is not.",
      missing: (key: string) => `There is no key ${key}.`,
      deleted: (key: string) => `Deleted ${key}.`,
      saved: (key: string, revision: number) => `Saved ${key} at revision ${figure(revision)}.`,
      got: (key: string, revision: number) => `${key} is unchanged since revision ${figure(revision)}.`,
    },
    conflict: {
      put: (why: string) => `Your text is not saved. ${why}`,
      delete: (why: string) => `Nothing was deleted. ${why}`,
      changed: (revision: number) => `The key was changed meanwhile, at revision ${figure(revision)}, to:`,
      exists: (revision: number) => `The key already exists. Since revision ${figure(revision)}, it is:`,
      gone: "The key was deleted meanwhile.",
      goneWithLease: "The key is gone. If it were created again without its lease, it would never expire.",
      present: "Present value",
    },
    anyway: { put: "Overwrite it", delete: "Delete it anyway" },
    takePresent: "Edit this value instead",
    createAgain: "Create it again",
    saveAsTyped: "Save as typed",
  },
  leases: {
    left: (left: number, granted: number) => `${figure(left)} of ${figure(granted)} s`,
    answer: (id: string, age: number) => `Lease ${id}, as reported ${figure(age)} s ago`,
    keys: (count: number) => counted(count, "key"),
    count: (count: number) => counted(count, "lease"),
    keyless: "Leases without keys",
    notReported: "not reported",
  },
  members: {
    term: "Term",
    index: "Commit index",
    applied: "Applied index",
    revision: "Revision",
    db: "Database",
    dbValue: (total: string, used: string | null) => (used === null ? total : `${total}, ${used} in use`),
    health: "Health",
    healthy: "healthy",
    unhealthy: "unhealthy",
    notReported: "not reported",
    quota: "Quota",
    quotaValue: (quota: string, percent: number) => `${quota}, ${percent}% used`,
    answerTime: "Response time",
    syncTime: "Disk sync",
    ms: (value: number) => `${value < 10 ? value.toFixed(1) : value.toFixed(0)} ms`,
    mayStop: "Is it safe to stop?",
    remove: "Remove",
    promote: "Promote",
    removeAsk: (name: string) => `Really remove ${name} from your cluster?`,
    wipeAsk: (name: string) => `Really wipe the disk of ${name}?`,
    deletesData: "This stops the real member and deletes its data. It cannot be undone.",
    wipeYes: "Wipe it",
    removeYes: "Remove it",
    keep: "Keep it",
    add: "Add a member",
    peerUrl: "Its peer URL",
    asLearner: "as a learner",
    addDo: "Add",
    added: (id: string) => `Member ${id} was added. Start it now, with --initial-cluster-state existing.`,
    addedLearner: (id: string) =>
      `Learner ${id} was added. Start it now, with --initial-cluster-state existing; promote it when it has caught up.`,
    removed: (name: string) => `${name} was removed.`,
    promoted: (name: string) => `${name} is now a voter.`,
    needUrl: "Enter the new member’s peer URL, such as http://127.0.0.1:42380.",
    machine: "To crash, pause or restart a member, log in to its machine: the client API cannot do that.",
  },
  /** Appended to a refusal. */
  sayWho: ". Log in first.",
  refused: (name: string, says: string) => `${name} returned an error: ${says}`,
};

export type AttachStrings = typeof attachEn;
