// The Sizing page: a cluster is described, compared and shared.

import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import { describe, describeText } from "#core/teaching/sizing/model/description.ts";
import { ASSUMED } from "#core/teaching/sizing/model/round_trips.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { assertRow, open, press } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;

pageTest("a visitor picks a size, describes a cluster, and shares it", STILL, async ({ page, url }) => {
  await open(page, `${url}#/lab`);
  const field = page.getByLabel(/Members per (site|zone)/);
  await press(page, "5 members");
  await expect(field).toHaveValue("2+2+1");
  await assertRow(page, "two-members", "3–5 ms | 3–5 ms | 3–5 ms | 0–3 s");

  await field.fill("2＋2");
  await assertRow(page, "link:A-B", "all writes stop");
  await field.fill("<b>=2");
  await page.getByRole("alert").getByText("“<b>” cannot name a site").waitFor();
  await field.fill("fra=3, ams=2");
  await field.fill("fra=2,ams=2,C=1");
  await press(page, /^Round trips/);
  await page.getByRole("textbox", { name: "fra–C" }).focus();
  await page.keyboard.type("80");
  await assertRow(page, "link:A-B", "81 ms | not served | 161 ms");
  await press(page, /^Leader/);
  await press(page, "C");
  await press(page, "Compare");
  await page.getByLabel("Compared with").fill("3+1L");
  await page.waitForURL(/vs=3\+1L/);

  await open(page, page.url());
  await assertRow(page, "site:A", "down | 157 ms | 79 ms | all writes stop");
  await page.getByRole("button", { name: /^Round trips partly assumed/ }).waitFor();
});

pageTest(
  "a typed placement gets the command's figures, as a guess until a distance is chosen",
  STILL,
  async ({ page, url }) => {
    const placement = "us-east-1=2, us-west-2=2, eu-west-1=1";
    const verdict = async () => (await page.locator("[data-answer=fast] h2").innerText()).replace(/\s/g, " ");
    await open(page, `${url}#/sizing`);

    await page.getByLabel("Members per zone").fill(placement);
    await page.waitForURL(/eu-west-1/);
    await open(page, `${page.url()}&seed=7`, { folds: ["fast"] });

    await assertShown(
      verdict,
      speedAnswer(describe({ ...describeText(placement).stated, roundTrips: ASSUMED.zones }), ANSWER_EN)
        .title,
    );
    await page.getByText("it is ignored: seed=7").waitFor();
    await page.getByText("These names look like separate regions").waitFor();
    await page.locator("[data-answer=fast]").getByRole("button", { name: "Regions" }).click();
    await assertShown(verdict, /^If an fsync takes 1 ms, a write takes 71 ms/);
  },
);

pageTest("choosing a preset replaces the workload that was typed", STILL, async ({ page, url }) => {
  await open(page, `${url}#/lab?keys=5000`);
  await press(page, /^Workload/);

  await page.getByLabel("Preset").selectOption("kubernetes");

  await page.waitForURL((address) =>
    address.hash.includes("workload=kubernetes") && !address.hash.includes("keys=")
  );
});
