/// <reference lib="dom" />
// The Sizing page in a real Chromium.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { essayQuestions } from "#lessons/course.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { violationsOf } from "../support/watch_steps.ts";

const row = (page: Page, loss: string) => page.locator(`[data-loss="${loss}"]`).first();
const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const assertRow = (page: Page, loss: string, expected: string) =>
  assertShown(
    async () =>
      (await row(page, loss).locator("td").allInnerTexts()).map((text) => text.trim()).filter(Boolean).join(
        " | ",
      ),
    expected,
  );

async function open(page: Page, address: string, width = 1366): Promise<void> {
  await page.goto("about:blank");
  await page.setViewportSize({ width, height: 768 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(address);
  await row(page, "none").waitFor();
}

browserTest("a visitor picks a size, describes a cluster, and shares it", "blank", async ({ page, url }) => {
  await open(page, `${url}#/lab`);
  const field = page.getByLabel(/Members per (site|zone)/);
  assert.ok((await page.locator("[data-members='9']").boundingBox())!.y < 700);
  await press(page, "5 members");
  await expect(field).toHaveValue("2+2+1");
  await assertRow(page, "two-members", "3–5 ms | 3–5 ms | 3–5 ms | 0–3 s");

  await field.fill("2＋2");
  await field.fill("<b>=2");
  await page.getByText("A site's name starts with a letter").waitFor();
  await assertRow(page, "link:A-B", "all writes stop");
  await field.fill("fra=3, ams=2");
  await page.locator("[data-site=fra] [draggable]").first().dragTo(page.getByLabel("Add a site"));
  await expect(field).toHaveValue("fra=2,ams=2,C=1");
  await press(page, /^Round trips/);
  await page.getByRole("textbox", { name: "fra–C" }).pressSequentially("80");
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

browserTest("a row plays, offers recovery, and opens in Watch", "blank", async ({ page, url }) => {
  await open(page, `${url}#/lab?sites=3+1L`);
  await page.locator("[data-outcome=stop] [data-recovery=restore-only]").waitFor();
  await expect(page.getByRole("button", { name: "Play it" })).toHaveCount(0);
  await press(page, "Show the steps");
  await page.getByRole("dialog").getByText("--skip-hash-check").first().waitFor();
  await page.keyboard.press("Escape");

  await page.getByLabel("Members per site").fill("3+2");
  await press(page, "Play it");
  await page.getByText("The last acknowledged write is lost.").waitFor();
  await press(page, "Use 2+2+1");
  await expect(page.locator("[data-outcome=continue] [data-role=stopped]")).toHaveCount(2);
  await row(page, "site:C").getByRole("button").press("ArrowDown");
  await page.getByText("A leader in C would reach every site").waitFor();
  assert.deepEqual(await violationsOf(page, "main"), []);
  const anchors = await page.locator("a[href^='sizing/#']").evaluateAll((all: HTMLAnchorElement[]) =>
    all.map(({ hash }) => hash.slice(1))
  );
  assert.ok(
    anchors.length > 3 && anchors.every((id) => essayQuestions().en.some((one) => one.id === id)),
    `${anchors}`,
  );
  await press(page, "Verify on my machine");
  await page.getByText("Expect A: OK, B: not served, C: OK.").waitFor();
  await press(page, "Close");

  await page.waitForURL(/sites=2\+2\+1/);
  await press(page, "Open in Watch");
  await page.waitForFunction(() => document.querySelectorAll("[data-member]").length === 5);
  await page.goBack();
  await expect(page.getByLabel("Members per site")).toHaveValue("2+2+1");
});

browserTest(
  "requirements and a workload lead to a placement, its flags and Set up",
  "blank",
  async ({ page, url }) => {
    await open(page, `${url}#/lab/planner?zone=0&zones=2&links=own&rtt=90-180.5-170&disk=hard`);
    await page.getByText("Surviving a site takes three sites.").waitFor();
    await press(page, "3");
    await press(page, "Use 1+1+1");
    await page.getByRole("button", { name: "Disk too slow" }).waitFor();

    await press(page, /^Workload/);
    await page.getByLabel("History limit").fill("5");
    await page.getByRole("alert").getByText("like 30s").waitFor();
    await page.getByLabel("History limit").fill("none");
    await page.getByLabel("Writes per second").fill("0.5k");
    await page.getByRole("button", { name: /Full in \d+ min/ }).waitFor();
    await page.getByText("--auto-compaction-retention=45m").waitFor();

    await page.getByRole("link", { name: "Set it up" }).click();
    await page.getByText(/--heartbeat-interval 190 \\\n {2}--election-timeout 1900/).first().waitFor();
    assert.match(page.url(), /quota=8589934592&retention=45m/);
  },
);

browserTest(
  "long names and five sites fit every screen, in both languages",
  "blank",
  async ({ page, url }) => {
    for (const [lang, sites] of [["en", "northamerica-northeast1-a=3,europe-west3=2"], ["zh", "2+2+2+2+1"]]) {
      await open(page, `${url}?lang=${lang}#/lab?sites=${sites}`, 390);
      await row(page, "member").click();
      await page.locator(".opened [data-outcome=continue]").waitFor();
      const small = await page.locator("main :is(button, a):not(p *):visible").evaluateAll((all) =>
        all.filter((node) => node.getBoundingClientRect().height < 44).map((node) => node.textContent)
      );
      assert.deepEqual(small, [], lang);

      for (const width of [390, 800, 1024, 1280]) {
        await page.setViewportSize({ width, height: 768 });
        await assertShown(
          () => page.locator("main").evaluate((main) => main.scrollWidth - main.clientWidth),
          0,
        );
      }
    }
  },
);

browserTest(
  "on a phone the description opens as a sheet, and old questions lead to the guide",
  "blank",
  async ({ page, url }) => {
    await open(page, `${url}#/lab?sites=3`, 390);
    await press(page, /Edit$/);
    await press(page, "Help me choose");
    await page.getByRole("dialog").getByRole("button", { name: "Use 1+1+1" }).click();
    await assertRow(page, "none", "3 ms | 5 ms | 5 ms");

    await page.evaluate(() => void (location.hash = "#/lab/questions"));
    await page.waitForURL(`${url}sizing/#kubernetes`);
  },
);

browserTest("on a phone, a selected row plays within the screen", "blank", async ({ page, url }) => {
  await open(page, `${url}#/lab?sites=2+2+1`, 390);

  await row(page, "link:A-B").click();

  await page.locator(".opened [data-outcome=continue]").waitFor();
  await assertShown(async () => {
    const [chosen, picture] = [
      await row(page, "link:A-B").boundingBox(),
      await page.locator(".opened").boundingBox(),
    ];
    return chosen!.y > 0 && picture!.y + picture!.height <= 768;
  }, true);
});

browserTest(
  "a typed placement gets the command's figures, as a guess until a distance is chosen",
  "blank",
  async ({ page, url }) => {
    const placement = "us-east-1=2, us-west-2=2, eu-west-1=1";
    const verdict = async () => (await page.locator("[data-answer=fast] h2").innerText()).replace(/\s/g, " ");
    await open(page, `${url}#/sizing`);

    await page.getByLabel("Members per zone").fill(placement);
    await page.waitForURL(/eu-west-1/);
    await open(page, `${page.url()}&seed=7`);

    await assertShown(verdict, speedAnswer(describeText(placement), ANSWER_EN).title);
    await page.getByText("it is ignored: seed=7").waitFor();
    await page.getByText("These names look like separate regions").waitFor();
    await page.locator("[data-answer=fast]").getByRole("button", { name: "Regions" }).click();
    await assertShown(verdict, /^If an fsync takes 1 ms, a write takes 71 ms/);
  },
);
