// From the typed fields of a workload to its flags, its WAL and its performance check.

import assert from "node:assert/strict";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { describeText, type Fields } from "#core/teaching/sizing/model/description.ts";
import { walBytes } from "#core/teaching/sizing/model/footprint.ts";
import { perfLoadOf } from "#core/teaching/sizing/model/hardware.ts";
import { storageFlags } from "#core/teaching/sizing/model/workload.ts";

const workloadOf = (fields: Fields) => describeText("3", fields).workload;

Deno.test("counts may come with their noun, in either language", () => {
  for (const noun of [" rev", " revs", " revisions", "修订版本", " 个修订版本"]) {
    assert.deepEqual(workloadOf({ retention: `500${noun}` }).retention, { revisions: 500 }, noun);
  }
  const { keys, watchers, clients } = workloadOf({
    keys: "70 keys",
    watchers: "80 watchers",
    clients: "90个",
  });
  assert.deepEqual([keys, watchers, clients], [70, 80, 90]);
});

Deno.test("a Kubernetes cluster gets as many objects as its database size needs", () => {
  const { neededBytes } = capacityOf(workloadOf({ workload: "kubernetes", "db-size": "900 MB" }));

  assert(Math.abs(neededBytes / 900e6 - 1) < 0.01, `${neededBytes} bytes`);
});

Deno.test("the quota is among the flags only if it differs from etcd's default", () => {
  const flagsFor = (quota: string) => storageFlags(workloadOf({ quota, retention: "none" }));

  assert.deepEqual([flagsFor("2 GiB"), flagsFor("4 GiB")], [[], ["--quota-backend-bytes=4294967296"]]);
});

Deno.test("the performance check is the lightest that reaches the write rate", () => {
  const loads = ["150", "151", "8000", "20000"].map((writes) => perfLoadOf(workloadOf({ writes }))[0]);

  assert.deepEqual(loads, ["s", "m", "l", "xl"]);
});

Deno.test("the WAL also holds what is written between two purges", () => {
  const workload = workloadOf({ keys: "1", "value-bytes": "100000", writes: "200", "snapshot-count": "10" });

  // Five files are kept and one is preallocated; 30 s at 20 MB/s fill ten more.
  assert.equal(walBytes(workload, 3_600), 16 * 64e6);
});
