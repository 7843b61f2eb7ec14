// How a cluster in a tab uses the browser's storage: disks that were modified from outside, a cluster that is
// deleted to free space for another, a storage that is missing or full.

import assert from "node:assert/strict";
import { rangeRequest } from "#core/member/kv/requests.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { LIVE_SPEED } from "../../support/watch_steps.ts";
import { frameOf, memberOf, openFast, waitForLeader, waitForState } from "./cluster_page.ts";
import type { Harness } from "../../support/harness/main.ts";

declare const harness: Harness;

browserTest(
  "a member whose disk was modified refuses to run and shows the reason; the others continue",
  "harness",
  async ({ page }) => {
    await openFast(page);
    await waitForLeader(page);
    await page.evaluate(() => harness.actOn("crash", "infra3"));
    await waitForLeader(page);
    const name = await page.evaluate(async () => {
      const names = (await indexedDB.databases()).map(({ name }) => name!);
      const infra3 = names.find((name) => name.endsWith("/infra3"))!;
      await harness.tamper(infra3, ["zzz", 100], Uint8Array.of(1));
      return infra3;
    });

    await page.evaluate(() => harness.actOn("restart", "infra3"));
    await waitForState(page, "infra3", "refused");

    const refused = memberOf(await frameOf(page), "infra3");
    assert.equal(refused.why?.text, "Its disk cannot be read: 100 bytes of zzz are missing at 0.", name);
    await page.evaluate(() => harness.put("k", "v"));
  },
);

browserTest(
  "a short response does not carry the whole storage page that holds its value",
  "harness",
  async ({ page }) => {
    await openFast(page, { size: 1 }, 1);
    await waitForLeader(page);
    // Byte strings do not travel to the page as JSON, so these are set there.
    const { key: _key, rangeEnd: _end, ...range } = rangeRequest({ key: new Uint8Array(0) });
    const sizes = await page.evaluate(async (range) => {
      const nothing = new Uint8Array(0), key = new Uint8Array([1]), value = new Uint8Array(2_000);
      const put = { kind: "put", lease: "", prevKv: false, ignoreValue: false, ignoreLease: false } as const;
      for (let i = 0; i < 20; i++) await harness.cluster!.request(null, { ...put, key, value });
      const response = await harness.cluster!.request(null, { ...range, key, rangeEnd: nothing });
      if (response.kind !== "ok" || response.result.kind !== "range") return null;
      const [pair] = response.result.kvs;
      return [pair!.value.length, pair!.value.buffer.byteLength + pair!.key.buffer.byteLength];
    }, range);
    assert.equal(sizes?.[0], 2_000);
    assert.ok(sizes![1]! <= 3_100, `${sizes![1]} bytes`);
  },
);

browserTest(
  "a missing browser feature is reported by its name",
  "harness",
  async ({ page, url }) => {
    const cases: [string, string][] = [
      ["Object.defineProperty(globalThis, 'Worker', { value: undefined })", "noWorkers"],
      ["Object.defineProperty(globalThis, 'indexedDB', { value: undefined })", "noIndexedDb"],
      ["indexedDB.open = () => { throw new DOMException('not here', 'SecurityError') }", "noIndexedDb"],
      ["indexedDB.open = () => { throw new DOMException('full', 'QuotaExceededError') }", "quota"],
      ["Object.defineProperty(globalThis, 'BroadcastChannel', { value: undefined })", "noBroadcastChannel"],
      ["Object.defineProperty(navigator, 'locks', { value: undefined })", "noLocks"],
    ];
    for (const [lack, expected] of cases) {
      await page.goto(url);
      await page.evaluate(lack);

      assert.equal(await page.evaluate(() => harness.openCluster({})), expected, lack);
    }
  },
);

browserTest(
  "a member whose storage is full stops and reports it; acknowledged writes stay",
  "harness",
  async (test) => {
    const { page, context, url } = test;
    const devtools = await context.newCDPSession(page);
    const origin = new URL(url).origin;
    await devtools.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 2_000_000 });
    await openFast(page, { size: 1 });
    await waitForLeader(page);
    await page.evaluate(() => harness.put("k", "kept"));

    // Values that do not compress: the limit applies to the stored size.
    const outcome = await page.evaluate(async () => {
      for (let count = 0; count < 20; count++) {
        const noise = Array.from({ length: 50_000 }, () => Math.random().toString(36)).join("");
        const failure = await harness.put("big", noise).then(() => null, String);
        if (failure !== null) return failure;
      }
      return "10 MB in a quota of 2 MB";
    });
    assert.match(outcome, /infra1 stopped before it responded/);
    const { state, why } = (await frameOf(page)).members[0]!;
    assert.deepEqual([state, why?.text], ["stopped", "Its disk failed: the browser's storage is full."]);

    await devtools.send("Storage.overrideQuotaForOrigin", { origin });
    await page.evaluate(() => harness.actOn("restart", "infra1"));
    await waitForLeader(page);
    assert.equal((await page.evaluate(() => harness.get("k")))!.value, "kept");
  },
);

browserTest(
  "on a full storage another cluster can start and a disk can be wiped: older data is deleted to free space",
  "harness",
  async ({ page, context, url }) => {
    const devtools = await context.newCDPSession(page);
    const origin = new URL(url).origin;
    const setQuota = (quotaSize: number) =>
      devtools.send("Storage.overrideQuotaForOrigin", { origin, quotaSize });
    await setQuota(5_000_000);
    const startOver = (seed: number) =>
      page.evaluate(async ({ seed, speed }) => {
        await harness.cluster!.startOver({ size: 3, profile: "teaching", rules: "etcd", seed });
        harness.cluster!.speed(speed);
      }, { seed, speed: LIVE_SPEED });
    const canTakeBack = () => page.evaluate(() => harness.cluster!.canTakeBack);
    /** Wipes a stopped member while the storage has no free space. */
    const wipe = (name: string) =>
      page.evaluate(async (name) => {
        await harness.fillStorage();
        await harness.actOn("wipe", name);
      }, name);
    /** Waits for a leader, and gives every disk some data that can be deleted. */
    const settle = async () => {
      await waitForLeader(page);
      const noise = Array.from({ length: 10_000 }, () => Math.random().toString(36)).join("");
      // On a slow disk the write can outlast its timeout, and an election can drop it. Any client sends it again.
      await expect(() => page.evaluate((noise) => harness.put("noise", noise), noise)).toPass({
        timeout: 60_000,
      });
      await page.waitForFunction(() =>
        harness.cluster!.frame.members.every(({ view }) =>
          view!.keyCount === 1 && view!.durableIndex === view!.lastIndex
        )
      );
    };
    await openFast(page);
    await settle();

    await page.evaluate(() => harness.fillStorage());
    await startOver(8);
    await waitForLeader(page);
    assert.equal(await canTakeBack(), false, "its disks went to make room");

    // The browser frees the space of a deleted database at a time of its own choosing.
    await setQuota(10_000_000);
    await startOver(9);
    await settle();
    assert.equal(await canTakeBack(), true);
    // Both crash first, because a member that votes while the storage is full stops by itself.
    for (const name of ["infra1", "infra2"]) {
      await page.evaluate((name) => harness.actOn("crash", name), name);
    }
    await wipe("infra1");
    assert.equal(await canTakeBack(), false, "the oldest goes first");
    await wipe("infra2");

    await page.reload();
    await openFast(page);
    for (const name of ["infra1", "infra2"]) await waitForState(page, name, "refused");
  },
);
