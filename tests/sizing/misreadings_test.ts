// Input of `flotilla sizing` that is readable, but probably means something else.

import assert from "node:assert/strict";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { parseCommand } from "#workers/tools/cli/tool.ts";
import { SIZING, sizing } from "#workers/tools/sizing/main.ts";

const printed = (line: string) => sizing(parseCommand(SIZING, line.split(" ")), paintFor(false));
const answered = (line: string) => JSON.parse(printed(`${line} --json`));

const NOTICED: readonly (readonly [line: string, notice: RegExp])[] = [
  ["3 --rtt zones", /for one site.*: 1\+1\+1\.$/],
  ["5 --rtt REGIONS", /for one site.*: 2\+2\+1\.$/],
  ["2 --rtt 30", /for one site.*: 1\+1\.$/],
  ["fra=3,1L --rtt zones,local=0.5", /for one site.*: 1,1L\+1\+1\.$/],
  ["1,1L --rtt zones", /for one site.*: 1\+1L\.$/],
  ["3 --rtt local=70", /for one site/],
  ["3 --rtt zones --lang zh", /单个站点.*1\+1\+1/],
  ["2+2+1 --rtt local=70", /within a site is read as 70 ms/],
  ["members=5,zones=3", /“members” is read as the name of a site/],
  ["a=3,Learners=1", /“Learners” is read as the name of a site/],
  ["节点=5,机房=3", /“节点” is read as the name of a site/],
  ["a=2,b=2,c=1,a-c=3", /“a-c” is read as the name of a site/],
  ["etcd1 etcd2 etcd3 --rtt 1", /look like members.*write 3\.$/],
  ["3 5", /read as 3\+5: one cluster of 8/],
  ["3-5", /read as 3\+5/],
  ["2/3", /read as 2\+3/],
  ["1+1+1 --rtt 0.07", /in seconds.*write 70\.$/],
  ["1+1+1 --rtt A-B=2000", /in microseconds, write 2\.$/],
  ["3 --fsync 0.004", /in seconds.*write 4ms\.$/],
  ["3 --fsync 4000", /in microseconds.*write 4ms\.$/],
  ["3 --retention 1M", /read as 1 min/],
];

for (const [line, notice] of NOTICED) {
  Deno.test(`sizing ${line} says how it was read`, () => {
    const { notices } = answered(line);

    assert.ok(notices.some((one) => notice.test(one)), notices.join("\n"));
  });
}

Deno.test("input that means what it says gets no notice", () => {
  const lines = [
    ...["3", "3 --rtt 0.3", "3 --rtt local=2", "3 nodes 1 zone", "1+1+1 --rtt zones", "2+2+1 --rtt regions"],
    ...["2+3", "3 2", "2 2 1 --rtt 1", "us-east-1a=2,us-east-1b=1", "3 --fsync 4s", "3 --retention 5m"],
  ];

  assert.deepEqual(lines.filter((line) => answered(line).notices.length > 0), []);
});

Deno.test("the notice on one site stands above the answers, which stay as they were", () => {
  const { placement, sites } = answered("3 --rtt zones");

  assert.deepEqual([placement, sites[0].localRoundTripMs], ["3", 2]);
  assert.match(printed("3 --rtt zones"), /1\+1\+1\.\nWhy not one/);
});

Deno.test("a list of round trips that is split by spaces or over two flags is refused", () => {
  assert.throws(() => printed("3 --rtt 2 2 2"), /"2" belongs neither to the placement nor to a flag/);
  assert.throws(() => printed("a=2,b=2,c=1 --rtt a-b=2 a-c=3 --lang zh"), /“a-c=3”既不属于/);
  assert.throws(() => printed("1+1+1 --rtt A-B=5 --rtt A-C=40"), /in one flag/);
  assert.equal(answered("--rtt 9 --rtt 5 2 1").roundTrips[0].ms, 5);
});

Deno.test('"3 region" means the same as "3 regions"', () => {
  assert.deepEqual(answered("3 nodes 3 region").roundTrips, answered("3 nodes 3 regions").roundTrips);
});

Deno.test("sites that are named like different places ask for measured round trips", () => {
  const asks = (line: string) => /measured round trips/.test(answered(line).notices.join());
  const far = [
    "北京=2,上海=2,深圳=1",
    "成都机房=2,拉萨机房=1",
    "fra=2,ams=1",
    "Zürich,Oslo",
    "cn-beijing-a=2,cn-hangzhou-b=1",
    "eastus=2,westeurope=1",
  ];
  const near = [
    "2+2+1",
    "机房A=2,机房B=1",
    "room1=2,rackB=1",
    "北京A=2,北京二区=1",
    "fra1=2,fra2=1",
    "main=3,backup=2",
    "fra=2,ams=1 --rtt 8",
  ];

  assert.deepEqual([...far, ...near].filter(asks), far);
});

Deno.test("zones and regions set the distances, also after Chinese numerals", () => {
  assert.deepEqual(answered("五个节点 三个地域"), answered("5 nodes 3 regions"));
  assert.deepEqual(answered("三节点三可用区"), answered("3 nodes 3 zones"));
});
