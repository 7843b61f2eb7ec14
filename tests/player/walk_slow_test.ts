// The player's rules, and the sameness of a link, over many random runs on the simulated tab.

import assert from "node:assert/strict";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { placedPlan } from "#core/cluster/sites/sites.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { planOfSeed, visit } from "../support/account/random_visit.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { pictureOf, storyOf, throughLink } from "./seen.ts";
import { BASIC_PRESSES, walk } from "./walk.ts";

Deno.test("the player keeps its rules on many random walks", async () => {
  for (let seed = 10; seed < (IS_LONG_FORM ? 2_010 : 12); seed++) await walk(seed);
});

Deno.test("a link tells the same story after wiped and full disks, handovers, bad links and across sites", async () => {
  for (let seed = 1; seed <= (IS_LONG_FORM ? 60 : 4); seed += IS_LONG_FORM ? 1 : 3) {
    using tab = new SimulatedTab(seed);
    await tab.load({
      ...planOfSeed(seed),
      ...(seed % 4 === 0 && placedPlan(parsePlacement("2+1", "10").placement)),
    });
    await tab.untilStarted();
    const [from, to] = tab.host.frame.members.map(({ id }) => id), player = new Player(tab.host);
    if (to) {
      await player.act({ kind: "link", from, to, settings: { lossPerMille: 200, duplicatePerMille: 300 } });
    }
    await tab.loop.settle(visit(tab.host, { seed, stepCount: 20 }));

    const reader = await throughLink(player, tab);

    assert.deepEqual(
      [seed, storyOf(reader), pictureOf(reader.frame)],
      [seed, storyOf(player), pictureOf(player.frame)],
    );
  }
});

Deno.test("a branch and its link agree on a member that was still starting at the fork", async () => {
  for (const seed of [911, 1_975]) await walk(seed, BASIC_PRESSES);
});

Deno.test("a link shows the last term of a member that changed and crashed in one millisecond", () =>
  walk(1_114, BASIC_PRESSES));
