// An experiment on the simulator: partition five members, and print what each side can do.
// Run it with: deno run docs/examples/partition.ts

import { fromUtf8 } from "#core/base/bytes.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import type { ClientResponse } from "#core/member/io.ts";

/** Virtual time that is enough for an election. */
const SETTLE_MS = 5_000;

const cluster = new Experiment({ size: 5, seed: 1 });

function describe(response: ClientResponse | null): string {
  if (response === null) return "no response";
  if (response.kind === "error") return response.message;
  if (response.result.kind !== "range") return "OK";
  return response.result.kvs.map(({ value }) => `x=${fromUtf8(value)}`).join();
}

function write(member: string, value: string): void {
  console.log(`  put x=${value}: ${describe(cluster.put(member, "x", value))}`);
}

function read(member: string): void {
  console.log(`  linearizable read: ${describe(cluster.get(member, "x"))}`);
  console.log(`  serializable read: ${describe(cluster.get(member, "x", { serializable: true }))}`);
}

cluster.runFor(SETTLE_MS);
console.log(`${cluster.nameOf(cluster.leader()!)} leads`);
write("infra3", "1");

const majority = ["infra1", "infra2", "infra4"];
const minority = ["infra3", "infra5"];
cluster.act({ kind: "partition", groups: [majority, minority] });
cluster.runFor(SETTLE_MS);

console.log(`The majority: ${majority.join(", ")}`);
write("infra1", "2");
read("infra1");

console.log(`The minority: ${minority.join(", ")}`);
write("infra3", "3");
read("infra3");

cluster.act({ kind: "heal" });
cluster.runFor(SETTLE_MS);
console.log("infra3, after the network heals");
read("infra3");
