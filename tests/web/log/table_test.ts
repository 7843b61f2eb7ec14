// The log as a screen reader gets it, and the places of its "next" labels.

import assert from "node:assert/strict";
import { pageTest } from "../../support/in_process.ts";
import { assertShown } from "../../support/shown.ts";

pageTest(
  "the log is a table with a row for each member and a column for each index",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/moments/figure-8`);
    const table = page.getByRole("table", { name: "Log matrix" });

    await assertShown(() => table.getByRole("rowheader").allTextContents(), [
      "infra1",
      "infra2",
      "infra3",
      "infra4",
      "infra5",
    ]);
    assert.equal((await table.getByRole("columnheader").allTextContents())[1], "index 13");
    const cells = await table.getByRole("row").nth(2).getByRole("cell").allTextContents();
    assert.deepEqual(cells.slice(0, 2).map((cell) => cell.trim()), [
      "term 2, x=old, on its disk (next)",
      "no entry",
    ]);
  },
);

pageTest(
  "next stands at its own column, above the cell if that holds an entry",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/moments/figure-8`);
    const placeOf = async (selector: string) => {
      const part = page.locator(selector).nth(selector.includes("rect") ? 1 : 0);
      return [Number(await part.getAttribute("x")), Number(await part.getAttribute("y"))];
    };

    const [[x, y], [cellX, cellY]] = [
      await placeOf('[data-next="13"] text'),
      await placeOf('[data-index="13"] rect.cell'),
    ];

    assert(
      Math.abs(x - cellX) < 8 && y < cellY,
      `the label is at ${x}, ${y} and its cell at ${cellX}, ${cellY}`,
    );
  },
);
