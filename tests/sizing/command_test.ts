// Tests the text and JSON output of `flotilla sizing`.

import stringWidth from "string-width";
import assert from "node:assert/strict";
import { stripVTControlCharacters } from "node:util";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { parseCommand, UsageError } from "#workers/tools/cli/tool.ts";
import { SIZING, sizing, withLocale } from "#workers/tools/sizing/main.ts";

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

  assert.match(text, /\n── 2\+2 .* 3 of 4\nRound trips +A-B=2,local=0\.5 ms \(assumed\)\n/);
  assert.match(text, /\nSite A +STOP +if not repaired: a copy survives\*\n/);
  assert.match(text, /drops\sentries\sbeyond\sits\scommit\sindex/);
  assert.match(printed("2＋2 --lang zh"), /\n站点 A +停止 +如果无法修复：仍有副本\*\n/);
});

Deno.test("without a placement, it prints the table for 1 to 9 members", () => {
  assert.match(printed(""), /\n4 +3 +1 +2\+1\+1 +9.3 h +worse than three\n/);
  assert.deepEqual(JSON.parse(printed("--json")).sizes[3], { voters: 4, quorum: 3, tolerates: 1 });
});

Deno.test("bad input is a usage error with an example, in the chosen language", () => {
  for (
    const [line, message] of [
      ["2,2+1", /like 2\+2\+1/],
      ["2+1 --rtt A-C=3 --lang zh", /现有站点：A, B/],
      ["--rtt 5", /needs a/],
    ] as const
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

Deno.test("unusual input gets a plausible answer, or a notice", () => {
  for (
    const [line, expected] of Object.entries({
      "5 --rtt 200ms": /a write takes 201 ms.*--election-timeout=2000/,
      "5 nodes 3 zones --rtt zones": /── 2\+2\+1 .*3 ms in A, 5 ms in B and 5 ms in C/,
      "3": /1\+1\+1 would survive.*zones of one region/,
      "us-east-1a=2,us-east-1b=2,us-east-1c=1": /set the round trips to “zones”/,
      "3 --keys 100 --value-bytes 100KB --writes 1/h": /120 MiB to 310 MiB.*first 30 days.*2 cores and 2 GiB/,
      "3 --keys 1000 --value-bytes 2KiB --writes 120 --release 3.5":
        /quota to 7 GiB.*3.7 GiB to 5.6 GiB.*and 16 GiB.*above 1 GB/,
      "3 --keys 1M --writes 1": /2 cores and 8 GiB/,
      "3 --fsync 0.032": /write 32ms/,
      "3 --fsync 10s": /Fix the disk before/,
      "3 --writes 1M": /Do not plan for 1,000,000 writes.*no estimate of memory/,
      "3+2L": /only one learner/,
      "3 --release 3.4": /no longer supported/,
      "3 --workload k3s --scale 3": /pods normally keep running.*3.7 MiB to 300 MiB/,
      "3 --workload kubernetes --db-size 900MiB": /900 MiB of the 2 GiB quota/,
      "3 --workload kubernetes --scale 5000": /quota to 8 GiB.*Move Events/,
      "3 --retention 1000revisions": /mode=revision --auto-compaction-retention=1000 /,
      "3 --keys 10 --value-bytes 2MB --writes 1/h": /--max-request-bytes=2097152/,
    })
  ) assert.match(printed(line).replace(/\s+/g, " "), expected, line);
});

const onTerminal = (line: string, env: Record<string, string> = { LANG: "C" }) =>
  sizing(
    parseCommand(SIZING, withLocale(line.split(" "), new Map(Object.entries(env)))),
    paintFor(false),
    { columns: 80, rows: 200 },
  );

Deno.test("a terminal gets the sheet in 40 rows of 80 columns, and the rest with --details", () => {
  for (const line of ["3+2", "3+2 --lang zh", "2+2+1", "--choose a,b,c --rtt 2"]) {
    const rows = onTerminal(line).split("\n");

    assert.ok(rows.length < 40, `${line}: ${rows.length} rows`);
    assert.deepEqual(rows.filter((row) => stringWidth(row) > 80 && !/endpoints|--verify/.test(row)), []);
    assert.match(rows.at(-1)!, /--details/);
    assert.equal(onTerminal(`${line} --details`).replace(/\s/g, ""), printed(line).replace(/\s/g, ""));
  }
  assert.match(onTerminal("fra=3,ams=2"), /separate regions[^]*Site fra +all writes stop/);
});

Deno.test("the verdict is in view when the command ends, and is repeated only if it would not be", () => {
  const lines = ["3", "3+2", "2+2+1", "1+1+1+1+1", "2,1L+2+2+1+1", "3 5", "2+2+1 --details", "3+2 --lang zh"];
  for (const line of lines) {
    const verdict = printed(line).split("\n")[0]!.slice(0, 16);
    for (const [columns, rows] of [[80, 24], [50, 24], [80, 10], [120, 30], [100, 500], [0, 0]] as const) {
      const output = sizing(parseCommand(SIZING, line.split(" ")), paintFor(true), { columns, rows });

      const plain = stripVTControlCharacters(output).split("\n");
      const wrapped = plain.flatMap((
        row,
      ) => [row, ...new Array(Math.ceil(stringWidth(row) / (columns || 1e3) || 1) - 1)]);
      const inView = wrapped.slice(rows === 0 ? 0 : 1 - rows);
      assert.equal(
        inView.filter((row) => row?.startsWith(verdict)).length,
        1,
        `${line} at ${columns}×${rows}`,
      );
    }
  }
});

Deno.test("a repeated verdict keeps its placement, and the notice on how that was read", () => {
  const output = sizing(parseCommand(SIZING, ["3", "5"]), paintFor(false), { columns: 80, rows: 24 });

  assert.match(
    output,
    /\n\nEight members: 3 in A, 5 in B\.\nSurvives[^─]*\nThis is read as 3\+5[^\n]*\n[^\n]*$/,
  );
});

Deno.test("a terminal follows the locale, unless --lang or --json is given", () => {
  const LANG = "zh_CN.UTF-8";

  assert.match(onTerminal("3", { LANG, LC_ALL: "" }), /法定人数/);
  assert.match(onTerminal("3", { LANG, LC_ALL: "C" }), /quorum/);
  assert.match(onTerminal("3 --lang en-GB", { LANG }), /quorum/);
  assert.equal(onTerminal("3 --json", { LANG }), printed("3 --json"));
  assert.equal(printed("3 --lang zh-CN"), printed("3 --lang zh"));
});
