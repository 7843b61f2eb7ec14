// The boxes of clients in the live view, their lines and the headline, on mock members with scripted reports.

import assert from "node:assert/strict";
import { VIEWER_ACCEPTS } from "#core/etcd/api/viewer.ts";
import { pageTest, pageWalk } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { connect, untilWhole } from "./attach_steps.ts";
import { leaseOf, reportOf, watchOf } from "./client_reports.ts";
import { MockMembers } from "./mock_members.ts";

const KEY = "/services/<b>api2</b>";
const boxOf = (page, name) => page.locator(`[data-clients-of=${name}]`);

async function attach(page, url, state = {}) {
  const members = Object.assign(new MockMembers(page), state);
  await connect(page, url, members.endpoints);
  await untilWhole(page, 3);
  await members.polled();
  const pass = async (ms, reports) => {
    for (let passedMs = 0; passedMs < ms; passedMs += 250) {
      for (const number of [1, 2, 3]) members.report(number, reportOf(reports[number]));
      await page.tab.loop.pass(250);
    }
  };
  return { members, pass };
}

pageTest(
  "a cut-off member's clients get a dashed box, lines with a cause, and the headline",
  "blank",
  async ({ page, url }) => {
    const { members, pass } = await attach(page, url);
    const watching = { watches: [watchOf("/services/")], watchCount: 1 };
    await pass(3_000, { 3: { ...watching, leases: [leaseOf(KEY)], leaseCount: 1 } });
    await boxOf(page, "n3").getByText("up to date").waitFor();
    assert.equal(await page.locator("[data-clients-of]").count(), 1);
    assert.equal(await page.locator("[data-clients-of].dashed").count(), 0);

    members.traced.set(3, { leader: null });
    const stuck = { ...watching, leases: [leaseOf(KEY, "waiting")], leaseCount: 1, stuckLeaseCount: 1 };
    await pass(2_000, { 3: stuck });
    await expect(page.locator("[data-headline]")).not.toContainText("trouble");
    const ended = { how: "expired", count: 1, keyCount: 1, index: 9, ttl: 2, ...leaseOf(KEY) };
    const applied = { revision: 2, changes: [{ key: KEY, kind: "delete", count: 1, first: 2, last: 2 }] };
    await pass(250, { 1: { ...applied, endedLeases: [ended] }, 2: applied, 3: stuck });
    await pass(4_000, { 1: { revision: 2 }, 2: { revision: 2 }, 3: stuck });

    await expect(page.locator("[data-headline]")).toContainText(
      "The programs that use n3 are in trouble. One lease is lost. One watch is behind. n1 is the leader",
    );
    await expect(accountOf(page)).toContainText(
      `The lease of ${KEY} expired, and its key was deleted. Its renewals went to n3, which had no leader.`,
    );
    const silent = accountOf(page).locator("li", { hasText: "A watch on /services/ is silent." });
    await silent.getByRole("button", { name: "Why?" }).click();
    await expect(silent).toContainText("WithRequireLeader");
    await page.locator("[data-clients-of=n3].dashed").getByRole("button", { name: /expired.*1 behind/ })
      .click();
    await page.getByRole("dialog", { name: "Clients of n3" }).getByText(`renews ${KEY}`).waitFor();

    await page.keyboard.press("Escape");
    await accountOf(page).locator("[data-chapter='1']").click();
    await expect(page.locator("[data-headline]")).not.toContainText("trouble");
    assert.equal(await page.locator("[data-clients-of].dashed").count(), 0);
  },
);

pageTest(
  "the page marks its own requests, and claims nothing about etcd's clients",
  "blank",
  async ({ page, url }) => {
    const { members } = await attach(page, url, { dataId: null }), toMembers = page.tab.onFetch;
    const accepted = new Set();
    page.tab.onFetch = (address, init) => {
      if (address.includes("/v3/")) accepted.add(init.headers.accept);
      return toMembers(address, init);
    };
    await members.polled();

    assert.deepEqual([...accepted], [VIEWER_ACCEPTS]);
    assert.equal(await page.locator("[data-clients-of]").count(), 0);
  },
);

pageWalk(
  "a member that is down keeps its last box, and one that stops its trace does not",
  1,
  async ({ page, url }) => {
    const { members, pass } = await attach(page, url),
      watching = { watches: [watchOf("/a/")], watchCount: 1 };
    await pass(1_000, { 2: watching, 3: watching });
    await boxOf(page, "n2").waitFor();

    members.stopped.add(3);
    members.isTraced = false;
    for (const number of [2, 3]) members.endTrace(number);

    await expect(boxOf(page, "n2")).toHaveCount(0);
    await expect(boxOf(page, "n3")).toContainText("last seen");
  },
);
