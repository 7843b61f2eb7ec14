// A round trip belongs to its two sites, and an assumed one is never shown as entered.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { describe, describeSites } from "#core/teaching/sizing/model/description.ts";
import { assumedRoundTripsMs } from "#core/teaching/sizing/model/guesses.ts";
import { resultOf } from "#core/teaching/sizing/model/result.ts";
import { queryOf, statedIn } from "#web/pages/sizing/link.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { assertRow, open, placementField, press, sheet } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;
const CITIES = ["London", "Paris", "Tokyo", "Oslo"];
const msBetween = (a: string, b: string) => 100 + 2 ** CITIES.indexOf(a) + 2 ** CITIES.indexOf(b);
const pairsOf = (names: readonly string[]) =>
  names.flatMap((a, at) => names.slice(at + 1).map((b) => [a, b]));
const entriesOf = (names: readonly string[]) =>
  pairsOf(names).map(([a, b]) => `${a}-${b}=${msBetween(a, b)}`).sort().join();

pageTest(
  "through random edits, removals and reorderings, each pair keeps its round trip",
  STILL,
  async ({ page, url }) => {
    const random = new Prng(1);
    await open(page, `${url}#/lab?sites=London=1,Paris=1,Tokyo=1,Oslo=1`, { folds: [] });
    await press(page, /^Round trips/);
    for (const [a, b] of pairsOf(CITIES)) {
      await page.getByRole("textbox", { name: `${a}–${b}` }).fill(
        `${msBetween(a, b)}`,
      );
    }

    for (let step = 0; step < 40; step++) {
      let names = CITIES.map((name) => ({ name, place: random.below(100) })).sort((a, b) => a.place - b.place)
        .map(({ name }) => name).slice(random.below(3));
      const way = random.pick(["counts", "names", "boxes"]);
      await placementField(page).fill(
        names.map((name) => way === "names" ? name : `${name} ${way === "boxes" ? 1 : random.between(1, 2)}`)
          .join(", "),
      );
      if (way === "boxes" && names.length > 2) {
        await page.locator(`[data-site=${names[0]}]`).click();
        await page.locator(`[data-site=${names[1]}]`).click();
        names = names.slice(1);
      }

      await assertShown(
        () => new URLSearchParams(page.url().split("?")[1]).get("rtt")?.split(",").sort().join(),
        entriesOf(names),
      );
      const drawn = await sheet(page).locator("svg .truncate").allInnerTexts();
      const labels = await sheet(page).locator("svg .trip").allInnerTexts();
      assert.deepEqual(
        labels.map((label) => label.trim()),
        pairsOf(drawn).map(([a, b]) => `${msBetween(a, b)} ms`),
        `step ${step}`,
      );
    }
  },
);

pageTest(
  "a new site does not inherit the round trips of the one that it replaces",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab?sites=London=2,Paris=1&rtt=London-Paris=10`, { folds: [] });

    await placementField(page).fill("London 2, Tokyo 1");

    await page.getByRole("button", { name: /^Round trips assumed/ }).waitFor();
    await expect(sheet(page).locator("svg .trip")).toHaveText("≈2 ms");
  },
);

pageTest(
  "a lettered site keeps its round trips when the one before it is emptied",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab?sites=2+1+1&rtt=A-B=10,A-C=220,B-C=230`, { folds: [] });

    await page.locator("[data-site=B]").click();
    await page.locator("[data-site=A]").click();

    await expect(sheet(page).locator("svg .trip")).toHaveText("220 ms");
  },
);

pageTest("an assumed distance ends with the text that names it", STILL, async ({ page, url }) => {
  await open(page, `${url}#/lab?sites=3`);
  for (
    const [text, latencies] of [
      ["5 nodes 3 regions", "71 ms | 141 ms | 141 ms"],
      ["2+2+1", "3 ms | 5 ms | 33 ms"],
      ["5 nodes 3 zones", "3 ms | 5 ms | 5 ms"],
      ["两地三中心五节点", "3 ms | 5 ms | 33 ms"],
      ["az1=3,az2=2,az3=2", "3 ms | 5 ms | 5 ms"],
      ["az1, az2, az3,", "3 ms | 5 ms | 5 ms"],
    ]
  ) {
    await placementField(page).fill(text);
    await assertRow(page, "none", latencies);
  }
});

pageTest(
  "Compare reads regions as the main field does, also after a reload, and Use keeps them",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab`);
    await placementField(page).fill("3 nodes in 3 zones");
    await press(page, "Compare");

    await page.getByLabel("Compared with").fill("3 nodes in 3 regions");
    await page.waitForURL(/vs=.*regions/);
    await open(page, page.url());

    await assertRow(page, "none", "3 ms | 5 ms | 5 ms | 71 ms | 141 ms | 141 ms");
    await press(page, "Use 1+1+1");
    await assertRow(page, "none", "71 ms | 141 ms | 141 ms");
    await page.getByRole("button", { name: /^Round trips assumed/ }).waitFor();
  },
);

pageTest("a compared placement finds its sites by name", STILL, async ({ page, url }) => {
  await open(
    page,
    `${url}#/lab?sites=London=2,Paris=2,Tokyo=1&rtt=London-Paris=10,London-Tokyo=220,Paris-Tokyo=230&vs=London=2,Tokyo=1`,
  );

  await assertRow(page, "none", "11 ms | 21 ms | 231 ms | 1.5 ms | 222 ms");
});

Deno.test("a chosen placement and its link keep the round trips that were assumed for its sites", () => {
  const asked = describeSites("w,x,y,z", { rtt: "w-x=90,y-z=4" });
  const msOf = ({ placement }, a, b) => {
    const [from, to] = [a, b].map((wanted) => placement.sites.findIndex(({ name }) => name === wanted));
    return placement.roundTripsMs[from][to];
  };

  const { description } = resultOf(asked);
  const reopened = describe(statedIn(queryOf(description.stated, null)).stated);

  for (const one of [description, reopened]) {
    for (const [a, b] of pairsOf(one.placement.sites.map(({ name }) => name))) {
      assert.equal(msOf(one, a, b), msOf(asked, a, b));
    }
    assert.equal(assumedRoundTripsMs(one).length, 2);
  }
});

pageTest(
  "a corrected name keeps its round trips, and another site does not get them",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab?sites=dc1=1,dc2=1,clodu=1&rtt=dc1-dc2=3,dc1-clodu=25,dc2-clodu=25`);
    const typeThird = async (...names: string[]) => {
      for (const name of names) await placementField(page).fill(`dc1=1,dc2=1,${name}=1`);
    };

    await typeThird("clod", "clo", "clou", "cloud");
    await assertRow(page, "none", "4 ms | 7 ms | 29 ms");
    await page.waitForURL(/dc2-cloud%3D25&release=3.6&assumed=release$/);

    await typeThird("clo", "c", "ca", "cairo");
    await assertRow(page, "none", "4 ms | 7 ms | 34 ms");
  },
);
