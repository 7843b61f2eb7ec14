// Sizing's recommendations, held against a brute force over random sites, distances and needs.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { sheetOf } from "#core/teaching/sizing/answers/sheet.ts";
import { SHEET_EN } from "#core/teaching/sizing/answers/sheet_en.ts";
import { describeSites, describeText } from "#core/teaching/sizing/model/description.ts";
import { resultOf } from "#core/teaching/sizing/model/result.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import * as oracle from "./choice_oracle.ts";

const TEXT = { answers: ANSWER_EN, sheet: SHEET_EN };
const NAMES = ["fra", "ams", "lon", "par", "nyc"];
const STRETCHED = "dc1-dc2=3,dc1-cloud=25,dc2-cloud=25";

function chosen(sites: string, fields = {}): string {
  const result = resultOf(describeSites(sites, fields));
  const placement = printPlacement(result.description.placement);
  return result.kind === "impossible" ? `${result.unmet}: ${placement}` : placement;
}

Deno.test("the usual cases get the usual placements, in whatever order the sites are given", () => {
  for (const sites of ["dc1,dc2,cloud", "cloud,dc1,dc2", "dc1,cloud,dc2"]) {
    assert.equal(chosen(sites, { rtt: STRETCHED, survive: "site" }), "dc1=2,dc2=2,cloud=1");
    assert.equal(chosen(sites, { rtt: STRETCHED, survive: "member" }), "dc1=3");
  }
  assert.equal(chosen("A,B,C", { rtt: "2" }), "1+1+1");
  assert.equal(chosen("A,B,C", { rtt: "2", survive: "member" }), "1+1+1");
  assert.equal(chosen("A,B,C", { rtt: "A-B=0.6,A-C=2.5,B-C=2.5" }), "1+1+1");
  assert.equal(chosen("A,B,C", { rtt: "2", availability: "99.99" }), "2+2+1");
  assert.equal(chosen("A,B,C", { rtt: "2", survive: "site+member" }), "3+3+3");
  assert.equal(chosen("A,B,C,D,E", { rtt: "2", survive: "site+member" }), "1+1+1+1+1");
  assert.equal(chosen("A,B", { survive: "site" }), "survive: 1+1+1");
  assert.equal(chosen("A", { availability: "99.99" }), "availability: 9");
});

function randomCase(random: Prng) {
  const names = NAMES.slice(0, random.between(1, 5));
  const ms = names.map(() => names.map(() => 0.5));
  for (const a of names.keys()) {
    for (let b = 0; b < a; b++) ms[a][b] = ms[b][a] = random.between(1, random.pick([4, 30, 150]));
  }
  const network = { names, ms, fsyncMs: random.pick([1, 1, 4]) };
  const wanted = {
    survive: random.pick(["member", "two-members", "site", "site", "site+member"] as const),
    availability: random.pick([null, null, 0.999, 0.9999, 0.99999, 0.9999999]),
    latency: random.pick([null, null, 12, 60, 150]),
  };
  const fields = {
    rtt: names.flatMap((a, at) => names.slice(0, at).map((b, to) => `${a}-${b}=${ms[at][to]}`)).join(),
    fsync: `${network.fsyncMs}ms`,
    survive: wanted.survive,
    availability: wanted.availability && `${(100 * wanted.availability).toFixed(5)}%`,
    latency: wanted.latency && `${wanted.latency}`,
  };
  return { network, wanted, fields };
}

/** The oracle's form of a description. Its leader is the first member of the leader's site. */
function clusterOf({ placement, leader }, names: readonly string[]) {
  const members = placement.sites.flatMap(({ name, voters }) => new Array(voters).fill(names.indexOf(name)));
  return { members, leader: members.indexOf(names.indexOf(placement.sites[leader].name)) };
}

Deno.test("each recommendation meets the need, no smaller placement does, and a larger one has a true reason", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 3_000 : 150); seed++) {
    const { network, wanted, fields } = randomCase(new Prng(seed));
    const what = `seed ${seed}: ${JSON.stringify(fields)}`;
    const ofSize = (size: number) => oracle.clustersOf(size, network.names.length);
    const smallest = [1, 2, 3, 4, 5, 6, 7, 8, 9].find((size) =>
      ofSize(size).some((one) => oracle.meets(network, one, wanted))
    );

    const result = resultOf(describeSites(network.names.join(), fields));

    assert.equal(result.kind === "impossible", smallest === undefined, what);
    if (result.kind === "impossible") {
      seen.add(`no ${result.unmet}`);
      continue;
    }
    const own = clusterOf(result.description, network.names);
    const other = clusterOf(result.smaller.description, network.names);
    const { whyNot } = sheetOf(result, TEXT);
    const { objection } = result.smaller;
    seen.add(objection);
    assert.ok(oracle.meets(network, own.members, wanted), what);
    assert.equal(other.members.length, own.members.length - 2, what);
    assert.equal(own.members.length, objection === "restart" ? smallest + 2 : smallest, what);
    const surviving = ofSize(other.members.length).filter((one) => oracle.survives(one, wanted.survive));
    const figures = whyNot.figure.bars.map(({ value }) => value);
    if (objection === "survive") assert.deepEqual(surviving, [], what);
    if (objection === "availability") {
      const best = Math.max(...surviving.map(oracle.availabilityOf));
      assert.ok(Math.abs(figures[0] / 525_960 - (1 - best)) < 1e-3 * (1 - best), what);
    }
    if (objection === "latency") {
      const rivals = surviving.filter((one) => oracle.availabilityOf(one) >= (wanted.availability ?? 0));
      const fastestMs = Math.min(...rivals.map((one) => oracle.slowestMs(network, one)));
      assert.deepEqual(figures, [fastestMs, oracle.slowestMs(network, own.members)], what);
    }
    if (wanted.latency !== null) {
      const isFast = (one) => oracle.slowestRestartMs(network, one) <= wanted.latency;
      const base = objection === "restart" ? other : own;
      const sparing = ofSize(smallest + 2).filter((one) => oracle.meets(network, one, wanted) && isFast(one));
      assert.equal(
        objection === "restart",
        !isFast(base.members) && smallest <= 5 && sparing.length > 0,
        what,
      );
      assert.ok(objection !== "restart" || isFast(own.members), what);
    } else if (objection === "restart") {
      const [slowMs, sparedMs] = [other, own].map(({ members, leader }) =>
        oracle.restartMs(network, members, leader)
      );
      const usualMs = oracle.writeMs(network, other.members, {
        leader: other.leader,
        client: other.members[other.leader],
      });
      assert.ok(oracle.meets(network, other.members, wanted), what);
      assert.ok(slowMs >= 2 * Math.max(usualMs, sparedMs), what);
      assert.deepEqual(figures, [slowMs, sparedMs], what);
      assert.ok(whyNot.text.includes(`from ${usualMs} to ${slowMs} ms`), what);
    }
  }
  assert.deepEqual([...seen].sort(), [
    "availability",
    "latency",
    "no availability",
    "no latency",
    "no survive",
    "restart",
    "survive",
  ]);
});

Deno.test("the sheet's rows for a follower and for the leader cover every such loss, and endpoints outlast the quorum", () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = new Prng(seed);
    const { network, fields: { rtt, fsync } } = randomCase(random);
    const members = random.pick(oracle.clustersOf(random.between(3, 9), network.names.length));
    const used = network.names.filter((_, site) => members.includes(site));
    const text = used.map((name) =>
      `${name}=${members.filter((site) => network.names[site] === name).length}`
    ).join();
    const among = rtt.split(",").filter((entry) =>
      entry.split(/[-=]/, 2).every((name) => used.includes(name))
    ).join();

    const result = resultOf(describeText(text, { rtt: among, fsync }));
    const { rows, columns } = sheetOf(result, TEXT);

    const followers = [...members.keys()].slice(1);
    const rangesOver = (cases) =>
      columns.map((name) => {
        const times = cases.map((one) =>
          oracle.writeMs(network, members, { ...one, client: network.names.indexOf(name) })
        );
        return { min: Math.min(...times), max: Math.max(...times) };
      });
    assert.deepEqual(
      rows[1].clients,
      rangesOver(followers.map((at) => ({ leader: 0, down: [at] }))),
      `${text} ${among}`,
    );
    assert.deepEqual(
      rows[2].clients,
      rangesOver(followers.map((leader) => ({ leader, down: [0] }))),
      `${text} ${among}`,
    );
    assert.ok(members.length - result.endpoints.length <= members.length / 2, `${text} ${among}`);
  }
});
