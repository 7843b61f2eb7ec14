// A short fault injection test on real processes; `deno task storm` runs the long version. It also verifies
// that the test catches an impossible history, and members with a Raft rule disabled.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { ClientHistory } from "#core/cluster/verification/history.ts";
import { checkHistory } from "#core/cluster/verification/kv_model.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { ClientResult } from "#core/member/io.ts";
import { drawFaults, FAULT_KINDS, type FaultKind } from "../storm/fault_plan.ts";
import { runStorm } from "../storm/storm.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

Deno.test("the faults of a seed are always the same, and include every kind in the long run", () => {
  const how = { members: 3, seconds: 600 };
  const faults = drawFaults(5, how);

  assert.deepEqual(faults, drawFaults(5, how));
  assert.deepEqual(new Set(faults.map(({ kind }) => kind)), new Set(FAULT_KINDS));
});

Deno.test("three processes under random faults stay linearizable and lose no acknowledged write", async () => {
  const faults = (["kill", "deaf", "stop", "wipe"] as const).map((kind, at) => ({
    kind: kind as FaultKind,
    member: kind === "wipe" ? 1 : null,
    atMs: 800 + 3_000 * at,
    forMs: 900,
  }));
  const report = await runStorm(1, faults, { members: 3, seconds: 14 });

  assert.equal(report.verdict, "linearizable");
  assert.equal(report.faults.size, 4);
  assert(report.counts.ok > 500, `only ${report.counts.ok} answers`);
});

releaseTests(
  "a mixed cluster with etcd RELEASE stays linearizable under random faults",
  async ({ program }) => {
    const faults = (["kill", "apart"] as const).map((kind, at) => ({
      kind,
      member: null,
      atMs: 800 + 3_000 * at,
      forMs: 900,
    }));

    const report = await runStorm(1, faults, {
      members: 3,
      seconds: 7,
      etcd: { count: 2, programs: [program] },
    });

    assert.equal(report.verdict, "linearizable");
    assert(report.counts.ok > 100, `only ${report.counts.ok} answers`);
  },
);

Deno.test("a history in which an acknowledged write is missing is detected", () => {
  const history = new ClientHistory();
  const member = "1" as MemberId;
  const respond = (requestId: number, result: ClientResult) =>
    history.returned(requestId, { kind: "ok", header: {} as never, result }, requestId);
  history.invoked({
    requestId: 1,
    member,
    request: putRequest({ key: utf8("a"), value: utf8("1") }),
    atMs: 1,
  });
  respond(1, { kind: "put", revision: 2, prevKv: null });
  history.invoked({ requestId: 2, member, request: rangeRequest({ key: utf8("a") }), atMs: 2 });
  respond(2, { kind: "range", revision: 2, kvs: [], more: false, count: 0 });

  assert.equal(checkHistory(history.operations).kind, "violation");
});

if (IS_LONG_FORM) {
  Deno.test("members that accept half the votes as a quorum are detected: after a partition, each side continues alone", async () => {
    const faults = [0, 1, 2].map((at) => ({
      kind: "apart" as FaultKind,
      member: 0,
      atMs: 800 + 2_500 * at,
      forMs: 1_200,
    }));
    let isSound = true;
    for (let attempt = 1; attempt <= 4 && isSound; attempt++) {
      const report = await runStorm(attempt, faults, { members: 2, seconds: 9, without: "moreThanHalf" });
      ({ isSound } = report);
    }

    assert.equal(isSound, false);
  });
}
