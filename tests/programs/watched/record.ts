// Records the traces of three real members and the logs of programs on two client libraries, through each fault.
// Usage: deno run -A tests/programs/watched/record.ts

import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { Etcd3 } from "etcd3";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { withBench } from "#tests/support/tools.ts";
import { readLines } from "#web/pages/attach/connection/json_lines.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { buildGoPrograms, FAULTS } from "../play.ts";

const HERE = import.meta.dirname;
const TTL = 5;
/** The traces must cover a whole TTL before the fault. */
const [BEFORE_MS, FAULT_MS, CHANGE_MS, AFTER_MS] = [7_000, 15_000, 4_000, 10_000];
const CASES = [
  ...["isolate", "pause", "crash"].flatMap((fault) => [[fault, "follower"], [fault, "leader"]]),
  ["kill", "follower"],
  ["isolate", "followers"],
];
/** Each gateway has a prefix of its own, by which a line names it. All of them cover every service. */
const PROGRAMS = [
  ["go", "service", "/services/go1"],
  ["go", "service", "/services/go2"],
  ["etcd3", "service", "/services/js1"],
  ["etcd3", "service", "/services/js2"],
  ["go", "gateway", "/services/"],
  ["go", "strict-gateway", "/service"],
  ["etcd3", "gateway", "/serv"],
];

/** @param during is called with the cluster before the programs start, and returns what to do before the fault ends. */
export async function record(bench, go, [fault, target], during = async (_cluster) => async () => {}) {
  await using cluster = await startTemporaryCluster(placementOf([3]), {
    etcd: null,
    flags: ["--cors=local"],
  });
  const leader = await eventually("a leader", () => cluster.leader());
  const followers = cluster.members.filter((member) => member !== leader);
  const victims = { leader: [leader], follower: [followers[0]], followers }[target];
  const others = cluster.members.filter((member) => !victims.includes(member));
  const endpoints = [...victims, ...others].map(({ clientUrl }) => clientUrl);
  const look = await during(cluster);

  const startMs = Date.now(), lines = [], over = new AbortController();
  const traces = cluster.members.map((member) =>
    followTrace(member, lines, { startMs, signal: over.signal })
  );
  const programs = PROGRAMS.map(([library, role, key]) => {
    const [command, ...args] = library === "go" ? go : ["node", `${HERE}/etcd3_program.mjs`];
    return {
      library,
      role,
      key,
      process: bench.run(command, [...args, role, key, String(TTL), ...endpoints]),
    };
  });
  await Promise.all(programs.map(({ process }) => process.printed(/"(registered|watching)"/)));
  await sleep(BEFORE_MS);

  const names = (members) => members.map(({ name }) => name);
  const [begin, end] = FAULTS[fault]?.map((actionsOf) => actionsOf(names(victims), names(cluster.members))) ??
    [];
  const killed = fault === "kill" ? programs.filter(({ key }) => key.endsWith("1")) : [];
  const faultMs = Date.now() - startMs;
  await Promise.all([begin && cluster.act(begin), ...killed.map(({ process }) => process.kill("SIGKILL"))]);
  const admin = new Etcd3({ hosts: others[0].clientUrl });
  await sleep(CHANGE_MS);
  if (target !== "followers") {
    await eventually("a write", () => admin.put("/services/new").value("up").catch(() => null));
  }
  await sleep(FAULT_MS - CHANGE_MS);
  await look();
  const healMs = Date.now() - startMs;
  if (end) await cluster.act(end);
  await sleep(AFTER_MS);
  const history = await historyAt(admin);
  const endMs = Date.now() - startMs;
  over.abort();
  admin.close();
  await Promise.all([...traces, ...programs.map(({ process }) => process.kill("SIGKILL"))]);
  const logOf = ({ output }) =>
    output.split("\n").filter((line) => line.startsWith('{"atMs"')).map((line) => JSON.parse(line))
      .map((entry) => ({ ...entry, atMs: entry.atMs - startMs }));
  const logs = programs.map(({ process, ...one }) => ({ ...one, log: logOf(process) }));
  const times = { faultMs, healMs, endMs };
  return {
    fault,
    target,
    victims: names(victims),
    killed: killed.map(({ key }) => key),
    times,
    logs,
    history,
    lines,
  };
}

async function followTrace({ name, clientUrl }, lines, { startMs, signal }) {
  for (; !signal.aborted; await sleep(200)) {
    const response = await fetch(`${clientUrl}/flotilla/trace`, { signal }).catch(() => null);
    if (response === null) continue;
    let isFirst = true;
    await readLines(
      response.body,
      ({ beat: { glance: { id, leader, applied }, clients }, stamp, missed }) => {
        const line = { glance: { id, leader, applied }, clients, sentAtMs: stamp.atMs - startMs };
        lines.push([Date.now() - startMs, name, { ...line, followsGap: isFirst || missed > 0 }]);
        isFirst = false;
        return true;
      },
    );
    if (!signal.aborted) lines.push([Date.now() - startMs, name, null]);
  }
}

/** Every deletion in the store's history. Only the end of a lease deletes a key here. */
async function historyAt(admin) {
  const { header } = await admin.put("/services/~").value("");
  const watcher = admin.watch().prefix("/services/").startRevision("1").watcher(), deleted = [];
  watcher.on("delete", ({ key }) => deleted.push(String(key)));
  await new Promise((resolve) =>
    watcher.on("put", (kv) => kv.mod_revision === header.revision && resolve(null))
  );
  await watcher.cancel();
  return deleted;
}

if (import.meta.main) {
  const recordings = [];
  await withBench(async (bench) => {
    const go = await buildGoPrograms(bench, `${HERE}/go/main.go`);
    for (let at = 0; at < CASES.length; at += 2) {
      recordings.push(...await Promise.all(CASES.slice(at, at + 2).map((one) => record(bench, go, one))));
    }
  });
  await Deno.writeFile(`${HERE}/recordings.json.gz`, gzipSync(JSON.stringify(recordings), { level: 9 }));
}
