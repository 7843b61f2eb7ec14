// The description, and what follows from it for clients.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import { serviceText, suggestionFor } from "#core/teaching/sizing/answers/survival.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { clientRow, clientTable, healthyLatenciesMs } from "#core/teaching/sizing/model/client_view.ts";
import {
  describeText,
  FIELD_NAMES,
  type FieldName,
  statedValue,
} from "#core/teaching/sizing/model/description.ts";
import { printBytes } from "#core/teaching/sizing/model/quantities.ts";
import { ALL_PAIRS, placementWith } from "#core/teaching/sizing/model/round_trips.ts";
import { growthOf } from "#web/pages/sizing/fit/growth.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { descriptionReport } from "#workers/tools/sizing/report.ts";
import { agrees } from "#workers/tools/sizing/verify_report.ts";

const CUT = { kind: "link", link: [0, 1] } as const;
const read = (name: FieldName, text: string) =>
  statedValue(describeText("2+1L", { [name]: text }).stated, name);

Deno.test("quantities are read as people type them", () => {
  for (
    const [name, value, texts] of [
      ["keys", 100_000, "100k|100K|100,000|100 000|100_000|10万|１０ 万|0.1M|1e5|\ufeff100000\r\n"],
      ["value-bytes", 1_500, "1500|1.5 KB|1.5k|1,500 bytes|1500字节"],
      ["quota", 8 * 2 ** 30, "8Gi|8 GiB|8gib|8192Mi|8589934592"],
      ["writes", 0.5, "0.5|.5/s|30/min|30 writes per minute|30次/分钟"],
      ["retention", 5_400, "90m|1.5h|1h30m|1h30m0s|90 分钟"],
      ["retention", "none", "none|None|0|0s"],
      ["fsync", 4, "4|4ms|4 MS|0.004s|4000µs"],
      ["release", "3.5", "3.5|v3.5.30"],
    ] as const
  ) for (const text of texts.split("|")) assert.equal(read(name, text), value, text);
  assert.deepEqual([1_000, 1_024, 2 ** 30, 1.14 * 2 ** 30].map((bytes) => printBytes(bytes)), [
    "1,000 B",
    "1 KiB",
    "1 GiB",
    "1.1 GiB",
  ]);
});

Deno.test("ambiguous and impossible quantities are rejected", () => {
  for (
    const [name, texts] of [
      ["keys", "1,5|100.000|1.5|-1|0|1e99|many|"],
      ["value-bytes", "1,5 KB|1.5|1 GB"],
      ["quota", "8|8 GG"],
      ["retention", "1|1h30|5ms"],
      ["writes", "5/|5/2s|Infinity"],
      ["leader", "B|C"],
      ["release", "3.50|4"],
    ] as const
  ) for (const text of texts.split("|")) assert.equal(read(name, text), null, `${name} ${text}`);
});

Deno.test("whatever is typed, every answer has real numbers in both languages", () => {
  const prng = new Prng(1);
  const pick = (list: string) => list.split("|")[prng.below(list.split("|").length)]!;
  for (let round = 0; round < 200; round++) {
    const typed = () =>
      pick("0|1|7|100|0.001|1,000|1e6|1e9|.|-|none|kubernetes|patroni|B") + pick("||||k|Gi|s|h|d|/d|万|%|e");
    const fields = {
      ...Object.fromEntries(FIELD_NAMES.map((name) => [name, typed()])),
      rtt: pick("|0,local=0|2000|local=50"),
    };
    const description = describeText(pick("1|2|9|1L+1|1L+1L+1L+2|3+2|1+2+1|2+2+2+2+1|3x3"), fields);

    const report = descriptionReport(description, round % 2 ? ANSWER_ZH : ANSWER_EN, paintFor(false));

    assert.doesNotMatch(
      report,
      /NaN|Infinity|∞|undefined|null|false| -\d/,
      JSON.stringify(description.stated),
    );
    const { used, uncompacted, topBytes, endSeconds } = growthOf(description.workload);
    const isOnChart = [...used, ...uncompacted].every(({ seconds, bytes }) =>
      seconds <= endSeconds && bytes >= 0 && bytes <= 1.01 * topBytes
    );
    assert.ok(isOnChart, JSON.stringify(description.workload));
  }
});

Deno.test("assumed round trips keep the triangle inequality, whichever real ones are stated", () => {
  const prng = new Prng(2);
  for (let round = 0; round < 300; round++) {
    const points = Array.from({ length: 5 }, () => [prng.below(200), prng.below(20)] as const);
    const distance = (a: number, b: number) =>
      Math.abs(points[a]![0] - points[b]![0]) + Math.abs(points[a]![1] - points[b]![1]);
    const stated = new Map(
      ALL_PAIRS.filter(() => prng.below(3) === 0).map(([a, b]) => [`${a}-${b}`, distance(a, b)]),
    );

    const ms = placementWith([1, 1, 1, 1, 1], stated).roundTripsMs;

    for (const [a, b] of ALL_PAIRS) {
      assert.ok(ms.every((via) => ms[a]![b]! <= via[a]! + via[b]!), `${[...stated]}`);
    }
  }
});

Deno.test("a suggestion has possible distances, and states its price", () => {
  const far = suggestionFor(describeText("1+1", { rtt: "A-B=190" }), ANSWER_EN)!;

  assert.equal(printRoundTrips(far.better.placement, "all"), "A-B=190,A-C=30,B-C=160,local=0.5");
  assert.match(far.text, /C is assumed to be 30 ms from A and 160 ms from B/);
  assert.match(suggestionFor(describeText("3+2", { rtt: "80" }), ANSWER_EN)!.text, /from 1.5 to 81 ms/);
});

Deno.test("a cut link leaves a site without service, depending on where the leader is", () => {
  const served = (placement: string, leader: string) =>
    clientRow(describeText(placement, { leader }), CUT).clients.map((one) => serviceText(one, ANSWER_EN))
      .join(", ");

  assert.equal(served("2+2+1", "A"), "31 ms, not served, 61 ms");
  assert.equal(served("2+2+1", "C"), "61 ms, 61 ms, 31 ms");
  assert.equal(served("3+2", "B"), "1.5 ms, not served");
  assert.equal(served("1+3+1", "A"), "at risk, 1.5–61 ms, 31–32 ms");
});

Deno.test("clients outside the leader's site pay for the trip to it", () => {
  const regions = describeText("1+1+1", { rtt: "A-B=70,A-C=141,B-C=86", leader: "C", fsync: "4ms" });

  assert.deepEqual(healthyLatenciesMs(regions), [231, 176, 90]);
});

Deno.test("the pause follows the timeouts, and only losses that can hit the leader have one", () => {
  const pauses = clientTable(describeText("2+2+1", { rtt: "600", fsync: "0" })).map(({ pauseMs }) => pauseMs);

  const [maybe, certain] = [0, 5_400].map((min) => ({ min, max: 20_400 }));
  assert.deepEqual(pauses, [null, maybe, maybe, certain, ...new Array(7).fill(null), maybe]);
});

Deno.test("a cut adds two timeouts to the pause if the election needs voters that still hear the old leader", () => {
  const pause = (placement: string) =>
    clientRow(describeText(placement, { rtt: "0,local=0", fsync: "0" }), CUT).pauseMs;

  assert.deepEqual(pause("1+2+1"), { min: 900, max: 5_000 });
  assert.deepEqual(pause("1+3+1"), { min: 900, max: 3_000 });
});

Deno.test("a slow disk and a rate that the network forbids are flagged", () => {
  const short = (fields: Parameters<typeof describeText>[1]) =>
    speedAnswer(describeText("1+1+1", { rtt: "99", ...fields }), ANSWER_EN).short;

  assert.equal(short({ disk: "hard" }), "Disk too slow");
  assert.equal(short({ writes: "1000", clients: "99" }), "Too many writes");
  assert.equal(short({ writes: "1000", clients: "100" }), "100–199 ms");
});

Deno.test("--verify fails if other sites are served, or if a delay was not applied", () => {
  const row = clientRow(describeText("1+1+1"), CUT);
  const verdict = (...measured: (number | null)[]) => {
    const clients = [30, null, 60].map((predicted, site) => ({
      predicted,
      measured: measured[site]!,
      overhead: 1,
    }));
    return agrees({ row, writes: true, leader: 0, pauseMs: null, clients, latencyMs: [] });
  };

  assert.deepEqual(
    [verdict(32, null, 90), verdict(32, 5, 62), verdict(32, null, null), verdict(2, null, 62)],
    [true, false, false, false],
  );
});
