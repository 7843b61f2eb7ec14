// What the sheet says, in a terminal and as JSON.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { namesOnlySites, parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { parseCommand } from "#workers/tools/cli/tool.ts";
import { SIZING, sizing } from "#workers/tools/sizing/main.ts";

const printed = (...words: string[]) =>
  sizing(parseCommand(SIZING, words), paintFor(false), { columns: 200, rows: 500 });
const sheetOf = (line: string) => printed(...line.split(" "));
const jsonOf = (line: string) => JSON.parse(sheetOf(`${line} --json`));

const LOAD = "--rtt dc1-dc2=3,dc1-cloud=25,dc2-cloud=25 --workload kubernetes --scale 600";
const CASE = `--choose dc1,dc2,cloud --survive site ${LOAD}`;

Deno.test("two data centres and a cloud region get 2+2+1, for the price of a near member's restart", () => {
  const sheet = sheetOf(CASE);

  assert.match(sheet, /^Run five members: 2 in dc1, 2 in dc2, 1 in cloud\.\n/);
  assert.match(
    sheet,
    /Why not three\? With 1\+1\+1, a near follower’s restart would slow writes from 4 to 26 ms/,
  );
  assert.match(sheet, /\nOne follower +4 +7 .*\nThe leader +4–51 +4–51 +0\.9–3\.1 s /);
  assert.match(sheet, /The 3 GiB quota is at least twice the estimated peak of 1\.5 GiB/);
  assert.match(sheet, /--etcd-servers=(https:\/\/etcd-dc[12]-[12]:2379,?){4}\n/);
  assert.match(
    sheet,
    /lose the link dc1–dc2, controllers in dc2 can lose their leases\n[^]*move-leader` to cloud/,
  );
  assert.match(
    sheetOf(CASE.replace(/ --workload.*/, "")),
    /move the leader to cloud\nWrites from dc1 then take 51 ms instead of 4[^]*"etcd-cloud-1/,
  );
  assert.ok(sheet.replace(/Add --details.*/, "").split(/\s+/).length <= 300);
});

Deno.test("the typed placement, and the sheet's own command, give the same answers as the choice", () => {
  const typed = sheetOf(`dc1=2+dc2=2+cloud=1 ${LOAD}`);
  const command = /flotilla sizing (.*) --verify/.exec(typed)[1];

  assert.equal(typed.replace("Five", "Run five"), sheetOf(CASE));
  assert.deepEqual(jsonOf(command).rows, jsonOf(CASE).rows);
});

Deno.test("if no placement meets the need, the answer says what would, and that is true", () => {
  const closest = (line: string) => jsonOf(line).closest;

  assert.match(
    sheetOf("--choose x,y --survive site"),
    /^No cluster[^]*takes three sites[^]*x=1,y=1,C=1 would/,
  );
  assert.match(sheetOf(`${CASE} --latency 20`), /takes 51 ms, and you allow 20 ms/);
  assert.equal(jsonOf(`${CASE} --latency 51`).unmet, null);
  assert.equal(jsonOf(`${closest("--choose x,y --survive site+member")} --survive site+member`).unmet, null);
  assert.equal(jsonOf("--choose x --availability 99.99").placement, null);
});

Deno.test("the main risk is the first that applies, and a missed requirement is named at the top", () => {
  const risks = [
    "3+2 --survive site --keys 10m",
    "2+2+1 --keys 10m --fsync 20ms",
    "2+2+1 --fsync 12ms",
    "2+2+1 --writes 2000 --clients 1 --retention 1m",
    "2+2+1",
    "2+2+1 --rtt zones",
  ].map((line) => jsonOf(line).risk);

  assert.deepEqual(risks, ["missed", "database", "disk", "rate", "far-leader", "quorum"]);
  assert.match(sheetOf("3+1+1 --survive site").split("\n")[2], /misses your requirement/);
  assert.match(sheetOf("3+1+1 --survive site --rtt zones"), /1\+1\+1 would meet it/);
});

Deno.test("neither a far member nor a learner is an endpoint, wherever the leader starts", () => {
  const hosts = (line: string) => jsonOf(line).endpoints.map((url) => new URL(url).hostname).join(" ");

  assert.equal(hosts("1+1+1 --leader C"), "etcd-a-1 etcd-b-1");
  assert.equal(hosts("1+1+1 --rtt regions"), "etcd-a-1 etcd-b-1 etcd-c-1");
  assert.equal(hosts("3+1L"), "etcd0 etcd1 etcd2");
});

Deno.test("the quota is at least twice the highest estimated peak, up to etcd's 8 GiB", () => {
  for (const scale of [1, 100, 300, 600, 1_000, 1_500, 3_000]) {
    const { advice, capacity, risk } = jsonOf(`3 --workload kubernetes --scale ${scale}`);

    const wantedGib = Math.max(2, Math.ceil(2 * capacity.peakRangeBytes.max / 2 ** 30));

    assert.deepEqual(
      [advice.quotaBytes / 2 ** 30, risk === "database"],
      [Math.min(8, wantedGib), wantedGib > 8],
    );
  }
});

Deno.test("sites and needs may be written in other ways, or are refused with an example", () => {
  const plain = printed("--choose", "dc1,dc2,cloud", "--survive", "two-members");
  for (
    const sites of [
      "dc1, dc2, cloud",
      "dc1 dc2 cloud",
      "dc1；dc2，cloud",
      "dc1+dc2+cloud",
      "dc1、dc2、cloud。",
      "dc1, dc2, cloud,",
    ]
  ) {
    for (const loss of ["Two Members", "2 nodes"]) {
      assert.equal(printed("--choose", sites, "--survive", loss), plain);
    }
  }
  for (
    const [line, message] of Object.entries({
      "--choose 3": /without counts, like dc1,dc2,cloud/,
      "--choose a=2,b=1": /without counts/,
      "--choose a,A": /Two sites are named A/,
      "--choose a,b,c,d,e,f": /up to 5 sites/,
      "--choose a,<b>": /cannot name a site/,
      "--choose a, b": /without spaces/,
      "--choose a,b --survive rack": /--survive: .* like member/,
      "--choose a,b --availability 0.999": /--availability: .* like 99\.99/,
      "--survive site": /--choose dc1,dc2,cloud/,
      "dc1,dc2,cloud": /write --choose dc1,dc2,cloud/,
    })
  ) assert.throws(() => sheetOf(line), message, line);
});

Deno.test("a field tells names from counts, and a text with a hidden total or product is refused", () => {
  const names = ["dc1, dc2, cloud", "dc1 dc2 dc3", "北京、上海、深圳", "A, B", "dc1"];
  const others = [
    "北京2，上海1",
    "两台，三个节点",
    "北京、上海、北京",
    "three",
    "about three",
    "masters, workers",
    "3",
  ];
  const unclear = [
    "2 DCs of 3 nodes",
    "two sites of two members",
    "2 zones have 3 nodes",
    "4 nodes, 2 and 2",
    "4个节点，2，2",
  ];

  assert.deepEqual([...names, ...others].filter(namesOnlySites), names);
  assert.deepEqual(unclear.filter((text) => parsePlacement(text).ok), []);
  for (const text of ["2 DCs of 3 nodes each", "1 site of 3 nodes", "2 nodes + 1 node + 1 node", "2, 1, 1"]) {
    assert.ok(parsePlacement(text).ok, text);
  }
});

Deno.test("any description gets a whole sheet in both languages", () => {
  const random = new Prng(1);
  for (let round = 0; round < 150; round++) {
    const sites = random.pick([
      "1",
      "2",
      "1+1",
      "1+1L",
      "4",
      "2+2",
      "3,1L+2",
      "1L+2+1",
      "2+2+2+2+1",
      "--choose 甲,乙,丙,丁",
      "--choose x",
    ]);
    const flags = [
      "--rtt 0",
      "--survive site",
      "--availability 99.99",
      "--latency 5",
      "--keys 50m",
      "--writes 90k",
      "--fsync 0",
    ];
    const line = [sites, ...flags.filter(() => random.below(4) === 0), `--lang ${random.pick(["en", "zh"])}`]
      .join(" ");

    assert.doesNotMatch(sheetOf(line), /undefined|NaN|Infinity|null|\[object/, line);
  }
});
