// A cluster in a tab, in a real Chromium: real workers, real terminations, a real IndexedDB. The tests use
// `ClusterHost`, the interface of the page; the drawing is tested elsewhere.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest, listenForComplaints } from "../../support/browser.ts";
import {
  frameOf,
  memberOf,
  open,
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
  "a first visit has a leader, and the members have the tutorial's ids",
  "harness",
  async ({ page }) => {
    await open(page, {});
    await waitForLeader(page);

    const { members, returned, clock } = await frameOf(page);
    assert.deepEqual(
      members.map(({ name, id }) => [name, id]),
      [["infra1", "8211f1d0f64f3269"], ["infra2", "91bc3c398fb3c146"], ["infra3", "fd422379fda50e48"]],
    );
    assert.equal(members[0]!.view!.clusterId, "ef37ad9dc622a7c4");
    assert.equal(returned, null);
    assert.equal(clock.scale, 1 / 80, "the opening is over, the clock settled at teaching speed");
  },
);

browserTest(
  "when the leader crashes another takes over, and it catches up after its restart",
  "harness",
  async ({ page }) => {
    await openFast(page);
    const first = await waitForLeader(page);
    await page.evaluate(() => harness.put("before", "1"));
    await page.evaluate((name) => harness.actOn("crash", name), first.name);
    // On a busy machine, there can have been another election since `first` was read.
    const last = memberOf(await frameOf(page), first.name).view!;
    const second = await waitForLeader(page);
    await page.evaluate(() => harness.put("after", "2"));

    assert.notEqual(second.name, first.name);
    assert.ok(second.view!.term > first.view!.term);
    const stopped = memberOf(await frameOf(page), first.name);
    assert.equal(stopped.state, "stopped");
    assert.ok(last.term >= first.view!.term);
    assert.equal(stopped.view!.term, last.term, "the last view of a stopped member stays");

    await page.evaluate((name) => harness.actOn("restart", name), first.name);
    await waitForAgreement(page, { members: 3, revision: 3 });

    const back = memberOf(await frameOf(page), first.name);
    assert.ok(back.view!.recovered.entryCount > 0, "it read its own log");
  },
);

browserTest("a member that is stopped before its worker starts gets none", "harness", async ({ page }) => {
  // In one task, since members wait until the page has drawn itself.
  await page.evaluate(async () => {
    await harness.openCluster({ seed: 7 });
    await harness.actOn("crash", "infra3");
  });
  await waitForLeader(page);

  assert.equal(memberOf(await frameOf(page), "infra3").state, "stopped");
});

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
  "members that are cut off commit nothing, and agree again once the links are restored",
  "harness",
  async ({ page }) => {
    await openFast(page, { size: 5 });
    const leader = await waitForLeader(page);
    await page.evaluate(() => harness.put("k", "old"));
    const minority = [
      leader.name,
      (await frameOf(page)).members.find(({ name }) => name !== leader.name)!.name,
    ];
    // The put follows the cuts in one call: a leader that has already stepped down would not propose it.
    const lost = page.evaluate(async (minority) => {
      const others = harness.cluster!.frame.members.map(({ name }) => name).filter((name) =>
        !minority.includes(name)
      );
      for (const a of minority) for (const b of others) await harness.cut(a, b);
      return await harness.put("k", "lost", minority[0]).catch(String);
    }, minority);

    await page.waitForFunction((minority) => {
      return harness.cluster!.frame.members.some(({ name, view }) =>
        !minority.includes(name) && view?.role === "leader"
      );
    }, minority);
    const newLeader = (await frameOf(page)).members.find(({ name, view }) =>
      !minority.includes(name) && view?.role === "leader"
    )!;
    await page.evaluate((at) => harness.put("k", "kept", at), newLeader.name);
    assert.match(String(await lost), /^Error: etcdserver: request timed out/);
    const seenByMinority = await page.evaluate(
      (at) => harness.get("k", { at, serializable: true }),
      minority[1],
    );
    assert.equal(seenByMinority!.value, "old");

    await page.evaluate(() => harness.cluster!.act({ kind: "heal" }));
    await waitForAgreement(page, { members: 5, revision: 3 });
    const answer = await page.evaluate((at) => harness.get("k", { at }), leader.name);
    assert.equal(answer!.value, "kept");
  },
);

browserTest(
  "a tab reloaded before its members wrote anything starts its cluster for the first time",
  "harness",
  async ({ page }) => {
    await open(page, {});

    await page.reload();
    await openFast(page);

    assert.equal((await frameOf(page)).returned, null);
    await waitForLeader(page);
  },
);

browserTest("a reloaded tab restores the same cluster from its disks", "harness", async ({ page }) => {
  await openFast(page);
  await waitForLeader(page);
  for (const value of ["1", "2", "3"]) {
    await page.evaluate((value) => harness.put("k", value), value);
  }
  await page.evaluate(() => harness.del("k"));
  await waitForAgreement(page, { members: 3, revision: 5 });
  const before = await frameOf(page);

  await page.reload();
  await openFast(page, { size: 7 });
  const { returned } = await frameOf(page);
  await waitForLeader(page);
  await waitForAgreement(page, { members: 3, revision: 5 });

  const after = await frameOf(page);
  assert.equal(after.members[0]!.view!.kvHash, before.members[0]!.view!.kvHash);
  assert.equal(after.plan.seed, before.plan.seed, "the plan it was opened with counts, not the new one");
  assert.equal(returned?.memberCount, 3, "what was read is known as soon as the cluster is open");
  assert.ok(returned.entryCount >= 3 * 7, `replayed ${returned.entryCount} entries`);
  assert.deepEqual(after.returned, returned);
});

browserTest(
  "a second tab runs no member twice, and can open the cluster once the first one has closed",
  "harness",
  async (test) => {
    const { page, context, url, complaints } = test;
    await openFast(page);
    await waitForLeader(page);
    await page.evaluate(() => harness.put("k", "v"));
    const second = await context.newPage();
    listenForComplaints(second, complaints);
    await second.goto(url);

    assert.equal(await second.evaluate(() => harness.openCluster({})), "otherTab");
    assert.deepEqual(second.workers(), []);

    await page.close();
    await waitForFreeLocks(second);
    await openFast(second);
    await waitForLeader(second);
    await waitForAgreement(second, { members: 3, revision: 2 });
    assert.ok((await frameOf(second)).returned!.entryCount > 0);
  },
);

browserTest(
  "a worker does not start a member that another worker holds, and continues when it is released",
  "harness",
  async (test) => {
    const { page, context, url } = test;
    await openFast(page);
    await waitForLeader(page);
    await page.evaluate(() => harness.actOn("crash", "infra2"));
    const second = await context.newPage();
    await second.goto(url);
    await second.evaluate(async () => {
      const { held } = await navigator.locks.query();
      const neighbour = held!.find(({ name }) => name!.endsWith("/infra1"))!.name!;
      Object.assign(globalThis, { held: await harness.holdLock(neighbour.replace(/1$/, "2"), Infinity) });
    });

    await page.evaluate(() => harness.actOn("restart", "infra2"));
    await waitForState(page, "infra2", "elsewhere");
    await second.close();
    await waitForState(page, "infra2", "running");
  },
);

browserTest(
  "a paused leader is replaced, keeps its frames, and follows the new leader once it is resumed",
  "harness",
  async ({ page }) => {
    await openFast(page);
    const first = await waitForLeader(page);
    // Its disk completes a write during the pause: the member must not handle that before it is resumed.
    await page.evaluate(async (name) => {
      harness.put("in flight", "v", name).catch(() => {});
      await harness.actOn("pause", name);
    }, first.name);
    await page.waitForFunction((name) => {
      return harness.cluster!.frame.members.some((member) =>
        member.name !== name && member.view?.role === "leader"
      );
    }, first.name);
    const paused = memberOf(await frameOf(page), first.name);
    assert.equal(paused.state, "paused");
    assert.equal(paused.view!.role, "leader", "nobody told it yet");
    assert.equal(paused.view!.disk.writeInFlight, true);
    const refusal = await page.evaluate(
      (at) => harness.put("k", "v", at).then(String, String),
      first.name,
    );
    assert.match(refusal, /is paused/);

    await page.evaluate((name) => harness.actOn("resume", name), first.name);
    await page.waitForFunction((name) => {
      return harness.cluster!.frame.members.find((member) => member.name === name)!.view!.role === "follower";
    }, first.name);
    const { revision } = await page.evaluate(() => harness.put("k", "v"));
    await waitForAgreement(page, { members: 3, revision });
  },
);

browserTest(
  "an election timer that expires early wins by the textbook's rules, not by etcd's",
  "harness",
  async ({ page }) => {
    await openFast(page, { rules: "textbook" });
    const first = await waitForLeader(page);
    const other = (await frameOf(page)).members.find(({ name }) => name !== first.name)!;
    await leadsByElection(page, other.name);

    await page.evaluate(() =>
      harness.cluster!.startOver({ size: 3, profile: "teaching", rules: "etcd", seed: 7 })
    );
    await waitForLeader(page);
    // Every member follows by now, and has applied the entries that founded the cluster.
    const { revision } = await page.evaluate(() => harness.put("k", "before"));
    await waitForAgreement(page, { members: 3, revision });
    const leader = await waitForLeader(page);
    const follower = (await frameOf(page)).members.find(({ name }) => name !== leader.name)!;
    await page.evaluate((name) => harness.actOn("elect", name), follower.name);
    // Members that receive heartbeats from a leader grant no pre-vote, so the term stays.
    await page.waitForFunction((id) => {
      const { events } = harness.cluster!.frame;
      // By number, not by time: a worker's clock can be slightly behind the page's.
      const asked = events.findLast(({ event }) => event.kind === "operator")!.number;
      return events.some(({ number, member, event }) =>
        number > asked && member === id && event.kind === "role" && event.role === "preCandidate"
      );
    }, follower.id);
    await page.evaluate(() => harness.put("k", "v"));
    assert.equal((await waitForLeader(page)).view!.term, leader.view!.term);
  },
);

/**
 * Its timer expires repeatedly until it leads: on a busy machine its log may be behind at the first attempt.
 */
async function leadsByElection(page: Page, name: string): Promise<void> {
  const leads = (wanted: string) =>
    harness.cluster!.frame.members.find((member) => member.name === wanted)!.view!.role === "leader";
  for (let attempt = 0; attempt < 10; attempt++) {
    await page.evaluate((wanted) => harness.actOn("elect", wanted), name);
    if (await page.waitForFunction(leads, name, { timeout: 3_000 }).then(() => true, () => false)) return;
  }
  throw new Error(`${name} never led`);
}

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

browserTest("a browser that delivers messages late causes no election", "harness", async ({ page }) => {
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
});

browserTest(
  "foreign messages on a member's channel are dropped and counted",
  "harness",
  async ({ page }) => {
    await openFast(page);
    const leader = await waitForLeader(page);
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
    assert.equal((await page.evaluate(() => harness.put("k", "v"))).revision, 2);
  },
);
