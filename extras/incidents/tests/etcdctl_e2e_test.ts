// The etcdctl of a drill prints what the real one prints: the same commands, against a real cluster and
// against a drill in the same state. Only times and sizes differ, and the log of the client's library, which
// the real one mixes in.

import assert from "node:assert/strict";
import { Drill } from "../core/drill.ts";
import { type Incident, readIncident } from "../core/incident.ts";
import { readCases } from "../content/cases.ts";
import { freePorts } from "#workers/tools/local_members/ports.ts";
import { type Bench, LINUX, toolTest, withBench } from "#tests/support/tools.ts";

const DAY = "2026-01-31";
const NAMES = ["infra1", "infra2", "infra3"];
const ADDRESS = /10\.0\.1\.1(\d):(2379|2380)/g;
const START_MS_MAX = 20_000;

/** `ID` stands for the member that was added last. */
const HEALTHY: readonly string[] = [
  "etcdctl member list",
  "etcdctl member list -w table",
  "etcdctl endpoint status --cluster",
  "etcdctl endpoint health --cluster",
  "etcdctl put orders/0000001 paid",
  "etcdctl put orders/0000002 paid",
  "etcdctl get --prefix orders/ --limit 1",
  "etcdctl get orders/0000001 -w json | grep -o '\"kvs\".*'",
  "etcdctl endpoint hashkv --cluster",
  "etcdctl del --prefix nothing/",
  "etcdctl alarm list",
  "etcdctl alarm disarm",
  "etcdctl snapshot save now.db",
  "etcdctl snapshot status now.db | cut -d , -f 2",
  "etcdctl snapshot status none.db",
  "etcdctl snapshot restore now.db --data-dir new --name infra1 --initial-cluster infra1=http://10.0.1.10:2380 --initial-advertise-peer-urls http://10.0.1.10:2380",
  "etcdctl snapshot restore now.db --data-dir new",
  "etcdctl snapshot restore none.db --data-dir other",
  "cp now.db cut.db && truncate -s 8K cut.db && etcdctl snapshot restore cut.db --data-dir cut",
  "etcdctl member add infra4 --peer-urls=http://10.0.1.13:2380",
  "etcdctl member list",
  "etcdctl member remove ID",
  "etcdctl member remove ID",
  // Another URL: the same one in the same second would give the id that was removed.
  "etcdctl member add infra4 --learner --peer-urls=http://10.0.1.13:2379",
  "etcdctl member update ID --peer-urls=http://10.0.1.13:2380",
  "etcdctl member promote ID",
  "etcdctl member remove ID",
  "etcdctl member remove",
  "etcdctl compact 3",
  "etcdctl compact 3",
  "etcdctl get orders/0000001 --rev 2",
  "etcdctl defrag --cluster",
];
/** With one member of three. Only the requests that get no answer have a short time limit. */
const ALONE: readonly string[] = [
  "etcdctl member list",
  "etcdctl --command-timeout=1s put orders/0000003 paid",
  "etcdctl --command-timeout=1s get orders/0000001",
  "etcdctl get orders/0000001 --consistency=s",
  "etcdctl --command-timeout=3s endpoint status --cluster",
  "etcdctl --command-timeout=1s endpoint health",
  "etcdctl --command-timeout=1s member remove $(etcdctl member list | grep infra2 | cut -d , -f 1)",
  "etcdctl --command-timeout=1s --endpoints=http://10.0.1.11:2379 member list",
  "etcdctl snapshot save alone.db",
];

interface Cluster {
  /** What a line prints on infra1. */
  run(line: string): Promise<string>;
  stop(name: string): Promise<void>;
}

function simulated(incident: Incident, local: (text: string) => string): Cluster {
  const drill = new Drill(incident, DAY);
  const type = (line: string): string => {
    const { length } = drill.lines;
    drill.type(line);
    while (drill.isBusy) drill.runFor(50);
    drill.runFor(500);
    return drill.lines.slice(length).filter(({ kind }) => kind !== "typed").map(({ text }) => text).join(
      "\n",
    );
  };
  type(`export ETCDCTL_ENDPOINTS=${local("http://10.0.1.10:2379")}`);
  return {
    run: (line) => Promise.resolve(type(line)),
    stop: (name) => Promise.resolve(void type(`ssh ${name} systemctl stop etcd`)),
  };
}

async function real(bench: Bench, incident: Incident, local: (text: string) => string): Promise<Cluster> {
  const folder = `${bench.root}/infra1`;
  Deno.mkdirSync(folder);
  const members = new Map(incident.machines.map(({ name, flags }) => {
    const own = flags!.map((flag) => flag.replace("=data", `=${bench.root}/${name}/data`));
    return [name, bench.run("etcd", own)];
  }));
  const env = { ETCDCTL_API: "3", ETCDCTL_ENDPOINTS: local("http://10.0.1.10:2379") };
  const run = async (line: string): Promise<string> => {
    // etcdctl refuses endpoints that are given twice.
    const prefix = line.includes("--endpoints") ? "unset ETCDCTL_ENDPOINTS; " : "";
    const { stdout } = await new Deno.Command("sh", {
      args: ["-c", `exec 2>&1; ${prefix}${line}`],
      cwd: folder,
      env,
      stdin: "null",
    }).output();
    return new TextDecoder().decode(stdout);
  };
  const untilMs = performance.now() + START_MS_MAX;
  /** etcd takes new members only when all have been connected for five seconds. */
  const patient = async (line: string): Promise<string> => {
    for (;;) {
      const text = await run(line);
      if (
        !text.includes("unhealthy cluster") || !line.includes("member add") || performance.now() > untilMs
      ) return text;
    }
  };
  while (!(await run("etcdctl endpoint health --cluster")).includes(local("10.0.1.12:2379 is healthy"))) {
    assert.ok(performance.now() < untilMs, "etcd has not started");
  }
  return { run: patient, stop: async (name) => void await members.get(name)!.kill("SIGTERM") };
}

/** Masks what may differ: times, sizes, the leader, log positions and time-derived IDs. */
function comparable(text: string, newIds: readonly string[]): string {
  const lines = text.split("\n").map((line) => line.trimEnd()).filter((line) =>
    line !== "" && !line.startsWith('{"level":')
  );
  const plain = lines.map((line) =>
    newIds.reduce((all, id) => all.replaceAll(id, "ID"), line).replace(/^Member +ID/, "Member ID")
      // The members are in the order of their ids.
      .replace(/(?<=INITIAL_CLUSTER=").*(?=")/, (members) => members.split(",").sort().join())
      // The member and the client time out together, so either may report it.
      .replace(/rpc error: code = \w+ desc = (?=context deadline exceeded)/, "")
      .replace(/took = \S+/, "took = TIME")
      .replace(
        /[\d.]+ [kM]?B, (?:true|false), false, \d+, \d+, \d+/,
        "SIZE, LEADS, false, TERM, INDEX, INDEX",
      )
  );
  return plain.sort().join("\n");
}

async function same(clusters: readonly Cluster[], lines: readonly string[], local: (text: string) => string) {
  const ids: string[][] = clusters.map(() => []);
  for (const line of lines) {
    const outputText: string[] = [];
    for (const [place, cluster] of clusters.entries()) {
      const text = await cluster.run(local(line).replace("ID", ids[place]!.at(-1) ?? ""));
      const [, id] = /^Member +([0-9a-f]+) added/m.exec(text) ?? [];
      if (id !== undefined) ids[place]!.push(id);
      outputText.push(comparable(text, ids[place]!));
    }
    assert.equal(outputText[0], outputText[1], line);
  }
}

toolTest([LINUX, "etcd", "etcdctl"], "a drill's etcdctl prints what the real one prints", async () => {
  await withBench(async (bench) => {
    const ports = freePorts(4);
    const local = (text: string) =>
      text.replace(
        ADDRESS,
        (_, place, port) => `127.0.1.1${place}:${ports[place]![port === "2379" ? 0 : 1]}`,
      );
    const plain = readIncident(`machines ${NAMES.join(" ")}\nclients 0 writes 0 reads`);
    const incident: Incident = {
      ...plain,
      machines: plain.machines.map((machine, place) => ({
        ...machine,
        address: `127.0.1.1${place}`,
        flags: machine.flags!.map(local),
      })),
    };
    const clusters = [simulated(incident, local), await real(bench, incident, local)];

    await same(clusters, HEALTHY, local);
    for (const cluster of clusters) await Promise.all(["infra2", "infra3"].map((name) => cluster.stop(name)));
    // The leader may still be there for a moment, or the first request may end with it.
    for (const cluster of clusters) await cluster.run("etcdctl put orders/0000003 paid");
    await same(clusters, ALONE, local);
  });
});

Deno.test("the commands of all ways through the incidents are compared", () => {
  const wordsOf = (line: string) =>
    [...line.matchAll(
      /etcdctl (?:--\S+ )*([a-z-]+(?: (?:list|add|remove|promote|update|status|health|hashkv|save|restore|disarm))?)/g,
    )]
      .map(([, words]) => words!);
  const compared = new Set([...HEALTHY, ...ALONE].flatMap(wordsOf));
  const used = readCases().flatMap(({ ways }) =>
    ways.flatMap(({ steps }) => steps.flatMap((step) => step.kind === "command" ? wordsOf(step.line) : []))
  );

  assert.deepEqual([...new Set(used)].filter((words) => !compared.has(words)), []);
});
