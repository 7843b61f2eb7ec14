// The cost table's arithmetic, without a page.

import assert from "node:assert/strict";
import { Findings, finish, runTask, SIZES, tableTasks } from "#core/teaching/sizing/mod.ts";
import { agreementOf } from "#web/pages/sizing/cost/figures.ts";
import { chartOf } from "#web/pages/sizing/cost/geometry/chart.ts";
import { NINES_WIDTH, ninesOf, ninesX, simulatedMark } from "#web/pages/sizing/cost/geometry/nines.ts";
import { subsetRings } from "#web/pages/sizing/cost/geometry/subset_rings.ts";
import {
  blockX,
  ROW_HEIGHT,
  stairPath,
  TRIANGLE_WIDTH,
  triangleRow,
} from "#web/pages/sizing/cost/geometry/triangle.ts";
import {
  availabilityAt,
  LADDER_MARKS,
  LADDER_MAX,
  percentOf,
  shareOf,
  stopOf,
} from "#web/pages/sizing/cost/ladder.ts";
import {
  type CostSettings,
  failurePlanOf,
  FIRST_SETTINGS,
  settingsOf,
} from "#web/pages/sizing/cost/settings.ts";

Deno.test("the slider moves in nines from never to always, and every stop can be restored", () => {
  const shares = Array.from({ length: LADDER_MAX + 1 }, (_, stop) => availabilityAt(stop));

  assert.deepEqual([shares[0], shares[9], shares[18], shares[27], shares[45], shares[46]], [
    0,
    0.9,
    0.99,
    0.999,
    0.99999,
    1,
  ]);
  shares.forEach((share, stop) => {
    assert.equal(stopOf(share), stop);
    if (stop > 0) assert.ok(share > shares[stop - 1]!, `stop ${stop}`);
    assert.equal(shareOf(percentOf(share)), share);
    assert.ok(percentOf(share).length <= 7, percentOf(share));
  });
  for (const share of [NaN, -3, 7]) assert.ok(stopOf(share) >= 0 && stopOf(share) <= LADDER_MAX);
  assert.deepEqual(LADDER_MARKS.map(({ percent }) => percent), ["0", "90", "99", "99.9", "99.99", "100"]);
  assert.equal(shareOf("ninety"), NaN);
  assert.equal(shareOf(""), NaN);
});

Deno.test("all settings are restored from an address; unknown values count as missing", () => {
  const settings: CostSettings = {
    availability: 0.975,
    links: "own",
    roundTrips: [12, 0.5, 140, 7, 8, 9],
    disk: "cloud",
    shared: "zone",
    sharedCount: 2,
    sharedAvailability: 0.9995,
    seed: 0xabc,
    zoneCount: 4,
  };

  for (const key of Object.keys(settings) as (keyof CostSettings)[]) {
    assert.notEqual(settings[key], FIRST_SETTINGS[key], `${key} must differ to be seen`);
  }
  const link =
    "up=97.5&links=own&rtt=12-0.5-140-7-8-9&disk=cloud&shared=zone&groups=2&groupUp=99.95&seed=abc&zones=4";
  assert.deepEqual(settingsOf(new URLSearchParams(link)), settings);

  const odd = new URLSearchParams(
    "up=many&links=string&size=12&seed=z&shared=&failures=-1&groups=0&within=NaN",
  );
  assert.deepEqual(settingsOf(odd), FIRST_SETTINGS);
  assert.equal(
    settingsOf(new URLSearchParams("up=150")).availability,
    1.5,
    "the lab says what is wrong with it",
  );
});

Deno.test("racks are shared within one zone, and zones are filled in turn", () => {
  const racks = failurePlanOf(5, { ...FIRST_SETTINGS, shared: "rack", sharedCount: 2 });
  const zones = failurePlanOf(5, { ...FIRST_SETTINGS, shared: "zone", sharedCount: 2 });

  assert.deepEqual(racks.locations.map(({ zone, rack }) => `${zone}${rack}`), ["00", "01", "00", "01", "00"]);
  assert.deepEqual(zones.locations.map(({ zone, rack }) => `${zone}${rack}`), ["00", "10", "01", "11", "02"]);
  assert.deepEqual([racks.rackAvailability, racks.zoneAvailability], [0.999, 1]);
  assert.deepEqual([zones.rackAvailability, zones.zoneAvailability], [1, 0.999]);
});

Deno.test("the failure triangle draws each set once, within its block, and solid only left of the stair", () => {
  for (const size of SIZES) {
    const findings = new Findings();
    const untried = triangleRow(size, findings.failures(size));
    for (const task of tableTasks(7, [size]).filter(({ kind }) => kind === "failures")) {
      findings.add(finish(runTask(size < 5 ? task : { ...task, to: 20 })));
    }
    const row = triangleRow(size, findings.failures(size));

    const squares = (path: string) =>
      [...path.matchAll(/M([\d.]+) ([\d.]+)h([\d.]+)/g)].map((m) => m.slice(1).map(Number));
    const all = [row.worked, row.failed, row.shouldWork, row.shouldFail].flatMap(squares);
    assert.equal(all.length, 2 ** size);
    assert.equal(new Set(all.map(([x, y]) => `${x} ${y}`)).size, 2 ** size, "no two in one place");
    assert.equal(row.surprise, "");
    assert.equal(untried.worked + untried.failed, "");
    const stairX = Number(/H([\d.]+)/.exec(stairPath(size))![1]);
    for (const [x, y, side] of all) {
      assert.ok(
        x! >= blockX(0) && x! + side! <= TRIANGLE_WIDTH && y! >= 1 && y! + side! <= ROW_HEIGHT - 1,
        `${size}: ${x} ${y}`,
      );
    }
    for (const [x, , side] of [...squares(row.worked), ...squares(row.shouldWork)]) {
      assert.ok(x! + side! < stairX);
    }
    for (const [x] of [...squares(row.failed), ...squares(row.shouldFail)]) assert.ok(x! > stairX);
    if (size > 1) {
      assert.ok(stairPath(size).startsWith(`M${/H([\d.]+)/.exec(stairPath(size - 1))![1]} 0`), "stairs join");
    }
  }
});

Deno.test("a set with an unexpected result is crossed out", () => {
  const row = triangleRow(1, [{ down: 0, works: false, afterMs: null }, {
    down: 1,
    works: false,
    afterMs: null,
  }]);

  assert.equal([...row.surprise.matchAll(/M/g)].length, 1);
});

Deno.test("years without an outage are an arrow that starts at the bound that they prove, never a zero", () => {
  const years = {
    years: 100,
    eventCount: 9,
    outageCount: 0,
    availability: 1,
    unavailability: 0,
    downMinutesPerYear: 0,
    interval: { low: 0, high: 1e-5 },
    confidencePercent: 95 as const,
  };

  assert.deepEqual(simulatedMark(years), { kind: "arrow", x: ninesX(5) });
  const seen = simulatedMark({
    ...years,
    outageCount: 3,
    unavailability: 1e-4,
    interval: { low: 1e-5, high: 1e-3 },
  });
  assert.deepEqual(seen, { kind: "dot", x: ninesX(4), from: ninesX(3), to: ninesX(5) });
  assert.ok(ninesX(ninesOf(0)) <= NINES_WIDTH && ninesX(ninesOf(1)) >= 0);
});

Deno.test("the agreement sign depends on how a value was measured", () => {
  const cell = { formula: 1, measured: 1, agrees: true };

  assert.equal(agreementOf({ ...cell, measured: null, agrees: null }, "counted"), "unmeasured");
  assert.equal(agreementOf(cell, "counted"), "same");
  assert.equal(agreementOf(cell, "sampled"), "near");
  assert.equal(agreementOf({ ...cell, agrees: false }, "sampled"), "different");
  assert.equal(agreementOf({ ...cell, agrees: false }, "lived"), "outside");
});

Deno.test("rings of three and four do not overlap, and working ones are left of the line", () => {
  for (const [size, rowCount, works] of [[3, 1, 4], [4, 2, 5]] as const) {
    const { rings, stairX, width } = subsetRings(size, rowCount);
    assert.equal(rings.length, 2 ** size);
    assert.equal(rings.filter((ring) => ring.works).length, works);
    for (const ring of rings) assert.equal(ring.x < stairX, ring.works);
    for (const [i, a] of rings.entries()) {
      for (const b of rings.slice(i + 1)) assert.ok(Math.hypot(a.x - b.x, a.y - b.y) >= 40);
    }
    assert.ok(width <= 470, `${width}`);
  }
});

Deno.test("a chart has space for its largest value and begins at zero", () => {
  const chart = chartOf({ width: 360, height: 186 }, 76.6);

  assert.equal(chart.ticks[0]!.value, 0);
  assert.ok(chart.ticks.at(-1)!.value >= 76.6 && chart.y(76.6) > 0);
  assert.ok(chart.x(1) > 34 && chart.x(9) < 360);
  assert.ok(Number.isFinite(chartOf({ width: 360, height: 186 }, 0).y(0)));
});
