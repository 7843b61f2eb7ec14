// Tests a report's remarks and alert outcome, and the migration of older report formats.

import assert from "node:assert/strict";
import { alertOutcome, isInTime } from "../core/alerts.ts";
import { isReadOnly } from "../core/command_kinds.ts";
import { readWays } from "../core/case.ts";
import { playWay } from "./play_way.ts";
import { remarksOfTimeline } from "../core/report/remarks.ts";
import { buildReport } from "../core/report/report.ts";
import { readReportFile, reportFileText } from "../core/report/report_file.ts";
import { readCases } from "../content/cases.ts";

/** @param way its lines, or the beginning of its name in the case. */
function played(slug: string, way: string) {
  const { incident, ways } = readCases([slug])[0]!;
  const known = ways.find(({ name }) => name.startsWith(way));
  const drill = playWay(incident, known ?? readWays(`other\n${way}`)[0]!, "2026-01-31");
  assert.notEqual(drill.solvedAtMs, null);
  const report = buildReport(drill, slug, { hints: 0, ring: false, solution: false });
  assert.deepEqual(readReportFile(reportFileText(report)), { kind: "report", report });
  const remarks = [...report.remarks, ...remarksOfTimeline(report)];
  const lineOf = (remark: object) => report.commands[(remark as { command: number }).command]!.line;
  return { report, remarks, lineOf, kinds: remarks.map(({ kind }) => kind) };
}

const FORCE =
  "infra1$ sed -i 's/=data/=data --force-new-cluster/' etcd.service; systemctl daemon-reload; systemctl restart etcd";

Deno.test("reports the writes lost by restoring a backup when survivors had all data", () => {
  const cluster = "--initial-cluster infra1=http://10.0.1.10:2380,infra2=http://10.0.1.11:2380";
  const { report, remarks, lineOf } = played(
    "no-majority",
    [
      "infra1$ scp nightly.db infra2:",
      ...[1, 2].map((at) =>
        `infra${at}$ systemctl stop etcd; rm -rf data; etcdctl snapshot restore nightly.db --data-dir data --name infra${at} ${cluster} --initial-advertise-peer-urls http://10.0.1.1${
          at - 1
        }:2380; systemctl start etcd`
      ),
    ].join("\n"),
  );

  assert.ok(report.lost.gone > 200);
  assert.partialDeepStrictEqual(remarks[0], {
    kind: "dropped",
    count: report.lost.gone,
    source: "infra1:data",
  });
  assert.match(lineOf(remarks[0]!), /restore nightly.db/);
});

Deno.test("counts a lost write as avoidable only if some copy had it", () => {
  const { report, remarks } = played("untested-snapshot", "restore the sound backup");

  assert.ok(remarks[0]?.kind === "dropped" && remarks[0].count > 0 && remarks[0].count < report.lost.gone);
  assert.equal(remarks[0].source, "infra2:data.bak");
});

Deno.test("warns about --force-new-cluster without a backup, and while a restart would still use it", () => {
  const takeOut = "infra1$ sed -i 's/ --force-new-cluster//' etcd.service";

  assert.deepEqual(played("two-members", FORCE).kinds, ["forceLeft", "forcedWithoutCopy", "fragile"]);
  assert.deepEqual(played("two-members", `infra1$ cp -a data old\n${FORCE}\n${takeOut}`).kinds, [
    "forceLeft",
    "fragile",
  ]);
});

Deno.test("reports an outage even if omitting no single command avoids it", () => {
  const everywhere = (line: string) => [1, 2, 3].map((at) => `infra${at}$ ${line}`);
  const { remarks, lineOf } = played(
    "quota-full",
    [
      ...everywhere("systemctl stop etcd"),
      ...everywhere("sed -i s/8388608/33554432/ etcd.service; systemctl daemon-reload; systemctl start etcd"),
      "infra1$ etcdctl alarm disarm",
    ].join("\n"),
  );

  assert.partialDeepStrictEqual(remarks, [{ kind: "standstill", of: "reads" }]);
  assert.equal(lineOf(remarks[0]!), "systemctl stop etcd");
});

Deno.test("warns about a leftover mistyped port and an unapplied unit change", () => {
  const { kinds } = played(
    "wrong-url",
    [
      "infra2$ sed -i s/11:2380/11:2830/ etcd.service; systemctl daemon-reload; systemctl start etcd",
      "infra1$ sed -i 's/=data/=data --max-txn-ops=5/' etcd.service",
    ].join("\n"),
  );

  assert.deepEqual(kinds, ["notApplied", "oddPort", "fragile"]);
});

Deno.test("a rule fires at the first value beyond its threshold, and a drill without values says so", () => {
  const tallies = [0, 0, 0, 0, 0, 1, 1].map((writesLost) => ({
    writesLost,
    readsLost: 0,
    writesAnswered: 0,
    readsAnswered: 0,
  }));
  const run = { fromMs: 10_000, openedAtMs: 17_000, tallies };
  const outcome = (...values: (number | null)[]) => alertOutcome({ rule: "quota", values }, run);

  assert.deepEqual(outcome(0.1, null, 0.85, 0.9, 0.95, 1), {
    forMinutes: 10,
    kind: "fires",
    atMs: 13_000,
    value: 0.85,
    earlyMs: 2_000,
    isFromStart: false,
    worstBefore: 0.95,
  });
  assert.deepEqual(
    [outcome(0.2, 0.8), outcome(null)],
    [{ kind: "silent", worst: 0.8 }, { kind: "notMeasured" }],
  );
});

Deno.test("a line is read-only only if all its commands are", () => {
  const looking = ["df -h; free", "ssh infra2 'ps aux | grep etcd'", "grep -E 'a|rm' x 2>&1 | tail"];
  const changing = [
    "echo x | tee etcd.service",
    "ls && rm x",
    "echo $(rm x)",
    "find . -delete",
    "crontab -l | crontab -",
  ];

  assert.deepEqual([...looking, ...changing].filter(isReadOnly), looking);
});

Deno.test("a report of the first format opens whole", () => {
  const text = Deno.readTextFileSync(new URL("reports/version_1.txt", import.meta.url));
  const { flotillaDrill, ...written } = JSON.parse(text);
  const outside = { flotillaDrill, ...written, harm: null };
  outside.commands = written.commands.map((command: object) => ({ ...command, output: null }));

  assert.equal(flotillaDrill, 1);
  assert.partialDeepStrictEqual(readReportFile(text), { report: { ...written, isOnLoopback: false } });
  assert.partialDeepStrictEqual(readReportFile(JSON.stringify(outside)), { report: { isOnLoopback: true } });
});

Deno.test("a report of the second format opens whole, and its memory crosses the threshold in the same second", () => {
  const text = Deno.readTextFileSync(new URL("reports/version_2.txt", import.meta.url));
  const { flotillaDrill, alert, ...written } = JSON.parse(text);

  const reading = readReportFile(text);

  assert.equal(flotillaDrill, 2);
  assert.partialDeepStrictEqual(reading, { report: written });
  assert.partialDeepStrictEqual(alertOutcome(reading.report.alert, reading.report), {
    atMs: written.fromMs + 1_000 * (1 + alert.values.findIndex((gib) => gib > 2)),
  });
});

Deno.test("a report of the third format opens whole", () => {
  const text = Deno.readTextFileSync(new URL("reports/version_3.txt", import.meta.url));
  const { flotillaDrill, ...written } = JSON.parse(text);

  assert.equal(flotillaDrill, 3);
  assert.deepEqual(readReportFile(text), { kind: "report", report: written });
});

Deno.test("a rule warns in time only if its pending period and Prometheus' own delay are over before the outage", () => {
  const verdicts = [[1, 0], [90, 0], [90, 1], [150, 1]].map(([seconds, forMinutes]) =>
    isInTime({ earlyMs: 1_000 * seconds, forMinutes })
  );

  assert.deepEqual(verdicts, [false, true, false, true]);
});
