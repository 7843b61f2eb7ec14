// Tests what a drill's report records about each command, and how a report file is read.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { Drill, replay } from "../core/drill.ts";
import { readIncident } from "../core/incident.ts";
import { buildReport, type DrillReport } from "../core/report/report.ts";
import { readReportFile, reportFileText } from "../core/report/report_file.ts";

const DAY = "2026-01-31";
const HELP = { hints: 1, ring: true, solution: false };

function report(): DrillReport {
  const drill = new Drill(readIncident("machines infra1\nwait 2 s"), DAY);
  for (const line of ["etcdctl put a 1", "etcdctl get a", "nothing"]) {
    drill.type(line);
    drill.runFor(1_000);
  }
  return buildReport(drill, "quota-full", HELP);
}

Deno.test("a report has each command with its machine, its status and its output", () => {
  assert.deepEqual(
    report().commands.map(({ machine, line, status, output }) => [machine, line, status, output]),
    [
      ["infra1", "etcdctl put a 1", 0, "OK"],
      ["infra1", "etcdctl get a", 0, "a\n1"],
      ["infra1", "nothing", 127, "bash: nothing: command not found\nhelp lists the commands of this machine"],
    ],
  );
});

Deno.test("a program that reads lines prints its prompt", () => {
  const drill = new Drill(readIncident("machines infra1\nwait 2 s"), DAY);

  drill.type("etcdctl txn -i");

  assert.equal(drill.readsLine, true);
  assert.deepEqual(drill.lines.map(({ text }) => text), ["etcdctl txn -i", "compares:"]);
});

Deno.test("an editor that was closed without a change is closed in a replay, too", () => {
  const drill = new Drill(readIncident("machines infra1\nwait 2 s"), DAY);
  drill.type("vi etcd.service");
  drill.act({ kind: "close" });
  drill.type("hostname");

  const again = replay(drill, { untilMs: drill.nowMs + 1 });

  assert.deepEqual(again.lines.map(({ text }) => text), ["vi etcd.service", "hostname", "infra1"]);
});

Deno.test("a report is read from its file as it was, with a byte order mark and other line ends too", () => {
  const original = report();
  const text = reportFileText(original);

  for (const one of [text, `\ufeff${text}`, text.replace("\n", "\r\n")]) {
    assert.deepEqual(readReportFile(one), { kind: "report", report: original });
  }
});

Deno.test("rejects an invalid report file with a reason", () => {
  const text = reportFileText(report());

  assert.equal(readReportFile("").kind, "notAReport");
  assert.equal(readReportFile('{"flotillaRun":2}').kind, "notAReport");
  assert.equal(readReportFile(text.slice(0, -9)).kind, "notAReport");
  assert.equal(readReportFile(text.replace('flotillaDrill":3', 'flotillaDrill":4')).kind, "newer");
  assert.deepEqual(readReportFile(text.replace('"status":0', '"status":"0"')), {
    kind: "broken",
    part: "commands.0.status",
  });
});

Deno.test("whatever a file has in it, reading it gives a report or a reason", () => {
  const text = reportFileText(report());
  const prng = new Prng(7);
  const kinds = new Set<string>();

  for (let turn = 0; turn < 2_000; turn++) {
    const at = prng.below(text.length);
    const part = ["0", "-1", "null", "{}", "[", '"', "1e999", ","][prng.below(8)]!;
    kinds.add(readReportFile(text.slice(0, at) + part + text.slice(at + prng.below(6))).kind);
  }

  assert.deepEqual([...kinds].sort(), ["broken", "notAReport", "report"]);
});

Deno.test("clients write to all members in turn, so one that has room is not enough", () => {
  const full = readIncident(`
machines infra1 infra2 infra3
flags all --quota-backend-bytes=2097152
solved writes reads no-alarm
fill to the quota
wait 5 s
infra1$ etcdctl compact $(etcdctl endpoint status -w json | egrep -o '"revision":[0-9]+' | egrep -o '[0-9]+')
infra1$ etcdctl defrag --command-timeout=60s
infra1$ etcdctl alarm disarm
`);
  const drill = new Drill(full, DAY);

  drill.runFor(30_000);

  assert.equal(drill.solvedAtMs, null);
});

Deno.test("a file that was edited is a command of the report, and a drill without it has the old file", () => {
  const incident = readIncident("machines infra1\nwait 2 s");
  for (const edit of ["in a panel", "vi name.txt"]) {
    const drill = new Drill(incident, DAY);
    if (edit !== "in a panel") drill.type(edit);
    drill.act({ kind: "file", machine: "infra1", path: "/srv/etcd/name.txt", text: "new\n" });
    drill.runFor(10);
    drill.type("cat name.txt");

    const { commands } = buildReport(drill, "quota-full", HELP);
    const without = replay(drill, {
      untilMs: drill.nowMs + 1,
      without: drill.commands[0]!.input,
    });

    assert.deepEqual(commands.map(({ line, status }) => [line, status]), [
      ["vi name.txt", 0],
      ["cat name.txt", 0],
    ], edit);
    assert.match(without.lines.at(-1)!.text, /No such file/, edit);
  }
});

Deno.test("the clients' machine logs what it cannot reach", () => {
  const drill = new Drill(
    readIncident("machines infra1\napp shop\nclients 4 writes 8 reads ask infra1\nwait 2 s"),
    DAY,
  );
  drill.type("systemctl stop etcd");
  drill.runFor(5_000);

  drill.type("ssh shop journalctl -u app");

  assert.match(drill.lines.at(-1)!.text, /dial tcp 10\.0\.1\.10:2379: connect: connection refused/);
});
