// Programs on npm's etcd3, which talk like go/main.go. That library keeps a lease at the member where it began, so
// they know only the first endpoint.
//
// usage: node etcd3_programs.mjs TTL ENDPOINT...

import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Etcd3 } from "etcd3";

const SERVICE_COUNT = 6;
const ttl = Number(process.argv[2]), hosts = process.argv[3];
const seen = {};
const note = (what) => seen[what] = (seen[what] ?? 0) + 1;
const connect = () => new Etcd3({ hosts });
// The library rejects promises that no caller holds.
process.on("unhandledRejection", () => {});

const watcher = await connect().watch().key("/config").create();
watcher.on("put", () => note("watch got an event"));
watcher.on("error", ({ message }) => note(`watch: ${message}`));

await connect().lock("/etcd3/lock").ttl(ttl).acquire();
const campaign = connect().election("etcd3", ttl).campaign("first");
campaign.on("error", () => seen["leader lost its lease"] = 1);
await campaign.wait();

for (let number = 0; number < SERVICE_COUNT; number++) {
  const lease = connect().lease(ttl);
  lease.on("lost", () => note("service lost its lease"));
  lease.on("keepaliveFailed", ({ message }) => {
    // Other messages hold addresses.
    seen[`renewal: ${/etcdserver: .*/.exec(message)?.[0] ?? "failed"}`] = 1;
  });
  await lease.put(`/etcd3/services/${number}`).value("up");
  await sleep(1000 * ttl / 3 / SERVICE_COUNT);
}
console.log("ready");
for await (const _ of createInterface({ input: process.stdin })) console.log("seen", JSON.stringify(seen));
