// Bare members all found a cluster with the same IDs. An older cluster's leader tells a new founder from its own
// wiped member only because the founder leads alone. Otherwise, its first heartbeat would stop the founder.

import assert from "node:assert/strict";
import type { Report } from "#core/etcd/diagnosis/holdings.ts";
import { probe } from "#workers/deno/diagnosis/probe.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { withBench } from "../../support/tools.ts";

const COUNTS = { keyCount: 1, pendingCount: 0, authRevision: 0, applied: 9, lastIndex: 9, lastTerm: 2 };
const MARKS = { committed: null, lastWrite: null };
const OLDER_LEADER = {
  holdings: { revision: 2, details: { id: "1", hasLeader: true, hasFirstEntry: true, ...COUNTS, ...MARKS } },
  matches: null,
} as Report;

Deno.test("a lone founder leads before it first responds to a peer", () =>
  withBench(async (bench) => {
    const port = freePortRange(2), prober = { tls: null, peerUrls: [] };
    const slowTicks = ["--heartbeat-interval=500", "--election-timeout=2500"];
    const member = bench.member([`--host=localhost:${port}`, `--data-dir=${bench.root}/data`, ...slowTicks]);
    let hasEnded = false, answer;
    member.ended.then(() => hasEnded = true);

    do answer = await probe(`http://127.0.0.1:${port + 1}`, prober, { report: OLDER_LEADER }); while (
      answer.kind !== "member" && !hasEnded
    );

    assert.equal(answer.report?.holdings.details.hasLeader, true, member.output);
    assert.equal(answer.members.length, 1);
  }));
