// Measures how much an observer slows a local three-member etcd cluster. It compares puts per second with no
// observer, with `deno task observe`, and with an etcd learner. The three alternate in short rounds, and the
// result is the median of the rounds' ratios.
//
// deno task bench observe [--seconds 5]

import { denoArguments } from "#workers/command/deno_arguments.js";
import { Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { closedEtcd } from "#workers/tools/local_members/closed_flags.ts";
import {
  eventually,
  freePorts,
  MemberProcess,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import { etcdctl, tryEtcdctl } from "../support/etcdctl.ts";
import { has } from "../support/tools.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { load, PUTS } from "#workers/tools/bench/load_client.ts";
import { ETCD_PROGRAM } from "#workers/tools/bench/peer_etcd.ts";

if ((ETCD_PROGRAM === "etcd" && !has("etcd")) || !has("etcdctl")) {
  console.log("needs etcd and etcdctl on the PATH");
  Deno.exit(0);
}

const ROUND_COUNT = 5;
const CLIENT_COUNT = 4;
const at = Deno.args.indexOf("--seconds");
const seconds = at < 0 ? 5 : Number(Deno.args[at + 1]);

const root = Deno.makeTempDirSync({ prefix: "flotilla-bench-" });
const seats = freePorts(4);
const [clientPort, peerPort] = seats[3]!;
const peerUrl = `http://127.0.0.1:${peerPort}`;
const initialCluster = seats.slice(0, 3).map(([, port], i) => `etcd${i}=http://127.0.0.1:${port}`).join(",");
const endpoints = seats.slice(0, 3).map(([port]) => `127.0.0.1:${port}`);
const everywhere = endpoints.join(",");

const members = seats.slice(0, 3).map((ports, i) => startEtcd(`etcd${i}`, ports, initialCluster, "new"));
try {
  await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
  await putsPerSecond();
  const alone: number[] = [], observed: number[] = [], learned: number[] = [];
  for (let round = 0; round < ROUND_COUNT; round++) {
    alone.push(await putsPerSecond());
    observed.push(await measureWithObserver());
    learned.push(await measureWithLearner(round));
  }
  print("puts per second, alone", alone);
  print("… beside an observer", observed, alone);
  print("… beside a learner of etcd", learned, alone);
} finally {
  await Promise.all(members.map((member) => member.kill()));
  Deno.removeSync(root, { recursive: true });
}
Deno.exit(0);

async function putsPerSecond(): Promise<number> {
  return (await load({ endpoints, clientCount: CLIENT_COUNT, seconds, calls: PUTS })).callsPerSecond;
}

async function measureWithObserver(): Promise<number> {
  const observer = new MemberProcess(Deno.execPath(), [
    ...["run", ...denoArguments("observe", Deno.execPath())],
    ...["--endpoints", everywhere, "--data-dir", `${root}/observer`, "--page", "http://127.0.0.1:5173"],
    ...["--listen-client-url", `http://127.0.0.1:${clientPort}`, "--listen-peer-url", peerUrl, "--yes"],
  ]);
  await observer.printed(/Ctrl-C removes the learner/);
  await hasCaughtUp(`/${/secret=(\w+)/.exec(observer.output)![1]}`);
  const figure = await putsPerSecond();
  await observer.kill("SIGINT");
  return figure;
}

async function measureWithLearner(round: number): Promise<number> {
  const name = `learner${round}`;
  // Within the second of a removal, etcd refuses a new member at the same URL.
  const id = await eventually("a new learner", async () => {
    const { stdout } = await tryEtcdctl(
      everywhere,
      "member",
      "add",
      name,
      "--learner",
      `--peer-urls=${peerUrl}`,
    );
    return /Member +([0-9a-f]+) added/.exec(stdout)?.[1] ?? null;
  });
  const learner = startEtcd(name, seats[3]!, `${initialCluster},${name}=${peerUrl}`, "existing");
  await learner.printed(/ready to serve client requests/);
  await hasCaughtUp();
  const figure = await putsPerSecond();
  await etcdctl(everywhere, "member", "remove", id);
  await learner.kill();
  return figure;
}

/**
 * Waits until the fourth member has applied as much as the first one.
 * @param prefix of the paths at the fourth.
 */
async function hasCaughtUp(prefix = ""): Promise<void> {
  const applied = async (endpoint: string) => {
    // The observer speaks JSON, and etcd's gateway is off.
    const status = endpoint.includes("/")
      ? await askMember<{ raftAppliedIndex: string }>(`http://${endpoint}`, "/v3/maintenance/status", {})
      : await withClient(endpoint, (client) => client.call(Maintenance.method.status, {}));
    return Number(status.raftAppliedIndex);
  };
  await eventually(
    "a learner with all entries",
    async () => await applied(`127.0.0.1:${clientPort}${prefix}`) >= await applied(endpoints[0]!) || null,
  );
}

function startEtcd(
  name: string,
  [client, peer]: readonly [number, number],
  initialCluster: string,
  state: "new" | "existing",
): MemberProcess {
  const clientUrl = `http://127.0.0.1:${client}`, peerUrl = `http://127.0.0.1:${peer}`;
  return new MemberProcess(ETCD_PROGRAM, [
    ...["--name", name, "--data-dir", `${root}/${name}`, "--strict-reconfig-check=false"],
    ...["--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl],
    ...["--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl],
    ...["--initial-cluster", initialCluster, "--initial-cluster-state", state],
    ...closedEtcd(),
  ]);
}

function print(what: string, rounds: readonly number[], beside: readonly number[] | null = null): void {
  const ratio = beside === null
    ? ""
    : `  ${median(rounds.map((figure, i) => figure / beside[i]!)).toFixed(2)}`;
  console.log(`${what.padEnd(28)} ${Math.round(median(rounds)).toLocaleString("en").padStart(8)}${ratio}`);
}

function median(figures: readonly number[]): number {
  return figures.toSorted((a, b) => a - b)[Math.floor(figures.length / 2)]!;
}
