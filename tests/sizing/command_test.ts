// Tests the text and JSON output of `flotilla sizing`.

import assert from "node:assert/strict";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { parseCommand, UsageError } from "#workers/tools/cli/tool.ts";
import { SIZING, sizing } from "#workers/tools/sizing/main.ts";

const printed = (line: string) =>
  sizing(parseCommand(SIZING, line.split(" ").filter(Boolean)), paintFor(false));

Deno.test("--json has a row for each loss, with latencies by site name", () => {
  const { voters, quorum, nearestBetter, rows } = JSON.parse(printed("fra=3,ams=2 --rtt fra-ams=8 --json"));

  assert.deepEqual([voters, quorum, nearestBetter], [5, 3, "fra=2,ams=2,C=1"]);
  assert.deepEqual(
    rows.map((row: Record<string, unknown>) => [row.loss, row.writes, row.tolerates, row.forcedRestart]),
    [
      ["none", true, 2, null],
      ["member", true, 1, null],
      ["two-members", true, 0, null],
      ["site:fra", false, null, "can-lose"],
      ["site:ams", true, 0, null],
      ["link:fra-ams", true, 0, null],
      ["site+member:fra", false, null, "can-lose"],
      ["site+member:ams", false, null, "can-lose"],
    ],
  );
  assert.deepEqual(rows[1].latencyMs, { fra: { min: 0.5, max: 8 }, ams: { min: 8, max: 8 } });
});

Deno.test("the text states the round trips that it assumes, and the footnote on etcd's forced restart", () => {
  const text = printed("2 2");

  assert.match(text, /^2\+2 .* 3 of 4\nRound trips +A-B=2,local=0\.5 ms \(assumed\)\n/);
  assert.match(text, /\nSite A +STOP +if not repaired: a copy survives\*\n/);
  assert.match(text, /drops\sentries\sbeyond\sits\scommit\sindex/);
  assert.match(printed("2＋2 --lang zh"), /\n站点 A +停止 +如果无法修复：仍有副本\*\n/);
});

Deno.test("without a placement, it prints the table for 1 to 9 members", () => {
  assert.match(printed(""), /\n5 +3 +2\n/);
  assert.deepEqual(JSON.parse(printed("--json")).sizes[3], { voters: 4, quorum: 3, tolerates: 1 });
});

Deno.test("bad input is a usage error with an example, in the chosen language", () => {
  for (
    const [line, message] of [["2,2+1", /like 2\+2\+1/], ["2+1 --rtt A-C=3 --lang zh", /现有站点：A, B/], [
      "--rtt 5",
      /needs a/,
    ]] as const
  ) {
    assert.throws(() => printed(line), (error) => error instanceof UsageError && message.test(error.message));
  }
});

Deno.test("--json has each site's clients, the pause, the timeouts and the capacity", () => {
  const { rows, timeouts, capacity } = JSON.parse(
    printed(
      "3x3 --rtt 0.2s --leader b --fsync 4ms --keys 10万 --value-bytes 1.5KB --retention none --quota 8Gi --json",
    ),
  );

  assert.deepEqual(rows[6].clients, { A: null, B: { min: 204, max: 204 }, C: { min: 404, max: 404 } });
  assert.deepEqual([rows[3].pauseMs, rows[4].pauseMs], [null, { min: 1_800, max: 6_816 }]);
  assert.deepEqual(timeouts, { heartbeatMs: 200, electionMs: 2_000 });
  assert.deepEqual(Object.keys(capacity), [
    "liveBytes",
    "peakBytes",
    "secondsUntilQuota",
    "memoryBytes",
    "diskBytes",
    "peakRangeBytes",
  ]);
  assert.equal(capacity.peakBytes, 8 * 2 ** 30);
});

Deno.test("an ambiguous quantity names its flag, with an example", () => {
  assert.throws(() => printed("3 nodes --retention 5"), /--retention: .* like 30s/);
  assert.throws(() => printed("3 --value-bytes 1 KB"), /without a space or in quotes/);
  assert.throws(() => printed("--keys 1,5 --lang zh"), /--keys: .*例如 10万/);
});
