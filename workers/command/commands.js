// @ts-check
// The table of subcommands and tasks: what each one runs, what it installs first, and what it may do. The launcher,
// bin/etcd, the package build and the tools that start members all read it.

import { LONG_CTL_WORDS } from "./ctl_words.js";
import { EXTRAS } from "./extras.js";
import { pathOf } from "./project.js";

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

const LOCALE = ["LC_ALL", "LC_MESSAGES", "LANG"];

const MEMBER = {
  entry: "workers/deno/member_main.ts",
  parts: ["workers/deno/credentials/password_worker.ts"],
  permissions: SERVER,
  // etcd's flags as variables, systemd's socket, the name server for DNS discovery, and `ulimit -n`.
  readsEnv: ["ETCD_*", "NOTIFY_SOCKET", "FLOTILLA_NAME_SERVER", "FLOTILLA_MAX_FILES", ...LOCALE],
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
    // A full collection would drop the shapes of short-lived objects, and with them the code compiled for a put.
    "--retain-maps-for-n-gc=1000000",
  ],
  // With one arena, memory freed by the compiler's threads is reused for data. Only glibc reads this variable.
  env: { GLIBC_TUNABLES: "glibc.malloc.arena_max=1" },
  taskRunsInRoot: true,
};

/**
 * The subcommands that run under Deno, from a bundle. A clone installs the page's packages first.
 *
 * @satisfies {Record<string, import("#core/base/extra.ts").DenoCommand>}
 */
const OWN_COMMANDS = {
  sizing: {
    about: "choose or check a placement: what it survives, its flags and its risk",
    section: "use",
    entry: "workers/tools/sizing/main.ts",
    runsMembers: (args) => args.includes("--verify"),
    execsUnless: ["--verify"],
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  member: {
    ...MEMBER,
    about: "run one etcd-compatible server, configured with etcd's flags",
    section: "use",
    runsMembers: () => true,
    execsUnless: [],
  },
  cluster: {
    about: "run a real cluster on this machine, watch it and inject faults",
    section: "use",
    entry: "workers/tools/local_cluster/main.ts",
    runsMembers: (args) => args.includes("exec") || (args.includes("start") && !args.includes("run")),
    execsUnless: ["exec", "start", "view"],
    permissions: LOCAL_CLUSTER,
    readsEnv: "all",
  },
  ctl: {
    about: "read and write keys and manage members, with etcdctl's commands",
    section: "use",
    entry: "workers/tools/ctl/main.ts",
    // The user names the endpoints, certificates and snapshot files. Only `lock NAME COMMAND` keeps RUN.
    permissions: [READ, WRITE, RUN, "--allow-net"],
    readsEnv: ["ETCDCTL_*", "SSL_CERT_FILE", ...LOCALE],
    execsUnless: LONG_CTL_WORDS,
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
    execsUnless: [],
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
    runsMembers: (args) => args.some((word) => word === "--real" || word.startsWith("--etcd")),
    execsUnless: ["--real", "--etcd*"],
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
    execsUnless: [],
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
  },
};

/** @type {typeof OWN_COMMANDS & Record<string, import("#core/base/extra.ts").DenoCommand>} */
export const COMMANDS = Object.assign({}, OWN_COMMANDS, ...EXTRAS.map(({ commands }) => commands));

export const COMMAND_NAMES = Object.keys(COMMANDS);

/**
 * The subcommands that run in the launcher itself, so that they need no Deno.
 *
 * @satisfies {Record<string, import("#core/base/extra.ts").LauncherCommand>}
 */
export const LAUNCHER_COMMANDS = {
  play: {
    about: "open the web UI (the default subcommand)",
    section: "use",
    entry: "workers/command/site/play.js",
  },
  ...Object.fromEntries(EXTRAS.flatMap(({ launcherCommands = {} }) => Object.entries(launcherCommands))),
  site: {
    about: "export the web UI as a static website",
    section: "teach",
    entry: "workers/command/site/site.js",
    permissions: ["-REW", RUN],
  },
  completion: {
    about: "print a shell completion script: bash, zsh, fish",
    section: "shell",
    entry: "workers/command/flags/completion.js",
  },
};

/**
 * @typedef {object} Task
 * @property {import("./install/packages.js").Group} [installs]
 * @property {readonly string[]} [runs] the command line before the user's arguments
 * @property {Record<string, string>} [env]
 * @property {boolean} [keepsFolder] it runs where it was typed, and not in the clone's root
 * @property {string} [entry] a module that the launcher runs instead, as for `LAUNCHER_COMMANDS`
 */

/**
 * What only a clone can run. Every subcommand is a task too, unless a row here takes its place.
 *
 * @type {Readonly<Record<string, Task>>}
 */
export const TASKS = {
  ...Object.fromEntries(Object.entries(LAUNCHER_COMMANDS).flatMap(withOwnPermissions)),
  play: { installs: "page", runs: ["deno", ...viteArguments("play")] },
  dev: { installs: "page", runs: ["deno", ...viteArguments("play")] },
  build: { installs: "page", runs: ["deno", ...viteArguments("build")] },
  preview: { installs: "page", runs: ["deno", ...viteArguments("preview")] },
  test: devTool("run -A tests/run.ts"),
  format: devTool("run -A tests/runner/format.ts"),
  bench: devTool("run -RE --allow-run tests/bench/main.ts"),
  differential: devTool("test -A --no-check tests/tcp/against_etcd/differential_e2e_test.ts -- --fresh"),
  rejoin: devTool("test -A --no-check tests/tcp/peer/rejoin_e2e_test.ts -- --rounds 50"),
  "raft-testdata": devTool("run -R -E=FLOTILLA_ETCD_RAFT tests/raft_testdata/main.ts"),
  scenarios: devTool("run -R -W=tests/scenarios tests/scenarios/main.ts"),
  lessons: {
    entry: "workers/command/lessons.js",
    runs: ["deno", "run", "-A", "tests/lessons/check.ts"],
  },
  gallery: devTool("run -R=core -W=core/cluster/timeline/gallery tests/gallery/main.ts"),
  storm: devTool("run -A tests/storm/main.ts"),
  "write-raft-traps": devTool("run -R -W=extras/write_raft/core extras/write_raft/tests/traps_main.ts"),
  fuzz: devTool("run -A tests/fuzz/main.ts"),
  mutation: devTool("run -A --no-check tests/mutation/main.ts"),
  coverage: devTool("run -A tests/runner/coverage.ts"),
  wander: { ...devTool("run -A tests/web/monkey/wander.ts"), env: { NODE_ENV: "development" } },
  lighthouse: devTool("run -A tests/bench/lighthouse.ts"),
  release: devTool("run -A workers/build/release.ts"),
  proto: { runs: ["sh", "core/member/wire/proto/generate.sh"] },
  "install:page": { installs: "page" },
  "install:tests": { installs: "tests" },
};

/**
 * @param {string} line the arguments of `deno`
 * @returns {Task}
 */
function devTool(line) {
  return { installs: "tests", runs: ["deno", ...line.split(" ")] };
}

/**
 * A task's launcher may neither write nor listen. For a subcommand that must, it starts one that may.
 *
 * @param {[string, import("#core/base/extra.ts").LauncherCommand]} row
 * @returns {[string, Task][]}
 */
function withOwnPermissions([name, { permissions }]) {
  if (permissions === undefined) return [];
  const runs = ["deno", "run", "--no-config", ...permissions, pathOf("bin/flotilla.cjs"), name];
  return [[name, { runs, keepsFolder: true }]];
}

/**
 * The arguments of `deno` for a task of Vite, which runs in the root of a clone.
 *
 * @param {"play" | "serve" | "build" | "preview" | "refresh" | "supply"} task
 */
export function viteArguments(task) {
  // V8's optimizing compiler costs more CPU than it saves while the development server starts.
  const v8Flags = task === "play" || task === "serve"
    ? ["--v8-flags=--no-turbofan,--min-semi-space-size=64"]
    : [];
  return ["run", "-A", ...v8Flags, "workers/build/vite_task.ts", task];
}

/**
 * @param {string} name one of `COMMAND_NAMES`
 * @returns {import("#core/base/extra.ts").DenoCommand}
 */
export function commandNamed(name) {
  const command = COMMANDS[name];
  if (command === undefined) throw new Error(`there is no subcommand "${name}"`);
  return command;
}
