/// <reference lib="dom" />
// The fault controls of the page that `cluster view` opens.

import assert from "node:assert/strict";
import { PageControl } from "#workers/tools/local_cluster/page_control.ts";
import { viewOf } from "#workers/tools/local_cluster/view.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../support/browser.ts";
import { withBench } from "../support/tools.ts";
import { FIRST, Laptop, PORT } from "./laptop.ts";
import { keysAt, put } from "./terminal.ts";

browserTest(
  "the live view isolates and heals a member that was started by hand",
  "blank",
  ({ page, url, complaints }) =>
    withBench(async (bench) => {
      const laptop = new Laptop(bench), first = await laptop.first();
      await laptop.join();
      await laptop.join();
      const control = new PageControl(
        viewOf([`http://${FIRST}`]),
        () => Promise.resolve({ url, close: () => {} }),
      );
      bench.keep({ kill: () => control.close() });
      await page.goto(control.url);
      await page.locator("[data-member]:has(.rings)").nth(2).waitFor();

      await page.locator("[data-member=default]").press("Enter");
      await page.getByRole("menuitem", { name: /^Isolate/ }).waitFor();
      assert.equal(await page.getByRole("menuitem", { name: /^(Crash|Pause)/ }).count(), 0);
      await page.getByRole("menuitem", { name: /^Isolate/ }).click();

      await first.printed(/drops all messages to and from infra2 and infra3/);
      await page.locator("[data-fault]").getByText("default is isolated.").waitFor();
      await eventually("a write", async () => await put(PORT + 10, "majority") || null);
      assert(!await put(PORT, "minority", 500));
      await page.getByRole("button", { name: /^Heal/ }).click();
      await first.printed(/The injected faults are over/);
      assert.deepEqual(await keysAt(PORT), ["majority"]);
      await page.goto("about:blank");
      // The browser reports each request that a member refuses or misses.
      complaints.splice(
        0,
        Infinity,
        ...complaints.filter((line) => !/net::ERR_|Failed to load resource/.test(line)),
      );
    }),
);
