// Tests the texts and links of the classic scenarios.

import assert from "node:assert/strict";
import { MOMENTS, scriptedRun } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { MOMENT_GROUPS } from "#web/pages/classic_scenarios/groups.ts";
import { classicScenarioQuery } from "#web/pages/classic_scenarios/open_moment.ts";
import { momentsEn, type MomentsStrings } from "#web/pages/classic_scenarios/en.ts";
import { momentsZh } from "#web/pages/classic_scenarios/zh.ts";
import { LINK_LENGTH_MAX, readRunQuery } from "#workers/share/run_link.ts";
import { openRun } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { quorumFact } from "#core/cluster/frame/situation.ts";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import { eventsOf } from "#workers/browser/simulated/sim_events.ts";
import { headlineIn, read, textOf } from "../support/account/reading.ts";
import { assertClaims } from "../gallery/claims.ts";
import { PlayedRun } from "../gallery/played_run.ts";
import { MOMENT_CLAIMS } from "./moment_claims.ts";

const slugs = MOMENTS.map(({ slug }) => slug).sort();

Deno.test("every moment has texts in both languages, and a place on the page", () => {
  for (const { moments } of [momentsEn, momentsZh]) {
    assert.deepEqual(Object.keys(moments).sort(), slugs);
    for (const words of Object.values(moments)) {
      for (const text of [words.title, words.sentence, words.watch]) assert.ok(text.length > 3);
    }
  }
  assert.deepEqual(MOMENT_GROUPS.flatMap(({ slugs }) => slugs).sort(), slugs);
});

for (const moment of MOMENTS) {
  Deno.test(`the texts of "${moment.slug}" say what its run shows`, () => {
    const now = opened(moment.slug);
    const { run } = now;
    const end = now.at(Math.max(run.nowMs, run.actions.at(-1)!.atMs) + 1_000);
    const wordsOf = ({ moments }: MomentsStrings) => {
      const { title, sentence, watch, acts = [] } = moments[moment.slug]!;
      return [title, sentence, watch, ...acts].join("\n");
    };

    assertClaims(MOMENT_CLAIMS[moment.slug]!(now, end), { en: wordsOf(momentsEn), zh: wordsOf(momentsZh) });
    const { holders, size, needed, spare } = quorumFact(now.frame);
    assert(holders.length <= size && spare <= size - needed, "the top bar counts only voters");
  });
}

Deno.test("the account of a torn write names it on the opening screen", () => {
  const now = opened("torn-write");

  assert.match(accountOf(now), new RegExp(`cut a torn write of ${now.view(3).recovered.tornBytes} bytes`));
});

Deno.test("a leader that has removed itself steps down for that reason", () => {
  assert.match(accountOf(opened("removed-leader").at(2_000)), /infra1 stepped down: it had been removed/);
});

Deno.test("during a transfer, the headline does not say that heartbeats prevent an election", () => {
  assert.doesNotMatch(headlineIn(opened("leadership-handed-over").frame), /prevent/);
});

Deno.test("a moment's link is short, opens at the scripted moment, and the rest of the run follows", async () => {
  for (const slug of slugs) {
    const query = await classicScenarioQuery(slug);
    assert.ok(query !== null && query.toString().length < LINK_LENGTH_MAX, slug);
    assert.equal(query.get("m"), slug);
    const reading = await readRunQuery(query);
    assert.ok(reading.kind === "run", slug);
    const opening = openRun(reading.file);
    assert.ok(opening.kind === "open" && opening.agrees, slug);
  }
  const healed = await readRunQuery((await classicScenarioQuery("clean-cut-of-four"))!);
  assert.ok(healed.kind === "run");
  const opening = openRun(healed.file);
  assert.ok(opening.kind === "open" && opening.run.aheadCount > 0);
  assert.equal(await classicScenarioQuery("no-such-moment"), null);
});

function opened(slug: string): PlayedRun {
  const run = scriptedRun(MOMENTS.find((moment) => moment.slug === slug)!);
  return new PlayedRun(run, run.nowMs);
}

function accountOf({ run }: PlayedRun): string {
  const builder = new AccountBuilder(run.plan);
  for (const event of eventsOf(run)) builder.take(event);
  return textOf(read(builder.account, (id) => run.sim.member(id).info.name));
}
