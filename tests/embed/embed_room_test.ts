// An embed shows the chapters, "Why?", the log and the speed where it has room for them.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";

const LINK = Deno.readTextFileSync("tests/player/format_12/link_lecture.txt").trim();

for (const [width, height, expected] of [[760, 400, true], [340, 400, false]] as const) {
  pageTest(
    `an embed of ${width} × ${height} ${expected ? "has" : "leaves out"} the chapters, the log and the speed`,
    { opens: "blank", viewport: { width, height } },
    async ({ page, url }) => {
      await page.goto(`${url}?embed=1${LINK}`);

      await page.getByRole("button", { name: "Previous event" }).click();

      await page.locator("[data-step]").waitFor();
      await (expected
        ? accountOf(page).getByRole("button", { name: "Why?" }).first()
        : page.locator(".track")).waitFor();
      for (const part of ["[data-chapter]", ".matrix", ".speed"]) {
        assert.equal(await page.locator(part).count() > 0, expected, part);
      }
    },
  );
}
