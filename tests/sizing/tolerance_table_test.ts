// Tests the fault tolerance table, its verdict and the suggested placement.

import assert from "node:assert/strict";
import { placedMembers, type Placement, placementOf, sitePairs } from "#core/cluster/sites/placement.ts";
import { parsePlacement, printPlacement } from "#core/cluster/sites/placement_text.ts";
import { furtherFailuresTolerated, lossName, quorumOf } from "#core/teaching/sizing/losses.ts";
import { compositions, nearestBetter } from "#core/teaching/sizing/nearest_better.ts";
import { placesIn } from "#core/teaching/sizing/subsets.ts";
import { TOLERANCE_EN } from "#core/teaching/sizing/tolerance_en.ts";
import { needsFarSite, toleranceTable } from "#core/teaching/sizing/tolerance_table.ts";
import { TOLERANCE_ZH } from "#core/teaching/sizing/tolerance_zh.ts";
import { changeSentence, verdictOf } from "#core/teaching/sizing/verdict.ts";

function read(text: string, roundTrips = ""): Placement {
  const parsed = parsePlacement(text, roundTrips);
  assert.ok(parsed.ok, text);
  return parsed.placement;
}

/** For each loss, the risk of a forced restart, or the latencies by site and the failures still tolerated. */
function summary(text: string, roundTrips = ""): Record<string, string> {
  const placement = read(text, roundTrips);
  return Object.fromEntries(
    toleranceTable(placement).map((row) => {
      const latencies = row.latencyMs.map((ms) => ms ? [...new Set([ms.min, ms.max])].join("-") : ".");
      const name = lossName(row.loss, (site) => placement.sites[site]!.name);
      return [name, row.forcedRestart ?? `${latencies.join(" ")} +${row.tolerates}`];
    }),
  );
}

Deno.test("2+2+1 survives any site, and then waits for the far one", () => {
  assert.deepEqual(summary("2+2+1"), {
    "none": "2 2 30 +2",
    "member": "2 2 30 +1",
    "two-members": "2-30 2-30 30 +0",
    "site:A": ". 30 30 +0",
    "site:B": "30 . 30 +0",
    "site:C": "2 2 . +1",
    "link:A-B": "30 30 30 +0",
    "link:A-C": "2 2 30 +1",
    "link:B-C": "2 2 30 +1",
    "site+member:A": "can-lose",
    "site+member:B": "can-lose",
    "site+member:C": "2 2 . +0",
  });
  assert.deepEqual([2, 30].map((ms) => needsFarSite(read("2+2+1"), ms)), [false, true]);
  assert.ok(!needsFarSite(read("3+2"), 2) && !needsFarSite(read("3"), 0.5));
});

Deno.test("the risk of a forced restart depends on whether the lost voters were a quorum", () => {
  assert.equal(summary("3+2")["site:A"], "can-lose");
  assert.equal(summary("3+2")["link:A-B"], "0.5 . +0");
  assert.equal(summary("2+2")["site:A"], "copy-survives");
  assert.equal(summary("2+2")["link:A-B"], "one-side");
  assert.equal(summary("2+2")["site+member:A"], "can-lose");
  assert.equal(summary("3")["site:A"], "backup-only");
});

Deno.test("a learner never votes, leads or guarantees a copy", () => {
  assert.equal(summary("3+1L")["site:A"], "restore-only");
  assert.equal(summary("3+1L")["site:B"], "0.5 . +1");
  assert.equal(summary("3+1L")["site+member:A"], "backup-only");
  assert.equal(summary("2+2+1L")["link:A-B"], "one-side");
  assert.equal(summary("1+1L")["two-members"], "backup-only");
});

Deno.test("a single member waits for nobody, and a follower in the same site can be the slower one", () => {
  assert.equal(summary("1")["none"], "0 +0");
  assert.equal(summary("2+1", "A-B=1,local=5")["none"], "1 1 +1");
});

Deno.test("writes and tolerance follow their definitions, by brute force over all sets of voters", () => {
  for (const counts of [...compositions(7, 3), [2, 1, 2, 1], [1, 1, 2, 1, 2]]) {
    const placement = placementOf(counts);
    const siteOf = placedMembers(placement).map(({ site }) => site);
    const sets = Array.from({ length: 2 ** siteOf.length }, (_, mask) => placesIn(mask, siteOf.length));
    for (const cut of [null, ...sitePairs(counts.length)]) {
      const quorums = sets.filter((set) =>
        set.length === quorumOf(placement) &&
        !cut?.every((end) => set.some((member) => siteOf[member] === end))
      );
      const fatal = sets.filter((down) =>
        quorums.every((set) => set.some((member) => down.includes(member)))
      );
      const fewest = Math.min(...fatal.map((down) => down.length));

      assert.equal(
        furtherFailuresTolerated(placement, { down: [], cut }),
        fewest === 0 ? null : fewest - 1,
        `${counts} ${cut}`,
      );
    }
  }
});

Deno.test("the nearest better placement comes with the change that leads to it", () => {
  for (
    const [from, to, change] of [
      ["3+2", "2+2+1", "Move one voter from A to a new site."],
      ["2+2", "2+2+1", "Add one voter in a new site."],
      ["3+1L", "1+1+1", "Move two voters from A to B and a new site."],
      ["2+2+1L", "2+2+1", "Promote one learner in C."],
      ["2+1+1", "1+1+1", "Remove one voter from A."],
      ["2+2+1", "3+3+3", "Add four voters across A, B and C."],
      ["fra=2,c=2", "fra=2,c=2,D=1", "Add one voter in a new site."],
    ] as const
  ) {
    const better = nearestBetter(read(from))!;
    assert.deepEqual(
      [printPlacement(better.placement), changeSentence(read(from), better, TOLERANCE_EN)],
      [to, change],
    );
  }
  assert.equal(nearestBetter(read("3+3+3")), null);
});

Deno.test("the nearest better placement survives one more kind of loss and no fewer, in every table", () => {
  const fatalKinds = (placement: Placement) =>
    new Set(toleranceTable(placement).filter(({ writes }) => !writes).map(({ loss }) => loss.kind));
  for (const counts of compositions(9, 3)) {
    const before = fatalKinds(placementOf(counts));
    const better = nearestBetter(placementOf(counts));

    assert.equal(better === null, before.size === 0, `${counts}`);
    if (better === null) continue;
    const after = fatalKinds(better.placement);
    assert.ok(before.has(better.survives) && !after.has(better.survives), `${counts}`);
    assert.ok([...after].every((kind) => before.has(kind)), `${counts}`);
  }
});

Deno.test("the verdict says what stops writes, in both languages", () => {
  for (
    const [text, english, chinese] of [
      ["2", /^Stops if either voter fails\. 2 voters tolerate no more/, /任一投票成员/],
      ["3", /Survives losing any one member, but not the whole site/, /不能失去整个站点/],
      [
        "3+2",
        /Survives losing any two members, but not site A\. Site A holds a majority/,
        /不能失去站点 A/,
      ],
      ["2+2", /^Stops if either site A or site B fails\. In return/, /两个站点都有副本/],
      ["3+1L", /learner in B does not vote/, /B 的学习者/],
      ["2+2+1", /any two members, or any one site\. If site A or B fails, .* 30 ms/, /至少需要 30 ms/],
      ["3+3+3", /any four members, or any one site plus one member/, /加 1 个成员/],
    ] as const
  ) {
    assert.match(Object.values(verdictOf(read(text), TOLERANCE_EN)).join(" "), english);
    assert.match(Object.values(verdictOf(read(text), TOLERANCE_ZH)).join(""), chinese);
  }
});
