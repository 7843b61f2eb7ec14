// A cluster in a tab, in a real Chromium: real workers, real terminations, a real IndexedDB. The tests use
// `ClusterHost`, the interface of the page. host_test.ts checks what needs no browser.

import assert from "node:assert/strict";
import { browserTest, listenForComplaints } from "../../support/browser.ts";
import {
  frameOf,
  memberOf,
  openFast,
  operatorVerbs,
  waitForAgreement,
  waitForFreeLocks,
  waitForLeader,
  waitForState,
} from "./cluster_page.ts";
import type { Harness } from "../../support/harness/main.ts";

declare const harness: Harness;

browserTest(
  "a cluster survives a crash and a reload, and a second tab runs it only once the first has closed",
  "harness",
  async ({ page, context, url, complaints }) => {
    await openFast(page);
    const first = await waitForLeader(page);
    await page.evaluate(() => harness.put("before", "1"));
    await page.evaluate((name) => harness.actOn("crash", name), first.name);
    assert.ok((await waitForLeader(page)).view!.term > first.view!.term);
    await page.evaluate(() => harness.put("after", "2").then(() => harness.del("before")));

    // A worker does not start a member while its lock is held elsewhere.
    const second = await context.newPage();
    listenForComplaints(second, complaints);
    await second.goto(url);
    const lock = await second.evaluateHandle(async (name) => {
      const { held } = await navigator.locks.query();
      const neighbour = held!.find((lock) => /\/infra\d$/.test(lock.name!))!.name!;
      return (await harness.holdLock(neighbour.replace(/infra\d$/, name), Infinity))!;
    }, first.name);
    await page.evaluate((name) => harness.actOn("restart", name), first.name);
    await waitForState(page, first.name, "elsewhere");
    await lock.evaluate((lock) => lock.release());
    await waitForAgreement(page, { members: 3, revision: 4 });
    const before = await frameOf(page);
    assert.ok(memberOf(before, first.name).view!.recovered.entryCount > 0, "it read its own log");

    await page.reload();
    await openFast(page, { size: 7, seed: 8 });
    const { returned } = await frameOf(page);
    await waitForAgreement(page, { members: 3, revision: 4 });
    const after = await frameOf(page);
    assert.equal(after.members[0]!.view!.kvHash, before.members[0]!.view!.kvHash);
    assert.equal(after.plan.seed, before.plan.seed, "the plan it was opened with counts, not the new one");
    assert.equal(returned?.memberCount, 3, "what was read is known as soon as the cluster is open");
    assert.ok(returned.entryCount >= 3 * 7, `replayed ${returned.entryCount} entries`);
    assert.deepEqual(after.returned, returned);

    assert.equal(await second.evaluate(() => harness.openCluster({})), "otherTab");
    assert.deepEqual(second.workers(), []);
    await page.close();
    await waitForFreeLocks(second);
    await openFast(second);
    await waitForAgreement(second, { members: 3, revision: 4 });
    assert.ok((await frameOf(second)).returned!.entryCount > 0);
  },
);

browserTest(
  "a page that was busy receives one report of a quiet member, not all that it missed",
  "harness",
  async ({ page }) => {
    await page.addInitScript(() => {
      const { set } = Object.getOwnPropertyDescriptor(MessagePort.prototype, "onmessage")!;
      Object.defineProperty(MessagePort.prototype, "onmessage", {
        configurable: true,
        set(this: MessagePort, listener: ((event: MessageEvent) => void) | null) {
          set!.call(this, (event: MessageEvent) => {
            if (event.data?.kind === "batch") document.body.dataset["reports"] += ` ${event.data.viewAtMs}`;
            listener?.call(this, event);
          });
        },
      });
    });
    await page.reload();
    await openFast(page, { size: 1 }, 1);
    await waitForLeader(page);

    const missed = await page.evaluate(async () => {
      const untilMs = performance.now() + 1_500;
      while (performance.now() < untilMs);
      const backMs = harness.cluster!.now();
      document.body.dataset["reports"] = "";
      const reportsMs = () => document.body.dataset["reports"]!.trim().split(" ").map(Number);
      // Reports arrive in order, so none of the missed ones follows a newer one.
      while (!reportsMs().some((atMs) => atMs > backMs)) await new Promise(requestAnimationFrame);
      return reportsMs().filter((atMs) => atMs < backMs).length;
    });
    // The member ticks sixteen times before the clock's lease ends.
    assert.ok(missed < 4, `${missed} reports`);
  },
);

browserTest(
  "a page that hangs or is hidden stops the clock, and the missed time is not made up",
  "harness",
  async ({ page }) => {
    await openFast(page, { profile: "etcd" }, 1);
    const leader = await waitForLeader(page);
    const passedMs = await page.evaluate(async () => {
      const before = harness.cluster!.now();
      const hangUntilMs = performance.now() + 3_000;
      while (performance.now() < hangUntilMs);
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      return harness.cluster!.now() - before;
    });
    assert.ok(passedMs < 1_000, `${passedMs} virtual ms passed while the page hung for 3000`);
    assert.ok((await operatorVerbs(page)).includes("resumeClock late"));
    const { members, nowMs } = await page.evaluate(() => {
      return { members: harness.cluster!.frame.members, nowMs: harness.cluster!.now() };
    });
    for (const { name, viewAtMs } of members) {
      assert.ok(viewAtMs <= nowMs, `${name} lived on until ${viewAtMs}`);
    }

    await page.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    });
    assert.equal((await frameOf(page)).clock.pausedBecause, "hidden");
    // A drain brings the clock up to the workers, so it would show any that ran on.
    const drainedAtMs = () =>
      page.evaluate(() => harness.cluster!.drain().then(() => harness.cluster!.now()));
    const stoodAtMs = await drainedAtMs();
    await page.evaluate(() =>
      new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
    );
    assert.equal(await drainedAtMs(), stoodAtMs);
    await page.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: false, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    });

    await page.evaluate(() => harness.put("k", "v"));
    const after = await waitForLeader(page);
    assert.equal(after.view!.term, leader.view!.term, "no election came of it");
  },
);

browserTest(
  "late messages cause no election, and foreign ones are dropped and counted",
  "harness",
  async ({ page }) => {
    await openFast(page, {}, 1);
    await waitForLeader(page);
    await page.evaluate(() => harness.put("k", "1"));
    await waitForAgreement(page, { members: 3, revision: 2 });
    const leader = await waitForLeader(page);

    // As on a busy machine, where the process that carries all channels has to wait for a core.
    const releases = await Promise.all(
      page.workers().map((worker) =>
        worker.evaluateHandle(() => {
          const { postMessage } = BroadcastChannel.prototype;
          const held: (() => void)[] = [];
          BroadcastChannel.prototype.postMessage = function (this: BroadcastChannel, message) {
            held.push(() => postMessage.call(this, message));
          };
          return () => {
            BroadcastChannel.prototype.postMessage = postMessage;
            for (const send of held) send();
          };
        })
      ),
    );
    // The clock waits for the messages. If it did not, this would last until an election.
    await page.evaluate(async (term) => {
      const cluster = harness.cluster!;
      const isCampaigning = () =>
        cluster.frame.members.some(({ view }) => view!.term > term || view!.role === "preCandidate");
      for (let stillCount = 0; stillCount < 3 && !isCampaigning();) {
        const beforeMs = cluster.now();
        await new Promise(requestAnimationFrame);
        stillCount = cluster.now() === beforeMs ? stillCount + 1 : 0;
      }
      if (isCampaigning()) throw new Error("a member campaigns while the messages are late");
    }, leader.view!.term);
    await Promise.all(releases.map((release) => release.evaluate((release) => release())));

    const after = await waitForLeader(page);
    await page.evaluate(() => harness.put("k", "2"));
    assert.equal(after.view!.term, leader.view!.term);

    await page.evaluate(async (to) => {
      const { held } = await navigator.locks.query();
      const incarnation = held!.find(({ name }) => name!.endsWith("/infra1"))!.name!.split("/")[1]!;
      const channel = new BroadcastChannel(`flotilla/${incarnation}/${to}`);
      const frame = Uint8Array.of(1, 2, 3);
      const envelope = {
        cluster: "ef37ad9dc622a7c4",
        incarnation,
        from: "00000000000000aa",
        to,
        messageId: "x",
        sentAtMs: 0,
        deliverAtMs: 0,
        frame,
      };
      for (
        const nonsense of [
          null,
          "hello",
          17,
          {},
          { ...envelope, cluster: "ef37ad9dc622a7c5" },
          { ...envelope, incarnation: "before" },
          { ...envelope, from: to },
          { ...envelope, frame: "text" },
          { ...envelope, deliverAtMs: Infinity },
        ]
      ) channel.postMessage(nonsense);
      channel.postMessage(envelope);
    }, leader.id);

    await page.waitForFunction(() => {
      const { strangers, malformed } = harness.cluster!.dropped;
      return strangers === 9 && malformed === 1;
    });
    assert.equal((await page.evaluate(() => harness.put("k", "v"))).revision, 4);
  },
);
