// An experiment on the simulator: partition five members, and print what each side can do.
// Run it with: deno run docs/examples/partition.ts

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import type { ClientResponse } from "#core/member/io.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";

/** Virtual time that is enough for an election. */
const SETTLE_MS = 5_000;

const cluster = new Experiment({ size: 5, seed: 1 });
const key = utf8("x");

function describe(response: ClientResponse | null): string {
  if (response === null) return "no response";
  if (response.kind === "error") return response.message;
  if (response.result.kind !== "range") return "OK";
  return response.result.kvs.map(({ value }) => `x=${fromUtf8(value)}`).join();
}

function write(id: MemberId, value: string): void {
  const response = cluster.call(id, putRequest({ key, value: utf8(value) }));
  console.log(`  put x=${value}: ${describe(response)}`);
}

function read(id: MemberId): void {
  const linearizable = cluster.call(id, rangeRequest({ key }));
  console.log(`  linearizable read: ${describe(linearizable)}`);
  const serializable = cluster.call(id, rangeRequest({ key, serializable: true }));
  console.log(`  serializable read: ${describe(serializable)}`);
}

function names(ids: readonly MemberId[]): string {
  return ids.map((id) => cluster.member(id).info.name).sort().join(", ");
}

cluster.runFor(SETTLE_MS);
const oldLeader = cluster.leader()!;
console.log(`${names([oldLeader])} leads`);
write(oldLeader, "1");

const majority = cluster.ids.filter((id) => id !== oldLeader).slice(0, 3);
const minority = cluster.ids.filter((id) => !majority.includes(id));
cluster.act({ kind: "partition", groups: [majority, minority] });
cluster.runFor(SETTLE_MS);

console.log(`The majority: ${names(majority)}`);
write(majority[0]!, "2");
read(majority[0]!);

console.log(`The minority: ${names(minority)}`);
write(oldLeader, "3");
read(oldLeader);

cluster.act({ kind: "heal" });
cluster.runFor(SETTLE_MS);
console.log(`${names([oldLeader])}, after the network heals`);
read(oldLeader);
