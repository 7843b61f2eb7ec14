// Changing one input of Sizing changes no other, and no verdict ignores an input.

import assert from "node:assert/strict";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { fitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { adviceFor } from "#core/teaching/sizing/model/advice.ts";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { clientTable } from "#core/teaching/sizing/model/client_view.ts";
import { describe, describeText } from "#core/teaching/sizing/model/description.ts";
import { ASSUMED } from "#core/teaching/sizing/model/round_trips.ts";
import { PRESETS } from "#core/teaching/sizing/model/workload.ts";
import { verifyCommand } from "#core/teaching/sizing/real_commands.ts";
import { queryOf, statedIn } from "#web/pages/sizing/link.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown } from "../support/shown.ts";
import { open, placementField, press } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;
/** URLs that open the table, by the round-trip times that they show. */
const STARTS = { zones: "#/sizing", regions: "#/lab/figures?links=regions" };

for (const [distance, address] of Object.entries(STARTS)) {
  pageTest(
    `among ${distance}, a placement has one answer, however it is entered`,
    STILL,
    async ({ page, url }) => {
      const answer = async () => (await page.locator("[data-loss] td").allInnerTexts()).join("|");
      for (const [size, placement] of [[4, "2+1+1"], [5, "2+2+1"]]) {
        await open(page, url + address);
        await press(page, `${size} members`);
        await page.waitForURL((at) => at.hash.includes(`sites=${placement}&`));
        const picked = await answer();

        await open(page, url + address);
        await placementField(page).fill("3");
        await placementField(page).fill(placement);
        await assertShown(answer, picked);

        await placementField(page).fill(placement.slice(0, -2));
        await press(page, /^Add a (site|zone)$/);
        await assertShown(answer, picked);

        await page.waitForURL((at) => at.hash.includes(`sites=${placement}&`));
        await open(page, page.url());
        await assertShown(answer, picked);
      }
    },
  );
}

Deno.test("the address and the printed command give the same answers as the description", () => {
  const distances = [
    ASSUMED.zones,
    ASSUMED.regions,
    new Map(),
    new Map([["all", 7]]),
    new Map([["0-1", 12], ["local", 2]]),
  ];
  const counts = [0, 1, 2, 3];
  const placements = counts.slice(1).flatMap((a) => counts.flatMap((b) => counts.map((c) => [a, b, c])))
    .filter(([a, b, c]) => a >= b && b >= c).map((all) => all.filter(Boolean).join("+"));
  const answersOf = (description) => clientTable(description).map((row) => JSON.stringify(row));
  for (const roundTrips of distances) {
    for (const text of [...placements, "3+1L", "fra=2, ams=2, lon=1"]) {
      const { sites } = parsePlacement(text).placement;
      const described = describe({ sites, roundTrips, fields: { fsync: "4" } });

      const reloaded = describe(statedIn(new URLSearchParams(`${queryOf(described.stated, null)}`)).stated);
      const verify = verifyCommand(described);
      const [, words, rtt, fsync] = /sizing (.+?)(?: --rtt (.+))? --fsync (.+) --verify/.exec(
        verify.replaceAll("'", ""),
      );

      for (const other of [reloaded, describeText(words, { rtt, fsync })]) {
        assert.deepEqual(
          answersOf(other),
          answersOf(described),
          `${text} with ${[...roundTrips]}: ${verify}`,
        );
      }
    }
  }
});

Deno.test("a stated database size is held against the quota, with any preset and with or without keys", () => {
  for (const workload of PRESETS) {
    for (const keys of [null, "1000"]) {
      const described = (size, more = {}) => describeText("3", { workload, keys, "db-size": size, ...more });
      const what = `${workload}, keys ${keys}`;

      assert.match(fitAnswer(described("6GB"), ANSWER_EN).title, /does not fit|full/, what);
      assert.equal(capacityOf(described("1.5GB").workload).verdict, "tight", what);
      assert.equal(capacityOf(described("3GB", { quota: "8GiB" }).workload).verdict, "fits", what);
      assert.ok(adviceFor(described("3GB")).workload.quotaBytes >= 6e9, what);
      assert.ok(adviceFor(described("3GB")).needs.diskBytes >= 3e9, what);
    }
  }
});

Deno.test("without compaction, the database grows from today's size", () => {
  const secondsLeft = (fields) =>
    capacityOf(describeText("3", { retention: "none", ...fields }).workload).secondsUntilQuota;

  assert.ok(secondsLeft({ "db-size": "1.9GiB" }) < secondsLeft({}) / 10);
});
