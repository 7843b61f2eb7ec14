// Turns each `sh` block of the manual into a script. The commands stay as printed: this file only supplies
// what the surrounding text assumes, such as a running cluster or a student's files. A new block runs by
// default. Each script starts in an empty folder, and the clone is at `../clone`.

import { globSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";

interface Context {
  /** Selects the blocks that contain this text. The first match counts. */
  readonly has: string;
  readonly before?: readonly string[];
  /** What the reader puts in place of the block's capitalised words. */
  readonly values?: Readonly<Record<string, string>>;
  /** Must succeed afterwards. */
  readonly after?: string;
  /** The block's commands are alternatives, so each starts afresh. */
  readonly separately?: true;
  /** Exit code 1 is a verdict on the student's code. */
  readonly mayFail?: true;
  /** The line with this text must exit with code 1, as the manual says. */
  readonly failing?: string;
  readonly input?: string;
  /** Why the block does not run here. */
  readonly skip?: string;
  /** Runs in the clone's root, although the block itself has no `./flotilla`. */
  readonly needsClone?: true;
  /** Runs only in `soak`. */
  readonly isLong?: true;
}

const CLUSTER = "./flotilla cluster start";
/** Enough for a block that only needs a cluster to talk to. */
const SINGLE = `${CLUSTER} --members 1`;
const MEMBERS = ["./flotilla member", ...Array(2).fill("./flotilla member --join localhost:2379")];
const START_OVER = "rm -r default.etcd *.joined.etcd";
const LAB = `mkdir 6.5840 && cp -r '${pathOf("extras/graders/tests/go_lab/lab")}' 6.5840/src`;
const KEPT = "http://127.0.0.1:4379";
const KEPT_FLAGS =
  `--listen-client-urls ${KEPT} --advertise-client-urls ${KEPT} --listen-peer-urls http://127.0.0.1:4380`;
const INFRA1_PEER_FLAGS =
  "--listen-peer-urls http://127.0.0.1:12380 --initial-advertise-peer-urls http://127.0.0.1:12380";
const HTTPS = "https://127.0.0.1:2379";

const CONTEXTS: readonly Context[] = [
  { has: "examples/service_discovery", skip: "tests/programs/service_discovery_e2e_test.ts runs it" },
  { has: "npm start", skip: "play_task_e2e_test.ts runs it" },
  { has: "npm test", skip: "runs these tests" },
  { has: "./flotilla test", skip: "runs these tests" },
  { has: "./flotilla bench", skip: "a benchmark" },
  { has: "GIT-URL", skip: "install_e2e_test.ts has installed the package with it" },
  { has: "replace", skip: "tests/tcp/against_etcd/moving_e2e_test.ts runs it" },
  { has: "wrangler", skip: "needs an account" },
  { has: "kube-apiserver", skip: "needs the reader's Kubernetes; see the Kubernetes soak test" },
  { has: "--measure 100s", isLong: true },
  {
    has: "put hello minority",
    before: MEMBERS,
    failing: "put hello minority",
    after: START_OVER,
  },
  {
    has: "discovery start",
    after:
      "until etcdctl --endpoints localhost:32379 member list | grep -c started | grep 3; do sleep 0.1; done",
  },
  { has: "member --join localhost:2379", after: START_OVER },
  { has: "deno run docs/examples", skip: "tests/smoke/examples_smoke_test.ts runs it" },
  { has: "cluster start --open", skip: "opens a browser; other blocks run it without that flag" },
  { has: "cluster start", separately: true, after: "etcdctl put hello world" },
  { has: "--host 192.168.1.5", before: ["ip address add 192.168.1.5 dev lo"] },
  { has: "cluster run isolate leader", before: MEMBERS },
  {
    has: "ctl member add infra2",
    before: [`./flotilla member --name infra1 ${INFRA1_PEER_FLAGS} --force-new-cluster`],
    after: "etcdctl --endpoints 127.0.0.1:22379 put hello world",
  },
  { has: "put /services/api2", before: [CLUSTER] },
  { has: "cluster run add B", before: [`${CLUSTER} --sites 2+1`] },
  { has: "flotilla ctl endpoint status", before: [CLUSTER] },
  {
    has: "CLONE/flotilla cluster exec",
    before: [
      "go mod init app && echo package app >app.go",
      "echo etcdctl put a b >my-test",
      "sed -i '1i#!/bin/sh' my-test && chmod +x my-test",
    ],
    values: { CLONE: "../clone" },
  },
  { has: "flotilla observe", before: [`${CLUSTER} --etcd etcd --members 1`] },
  { has: "grpc-proxy start", before: [SINGLE], separately: true },
  { has: "ctl get /registry", before: [SINGLE], after: "kill -0 $!" },
  {
    has: "make-mirror",
    needsClone: true,
    before: [SINGLE, "etcdctl put lost found", `./flotilla member --name kept ${KEPT_FLAGS}`],
    values: { COPY_URL: "http://127.0.0.1:2379", KEPT_URL: KEPT },
    after:
      `until etcdctl --endpoints ${KEPT} get lost | grep found; do kill -0 $! && sleep 0.1 || exit; done`,
  },
  {
    has: "restore FILE",
    before: [SINGLE, "etcdctl snapshot save backup.db"],
    values: { FILE: "backup.db" },
    after: "ls infra1.etcd/member",
  },
  { has: "ctl user add", before: [SINGLE], input: "PASSWORD" },
  {
    has: HTTPS,
    before: [`./flotilla member --auto-tls --listen-client-urls ${HTTPS} --advertise-client-urls ${HTTPS}`],
  },
  { has: "check --new go my-raft", mayFail: true, after: "ls runs/*.json" },
  {
    has: "$FLOTILLA/",
    before: ["export FLOTILLA=$PWD/../clone EMAIL=test@example.org GIT_{AUTHOR,COMMITTER}_NAME=test"],
  },
  {
    has: "--class hand-ins.zip",
    before: ["flotilla check --new python student-1 && python3 -m zipfile -c hand-ins.zip student-1"],
    after: "grep ^student-1,0,4 grades/grades.csv",
  },
  {
    has: "--protocol maelstrom",
    before: [
      LAB,
      "(cd 6.5840/src && go build -o ../../node ./node)",
      "export SERVICE=lin-kv",
      `echo 'import os; os.execl("node", "node")' >raft.py`,
    ],
    isLong: true,
  },
  {
    has: "go maelstrom",
    before: [LAB, "cd 6.5840/src && mkdir cmd && mv node cmd/raft", "export SERVICE=lin-kv"],
    isLong: true,
  },
  { has: "go test ./raft1", before: [LAB, "mv 6.5840/src/raft 6.5840/src/raft1"], isLong: true },
  {
    has: "VERBOSE=1 go test",
    before: [
      "go mod init lab",
      `echo 'package lab; import "testing"; func Test2B(*testing.T) { println("S0 becomes leader at term 1") }' >a_test.go`,
    ],
  },
  { has: "--parser", before: ["echo 'S#1:2:leader' >lab.log"] },
  { has: "incident quota-full", mayFail: true, after: "ls runs/*", isLong: true },
  {
    has: "write-raft check",
    before: [
      "mkdir answers && echo 'const mayVote = () => true' >answers/student-1.js",
      "python3 -m zipfile -c hand-in.zip answers",
    ],
    mayFail: true,
    after: "grep ^student-1,0,1 grades.csv",
  },
  {
    has: "class --lan",
    before: [
      "ip link add eth0 type veth",
      "ip address add 192.168.1.2/24 dev eth0",
      "ip link set eth0 up && ip link set veth0 up",
    ],
  },
  { has: "--verify", isLong: true },
];

/** Commands that run until Ctrl-C, with what they print once they are ready. */
const SERVERS: readonly (readonly [command: RegExp, ready: string | null])[] = [
  [/cluster start/, "is ready"],
  [/flotilla member$/, "published"],
  [/--discovery /, "found [0-9]|published"],
  [/discovery start/, "serving on"],
  [/member --(join|host)/, "Watch it"],
  [/cluster view/, "Live view"],
  [/observe .*--yes/, "Ctrl-C removes"],
  [/flotilla member (--auto-tls|--name kept)/, "published"],
  [/--force-new-cluster|--initial-cluster-state existing/, "published"],
  [/flotilla member --name/, "starting member 8211f1d0f64f3269"],
  [/(grpc-proxy|gateway) start|--proxy on/, "listening|ready to proxy"],
  [/flotilla class/, "http://"],
  [/ctl watch|make-mirror/, null],
];

export function manualExamples() {
  const pages = [
    "README.md",
    "README.zh.md",
    // Not docs/examples, where an example installs its packages.
    ...globSync(["docs/*.md", "docs/extras/*.md"], { cwd: pathOf("") }),
  ];
  // Translations have the same commands, so a block belongs to the first page that has it.
  const pageByBlock = new Map<string, string>();
  for (const page of pages.filter((page) => page.endsWith(".md")).sort()) {
    for (const block of shellBlocks(page)) {
      if (!pageByBlock.has(block)) pageByBlock.set(block, page);
    }
  }
  return [...pageByBlock].flatMap(([block, page]) => {
    const context: Partial<Context> = CONTEXTS.find(({ has }) => block.includes(has)) ?? {};
    if (context.skip !== undefined) return [];
    const texts = context.separately ? block.split("\n") : [block];
    return texts.map((text) => ({
      name: text.split("\n")[0]!.slice(0, 90),
      page,
      isLong: context.isLong === true,
      ...scriptsOf(text, context),
    }));
  });
}

/**
 * `script` has the commands as printed. `installedScript` has them as the user of an installed package types them,
 * if that differs.
 */
function scriptsOf(text: string, context: Partial<Context>) {
  const steps = [
    ...(context.before ?? []).map((line) => step(line, {})),
    ...text.split("\n").map((line) => step(line, context)),
    context.after ?? "",
  ].join("\n");
  const isInClone = context.needsClone === true || text.includes("./flotilla");
  const installedSteps = steps.replace(/(\.\.\/clone|\.)\/flotilla /g, "flotilla ");
  const differsIfInstalled = installedSteps !== steps;
  return {
    /** Whether `script` has to work without a `flotilla` on the PATH. */
    usesClone: isInClone || differsIfInstalled,
    script: isInClone ? `cd ../clone\n${steps}` : steps,
    installedScript: differsIfInstalled ? installedSteps : null,
  };
}

/** The page's `sh` blocks, with one command on each line. */
function shellBlocks(page: string): string[] {
  const matches = [...Deno.readTextFileSync(pathOf(page)).matchAll(/^```sh\n([^]*?)^```/gm)];
  return matches.map(([, block]) => block!.replaceAll("\\\n", "").trim().replace(/\n+/g, "\n"));
}

function step(printed: string, { mayFail, failing, input, values }: Partial<Context>): string {
  const line = printed.replace(/\b[A-Z_]+\b/g, (word) => values?.[word] ?? word);
  const [isServer, ready] = SERVERS.find(([command]) => command.test(line)) ?? [];
  if (isServer && ready === null) return `${line} &`;
  if (isServer) {
    return `log=$(mktemp -p .); ${line} >$log 2>&1 &
      until grep -qE '${ready}' $log; do kill -0 $! && [ $SECONDS -lt 120 ] || { cat $log; exit 1; }; sleep 0.1; done`;
  }
  // A password is asked for twice, on a terminal.
  if (input !== undefined) return `printf '${input}\\n${input}\\n' | script -qec '${line}' /dev/null`;
  if (failing !== undefined && line.includes(failing)) return `{ ${line}; } && exit 1 || [ $? = 1 ] || exit`;
  return `{ ${line}; } || ${mayFail ? "[ $? = 1 ] || " : ""}exit`;
}
