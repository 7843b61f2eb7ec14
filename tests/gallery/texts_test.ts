// The gallery's texts, and the headline and the top bar of its runs, against what happens in those runs.

import assert from "node:assert/strict";
import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import { quorumFact, situationOf } from "#core/cluster/frame/situation.ts";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { galleryEn, type GalleryStrings } from "#web/pages/gallery/en.ts";
import { RULE_FACTS } from "#web/pages/gallery/rule_facts.ts";
import { galleryZh } from "#web/pages/gallery/zh.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { assertClaims } from "./claims.ts";
import { CLOCK, PlayedRun } from "./played_run.ts";
import { RULE_CLAIMS } from "./rule_claims.ts";

for (const { key, group } of BROKEN_RULES) {
  const record = galleryRecord(key)!;
  const { plan, actions } = galleryFile(record);

  Deno.test(`the texts of "${key}" say what its run shows`, () => {
    const { broken: _, ...soundPlan } = plan;
    // A violation by the last action is found when the run goes on.
    const run = new PlayedRun({ plan, actions }, record.endMs + (record.invariant === null ? 0 : 1));
    const sound = new PlayedRun({ plan: soundPlan, actions }, record.endMs);
    // The title and the reason state the rule, and the wrong answers are wrong on purpose.
    const textOf = ({ rules }: GalleryStrings) => {
      const { otherwise, ask, options, outcome, ending = "" } = rules[key];
      return [otherwise, ask, options[RULE_FACTS[key].right], outcome, ending].join("\n");
    };

    assertClaims(RULE_CLAIMS[key](run, sound), { en: textOf(galleryEn), zh: textOf(galleryZh) });
    for (const { rules } of [galleryEn, galleryZh] as GalleryStrings[]) {
      assert.equal(rules[key].ending !== undefined, record.invariant === null);
    }
    assert.equal(record.foundEvents === 0, group === "progress", "only the liveness runs are scripted");
  });

  Deno.test(`without "${key}", no headline rules out what happens next`, () => {
    const run = new SimRun({ plan, actions });
    const picture = new SimPicture();
    const untilMs = Math.min(record.endMs, record.fromMs + 1_000);
    const whole = new PlayedRun({ plan, actions }, untilMs);
    for (let ms = record.fromMs; ms < untilMs; ms += 3) {
      run.advanceTo(ms);
      const frame = picture.of(run, { events: [], clock: CLOCK });
      const situation = situationOf(frame);
      const nextActionMs = actions.find(({ atMs }) => atMs > ms)?.atMs ?? Infinity;
      const follows = ({ atMs }: { atMs: number }) => atMs > ms && atMs < nextActionMs;
      const wins = whole.roles("leader").filter(follows);
      const what = `${JSON.stringify(situation)} at ${ms} ms`;

      if (situation.kind === "noQuorum") assert.deepEqual(wins, [], what);
      if (situation.kind === "splitVote") assert(wins.every(({ term }) => term !== situation.term), what);
      if (situation.kind === "leads" && situation.reach === null) {
        assert(!whole.roles("candidate").some(follows), what);
      }
      if (situation.kind === "stale") {
        const commits = whole.events("committed", Number(situation.name.at(-1))).filter(({ facts }) => facts);
        assert(!commits.some(follows), what);
      }
      const { holders, size } = quorumFact(frame);
      assert(holders.length <= size, `${holders} of ${size} voters at ${ms} ms`);
    }
  });
}

Deno.test("the gallery's introduction counts its rules", () => {
  const count = (isLiveness: boolean) =>
    BROKEN_RULES.filter(({ group }) => (group === "progress") === isLiveness).length;

  assert.deepEqual([count(false), count(true)], [16, 3]);
  assert.match(galleryEn.lede, /sixteen safety rules and three liveness rules/);
  assert.match(galleryZh.lede, /^十六条安全规则、三条活性规则/);
});

Deno.test("where half of the votes are enough, the quorum shown is half", () => {
  const record = galleryRecord("moreThanHalf")!;

  const { needed, size, lostBecause } = quorumFact(
    new PlayedRun(galleryFile(record), record.endMs - 10).frame,
  );

  assert.deepEqual([needed, size, lostBecause], [2, 4, null]);
});

Deno.test("a member that wins and crashes between two frames is drawn in the term that it won", () => {
  const record = galleryRecord("voteOnDiskFirst")!;
  const run = new SimRun(galleryFile(record));
  const picture = new SimPicture();
  picture.of(run, { events: [], clock: CLOCK });

  run.advanceTo(record.endMs);

  const { state, view } = picture.of(run, { events: [], clock: CLOCK }).members[1]!;
  assert.deepEqual([state, view!.term], ["stopped", 2]);
});
