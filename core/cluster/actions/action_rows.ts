// The table of operator actions. Each row has the equivalent command for a real cluster and, for an action on
// one member, its scenario keyword and console help. Menus, captions, `flotilla.*` and scenarios all read
// this table.

import { abbreviate } from "../../base/abbreviate.ts";
import { shellWord } from "../../base/shell_word.ts";
import type { ClusterCommand } from "./actions.ts";

/**
 * Virtual milliseconds that the menu's slow disk adds to each write: longer than an election in teaching
 * time.
 */
export const SLOW_DISK_MS = 200;
/** Virtual milliseconds that a slow network adds to each message: too short to trigger an election. */
export const SLOW_NETWORK_MS = 50;

interface ActionRow {
  /** What an operator of a real cluster types. The names are those of the event. */
  readonly command?: (...names: readonly string[]) => string;
  /** A short form of the same, where there is little room. */
  readonly hint?: string;
}

/** An action on one member, which console and scenarios call by its name. */
interface MemberRow extends ActionRow {
  /** `delay`: the action also takes a number of virtual milliseconds, as `delayMs`. */
  readonly takes: "member" | "delay";
  /** What the console's help says about it. */
  readonly help: string;
  /** The scenario keyword, and its output (`n1 crashed`). Absent if scenarios use a different syntax. */
  readonly word?: string;
  readonly done?: string;
}

// Both match the whole name, so a command for infra1 leaves infra10 alone.
const process = (name = "") => `$(pgrep -f -- '--name[ =]${name}( |$)')`;
const idOf = (name = "") => `$(etcdctl member list | grep ', ${name}, ' | cut -d, -f1)`;

// Healing deletes exactly the rule that was added. Flushing the chain would remove the machine's own
// firewall, and lock the operator out where the policy is DROP. The rule is inserted first, because an
// earlier ACCEPT would hide it.
const rule = (change: "-I" | "-D", source: string, where: string) =>
  `iptables ${change} INPUT -s ${source} -j DROP   # on ${where}`;
const bothWays = (change: "-I" | "-D") => (a = "", b = "") =>
  rule(change, a, `${b}, and the reverse on ${a}`);

/**
 * @param words keys and values, which may hold anything; a hyphen at the beginning would turn one into a
 * flag.
 */
const ctl = (command: string) => (...words: readonly string[]): string => {
  const end = words.some((word) => word.startsWith("-")) ? ["--"] : [];
  return ["etcdctl", command, ...end, ...words.map((word) => shellWord(abbreviate(word)))].join(" ");
};

const ROWS = {
  crash: {
    takes: "member",
    help: "kill -9: stops the member, but keeps its disk",
    word: "crash",
    done: "crashed",
    hint: "kill -9",
    command: (a) => `kill -9 ${process(a)}`,
  },
  restart: {
    takes: "member",
    help: "restarts it from its disk",
    word: "restart",
    hint: "etcd --name …",
    command: (a) => `etcd --name ${a} --data-dir ${a}.etcd …`,
  },
  restoreSnapshot: {
    takes: "member",
    help: "restores its snapshot as a new cluster of one, which may lack writes",
    word: "restore-snapshot",
    done: "is restored as a new cluster of one",
    hint: "etcdutl",
    command: (a) => `etcdutl snapshot restore snapshot.db --name ${a} --data-dir restored.etcd …`,
  },
  force: {
    takes: "member",
    help: "--force-new-cluster: it becomes a cluster of one, and may lose writes",
    word: "force-new-cluster",
    done: "is a new cluster of one",
    hint: "--force-new-cluster",
    command: (a) => `etcd --name ${a} --data-dir ${a}.etcd --force-new-cluster …`,
  },
  pause: {
    takes: "member",
    help: "kill -STOP: pauses it; messages queue up",
    word: "pause",
    done: "paused",
    hint: "kill -STOP",
    command: (a) => `kill -STOP ${process(a)}`,
  },
  resume: {
    takes: "member",
    help: "kill -CONT",
    word: "resume",
    done: "goes on",
    hint: "kill -CONT",
    command: (a) => `kill -CONT ${process(a)}`,
  },
  elect: {
    takes: "member",
    help: "fires its election timeout",
    word: "elect",
    done: "campaigns",
  },
  slowDisk: {
    takes: "delay",
    help: "adds this many milliseconds to each disk write",
    word: "slow-disk",
    done: "has a slow disk",
    hint: "strace … delay_enter",
    command: (a, ms = `${SLOW_DISK_MS}`) =>
      ms === "0"
        ? "# end the strace with Ctrl+C"
        : `strace -f -e trace=fsync,fdatasync -e inject=fsync,fdatasync:delay_enter=${ms}000 -p ${
          process(a)
        }`,
  },
  slowNetwork: {
    takes: "delay",
    help: "delays its outgoing messages by this many milliseconds",
    word: "slow-network",
    done: "has a slow network card",
    hint: "tc … netem delay",
    // `add` fails where the machine has a queueing discipline of its own, and `del` names the kind: neither
    // removes it.
    command: (a, ms) =>
      ms === "0"
        ? `tc qdisc del dev eth0 root netem   # on ${a}`
        : `tc qdisc add dev eth0 root netem delay ${ms}ms   # on ${a}`,
  },
  fillDisk: {
    takes: "member",
    help: "its next write fails, and it stops",
    word: "fill-disk",
    done: "has a full disk",
    hint: "fallocate -l … ballast",
    command: (a) =>
      `fallocate -l $(df --output=avail -B1 ${a}.etcd | tail -1) ${a}.etcd/ballast   # fills the whole file system`,
  },
  freeDisk: {
    takes: "member",
    help: "frees space on its disk",
    word: "free-disk",
    done: "has room on its disk",
    hint: "rm ballast",
    command: (a) => `rm ${a}.etcd/ballast`,
  },
  wipe: {
    takes: "member",
    help: "empties the disk of a stopped member",
    word: "wipe",
    done: "has an empty disk",
    hint: "rm -rf …",
    command: (a) => `rm -rf ${a}.etcd`,
  },
  remove: {
    takes: "member",
    help: "removes it from the cluster",
    hint: "member remove",
    command: (a) => `etcdctl member remove ${idOf(a)}`,
  },
  promote: {
    takes: "member",
    help: "promotes a learner to a voter",
    hint: "member promote",
    command: (a) => `etcdctl member promote ${idOf(a)}`,
  },
  transfer: {
    hint: "move-leader",
    command: (a) => `etcdctl move-leader ${idOf(a)}   # --endpoints must include the leader`,
  },
  voters: {},
  add: { hint: "member add", command: (a) => `etcdctl member add ${a} --peer-urls=http://…:2380` },
  "add learner": {
    hint: "member add --learner",
    command: (a) => `etcdctl member add ${a} --learner --peer-urls=http://…:2380`,
  },
  join: { command: (a) => `etcd --name ${a} --initial-cluster-state existing …` },
  corruptDisk: {
    hint: "dd … conv=notrunc",
    command: (a) => `printf '\\0' | dd of=${a}.etcd/member/wal/… bs=1 seek=… conv=notrunc`,
  },
  tightenDisk: {},
  restoreDisk: {},
  /** faketime does not work on etcd: Go reads the clock without the C library. */
  clock: {},
  leap: {},
  /** etcd reads its timers only when it starts. */
  timing: {},
  pin: {},
  alignTimers: {},
  spreadTimers: {},
  cut: { hint: "iptables … DROP", command: bothWays("-I") },
  /** No packet filter does this: a one-way rule also drops TCP's acknowledgements, so both directions stall. */
  "cut one way": {},
  mend: { hint: "iptables -D …", command: bothWays("-D") },
  "mend one way": {},
  partition: {
    hint: "iptables … DROP",
    command: () => rule("-I", "…", "each side, for every member of the other"),
  },
  heal: { hint: "iptables -D …", command: () => rule("-D", "…", "each member, for every rule you added") },
  link: {
    hint: "tc qdisc …",
    command: (a, b) => `tc qdisc add dev eth0 root netem …   # on ${a} and ${b}`,
  },
  failSite: {},
  recoverSite: {},
  cutSites: { command: (a, b) => rule("-I", "…", `site ${a}, for each member of ${b}, and the reverse`) },
  healSites: { command: (a, b) => rule("-D", "…", `sites ${a} and ${b}, for every rule you added`) },
  move: { hint: "member update" },
  roundTrip: { hint: "tc … netem delay" },
  "hold message": {},
  "drop message": {},
  "duplicate message": {},
  "deliver message": {},
  put: { hint: "etcdctl put", command: ctl("put") },
  del: { hint: "etcdctl del", command: ctl("del") },
  get: {},
  load: {},
  /** The page stops the clock itself when it is hidden, or late. */
  pauseClock: {},
  resumeClock: {},
} as const satisfies Record<string, ActionRow | MemberRow> & Record<NamedKind, ActionRow | MemberRow>;

/** The other kinds have other names in events (operator_event.ts). */
type NamedKind = Exclude<ClusterCommand["kind"], "cutBoth" | "mendBoth" | "frame" | "request">;

/** An action's name in events. */
export type ActionVerb = keyof typeof ROWS;

/** The member actions whose `takes` is `T`. */
type Taking<T extends MemberRow["takes"]> = {
  [V in ActionVerb]: typeof ROWS[V] extends { readonly takes: T } ? V : never;
}[ActionVerb];
export type MemberAction = Taking<"member">;
export type DelayAction = Taking<"delay">;

/** The scenario keywords of the member actions. */
export type ActionWord = Extract<typeof ROWS[ActionVerb], { readonly word: string }>["word"];

export const ACTION_ROWS: Readonly<Record<ActionVerb, ActionRow | MemberRow>> = ROWS;

export const MEMBER_ACTIONS: readonly (MemberRow & { readonly kind: MemberAction | DelayAction })[] = Object
  .entries(ROWS).flatMap(([verb, row]) =>
    "takes" in row ? [{ ...row, kind: verb as MemberAction | DelayAction }] : []
  );

export function isActionVerb(verb: string): verb is ActionVerb {
  return Object.hasOwn(ROWS, verb);
}

/**
 * The command that does the same to a real cluster.
 * @returns an empty text when there is none.
 */
export function equivalentCommand(verb: string, names: readonly string[]): string {
  return isActionVerb(verb) ? ACTION_ROWS[verb].command?.(...names) ?? "" : "";
}

/** Drops a row's remark from its command, because an interactive zsh would pass it on as arguments. */
export function withoutRemark(command: string): string {
  return command.replace(/(^| {3})# [^'"]*$/, "");
}
