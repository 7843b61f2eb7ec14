// The fault tolerance table's arithmetic, without a page.

import assert from "node:assert/strict";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { sizeRows } from "#core/teaching/sizing/answers/size_rows.ts";
import { costRows, downtimeText } from "#core/teaching/sizing/answers/speed.ts";
import { survivalAnswer } from "#core/teaching/sizing/answers/survival.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { ETCD_PRICES } from "#core/teaching/sizing/etcd_prices.ts";
import { backlogUnderLoad, keepsUp } from "#core/teaching/sizing/measured/heavy_load.ts";
import { finish, runTask, tableTasks } from "#core/teaching/sizing/mod.ts";
import { describe, describeText, usualCluster } from "#core/teaching/sizing/model/description.ts";
import { availabilityOf, everySize, linkCeilingOf } from "#core/teaching/sizing/model/sizes_compared.ts";
import { statedIn, withTableSettings } from "#web/pages/sizing/link.ts";
import { TableCheck } from "#web/pages/sizing/table/table_check.ts";
import { downtimePlot } from "#web/pages/sizing/table/downtime_plot.ts";
import { hasZones, inZones } from "#web/pages/sizing/zone_words.ts";

const USUAL = everySize(usualCluster());
const downtimes = (rows: typeof USUAL) =>
  rows.map((row) => downtimeText(availabilityOf(row).downMinutesPerYear, ANSWER_EN));

Deno.test("whichever row is selected, every size keeps its downtime, also under “How fast is it?”", () => {
  for (const selected of USUAL) {
    assert.deepEqual(downtimes(everySize(selected)), downtimes(USUAL));
    for (const { voters, cells } of costRows(selected, ANSWER_EN)) {
      assert.equal(cells[2], downtimes(USUAL)[voters - 1]);
    }
  }
});

Deno.test("a cluster's own size keeps its placement, and the others share its sites", () => {
  const placements = everySize(describeText("4+1")).map(({ placement }) => printPlacement(placement));

  assert.equal(placements.join(" "), "1 1+1 2+1 2+2 4+1 3+3 4+3 4+4 5+4");
});

Deno.test("a verdict follows the downtimes beside it", () => {
  const verdicts = (text: string, up = "99") =>
    sizeRows(describeText(text, { up }), ANSWER_EN).map(({ verdict }) => verdict);

  assert.deepEqual(verdicts("2+2+1").slice(4, 6), [
    "survives a failure during maintenance",
    "worse than five",
  ]);
  assert.deepEqual(verdicts("3+1+1").slice(4, 6), ["better as 2+2+1", "same tolerance as five"]);
  assert.equal(verdicts("3", "40")[2], "worse than one");
});

Deno.test("the CSV has the table's downtime, and simulated failures add up to the same", () => {
  const check = new TableCheck(USUAL);
  for (const task of tableTasks(7, [4, 5])) check.findings.add(finish(runTask(task)));

  const [header, ...rows] = check.csv("sizes").trim().split("\r\n").map((line) => line.split(","));

  const column = (name: string) => rows.map((fields) => fields[header!.indexOf(name)]!);
  assert.deepEqual(
    column("downMinutesPerYear").map((minutes) => downtimeText(+minutes, ANSWER_EN)),
    downtimes(USUAL),
  );
  assert.deepEqual(column("downMinutesPerYear agrees").slice(2, 5), ["", "true", "true"]);
  assert.deepEqual(
    header,
    [
      "members cutCount commitUpdatesPerWrite".split(" "),
      "quorum toleratedFailures availability downMinutesPerYear cleanCuts messagesPerWrite p50Ms p99Ms"
        .split(" ").map((name) => [name, `${name} measured`, `${name} agrees`]),
    ].flat(2),
  );
});

Deno.test("a released link to the table keeps its downtime and its distances", () => {
  const fiveOf = (link: string) => {
    const query = withTableSettings(new URLSearchParams(link));
    return everySize(describe(statedIn(query).stated))[4]!;
  };

  assert.deepEqual(downtimes([fiveOf("up=99"), fiveOf("shared=zone&groups=1")]), ["5.2 min", "8.8 h"]);
  assert.deepEqual(
    ["links=lan", "links=regions", "links=own&rtt=12-5-9"].map((link) =>
      fiveOf(link).placement.roundTripsMs[0]![1]
    ),
    [0.5, 70, 12],
  );
});

Deno.test("the ceiling of the leader's link agrees with the bytes that etcd sent, and with the simulator", () => {
  for (const { size, sentBytes } of ETCD_PRICES.slice(1)) {
    const ceiling = linkCeilingOf(USUAL[size - 1]!)!;
    assert.ok(ceiling <= 125e6 / sentBytes && ceiling > 0.9 * 125e6 / sentBytes, `${size}: ${ceiling}`);
  }
  for (const size of [3, 5]) {
    // The simulated link has a hundredth of the bandwidth.
    const verdicts = [0.9, 1.2].map((share) => {
      const writesPerSecond = share * linkCeilingOf(USUAL[size - 1]!)! / 100;
      return keepsUp(backlogUnderLoad({ size, writesPerSecond, seed: 1 }), writesPerSecond);
    });
    assert.deepEqual(verdicts, [true, false]);
  }
});

Deno.test("zones of one region are called zones, unless the visitor has named them", () => {
  assert.match(survivalAnswer(USUAL[4]!, inZones(ANSWER_EN)).title, /or any one zone\.$/);
  assert.match(survivalAnswer(USUAL[4]!, inZones(ANSWER_ZH)).title, /任意一个可用区/);
  assert.deepEqual(
    [USUAL[4]!, describeText("2+2+1"), describeText("site=2,b=1", { rtt: "zones" })].map(hasZones),
    [true, false, false],
  );
});

Deno.test("the plot of downtime zigzags on a logarithmic scale, and its line joins from row to row", () => {
  const plotOf = (description) =>
    downtimePlot(sizeRows(description, ANSWER_EN).map((row) => row.downMinutes));
  const usual = plotOf(usualCluster());

  const steps = usual.rows.slice(1).map(({ x }, row) => x > usual.rows[row].x ? "worse" : "better");
  assert.equal(steps.join(" "), "worse better worse better worse better worse better");
  const [minute, hour, day] = usual.ticks.map(({ x }) => x);
  assert.ok(Math.abs((hour - minute) / (day - hour) - Math.log(60) / Math.log(24)) < 0.01);
  assert.ok(hour < usual.rows[2].x && usual.rows[2].x < day, "three members are down 2.6 hours a year");
  for (const up of ["1", "90", "99.999", "100"]) {
    const { rows } = plotOf(usualCluster({ up, zoneUp: "100" }));
    for (const [row, { x, path }] of rows.entries()) {
      assert.ok(x >= 5 && x <= 95, `${up}%: ${x}`);
      if (row > 0) assert.equal(/^M([\d.]+),0L/.exec(path)[1], /([\d.]+),100$/.exec(rows[row - 1].path)[1]);
    }
  }
});
