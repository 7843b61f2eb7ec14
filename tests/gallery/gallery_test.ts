// The gallery's recorded runs, compared with what the page claims about them: each breaks the invariant at
// the recorded event, and the complete core with the same plan, seed and actions breaks none. If one fails
// because the core takes other steps now, `deno task gallery` finds a new run.

import assert from "node:assert/strict";
import { BROKEN_INVARIANTS } from "#core/cluster/verification/broken_rule_invariants.ts";
import type { InvariantName } from "#core/cluster/violation.ts";
import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import { findCounterexample } from "./find.ts";
import { reportedLogOf } from "#core/cluster/frame/reported_log.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { galleryFile, galleryRecord, galleryRuns } from "#core/cluster/timeline/gallery/mod.ts";
import { type ProgressRuleKey, scriptProgress } from "./progress.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { readRunQuery, runQuery } from "#workers/share/run_link.ts";
import { GLYPHS } from "#web/pages/gallery/glyphs.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import * as raftRules from "#core/member/raft/rules.ts";
import { RULE_FACTS } from "#web/pages/gallery/rule_facts.ts";
import { galleryEn } from "#web/pages/gallery/en.ts";
import { galleryZh } from "#web/pages/gallery/zh.ts";

function leaderTerms(run: SimRun): readonly number[] {
  return run.sim.views().filter(({ role }) => role === "leader").map(({ term }) => term);
}

for (const rule of BROKEN_RULES.filter(({ group }) => group !== "progress")) {
  Deno.test(`the run without "${rule.key}" fails at the recorded event, and correct Raft does not`, () => {
    const record = galleryRecord(rule.key)!;
    const { broken, sound } = galleryRuns(rule.key);
    assert(broken.nowMs < record.endMs, "a visitor comes in before it breaks");

    broken.advanceTo(record.endMs + 1_000);

    const { violation } = broken;
    assert.equal(violation?.invariant, record.invariant);
    assert.equal(violation.eventNumber, record.events);
    assert(BROKEN_INVARIANTS[rule.key].includes(record.invariant!));
    assert.equal(sound.violation, null);
    assert(sound.nowMs >= record.endMs, "the sound run reaches as far");
  });
}

Deno.test("without random election timeouts no leader is elected; with them one soon is", () => {
  const { broken, sound } = galleryRuns("randomTimeouts");
  broken.advanceTo(galleryRecord("randomTimeouts")!.endMs);

  assert.deepEqual(leaderTerms(broken), []);
  assert.equal(leaderTerms(sound).length, 1);
});

Deno.test("without pre-vote a flapping link deposes the leader; with it the term stays", () => {
  const { broken, sound } = galleryRuns("askBeforeTerm");
  const before = Math.max(...leaderTerms(broken));
  broken.advanceTo(galleryRecord("askBeforeTerm")!.endMs);

  assert(Math.max(...broken.sim.views().map(({ term }) => term)) >= before + 3);
  assert.deepEqual(leaderTerms(sound), [before]);
});

Deno.test("if the leader of an old term blocks campaigns, no member asks for votes; if only the current leader does, one wins", () => {
  const { endMs } = galleryRecord("onlyPresentLeaderHoldsOff")!;
  const { broken, sound } = galleryRuns("onlyPresentLeaderHoldsOff");
  broken.advanceTo(endMs);

  // The member that receives nothing still acts as leader of a term that is over.
  const newest = Math.max(...broken.sim.views().map(({ term }) => term));
  assert(leaderTerms(broken).every((term) => term < newest));
  assert(leaderTerms(sound).some((term) => term > newest));
});

Deno.test("the runs scripted for the progress group are those that the gallery shows", () => {
  for (const { key } of BROKEN_RULES.filter(({ group }) => group === "progress")) {
    const { plan, actions, fromMs, endMs } = scriptProgress(key as ProgressRuleKey);
    const record = galleryRecord(key)!;
    const shown = galleryFile(record);

    assert.deepEqual(
      [plan, actions, fromMs, endMs],
      [shown.plan, shown.actions, record.fromMs, record.endMs],
      key,
    );
  }
});

Deno.test("a counterexample is found again for a rule that is taken out, and is shorter than the run it was found in", () => {
  const found = findCounterexample("oneVotePerTerm", { choice: 1 })!;

  assert(BROKEN_INVARIANTS.oneVotePerTerm.includes(found.violation.invariant as InvariantName));
  assert(found.violation.eventNumber < found.foundEvents);
  const again = new SimRun({ plan: found.plan, actions: found.actions });
  again.advanceTo(found.violation.atMs + 1);
  assert.equal(again.violation?.eventNumber, found.violation.eventNumber);
});

Deno.test("a link to a run without a rule opens that run, and an unknown rule is refused", async () => {
  const file = galleryFile(galleryRecord("oneVotePerTerm")!);
  const query = await runQuery(file);
  const reading = await readRunQuery(query);

  assert(reading.kind === "run");
  assert.deepEqual(reading.file.plan, file.plan);
  assert.deepEqual(reading.file.actions, file.actions);
  const foreign = await runQuery({ ...file, plan: { ...file.plan, broken: "noSuchRule" as never } });
  assert.equal((await readRunQuery(foreign)).kind, "broken");
});

Deno.test("every rule has texts in both languages, a drawing, and a line of code that is in the core", () => {
  const functions: Record<string, unknown> = { ...raftRules, majorityOf };
  // Compiled functions keep neither their layout nor redundant parentheses.
  const bare = (code: unknown) => String(code).replace(/\breturn\b|[\s;()]/g, "");
  for (const { key, without } of BROKEN_RULES) {
    const { name, kept, out } = RULE_FACTS[key];
    assert(bare(functions[name]).endsWith(`{${bare(kept)}}`), `${key}: ${kept}`);
    assert(bare(Object.values(without)[0]).includes(bare(out)), `${key}: ${out}`);
    assert(GLYPHS[key].length > 0);
    for (const { rules } of [galleryEn, galleryZh]) {
      assert.equal(rules[key].options.length, 3);
      assert.equal(new Set([...rules[key].options, rules[key].outcome, rules[key].why]).size, 5);
    }
    assert.match(galleryZh.rules[key].title, /[一-鿿]/);
  }
  assert.deepEqual([0, 1, 2].map((at) => Object.values(RULE_FACTS).some(({ right }) => right === at)), [
    true,
    true,
    true,
  ]);
});

Deno.test("the entries that a member has lost with its snapshot are not drawn", () => {
  const { plan, actions } = galleryFile(galleryRecord("snapshotBeforeCut")!);
  const run = new SimRun({ plan, actions });
  run.advanceTo(actions.at(-1)!.atMs + 1_000);

  const { members } = new SimPicture().of(run, { events: [], clock: { scale: 1, paused: true } });

  assert.match(run.violation!.message, /Everything before entry 7 is lost/);
  assert.deepEqual(members.map((member) => reportedLogOf(member) !== null), [true, false, true]);
});
