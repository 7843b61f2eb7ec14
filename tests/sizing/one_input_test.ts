// Changing one input of Sizing changes no other, and no verdict ignores an input.

import assert from "node:assert/strict";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { fitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { adviceFor } from "#core/teaching/sizing/model/advice.ts";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { clientTable } from "#core/teaching/sizing/model/client_view.ts";
import { describe, describeText } from "#core/teaching/sizing/model/description.ts";
import { ASSUMED, roundTripsAfterTyping } from "#core/teaching/sizing/model/round_trips.ts";
import { PRESETS } from "#core/teaching/sizing/model/workload.ts";
import { realCommands } from "#core/teaching/sizing/real_commands.ts";
import { fieldsIn, queryOf, roundTripsIn } from "#web/pages/sizing/link.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown } from "../support/shown.ts";
import { open, press } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;
/** URLs that open the table, by the round-trip times that they show. */
const STARTS = { zones: "#/sizing", regions: "#/lab/figures?links=regions" };
const placementField = (page) => page.getByLabel(/Members per (site|zone)/);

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

Deno.test("typing keeps the distances, and the address and the printed command give the same answers", () => {
  const shownOnes = [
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
  for (const shown of shownOnes) {
    for (const text of [...placements, "3+1L", "fra=2, ams=2, lon=1"]) {
      const { sites } = parsePlacement(text).placement;
      const set = describe({ sites, roundTrips: shown, fields: {} });

      const typed = describe({
        sites,
        roundTrips: roundTripsAfterTyping({ text, sites }, shown),
        fields: {},
      });
      const address = new URLSearchParams(`${queryOf(typed.stated, null)}`);
      const reloaded = describe({
        sites,
        roundTrips: roundTripsIn(address, sites),
        fields: fieldsIn(address),
      });
      const { verify } = realCommands(typed, clientTable(typed)[0]);
      const [, words, rtt] = /sizing (.+?)(?: --rtt (.+))? --verify/.exec(verify.replaceAll("'", ""));

      for (const other of [typed, reloaded, describeText(words, { rtt })]) {
        assert.deepEqual(answersOf(other), answersOf(set), `${text} with ${[...shown]}: ${verify}`);
      }
    }
  }
});

pageTest(
  "a typed text that names regions sets the distances, and they stay",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/sizing`);

    await placementField(page).fill("5 nodes 3 regions");
    await page.waitForURL(/rtt=regions/);
    await placementField(page).fill("1+1+1");

    await page.waitForURL(/sites=1\+1\+1&rtt=regions/);
  },
);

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
