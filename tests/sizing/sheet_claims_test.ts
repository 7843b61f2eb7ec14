// Draws workloads and site names, and checks each sheet from its printed text alone.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { parseCommand } from "#workers/tools/cli/tool.ts";
import { SIZING, sizing } from "#workers/tools/sizing/main.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

const ROUNDS = IS_LONG_FORM ? 3_000 : 150;
const printed = (...words: string[]) =>
  sizing(parseCommand(SIZING, words), paintFor(false), { columns: 5_000, rows: 500 });
const unwrapped = (...words: string[]) => printed(...words).replace(/(?<=\S)\n(?=\S)/g, " ");

const UNITS = {
  B: 1,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  TiB: 2 ** 40,
  s: 1,
  min: 60,
  h: 3_600,
  days: 86_400,
};
const SIZE = String.raw`[\d,.]+ [KMGT]?i?B`;
const LOAD = new RegExp(
  String
    .raw`(?:(?<nodes>[\d,]+) Kubernetes nodes?, )?(?:up to )?(?<keys>[\d,]+) keys? of (?<value>${SIZE}), ` +
    String
      .raw`(?:key size (?<key>${SIZE}), )?(?<rate>[\d,.]+) writes?/s, (?<history>[\d.]+ \w+) of history\. Predicted`,
);

function numberIn(text: string): number {
  const [digits, unit] = text.split(" ");
  return Number(digits.replaceAll(",", "")) * (UNITS[unit] ?? 1);
}

/** By the manual's formula, with bounds on the pages' fill in place of their layout. */
function peakRangeFrom(sheet: string, retentionSeconds: number): [number, number] {
  const { nodes, keys, value, key = "0", rate } = LOAD.exec(sheet).groups;
  const historySeconds = nodes ? 600 : retentionSeconds + 1.1 * Math.min(retentionSeconds, 3_600);
  const revisionBytes = numberIn(key) + numberIn(value) + 48;
  const kubernetesBytes = nodes
    ? 610 * numberIn(nodes) * (1 + historySeconds / 10) + 900 * (230 + 1.2 * historySeconds)
    : 0;
  const bytes = (numberIn(keys) + numberIn(rate) * historySeconds) * revisionBytes + kubernetesBytes;
  return [0.95 * bytes, 2.1 * bytes + 50e3];
}

Deno.test("the printed load gives the printed peak and verdict, and a changed request is named at the top", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const random = new Prng(seed);
    const asked = {
      "workload": random.pick([null, null, "kubernetes", "patroni", "discovery"]),
      "keys": random.pick([null, `${random.between(1, 999)}k`, `${random.between(1, 9)}m`]),
      "key-bytes": random.pick([null, null, "2000"]),
      "value-bytes": random.pick([null, `${random.between(100, 9_000)}`]),
      "writes": random.pick([null, `${random.between(1, 900)}`]),
      "retention": random.pick([null, "5m", "24h", "3d"]),
      "quota": random.pick([null, "1GiB", "4GiB", "12GiB"]),
    };
    if (asked.workload === "kubernetes") asked.retention = null;
    const scale = asked.workload ? [`--scale=${random.pick([3, 600, 5_000])}`] : [];
    const words = [
      ...Object.entries(asked).flatMap(([name, value]) => value ? [`--${name}=${value}`] : []),
      ...scale,
    ];
    const what = words.join(" ");

    const sheet = unwrapped("3", ...words);

    const history = numberIn(LOAD.exec(sheet).groups.history);
    const [, count = "5", unit = "m"] = /--auto-compaction-retention=(\d+)(\w)/.exec(sheet) ?? [];
    assert.equal(history, Number(count) * { s: 1, m: 60, h: 3_600 }[unit], what);
    const quotaBytes = Number(/--quota-backend-bytes=(\d+)/.exec(sheet)[1]);
    const peakBytes = numberIn(new RegExp(`(?:estimated peak of|it needs) (${SIZE})`).exec(sheet)[1]);
    const [low, high] = peakRangeFrom(sheet, history);
    assert.ok(low <= peakBytes && peakBytes <= high, `${what}: ${peakBytes} is not in ${low}–${high}`);
    const verdict = peakBytes >= quotaBytes
      ? "does not fit"
      : 2 * peakBytes > quotaBytes
      ? "less than"
      : "at least";
    assert.equal(
      /(does not fit)(?=: it needs)|(less than|at least)(?= twice the est)/.exec(sheet)[0],
      verdict,
      what,
    );
    assert.doesNotMatch(sheet, verdict === "does not fit" ? /little room|is tight/ : /does not fit/, what);
    const memoryGib = /([\d,]+) GiB of memory, and/.exec(sheet)?.[1];
    assert.ok(memoryGib === undefined || numberIn(`${memoryGib} GiB`) >= 2 * quotaBytes, what);

    const opening = sheet.split("\n\n")[0];
    const isShortened = asked.retention !== null &&
      history < { "5m": 300, "24h": 86_400, "3d": 259_200 }[asked.retention];
    const isRaised = asked.quota !== null && quotaBytes !== parseInt(asked.quota) * 2 ** 30;
    assert.equal(/You asked for .* of history, which would need/.test(opening), isShortened, what);
    assert.equal(/You asked for \d+ GiB/.test(opening), isRaised, what);
    for (const mark of [verdict, isShortened && "shortened", isRaised && "raised"]) if (mark) seen.add(mark);
  }
  assert.deepEqual([...seen].sort(), ["at least", "does not fit", "less than", "raised", "shortened"]);
});

const NAMES = [
  ...["机房A", "机房B", "机房C", "主1", "备1", "机房2", "北京", "上海", "Москва", "東京", "القاهرة", "서울"],
  ...["zürich", "zurich", "eu_west", "eu-west", "eu.west", "a", "B", "c", "p", "dc1", "DC2", "dc1-1"],
];

/** A reader's rule: the legend if there is one, and otherwise the site that the name spells. */
function siteOf(machine: string, { sheet, sites }: { sheet: string; sites: readonly string[] }): string {
  const legend = sheet.split("\n").find((line) => /^\S+: etcd-/.test(line));
  if (legend === undefined) {
    return sites.find((site) => machine.replace(/-\d$/, "") === `etcd-${site.toLowerCase()}`);
  }
  return /^(\S+):/.exec(legend.split("; ").find((part) => part.split(/[ ,.]+/).includes(machine)))[1];
}

Deno.test("each endpoint and alert belongs to the site that is meant, and no name suggests another", () => {
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const random = new Prng(seed);
    const pool = [...NAMES];
    const sites = [0, 1, 2].map(() => pool.splice(random.below(pool.length), 1)[0]);
    const far = random.pick(sites);
    const trips = [[0, 1], [0, 2], [1, 2]].map((pair) => pair.map((at) => sites[at]))
      .map((pair) => `${pair.join("-")}=${pair.includes(far) ? 40 : 2}`);
    const where = random.pick([["--choose", sites.join()], [sites.map((site) => `${site}=1`).join()]]);
    const what = `${where.join(" ")}, far: ${far}`;

    const sheet = printed(...where, "--rtt", trips.join());

    const endpoints = /--endpoints=(.*)/.exec(sheet)[1].split(",").map((url) => new URL(url).hostname);
    const watched = /instance=~"([^(]*)/.exec(sheet)[1];
    const reading = { sheet, sites };
    assert.deepEqual(
      new Set(endpoints.map((name) => siteOf(name, reading))),
      new Set(sites.filter((site) => site !== far)),
      what,
    );
    assert.equal(siteOf(watched, reading), far, what);
    assert.equal(new Set([...endpoints, watched]).size, endpoints.length + 1, what);
    for (const machine of [...endpoints, watched]) {
      const label = /^etcd-(.*)-\d$/.exec(machine)[1];
      const suggested = sites.filter((site) => site.toLowerCase().replace(/\p{sc=Han}/gu, "") === label);
      assert.ok(
        suggested.length === 0 || suggested.includes(siteOf(machine, reading)),
        `${what}: ${machine}`,
      );
    }
  }
});
