// IndexedDB as a member's disk, in a real Chromium.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { DISK_CONTRACT } from "../../contracts/disk_contract.ts";
import { browserTest } from "../../support/browser.ts";
import type { Harness } from "../../support/harness/main.ts";

declare const harness: Harness;

const CRASH_COUNT = 60;

browserTest("a disk of IndexedDB fulfils the contract of disks", "harness", async ({ page }) => {
  for (const { name } of DISK_CONTRACT) {
    const complaint = await page.evaluate((name) => harness.runContract(name), name);

    assert.equal(complaint, null, `a disk of IndexedDB ${name}: ${complaint}`);
  }
});

browserTest(
  "a write whose transaction completed is there after the worker was terminated, at any moment",
  "harness",
  async ({ page }) => {
    const prng = new Prng(1);
    let foundBefore = 0;
    let grownCount = 0;
    for (let crash = 0; crash < CRASH_COUNT; crash++) {
      const afterMs = prng.below(20);
      const outcome = await page.evaluate((ms) => harness.crashWhileWriting("crashes", ms), afterMs);

      assert.ok(typeof outcome === "object", `after crash ${crash}: ${outcome}`);
      const { told, found } = outcome;
      assert.ok(found >= told, `crash ${crash}: told that ${told} records were written, found ${found}`);
      assert.ok(
        found > foundBefore,
        `crash ${crash}: nothing was written between ${foundBefore} and ${found}`,
      );
      foundBefore = found;
      if (found > told) grownCount += 1;
    }
    console.log(
      `${CRASH_COUNT} crashes, ${foundBefore} records, ${grownCount} times more on disk than was told`,
    );
  },
);

browserTest("a file in many chunks is merged when its disk is opened", "harness", async ({ page }) => {
  const few = await page.evaluate(() => harness.chunksAfterReopening("few", 256));
  const many = await page.evaluate(() => harness.chunksAfterReopening("many", 257));

  assert.equal(few.chunkCount, 256);
  assert.equal(many.chunkCount, 1);
  assert.deepEqual(many.bytes, Array.from({ length: 257 }, (_, at) => at & 0xff));
});

browserTest(
  "a file in many chunks can also be read on a full storage, and is not merged there",
  "harness",
  async ({ page, context, url }) => {
    const devtools = await context.newCDPSession(page);
    const setQuota = (quotaSize: number) =>
      devtools.send("Storage.overrideQuotaForOrigin", { origin: new URL(url).origin, quotaSize });
    await setQuota(500_000);

    await page.evaluate(async () => {
      await harness.chunksAfterReopening("many", 256);
      await harness.tamper("many", ["f", 256], Uint8Array.of(0));
      await harness.fillStorage();
    });
    // The browser's own compaction can free space at any time. Lowering the quota alone would not do: the
    // browser first uses up the space that it has already granted.
    await setQuota(1);

    const { chunkCount, bytes } = await page.evaluate(() => harness.chunksAfterReopening("many", 0));

    assert.deepEqual([chunkCount, bytes.length], [257, 257]);
  },
);

browserTest(
  "a disk that was deleted while its member runs reports it instead of writing",
  "harness",
  async ({ page }) => {
    const answer = await page.evaluate(() => harness.writeAfterDeletion("deleted"));

    assert.equal(answer, "its storage was closed by the browser");
  },
);
