// Every pair of pages, with the second one slow to load.

import { browserTest } from "../../support/browser.ts";
import { openAnew, PAGES, turnBack } from "./slow_pages.ts";

/** Pages of one family share their scripts, so the second would not be slow. */
const familyOf = (name: string) => name.split(/[/?]/)[0]!.replace("moments", "run");

for (const from of Object.keys(PAGES)) {
  browserTest(
    `${from} stays when the visitor turns back from any other page`,
    "blank",
    async ({ page, url }) => {
      for (const to of Object.keys(PAGES)) {
        if (familyOf(to) === familyOf(from)) continue;
        await openAnew(page, url, from);
        await turnBack(page, url, to);
      }
    },
  );
}
