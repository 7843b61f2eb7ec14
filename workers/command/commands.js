// @ts-check
// The subcommands that run under Deno, with their entry files, permissions and V8 flags. The launcher, the
// tasks in deno.json, bin/etcd, the package build and the tools that start members all read this table.

/**
 * @typedef {object} DenoCommand
 * @property {string} about its line in `flotilla --help`
 * @property {string} entry the source file, relative to the project
 * @property {readonly string[]} permissions Deno's flags, except --allow-env
 * @property {readonly string[] | "all"} [readsEnv] the environment variables that it may read
 * @property {readonly string[]} [v8Flags]
 * @property {Readonly<Record<string, string>>} [env] the environment variables that it starts with
 * @property {readonly string[]} [args] arguments that precede the user's
 * @property {boolean} [taskRunsInRoot] as a task, it resolves paths against the root of the clone, so that a
 *   data directory is found again from any subfolder
 */

/** Users name files anywhere. */
const READ = "--allow-read";
const WRITE = "--allow-write";
/** Failing runs are saved in the folder `runs`. */
const WRITE_RUNS = "--allow-write=runs";
/** Starts members, compilers, a shell or a browser, whose paths the user chooses. */
const RUN = "--allow-run";
/** Serves a report to the user's browser. */
const SERVE_REPORT = "--allow-net=127.0.0.1";
/** Starts a cluster whose members and relays listen on loopback addresses. */
const LOCAL_CLUSTER = [READ, WRITE, RUN, "--allow-net=127.0.0.0/8,localhost"];
const SERVER = [
  READ,
  WRITE,
  // etcd's flags name any address to listen on or to connect to.
  "--allow-net",
  // systemd is notified over a Unix datagram socket.
  "--unstable-net",
  "--allow-sys=hostname",
  // Libraries read these debug switches when they load. They see them as unset.
  "--ignore-env=LOG_STREAM,LOG_TOKENS,NODE_DEBUG",
];
/** A classroom's workflow describes the submission in these, and the grade report repeats them. */
// deno-fmt-ignore
const GRADING_ENV = [
  "CLASSROOM", "ASSIGNMENT", "ASSIGNMENT_TYPE", "OWNER", "USERNAME", "SUBMISSION_TAG", "COMMIT_URL",
  "RELEASE_URL", "REVIEW_URL",
];

const MEMBER = {
  entry: "workers/deno/member_main.ts",
  permissions: SERVER,
  // etcd's flags as variables, systemd's socket, the name server for DNS discovery, and `ulimit -n`.
  readsEnv: ["ETCD_*", "NOTIFY_SOCKET", "FLOTILLA_NAME_SERVER", "FLOTILLA_MAX_FILES"],
  v8Flags: [
    // A young generation of 4 MB, collected by one thread, keeps collections short.
    "--min-semi-space-size=4",
    "--max-semi-space-size=4",
    "--no-parallel-scavenge",
    // Hot code is optimized early, so that the compiler is done before it competes with a steady load.
    "--invocation-count-for-turbofan=800",
    // These tasks block the event loop for up to 100 ms.
    "--no-incremental-marking-task",
    // Limits the heap's growth between full collections.
    "--heap-growing-percent=30",
    // Once some requests have waited for the disk, V8 would allocate all later ones in the old generation.
    "--no-allocation-site-pretenuring",
  ],
  // Huge pages cut the time to read a log by a quarter. With one arena, memory freed by the compiler's
  // threads is reused for data. Only glibc reads this variable.
  env: { GLIBC_TUNABLES: "glibc.malloc.hugetlb=1:glibc.malloc.arena_max=1" },
  taskRunsInRoot: true,
};

/**
 * A command reads "all" variables if it passes the user's environment on to the programs that it starts.
 *
 * @satisfies {Record<string, DenoCommand>}
 */
export const COMMANDS = {
  member: { ...MEMBER, about: "run one etcd-compatible server, configured with etcd's flags" },
  cluster: {
    about: "run a real cluster on this machine, watch it and inject faults",
    entry: "workers/tools/local_cluster/main.ts",
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  "grpc-proxy": {
    ...MEMBER,
    about: "run a gRPC proxy that coalesces watches and lease keep-alives",
    args: ["grpc-proxy"],
  },
  gateway: { ...MEMBER, about: "run a TCP proxy in front of a cluster", args: ["gateway"] },
  discovery: {
    about: "run a discovery service for bootstrapping clusters",
    entry: "workers/tools/discovery/main.ts",
    // The user names the cluster and the address to listen on.
    permissions: ["--allow-net"],
  },
  restore: {
    about: "create a member's data directory from an etcd snapshot",
    entry: "workers/tools/snapshot/main.ts",
    permissions: [READ, WRITE],
    taskRunsInRoot: true,
  },
  observe: {
    about: "join a running etcd cluster as a learner and watch it in the browser",
    entry: "workers/tools/observe/main.ts",
    permissions: [...SERVER, RUN],
    readsEnv: "all",
    taskRunsInRoot: true,
  },
  incident: {
    about: "practise repairing a broken local cluster with etcdctl",
    entry: "workers/tools/incidents/main.ts",
    permissions: [READ, WRITE, RUN, "--allow-net=127.0.0.0/8"],
    // The drill's machines get only these, so that the user's ETCD_* variables cannot affect them.
    readsEnv: ["PATH", "HOME", "TMPDIR", "DENO_DIR", "XDG_CACHE_HOME", "FLOTILLA_OWN_MOUNTS"],
  },
  sizing: {
    about: "show what a cluster survives, how fast it is, and whether the data fits",
    entry: "workers/tools/sizing/main.ts",
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  possible: {
    about: "check whether a given set of Raft logs is possible; generate exam questions",
    entry: "workers/tools/possible/main.ts",
    permissions: [WRITE],
  },
  run: {
    about: "play a saved run, a scenario or a lesson's step, in the simulator or on real processes",
    entry: "workers/tools/run/main.ts",
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  check: {
    about: "test and grade your own Raft implementation, written in any language",
    entry: "workers/tools/check/main.ts",
    permissions: [READ, WRITE, RUN, SERVE_REPORT],
    // The sandbox has to find the compilers.
    readsEnv: ["PATH", "HOME", "JAVA_HOME", "CARGO_HOME", "RUSTUP_HOME", ...GRADING_ENV],
  },
  go: {
    about: "run the Go tests of MIT's 6.5840 Raft labs deterministically",
    entry: "workers/tools/go_lab/main.ts",
    permissions: [READ, WRITE, RUN, SERVE_REPORT],
    readsEnv: "all",
  },
  logs: {
    about: "find invariant violations in the debug output of a Raft implementation",
    entry: "workers/tools/logs/main.ts",
    permissions: [READ, WRITE, SERVE_REPORT],
  },
  "write-raft": {
    about: "grade solutions to the playground's JavaScript Raft exercises",
    entry: "workers/tools/write_raft/main.ts",
    permissions: [READ, WRITE_RUNS],
    readsEnv: GRADING_ENV,
  },
  hunt: {
    about: "fuzz Flotilla's Raft: inject random faults to find invariant violations",
    entry: "workers/tools/simulator/hunt_main.ts",
    permissions: [READ, WRITE_RUNS],
    // Simulations allocate many short-lived objects, and their workers already use every core.
    v8Flags: ["--min-semi-space-size=64", "--max-semi-space-size=64", "--single-threaded-gc"],
  },
  worlds: {
    about: "model-check Flotilla's Raft: try every order of events in a small cluster",
    entry: "workers/tools/simulator/worlds_main.ts",
    permissions: [],
  },
  trace: {
    about: "check each step of a simulation against a specification of Raft",
    entry: "workers/tools/simulator/trace_main.ts",
    permissions: [READ],
  },
  bench: {
    about: "run the benchmarks",
    entry: "workers/tools/bench/main.ts",
    // Each section is a process of its own, which needs all permissions to read /proc.
    permissions: [READ, RUN],
    taskRunsInRoot: true,
  },
};

/** @typedef {keyof typeof COMMANDS} CommandName */

export const COMMAND_NAMES = /** @type {CommandName[]} */ (Object.keys(COMMANDS));
