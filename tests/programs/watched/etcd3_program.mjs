// One program on npm's etcd3, written as its README suggests. It logs what happens to it, as lines of JSON.
// Usage: node etcd3_program.mjs service|gateway KEY TTL ENDPOINT...

import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { Etcd3 } from "etcd3";

const [role, key, ttl, ...hosts] = process.argv.slice(2);
const log = (event, more) => console.log(JSON.stringify({ atMs: Date.now(), event, ...more }));
const client = new Etcd3({ hosts });

if (role === "service") {
  for (;; await sleep(300)) {
    const lease = client.lease(Number(ttl));
    const lost = new Promise((resolve) => lease.on("lost", resolve));
    const registered = lease.put(key).value("up").exec().then(() => log("registered"), () => {});
    await Promise.race([registered, lost]);
    await lost;
    log("lost");
    lease.release();
  }
}
const watcher = await client.watch().prefix(key).create();
watcher.on("put", (kv) => log("put", { key: String(kv.key), revision: Number(kv.mod_revision) }));
watcher.on("delete", (kv) => log("delete", { key: String(kv.key), revision: Number(kv.mod_revision) }));
watcher.on("disconnected", () => log("disconnected"));
watcher.on("error", () => log("ended"));
log("watching");
for (;; await sleep(300)) {
  await client.get("/config").options({ deadline: Date.now() + 1000 }).catch(() => log("readFailed"));
}
