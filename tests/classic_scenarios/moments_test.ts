// Tests the texts and links of the classic scenarios.

import assert from "node:assert/strict";
import { MOMENTS } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { MOMENT_GROUPS } from "#web/pages/classic_scenarios/groups.ts";
import { classicScenarioQuery } from "#web/pages/classic_scenarios/open_moment.ts";
import { momentsEn } from "#web/pages/classic_scenarios/en.ts";
import { momentsZh } from "#web/pages/classic_scenarios/zh.ts";
import { LINK_LENGTH_MAX, readRunQuery } from "#workers/share/run_link.ts";
import { openRun } from "#core/cluster/timeline/saved_runs/run_file.ts";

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
