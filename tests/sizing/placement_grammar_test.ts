// Placements in words: each is read as what it means, or refused with the word that stands in the way.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { phrased } from "#core/base/reason.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { PLACEMENT_REASONS_ZH } from "#core/cluster/sites/placement_reasons.ts";
import { distanceIn, parsePlacement, printPlacement } from "#core/cluster/sites/placement_text.ts";
import { phrasing } from "./phrasings.ts";

function read(text: string): string | null {
  const parsed = parsePlacement(text);
  return parsed.ok ? printPlacement(parsed.placement) : null;
}

function refusalsOf(text: string): [english: string, chinese: string] {
  const parsed = parsePlacement(text);
  assert.ok(!parsed.ok, `${text} is read as ${read(text)}`);
  return [parsed.error.text, phrased(parsed.error, PLACEMENT_REASONS_ZH)];
}

const READ = {
  "three nodes": "3",
  "3 etcd nodes": "3",
  "a three-node etcd cluster": "3",
  "只有三台服务器": "3",
  "一个三节点集群": "3",
  "3 nodes in Frankfurt": "Frankfurt=3",
  "zone A: 2, zone B: 2, zone C: 1": "2+2+1",
  "zone 1: 2, zone 2: 1": "zone1=2,zone2=1",
  "2 in DC1, 1 in DC2": "DC1=2,DC2=1",
  "2 in us-east-1a, 2 in us-east-1b, 1 in us-east-1c": "us-east-1a=2,us-east-1b=2,us-east-1c=1",
  "Site1 has 3 nodes, Site2 has 2 nodes": "Site1=3,Site2=2",
  "DC1 (primary): 2 etcd, DC2 (secondary): 1 etcd": "DC1=2,DC2=1",
  "two members in data center A and one in data center B": "2+1",
  "DC1: 2 servers, DC2: 2 servers, DC3: 1 voter": "DC1=2,DC2=2,DC3=1",
  "机房A：3个节点，机房B：2个成员": "机房A=3,机房B=2",
  "机房 A 3 台，机房 B 2 台": "机房A=3,机房B=2",
  "北京两台上海两台深圳一台": "北京=2,上海=2,深圳=1",
  "北京、上海各两台，深圳一台": "北京=2,上海=2,深圳=1",
  "DC1, DC2 and DC3 each have one node": "DC1=1,DC2=1,DC3=1",
  "主中心三，备中心二": "主中心=3,备中心=2",
  "机房一，机房二": "机房一=1,机房二=1",
  "5 nodes across 3 availability zones": "2+2+1",
  "5 Consul servers across 3 availability zones": "2+2+1",
  "5 node cluster spread across two sites": "3+2",
  "nodes: 5, zones: 3": "2+2+1",
  "两地三中心五副本": "2+2+1",
  "两地三中心：2+2+1": "2+2+1",
  "3个机房，每个机房一个节点": "1+1+1",
  "3 nodes, one per zone": "1+1+1",
  "3 zones x 2 nodes": "2+2+2",
  "1 voter and 1 learner in each of 3 zones": "1,1L+1,1L+1,1L",
  "3 voters + 1 learner": "3+1L",
  "3 voters, 1 learner": "3,1L",
  "DC1: 2 voters + 1 learner, DC2: 1 voter": "DC1=2,1L,DC2=1",
  "DC1: 3, 1 learner in DC2": "DC1=3,DC2=1L",
  "2台服务器+1台": "2+1",
};

Deno.test("ordinary phrasings are read, in any letter case", () => {
  for (const [text, meant] of Object.entries(READ)) {
    assert.equal(read(text), meant, text);
    assert.equal(read(text.toUpperCase())?.toUpperCase(), meant.toUpperCase(), text);
  }
});

/** The words that the refusal quotes. */
const REFUSED = {
  "3 masters + 2 nodes": ["masters", "nodes"],
  "3 master 2 node": ["master", "node"],
  "master 3, node 2": ["master", "node"],
  "3 masters + 2 workers": ["workers"],
  "masters: 3, workers: 2": ["workers"],
  "三个主节点，两个工作节点": ["工作节点"],
  "DC1: 3 servers, DC2: 3 servers, 1 client": ["client"],
  "两台，三个节点": ["台", "节点"],
  "三台，三副本": ["台", "副本"],
  "3 hosts, 3 VMs": ["hosts", "VMs"],
  "主备机房各两台": ["各"],
  "三主，两从": ["三主"],
  "2 nodes + 1 arbiter": ["arbiter"],
  "3 etcd in 2 DC, latency < 5ms": ["latency"],
  "3-node cluster, each node has 4GB memory": ["each"],
  "dc1-master,dc2-master": ["dc1-master"],
  "3 or 5": ["or"],
  "3-5 nodes": ["3", "5 nodes"],
  "3+2 DCs": ["3", "2 DCs"],
  "3 nodes in different zones": ["zones"],
  "3节点在多地": ["多地"],
  "3个节点各在一个机房": ["各"],
  "2 DCs with 3 nodes": ["with"],
  "3 zones, 1 per rack": ["per rack"],
  "5 nodes in 3 zones, 2 each": ["5 nodes", "2"],
  "共3台，北京2台，上海1台": ["3台"],
  "New York: 2, London: 1": ["New York"],
  "两地三中心": ["两地三中心"],
  "同城三机房": ["同城三机房"],
  "同城两机房，异地一机房": ["同城两机房"],
};

Deno.test("a refusal names the word and gives an example, in both languages", () => {
  for (const [text, words] of Object.entries(REFUSED)) {
    for (const message of refusalsOf(text)) {
      assert.deepEqual(
        [...message.matchAll(/“([^“”]{1,30})”/g)].map(([, word]) => word).slice(0, words.length),
        words,
        text,
      );
      assert.match(message, /(like|如) \S*\d/, text);
    }
  }
});

Deno.test("a count of sites alone asks for the number of members", () => {
  for (const text of ["两地三中心", "同城三机房", "三地五中心", "3 zones"]) {
    const [english, chinese] = refusalsOf(text);

    assert.match(english, /How many members/);
    assert.match(chinese, /几个成员/);
  }
});

Deno.test("a refusal quotes no control characters, and no more than a name's length", () => {
  const [message] = refusalsOf(`3 \u001b[2J${"x".repeat(500)}`);

  assert.match(message, /^“\ufffd\[2Jx{26}…”/);
});

Deno.test("zones and regions say how far apart they are, wherever the word stands", () => {
  const distances = {
    "3 zones, 5 nodes": "zones",
    "zone A: 2, zone B: 1": "zones",
    "同城三机房三节点": "zones",
    "3 regions, one node each": "regions",
    "两地三中心五副本": null,
    "5 nodes in 3 DCs": null,
    "可用区A=2,可用区B=1": null,
    "3 masters + 2 nodes in 3 zones": null,
  };

  for (const [text, distance] of Object.entries(distances)) assert.equal(distanceIn(text), distance, text);
});

Deno.test("any word of the grammar can name a site, so every placement can be printed and read back", () => {
  for (
    const name of ["node", "workers", "three", "in", "L", "x", "total", "三", "两台", "每个机房", "学习者"]
  ) {
    const placement = placementOf([{ name, voters: 2, learners: 1 }, { name: "other", voters: 1 }]);

    assert.deepEqual(parsePlacement(printPlacement(placement)), { ok: true, placement });
  }
});

Deno.test("a generated phrasing is read as its placement or refused, and never as another", () => {
  const random = new Prng(1);
  const phrasings = Array.from({ length: 5_000 }, () => phrasing(random));

  const results = phrasings.map(({ text, meant }) => ({ text, meant, read: read(text) }));

  assert.deepEqual(results.filter(({ meant, read }) => read !== null && read !== meant), []);
  const meaningful = results.filter(({ meant }) => meant !== null);
  const refused = meaningful.filter(({ read }) => read === null).map(({ text }) => text);
  assert.ok(
    refused.length < 0.02 * meaningful.length,
    `${refused.length} are refused:\n${refused.join("\n")}`,
  );
});

Deno.test("a stray word is never dropped: it is a site's name, or the text is refused", () => {
  const random = new Prng(2);
  for (let round = 0; round < 2_000; round++) {
    const pieces = phrasing(random).text.split(" ");
    const stray = random.pick(["banana", "香蕉"]);
    const text = pieces.toSpliced(random.between(0, pieces.length), 0, stray).join(" ");

    assert.ok(read(text)?.includes(stray) ?? true, `${text} is read as ${read(text)}`);
  }
});

Deno.test("what 0.9.0 or 0.10.0 read rightly is read the same, and their mistakes are not repeated", async () => {
  const table = await Deno.readTextFile(new URL("released_placements.tsv", import.meta.url));
  const rows = table.trimEnd().split("\n").filter((line) => !line.startsWith("#")).map((line) => {
    const [text, meant, ...released] = line.split("\t").map((cell) => cell === "-" ? null : cell);
    return { text, meant, released, now: read(text!) };
  });

  const right = rows.filter(({ meant, released }) => meant !== null && released.includes(meant));
  const wrong = rows.filter((row) => !right.includes(row));

  assert.ok(right.length > 500 && wrong.length > 100, `${right.length} right, ${wrong.length} wrong`);
  assert.deepEqual(right.filter(({ meant, now }) => now !== meant), []);
  assert.deepEqual(wrong.filter(({ meant, now }) => now !== null && now !== meant), []);
});
