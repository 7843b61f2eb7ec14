/// <reference lib="dom" />
// What Share holds when the playhead is not at the end, and how it treats large runs.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import type { Page } from "playwright-core";
import { utf8 } from "#core/base/bytes.ts";
import { readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { offerOf } from "#web/watch/state/sharing/offer.ts";
import { sharedRun } from "#web/watch/state/sharing/shared_run.ts";
import { playShared, readRun } from "#workers/tools/run/saved_run.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { openPlayground } from "../support/watch_steps.ts";
import { opened, storyOf } from "./seen.ts";

const linkIn = (path: string) => Deno.readTextFileSync(`tests/player/${path}`).trim();
const RELEASED = linkIn("format_12/link_lecture.txt"), REWOUND = linkIn("format_13/link_lecture.txt");

async function share(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Share", exact: true }).click();
  return await page.locator("[data-run-link]").inputValue();
}

pageTest(
  "a link from the past ends there, unless the sender chooses the whole run",
  "blank",
  async ({ page, url }) => {
    await page.goto(url + RELEASED);
    await page.locator('[data-chapter="2"]').click();
    await page.locator(".track:not([data-at=now])").waitFor();
    const playheadMs = await page.evaluate(() => flotilla.run().nowMs);

    const cut = await share(page);
    await page.getByText("The shared run ends at this moment.").waitFor();
    await page.getByRole("checkbox", { name: "Share the whole run" }).check();
    await page.getByText("Its later chapters, and their values, are included.").waitFor();
    const whole = await page.locator("[data-run-link]").inputValue();

    using _tab = new SimulatedTab(1);
    const stories = [];
    for (const link of [whole, cut]) {
      const reader = opened({ kind: "run", file: await readRun(link) });
      stories.push([Math.floor(reader.now()), /crashed/.test(storyOf(reader).account.join())]);
    }
    assert.deepEqual(stories, [[playheadMs, true], [playheadMs, false]]);
  },
);

pageTest(
  "a link, a file and an embed wait for a decision about a deleted key",
  "site",
  async ({ page, note }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
    await openPlayground(page);
    await page.evaluate(async () =>
      void [await flotilla.put("token", "MY-SECRET"), await flotilla.del("token")]
    );
    await page.reload();
    await page.waitForFunction(() => flotilla.leader());
    await page.evaluate(() => flotilla.put("x", "1"));

    await press("Share");
    await note("The question", page.locator("[data-typed=ask]"));
    assert.equal(await clipboard(), "");
    await press("Embed");
    await page.locator("[data-typed=ask]").getByText("token").waitFor();
    await expect(page.locator("[data-embed-lines]")).toHaveCount(0);
    await press("Download this run");
    await page.getByText("Nothing is saved yet.").waitFor();
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      press("Save without the marked ones"),
    ]);
    // The sender is not asked again.
    await press("Embed");
    await expect(page.locator("[data-embed-lines]")).toHaveCount(2);
    await press("Share");
    await page.getByText("Link copied.").waitFor();
    await page.locator("[data-typed=leaveOut] summary").click();
    await note("After the decision", page.locator("[data-typed=leaveOut]"));
    const clean = await clipboard();
    await press("Include everything");
    await page.locator("[data-typed=include]").waitFor();
    await page.evaluate(() => flotilla.pauseClock());
    await page.getByRole("button", { name: "Resume the clock" }).waitFor();

    const holdsSecret = async (shared: string) => {
      const { from } = await readRun(shared);
      const disks = from.slots.flatMap(({ disk }) => [...disk.files.values()].flat());
      return disks.some((bytes) => Buffer.from(bytes).includes("MY-SECRET"));
    };
    const shared = [await download.path(), clean, await clipboard()];
    assert.deepEqual(await Promise.all(shared.map(holdsSecret)), [false, false, true]);
  },
);

pageTest(
  "Share lists a long value, in full on request, and copies it at the next press",
  "site",
  async ({ page }) => {
    const address = "postgres://admin@db.example.com/?password=<b>sesame</b>";
    await openPlayground(page);
    await page.evaluate((value) => flotilla.put("db", value), address);

    await page.getByRole("button", { name: "Share this moment" }).click();
    await page.getByText("postgres://admin@db.example.com/…").waitFor();
    await page.getByRole("checkbox", { name: "Show them in full" }).check();
    await page.getByRole("list", { name: "Typed keys and values" }).getByText(address).waitFor();
    await page.getByRole("button", { name: "Copy the link" }).click();

    await page.getByText("Link copied.").waitFor();
    await page.evaluate(() => flotilla.pauseClock());
    await page.getByRole("button", { name: "Resume the clock" }).waitFor();
  },
);

pageTest("a scenario is shared with the actions that it has not reached", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/moments/clean-cut-of-four`);

  const { actions, at } = await readRun(await share(page));

  assert(actions.some(({ atMs, action }) => action.kind === "heal" && atMs > at.atMs));
});

pageTest("Share warns of a link that chat programs may cut short", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/run?s=1&at=150`);
  await share(page);
  await expect(page.locator("[data-link-long]")).toHaveCount(0);

  await page.goto(url + REWOUND);
  await assertShown(() => page.evaluate(() => flotilla.members().length), 5);
  await share(page);
  await page.getByRole("checkbox", { name: "Share the whole run" }).check();
  await page.locator("[data-later=included]").waitFor();
  const { length } = await page.locator("[data-run-link]").inputValue();

  await page.getByText(`This link has ${length.toLocaleString("en")} characters`).waitFor();
});

Deno.test("a run of format 13 plays to its end with its hash, and names its playhead", async () => {
  const { code, lines } = await playShared(REWOUND);

  assert.deepEqual([code, lines.at(-1)], [0, "the same as when it was saved"]);
  assert(lines.includes("the page opens it at 2085 ms"), lines.join("\n"));
});

Deno.test("a released link has no playhead of its own", async () => {
  const file = await readRun(RELEASED);

  assert.equal(file.playheadMs, undefined);
});

Deno.test("a playhead that is not a time is refused", async () => {
  const file = JSON.parse(runFileToText(await readRun(RELEASED)));

  for (const playheadMs of [-1, 1.5, "7", null]) {
    assert.equal(
      readRunText(JSON.stringify({ ...file, playheadMs })).why?.kind,
      "badRunField",
    );
  }
});

Deno.test("Share does not copy a cluster whose values are too large for a link", async () => {
  using tab = new SimulatedTab(1);
  await tab.load({ size: 1 });
  await tab.untilLed();
  const player = new Player(tab.host), value = new Uint8Array(600_000);
  for (const key of ["a", "b"]) {
    await tab.loop.settle(player.request(null, putRequest({ key: utf8(key), value })));
  }
  await tab.loop.pass(100);
  player.branchAt = () => assert.fail("the cluster was copied");

  const offer = await tab.loop.settle(offerOf(player, { endsAtPlayhead: false, urlOf: String }));

  assert.deepEqual(offer, { link: null, limit: "tooLong" });
});

Deno.test("a recording is given up at the first part that does not fit", async () => {
  using _tab = new SimulatedTab(1);
  const player = opened({ kind: "run", file: { ...await readRun(REWOUND), playheadMs: undefined } });

  for (const fittingCount of [0, 1]) {
    let askedCount = 0;
    const { isWhole } = await sharedRun(player, { fits: async () => askedCount++ < fittingCount });

    assert.deepEqual([isWhole, askedCount], [false, fittingCount + 1]);
  }
});
