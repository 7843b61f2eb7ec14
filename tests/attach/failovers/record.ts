// Records three real members under a loop of writes, through an addition that is refused and 30 failovers.
// Usage: deno run -A tests/attach/failovers/record.ts FIRST-PORT [PATH-OF-ETCD]

import { setTimeout as sleep } from "node:timers/promises";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { ClusterOperator } from "#workers/tools/local_cluster/managed/cluster_operator.ts";
import { LocalCluster } from "#workers/tools/local_cluster/managed/local_cluster.ts";
import { waitForLeader } from "#workers/tools/local_cluster/readiness.ts";
import { partsOf } from "#workers/tools/local_cluster/managed/placed_cluster.ts";
import { startProcesses } from "#workers/tools/local_cluster/managed/startup.ts";
import { readLines } from "#web/pages/attach/connection/json_lines.ts";
import { type Recording, writeRecording } from "./recording.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";

const FAILOVER_COUNT = 30;
const POLL_MS = 10;
const OPEN_MS = 300;
/** Each state lasts for at least one of the page's polls. */
const REST_MS = 700;

const [firstPort, etcd = null] = Deno.args;
const startMs = Date.now(), now = () => Date.now() - startMs;
const recording: Recording = { replies: [], logs: [], failoversMs: [] };
const newest = new Map<string, string>();
let isOver = false;

function note(source: string, value: unknown): void {
  const text = JSON.stringify(value);
  if (newest.get(source) !== text) recording.replies.push([now(), source, value]);
  newest.set(source, text);
}

function noteLog(line: string): void {
  // For example: 13:05:17 etcd3 | {"level":"info","ts":"2027-01-05T13:05:17.815Z",…,"msg":"a8c6… became leader at term 2"}
  const { number, json } = /etcd(?<number>\d) +\| (?<json>\{.*)/.exec(line)?.groups ?? {};
  if (json === undefined || !/ at term \d+"/.test(json)) return;
  const { ts, msg } = JSON.parse(json);
  if (/became|(elected|changed|lost) leader/.test(msg)) {
    recording.logs.push([Date.parse(ts) - startMs, `infra${number}`, msg]);
  }
}

async function repeat(pauseMs: number, step: () => unknown): Promise<void> {
  while (!isOver) {
    await step();
    await sleep(pauseMs);
  }
}

/** A failed request is null. One that a frozen member leaves open is "open". */
async function pollStatus({ name, clientUrl }): Promise<void> {
  const beganMs = now();
  const status = await callMember(clientUrl, "/v3/maintenance/status", {}, { timeoutMs: OPEN_MS });
  if (status.error) return note(`${name} status`, now() - beganMs >= OPEN_MS ? "open" : null);
  const { header: { cluster_id, member_id }, version, leader, raftTerm } = status;
  note(`${name} status`, { header: { cluster_id, member_id }, version, leader, raftTerm });
}

async function followTrace({ name, clientUrl }): Promise<void> {
  const response = await fetch(`${clientUrl}/flotilla/trace`).catch(() => null);
  if (!response?.ok) return void await response?.body?.cancel();
  await readLines(response.body, ({ beat }) => {
    const { id, role, term, leader } = beat.glance;
    note(`${name} trace`, { id, role, term, leader });
    return !isOver;
  });
  note(`${name} trace`, null);
}

const folder = Deno.makeTempDirSync({ prefix: "flotilla-failovers-" });
const flags = etcd ? [] : ["--experimental-flotilla-trace"];
const options = {
  etcd,
  flags,
  defaultFlags: [],
  firstPort: +firstPort,
  folder,
  write: noteLog,
  isColoured: false,
};
const cluster = new LocalCluster(partsOf(placementOf([3]), options));
const operator = new ClusterOperator(cluster);

/** The members log nothing when they are killed or frozen. */
async function act(kind: string, member: string): Promise<void> {
  const isRepair = kind === "restart" || kind === "resume";
  if (isRepair) recording.logs.push([now(), member, kind]);
  if (kind === "stop") await cluster.runner.stop(cluster.member(member).process);
  else await operator.act([{ kind, member }]);
  if (!isRepair) recording.logs.push([now(), member, kind]);
}

async function settle(): Promise<void> {
  await waitForLeader(operator, { timeoutMs: 60_000 });
  await sleep(REST_MS);
}

async function failOver(kind: string): Promise<void> {
  const leader = operator.status.leader, others = cluster.members.filter(({ name }) => name !== leader);
  recording.failoversMs.push(now());
  if (kind === "isolate") {
    await operator.act(others.map(({ name }) => ({ kind: "cutBoth", a: leader, b: name })));
  } else await act(kind, leader);
  await settle();
  if (kind === "isolate") await operator.act([{ kind: "heal" }]);
  else await act(kind === "pause" ? "resume" : "restart", leader);
  await settle();
  await settle();
}

try {
  await startProcesses(cluster, cluster.runner.names, { timeoutMs: 60_000 });
  await settle();
  const { members } = cluster;
  const { members: listed } = await callMember(members[0].clientUrl, "/v3/cluster/member/list", {});
  note("list", listed);
  const put = { key: btoa("k"), value: btoa("v") };
  const loops = [
    repeat(POLL_MS, () => note("runner", operator.status)),
    ...members.map((member) => repeat(POLL_MS, () => pollStatus(member))),
    ...etcd ? [] : members.map((member) => repeat(50, () => followTrace(member))),
    ...members.map(({ clientUrl }) =>
      repeat(20, () => callMember(clientUrl, "/v3/kv/put", put, { timeoutMs: 1_000 }))
    ),
  ];
  await sleep(2_000);

  const follower = members.find(({ name }) => name !== operator.status.leader).name;
  await act("crash", follower);
  await settle();
  const refusal = await operator.act([{ kind: "add", learner: false }], { timeoutMs: 3_000 }).catch((error) =>
    error
  );
  if (!/unhealthy cluster/.test(refusal?.message)) throw new Error(`the addition ended with ${refusal}`);
  await act("restart", follower);
  await settle();

  for (let count = 0; count < FAILOVER_COUNT; count++) {
    await failOver(["stop", "crash", "isolate", "pause"][count % 4]);
  }
  recording.failoversMs.push(now());
  isOver = true;
  await Promise.all(loops);
  writeRecording(etcd ? "etcd" : "flotilla", recording);
} finally {
  await Promise.all([cluster.runner.stopAll("SIGKILL"), cluster.close()]);
  Deno.removeSync(folder, { recursive: true });
}
