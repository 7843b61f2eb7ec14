// @ts-check
// The subcommands that run under Deno, with their entry files, permissions and V8 flags. The launcher, the
// tasks in deno.json, bin/etcd, the package build and the tools that start members all read this table.

import { EXTRAS } from "./extras.js";

/** Users name files anywhere. */
const READ = "--allow-read";
const WRITE = "--allow-write";
/** Failing runs are saved in the folder `runs`. */
const WRITE_RUNS = "--allow-write=runs";
/** Starts members, compilers, a shell or a browser, whose paths the user chooses. */
const RUN = "--allow-run";
/** Starts a cluster whose members and relays listen on loopback addresses. */
const LOCAL_CLUSTER = [READ, WRITE, RUN, "--allow-net=127.0.0.0/8,localhost"];
const SERVER = [
  READ,
  WRITE,
  // etcd's flags name any address to listen on or to connect to.
  "--allow-net",
  // systemd is notified over a Unix datagram socket.
  "--unstable-net",
  // The error for a wrong --host lists this machine's addresses.
  "--allow-sys=hostname,networkInterfaces",
  // Libraries read these debug switches when they load. They see them as unset.
  "--ignore-env=LOG_STREAM,LOG_TOKENS,NODE_DEBUG,WS_NO_BUFFER_UTIL,WS_NO_UTF_8_VALIDATE",
];

const MEMBER = {
  entry: "workers/deno/member_main.ts",
  parts: ["workers/deno/credentials/password_worker.ts"],
  permissions: SERVER,
  // etcd's flags as variables, systemd's socket, the name server for DNS discovery, and `ulimit -n`.
  readsEnv: ["ETCD_*", "NOTIFY_SOCKET", "FLOTILLA_NAME_SERVER", "FLOTILLA_MAX_FILES"],
  v8Flags: [
    // A young generation of 4 MB, collected by one thread, keeps collections short.
    "--min-semi-space-size=4",
    "--max-semi-space-size=4",
    "--no-parallel-scavenge",
    // These tasks block the event loop for up to 100 ms.
    "--no-incremental-marking-task",
    // Limits the heap's growth between full collections.
    "--heap-growing-percent=30",
    // Once some requests have waited for the disk, V8 would allocate all later ones in the old generation.
    "--no-allocation-site-pretenuring",
  ],
  // With one arena, memory freed by the compiler's threads is reused for data. Only glibc reads this variable.
  env: { GLIBC_TUNABLES: "glibc.malloc.arena_max=1" },
  taskRunsInRoot: true,
};

/** @satisfies {Record<string, import("#core/base/extra.ts").DenoCommand>} */
const OWN_COMMANDS = {
  sizing: {
    about: "show what a cluster survives, how fast it is, and whether the data fits",
    section: "use",
    entry: "workers/tools/sizing/main.ts",
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  cluster: {
    about: "run a real cluster on this machine, watch it and inject faults",
    section: "use",
    entry: "workers/tools/local_cluster/main.ts",
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  member: {
    ...MEMBER,
    about: "run one etcd-compatible server, configured with etcd's flags",
    section: "operate",
  },
  ctl: {
    about: "read and write keys and manage members, with etcdctl's commands",
    section: "operate",
    entry: "workers/tools/ctl/main.ts",
    // The user names the endpoints, certificates and snapshot files. Only `lock NAME COMMAND` keeps RUN.
    permissions: [READ, WRITE, RUN, "--allow-net"],
    readsEnv: ["ETCDCTL_*"],
  },
  "grpc-proxy": {
    ...MEMBER,
    about: "run a gRPC proxy that coalesces watches and lease keep-alives",
    section: "operate",
    args: ["grpc-proxy"],
  },
  gateway: {
    ...MEMBER,
    about: "run a TCP proxy in front of a cluster",
    section: "operate",
    args: ["gateway"],
  },
  discovery: {
    about: "run a discovery service for bootstrapping clusters",
    section: "operate",
    entry: "workers/tools/discovery/main.ts",
    // The user names the cluster and the address to listen on.
    permissions: ["--allow-net"],
  },
  restore: {
    about: "create a member's data directory from an etcd snapshot",
    section: "operate",
    entry: "workers/tools/snapshot/main.ts",
    permissions: [READ, WRITE],
    taskRunsInRoot: true,
  },
  observe: {
    about: "join a running etcd cluster as a learner and watch it in the browser",
    section: "operate",
    entry: "workers/tools/observe/main.ts",
    parts: MEMBER.parts,
    permissions: [...SERVER, RUN],
    readsEnv: "all",
    taskRunsInRoot: true,
  },
  run: {
    about: "play a saved run, a scenario or a lesson's step, in the simulator or on real processes",
    section: "teach",
    entry: "workers/tools/run/main.ts",
    parts: EXTRAS.flatMap(({ codeHost = [] }) => codeHost),
    assets: EXTRAS.flatMap(({ codeHostAssets = [] }) => codeHostAssets),
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  possible: {
    about: "check whether a given set of Raft logs is possible; generate exam questions",
    section: "teach",
    entry: "workers/tools/possible/main.ts",
    permissions: [WRITE],
  },
  hunt: {
    about: "fuzz Flotilla's Raft: inject random faults to find invariant violations",
    section: "develop",
    entry: "workers/tools/simulator/hunt_main.ts",
    parts: ["workers/tools/simulator/hunt_worker.ts"],
    permissions: [READ, WRITE_RUNS],
    // Simulations allocate many short-lived objects, and their workers already use every core.
    v8Flags: ["--min-semi-space-size=64", "--max-semi-space-size=64", "--single-threaded-gc"],
  },
  worlds: {
    about: "model-check Flotilla's Raft: try every order of events in a small cluster",
    section: "develop",
    entry: "workers/tools/simulator/worlds_main.ts",
    permissions: [],
  },
  trace: {
    about: "check each step of a simulation against a specification of Raft",
    section: "develop",
    entry: "workers/tools/simulator/trace_main.ts",
    permissions: [READ],
  },
  bench: {
    about: "run the benchmarks",
    section: "develop",
    entry: "workers/tools/bench/main.ts",
    parts: ["core", "tcp", "cold"].map((section) => `workers/tools/bench/${section}_bench.ts`),
    // Each section is a process of its own, which needs all permissions to read /proc.
    permissions: [READ, RUN],
    taskRunsInRoot: true,
  },
};

/** @type {typeof OWN_COMMANDS & Record<string, import("#core/base/extra.ts").DenoCommand>} */
export const COMMANDS = Object.assign({}, OWN_COMMANDS, ...EXTRAS.map(({ commands }) => commands));

export const COMMAND_NAMES = Object.keys(COMMANDS);

/**
 * @param {string} name one of `COMMAND_NAMES`
 * @returns {import("#core/base/extra.ts").DenoCommand}
 */
export function commandNamed(name) {
  const command = COMMANDS[name];
  if (command === undefined) throw new Error(`there is no subcommand "${name}"`);
  return command;
}
