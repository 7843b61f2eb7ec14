// How the live view reads a member's responses and metrics.

import assert from "node:assert/strict";
import { parseMetrics } from "#web/pages/attach/connection/member_figures.ts";
import { decimalOf, readAddedId, readMembers, readStatus } from "#web/pages/attach/connection/responses.ts";

Deno.test("answers of etcd are read without losing a bit, and unexpected ones are rejected", () => {
  const status = readStatus(
    JSON.parse(
      `{"header":{"cluster_id":"7067230988953201095","member_id":"18446744073709551615","revision":"6","raft_term":"2"},
        "version":"3.4.23","dbSize":"20480","leader":"1721338593898443827","raftIndex":"13","raftTerm":"2"}`,
    ),
  );
  assert.equal(status?.header.memberId, "ffffffffffffffff");
  assert.equal(status?.leader, "17e36c54c37cb433");
  assert.equal(status?.applied, null, "an older release does not say");
  assert.equal(readStatus({}), null);
  assert.equal(readStatus({ header: [], version: 3 }), null);
  assert.equal(
    readMembers({ header: {}, members: [{ ID: "x", name: 7, peerURLs: "a" }, null, 3] })?.length,
    1,
  );
  assert.equal(decimalOf("ffffffffffffffff"), "18446744073709551615");
  assert.equal(decimalOf("ffffffffffffffff", true), "-1");
});

Deno.test("the added member is the one that the response names, whoever else has joined", () => {
  const members = [{ ID: "1" }, { ID: "9372538179322589801" }];

  assert.equal(readAddedId({ header: {}, member: members[1], members }), "8211f1d0f64f3269");
});

Deno.test("the time of a sync and the quota are read from the member's metrics", () => {
  const text = (count: number, seconds: number) =>
    [
      "# TYPE etcd_disk_wal_fsync_duration_seconds histogram",
      `etcd_disk_wal_fsync_duration_seconds_sum ${seconds}`,
      `etcd_disk_wal_fsync_duration_seconds_count ${count}`,
      "etcd_server_quota_backend_bytes 1e+06",
    ].join("\n");
  const figures = parseMetrics(text(30, 5), parseMetrics(text(10, 1), null));

  assert.equal(figures.syncMs, 200);
  assert.equal(figures.quotaBytes, 1e6);
});

Deno.test("the p99 of syncs follows the latest window, and ignores a stray slow one", () => {
  let figures: ReturnType<typeof parseMetrics> | null = null;
  const p99After = (fast: number, slow: number) => {
    const buckets = [["0.001", fast], ["0.032", fast], ["0.064", fast + slow], ["+Inf", fast + slow]];
    const lines = buckets.map(([le, count]) =>
      `etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"} ${count}`
    );
    figures = parseMetrics(lines.join("\n"), figures);
    return Math.round(figures.syncs!.p99Ms);
  };

  assert.equal(p99After(10, 1), 1);
  assert.equal(p99After(980, 20), 48);
  assert.equal(p99After(1_000, 20), 48, "too few new syncs");
  assert.equal(p99After(1_200, 20), 1, "the disk has recovered");
  assert.equal(p99After(0, 8), 56, "restarted on a slow disk");
  assert.equal(p99After(0, 2), 0, "only the two slowest syncs so far");
});
