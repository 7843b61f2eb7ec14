/// <reference lib="dom" />
// The fault controls of the page that `cluster view` opens.

import assert from "node:assert/strict";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";
import { viewOf } from "#workers/tools/local_cluster/commands/view.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../support/browser.ts";
import { accountOf, headlineOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { withBench } from "../support/tools.ts";
import { FIRST, Laptop, PORT } from "./laptop.ts";
import { keysAt, put } from "./terminal.ts";

browserTest(
  "the live view isolates a member that was started by hand, writes on both sides, heals, and rewinds",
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
      assert.match(await page.getByRole("menuitem", { name: /^Isolate/ }).innerText(), /cluster run isolate/);
      assert.doesNotMatch(await page.getByRole("menu").innerText(), /iptables|tc |etcdctl/);
      assert.equal(await page.getByRole("menuitem", { name: /^(Crash|Pause)/ }).count(), 0);
      await page.getByRole("menuitem", { name: /^Isolate/ }).click();

      await first.printed(/drops all messages to and from infra2 and infra3/);
      await page.locator("[data-fault]").getByText("default is isolated.").waitFor();
      await headlineOf(page).getByText("infra2 and infra3 carry on.").waitFor();
      await eventually("a write", async () => await put(PORT + 10, "majority") || null);
      const account = accountOf(page);
      for (const name of ["default", "infra2"]) {
        await page.locator(".write").getByRole("button").last().click();
        await page.getByRole("menuitem", { name: new RegExp(name) }).click();
      }
      await account.getByText("You wrote x=2 through infra2.").waitFor();
      await account.getByText("default did not confirm your write x=1").waitFor();
      await page.getByRole("button", { name: /^Heal/ }).click();
      await first.printed(/The injected faults are over/);
      assert.deepEqual(await keysAt(PORT), ["majority", "x"]);

      // A chapter shows the cluster as it was, and an action goes to the present.
      await account.getByText("You healed the network.").waitFor();
      const wall = page.locator(".stage .wall").first();
      await wall.waitFor({ state: "detached" });
      await account.getByRole("button", { name: /You wrote x=2/ }).click();
      await wall.waitFor({ state: "attached" });
      assert.equal(await account.getByText("The link between").count(), 0, "an isolation is one chapter");
      await page.getByRole("button", { name: "Read x", exact: true }).click();
      await account.getByText(/You read x from \w+: it is/).waitFor();
      await headlineOf(page).getByText("is the leader in").waitFor();
      await expect(page.getByRole("link", { name: /real cluster/i })).toHaveAttribute("aria-current", "page");
      await page.goto("about:blank");
      // The browser reports each request that a member refuses or misses.
      complaints.splice(
        0,
        Infinity,
        ...complaints.filter((line) => !/net::ERR_|Failed to load resource/.test(line)),
      );
    }),
);
