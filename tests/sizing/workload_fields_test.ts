// From the typed fields of a workload to its flags, its WAL and its performance check.

import assert from "node:assert/strict";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { describeText, type Fields } from "#core/teaching/sizing/model/description.ts";
import { walBytes } from "#core/teaching/sizing/model/footprint.ts";
import { machineFor, perfLoadOf } from "#core/teaching/sizing/model/hardware.ts";
import { parseBytes, parseMs } from "#core/teaching/sizing/model/quantities.ts";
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

Deno.test("the full stop of a Chinese keyboard is a decimal point", () => {
  assert.deepEqual([parseMs("1。5"), parseBytes("2。5 kB")], [1.5, 2_500]);
});

Deno.test("a word that only begins or ends like a unit of time is refused", () => {
  for (const [unit, ms] of Object.entries({ us: 0.001, ms: 1, s: 1e3, m: 6e4, h: 36e5, d: 864e5 })) {
    assert.deepEqual([`1 ${unit}`, `1 ${unit}x`, `1 x${unit}`].map(parseMs), [ms, null, null], unit);
  }
});

Deno.test("clients, watchers, writes and nodes each call for a larger machine on their own", () => {
  const classOf = (fields: Fields) => machineFor(workloadOf(fields), 0).loadClass;
  const kubernetes = (scale: number) =>
    machineFor({ ...workloadOf({}), preset: "kubernetes", scale }, 0).loadClass;

  assert.equal(classOf({ clients: "99", watchers: "99", writes: "199" }), "small");
  for (const fields of [{ clients: "100" }, { watchers: "100" }, { writes: "200" }]) {
    assert.equal(classOf(fields), "medium", JSON.stringify(fields));
  }
  assert.deepEqual([50, 51].map(kubernetes), ["small", "medium"]);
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
