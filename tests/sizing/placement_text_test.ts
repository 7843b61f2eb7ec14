// Tests parsing of placements such as "2+2+1", and of round-trip times.

import assert from "node:assert/strict";
import { phrased } from "#core/base/reason.ts";
import { isPlacement, placedMembers, type Placement, placementOf } from "#core/cluster/sites/placement.ts";
import { PLACEMENT_REASONS_ZH } from "#core/cluster/sites/placement_reasons.ts";
import { parsePlacement, printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";

function read(text: string, roundTrips = ""): Placement {
  const parsed = parsePlacement(text, roundTrips);
  assert.ok(parsed.ok, `${text} ${roundTrips}: ${!parsed.ok && parsed.error.text}`);
  return parsed.placement;
}

function assertRejected(kind: string, text: string, roundTrips = ""): void {
  const parsed = parsePlacement(text, roundTrips);
  assert.ok(!parsed.ok, `${text} ${roundTrips} was accepted`);
  assert.equal(parsed.error.kind, kind, `${text} ${roundTrips}`);
  assert.match(parsed.error.text, /(like|try) \S*\d/, "the message has an example");
  assert.match(phrased(parsed.error, PLACEMENT_REASONS_ZH), /(如|试试) \S*\d/);
}

Deno.test("every usual spelling gives the same placement", () => {
  const spellings = ["2+2+1", "2 2 1", "2-2-1", "2/2/1", "2,2,1", "2＋２＋1", "2，2，1", "2、2、1", "2–2–1"];
  for (const text of [...spellings, "\ufeff 2 + 2 + 1\r\n", "2, 2, 1", "2\t2\u30001", "A=2,B=2,C=1"]) {
    assert.deepEqual(read(text), placementOf([2, 2, 1]), text);
  }
});

Deno.test("a comma joins two groups into one site only before learners", () => {
  assert.deepEqual(read("3+1L"), placementOf([3, { learners: 1 }]));
  assert.deepEqual(read("3,1l"), placementOf([{ voters: 3, learners: 1 }]));
  for (const text of ["2,1L+2+1", "2,1L 2 1", "2, 1 L, 2, 1"]) {
    assert.deepEqual(read(text), placementOf([{ voters: 2, learners: 1 }, 2, 1]), text);
  }
  assert.deepEqual(placedMembers(read("1,1L+1")), [
    { site: 0, isLearner: false },
    { site: 0, isLearner: true },
    { site: 1, isLearner: false },
  ]);
});

Deno.test("sites can have names in any script, with hyphens", () => {
  assert.equal(printPlacement(read("fra=2 ams = 2, lon:1")), "fra=2,ams=2,lon=1");
  assert.equal(printPlacement(read("北京＝2，1L，上海＝2，深圳＝1")), "北京=2,1L,上海=2,深圳=1");
  assert.equal(printPlacement(read("fra=2 lon=1 l=1L")), "fra=2,lon=1,l=1L");
  const regions = read("us-east-1=2+us-west-2=1", "US-WEST-2-us-east-1=60");
  assert.equal(printRoundTrips(regions), "us-east-1-us-west-2=60");
});

Deno.test("anything ambiguous or out of range gets a message with an example, in both languages", () => {
  for (const text of ["", "2+", "+2", "-2+1", "2++1"]) assertRejected("placementUnreadable", text);
  for (const text of ["2.5+1", "3+L"]) assertRejected("placementUnknownWord", text);
  for (const text of ["2,2+1", "2+2-1", "1L,2+2", "1L,1L+3"]) assertRejected("placementAmbiguous", text);
  for (const text of ["221", "十三节点", "ten nodes", "5+5", "9+1L", "9".repeat(400), "1+".repeat(1e6)]) {
    assertRejected("placementTooLarge", text);
  }
  for (const text of ["<b>=2", "$(id)=2", "New York=2", "1a=2", `${"a".repeat(31)}=1`]) {
    assertRejected("siteNameInvalid", text);
  }
  assertRejected("placementHalfNamed", "fra=2,2");
  assertRejected("placementTooWide", "1+1+1+1+1+1");
  assertRejected("placementWithoutVoter", "1L+1L");
  assertRejected("siteEmpty", "2+0+1");
  assertRejected("siteNamedTwice", "fra=2,FRA=1");
});

Deno.test("round trips go by name or letter, in either direction, and the rest keep their defaults", () => {
  assert.deepEqual(read("2+2+1", "b–a = 1.5 ms; C-A=40").roundTripsMs, [
    [0.5, 1.5, 40],
    [1.5, 0.5, 30],
    [40, 30, 0.5],
  ]);
  assert.equal(printRoundTrips(read("x=1,y=1,z=1", "10,A-z=20,local=1")), "x-y=10,x-z=20,y-z=10,local=1");
  assert.equal(printRoundTrips(read("2+1")), "");
  assert.equal(printRoundTrips(read("2+1"), "all"), "A-B=2,local=0.5");

  for (const text of ["A-B", "A-B=-1", "A-B=1,5", "A-B=2m"]) {
    assertRejected("roundTripsUnreadable", "2+1", text);
  }
  assertRejected("roundTripSitesUnknown", "2+1", "A-C=2");
  assertRejected("roundTripGivenTwice", "2+1", "A-B=2,B-A=3");
  assertRejected("roundTripTooLong", "2+1", "A-B=2001");
});

Deno.test("nouns, squares and seconds are understood; other products and pasted tables are explained", () => {
  for (const text of ["3 nodes", "3 Members", "3-node", "3个节点"]) {
    assert.deepEqual(read(text), read("3"), text);
  }
  for (const text of ["3x3", "3 × 3"]) assert.deepEqual(read(text), read("3+3+3"), text);
  assert.deepEqual(read("2+1", "1s"), read("2+1", "1000"));
  assertRejected("placementProduct", "3x2");
  assertRejected("placementUnreadable", "| 127.0.0.1:2379 | 8e9e05c52164694d |\n".repeat(40));
});

Deno.test("a stored placement is checked", () => {
  const placement = read("2,1L+2");
  assert.ok(isPlacement(JSON.parse(JSON.stringify(placement))));
  const broken = [null, {}, placementOf([]), placementOf([5, 5]), placementOf([{ name: "<", voters: 1 }])];
  for (const value of [...broken, { ...placement, roundTripsMs: [[1, 2], [3, 1]] }]) {
    assert.ok(!isPlacement(value), JSON.stringify(value));
  }
});

Deno.test("ratios, lists of sites and counts after names are read, unless they are ambiguous", () => {
  for (
    const [text, expected] of Object.entries({
      "2:2:1": "2+2+1",
      "3：2": "3+2",
      "5 nodes in 3 regions": "2+2+1",
      "北京2 上海2 深圳1": "北京=2,上海=2,深圳=1",
      "北京 2 台，上海 1 台": "北京=2,上海=1",
      "fra 2, ams 2, lon 1": "fra=2,ams=2,lon=1",
      "us-east-1a us-east-1b us-east-1a": "us-east-1a=2,us-east-1b=1",
      "北京、上海、深圳": "北京=1,上海=1,深圳=1",
      "机房1 机房2 机房3": "机房1=1,机房2=1,机房3=1",
      "fra2 ams2 lon1": null,
      "two, two, one": "2+2+1",
      "many nodes": null,
      "zone 1, zone 2": null,
    })
  ) {
    const parsed = parsePlacement(text);
    assert.equal(parsed.ok ? printPlacement(parsed.placement) : null, expected, text);
  }
});

Deno.test("counts of different things are refused, so that workers get no votes", () => {
  for (
    const text of [
      "3 master + 2 node",
      "3master+2node",
      "3 Servers, 2 nodes",
      "a=3 masters,b=2 nodes",
      "三个成员+两个节点",
    ]
  ) {
    assertRejected("placementMixedNouns", text);
  }
  assert.deepEqual(read("2 Nodes + 1 node"), read("2+1"));
});

Deno.test("Chinese numerals are counts, except in names", () => {
  const meanings = {
    "三节点": "3",
    "五台服务器": "5",
    "五个节点 三个机房": "2+2+1",
    "五节点，双机房": "3+2",
    "二+二+一": "2+2+1",
    "两个、两个、一个": "2+2+1",
    "主机房三台 备机房两台": "主机房=3,备机房=2",
    "三亚=二,机房一=1": "三亚=2,机房一=1",
    "一机房、二机房": "一机房=1,二机房=1",
  };
  for (const [text, meaning] of Object.entries(meanings)) assert.equal(printPlacement(read(text)), meaning);
});
