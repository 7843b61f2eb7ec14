// npm's `etcd3` watches large values with their previous values at each member, through kills, hand-overs and
// restarts. Its cache must end equal to the store.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Prng } from "#core/base/prng.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { findLeader, injectFault } from "./faults.ts";
import { etcd3Of, WatchedCache } from "./real_client.ts";
import { StormCluster } from "./storm_cluster.ts";

const PREFIX = "cache/";
const VALUE = "x".repeat(60_000);

Deno.test("a real client's cache, built from its watch alone, ends equal to the store", async () => {
  await using cleanUp = new AsyncDisposableStack();
  const cluster = await StormCluster.start(3, { defect: null, release: "3.6", etcd: null });
  cleanUp.defer(() => cluster.close());
  const clients = [0, 1, 2].map((at) => etcd3Of(cluster.endpoint(at)));
  cleanUp.defer(() => clients.forEach((client) => client.close()));
  const caches = clients.map((client) => new WatchedCache(client, PREFIX, 1));
  const prng = new Prng(1);

  /** A request that is retried after an election only adds a revision. */
  const writeAt = async (at: number, count: number) => {
    const client = clients[at];
    for (let done = 0; done < count; done += 10) {
      await Promise.all(Array.from({ length: 10 }, () => {
        const group = `${PREFIX}${prng.below(4)}/`, key = group + prng.below(12);
        const request = prng.below(15) === 0 ? client.delete().prefix(group) : client.put(key).value(VALUE);
        return eventually("a write", () => request.exec());
      }));
    }
  };
  /** The client skips events if its stream breaks between "created" and the first event, so faults avoid that gap. */
  const catchUp = async () => {
    await writeAt(0, 10);
    const { header, kvs } = await eventually("a read", () => clients[0].getAll().prefix(PREFIX).exec());
    for (const cache of caches) {
      for (let waitedMs = 0; !cache.hasReached(Number(header.revision)); waitedMs += await sleep(20, 20)) {
        assert(waitedMs < 60_000, `a watch has stopped at ${cache.revision}`);
      }
    }
    return {
      revision: Number(header.revision),
      keys: new Map(kvs.map((kv) => [String(kv.key), kv.mod_revision])),
    };
  };

  await catchUp();
  const leader = await eventually("a leader", () => findLeader(cluster));
  for (const at of IS_LONG_FORM ? [leader, (leader + 1) % 3] : [leader]) {
    const other = (at + 1) % 3;
    await cluster.kill(at);
    await writeAt(other, 80);
    // The member crashes again while the client is catching up.
    const resumed = new Promise((resolve) => caches[at].watcher.once("data", resolve));
    const crashed = resumed.then(() => cluster.kill(at));
    cluster.startMember(cluster.members[at].name);
    await crashed;
    await cluster.restart(at);
    await catchUp();
    await Promise.all([writeAt(other, 30), injectFault(cluster, { kind: "transfer" }, at)]);
  }
  const { revision, keys } = await catchUp();

  assert(keys.size > 10);
  for (const cache of caches.filter((one) => one.revision === revision)) assert.deepEqual(cache.keys, keys);
  assert(caches.some((cache) => cache.revision === revision));
});
