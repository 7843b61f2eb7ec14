// How the live view follows the list of members: which addresses it polls, draws and counts.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";
import { connect, untilWhole } from "./attach_steps.ts";
import { MockMembers } from "./mock_members.ts";

/** Types this many of the three addresses. The page learns the others from the list. */
async function attach(page: Page, url: string, typedCount: number): Promise<MockMembers> {
  const members = new MockMembers(page);
  await connect(page, url, members.endpoints.slice(0, typedCount));
  await untilWhole(page, 3);
  return members;
}

/** Returns the requests of the next few seconds, which outlast the longest pause between two polls. */
async function nextRequests(members: MockMembers): Promise<readonly string[]> {
  const start = members.requests.length;
  for (let round = 0; round < 4; round++) await members.polled();
  return members.requests.slice(start);
}

const drawn = (page: Page) =>
  page.locator("[data-member]").evaluateAll((nodes) => nodes.map((node) => node.dataset.member));

for (const [origin, typedCount] of [["learned", 1], ["typed", 3]] as const) {
  pageTest(
    `a removed member at a ${origin} address stops counting at once, and is gone when it exits`,
    "blank",
    async ({ page, url }) => {
      const members = await attach(page, url, typedCount);

      members.listed = [1, 2];
      await accountOf(page).getByText("n3 was removed.").waitFor();
      await page.locator("header").getByText("Quorum is 2 of 2").first().waitFor();
      members.stopped.add(3);
      const requests = await nextRequests(members);

      assert.deepEqual(await drawn(page), ["n1", "n2"]);
      assert.equal(await accountOf(page).getByText(/127\.0\.0\.1:3|stopped responding/).count(), 0);
      assert.equal(requests.includes("3 /v3/maintenance/status"), origin === "typed");
    },
  );

  pageTest(`a replacement at a ${origin} address is polled once`, "blank", async ({ page, url }) => {
    const members = await attach(page, url, typedCount);
    members.stopped.add(3);
    await nextRequests(members);

    members.replacements.set(3, 4);
    await accountOf(page).getByText(/n4 was added/).first().waitFor();
    await page.locator("[data-member=n4][data-state=silent]").waitFor();
    members.stopped.clear();
    await untilWhole(page, 3);
    await nextRequests(members);
    const requests = await nextRequests(members);

    const pollCount = (port) => requests.filter((one) => one === `${port} /v3/maintenance/status`).length;
    assert.deepEqual(await drawn(page), ["n1", "n2", "n4"]);
    assert.ok(Math.abs(pollCount(3) - pollCount(1)) <= 1, `${pollCount(3)} polls, not ${pollCount(1)}`);
  });
}

pageTest("another cluster at a member's address is reported once", "blank", async ({ page, url }) => {
  const members = await attach(page, url, 1);

  members.clusterIds.set(3, 8);
  await nextRequests(members);

  assert.equal(await page.locator(".notes .warn").filter({ hasText: "127.0.0.1:3" }).count(), 1);
  assert.equal(await page.getByRole("button", { name: /127\.0\.0\.1:3/ }).count(), 0);
});

pageTest("a member that is behind does not supply the list", "blank", async ({ page, url }) => {
  const members = await attach(page, url, 1);

  members.leader = 0;
  members.applied.set(1, 5).set(2, 9).set(3, 9);
  await members.polled();
  members.staleLists.set(1, [1, 2]);
  await nextRequests(members);

  assert.deepEqual(await drawn(page), ["n1", "n2", "n3"]);
});

pageTest("the list is kept while only a member that is behind answers", "blank", async ({ page, url }) => {
  const members = await attach(page, url, 1);
  members.applied.set(1, 5).set(2, 9).set(3, 9);
  members.leader = 2;
  await nextRequests(members);

  members.staleLists.set(1, [1, 2]);
  members.stopped.add(2).add(3);
  await nextRequests(members);
  assert.deepEqual(await drawn(page), ["n1", "n2", "n3"]);
  await page.locator("header").getByText("1 of 3; it takes 2.").waitFor();

  // Once it has applied more than the others were known to have, its list is the newer one.
  members.applied.set(1, 10);
  await accountOf(page).getByText("n3 was removed.").waitFor();
});

pageTest("an address that answers for no listed member is labelled so", "blank", async ({ page, url }) => {
  const members = await attach(page, url, 3);
  await page.getByRole("tab", { name: "Members" }).click();
  await page.getByRole("complementary").getByRole("button", { name: "Members", exact: true }).click();

  members.listed = [1, 2];

  await page.getByRole("img", { name: /^127\.0\.0\.1:3, not in member list/ }).waitFor();
  await page.locator("[data-row='127.0.0.1:3']").getByText("not in member list").waitFor();
});

pageTest("the list stays current while the chosen member is down", "blank", async ({ page, url }) => {
  const members = await attach(page, url, 3);
  await page.getByRole("tab", { name: "Members" }).click();
  await page.locator("#attach-pane select").selectOption("http://127.0.0.1:3");

  members.stopped.add(3);
  members.listed = [1, 2];

  await page.locator("[data-member=n3]").waitFor({ state: "detached" });
  assert.deepEqual(await drawn(page), ["n1", "n2"]);
});

pageTest("health and alarms are shown without a request of /health", "blank", async ({ page, url }) => {
  const members = await attach(page, url, 1);
  await page.getByRole("tab", { name: "Members" }).click();
  await page.getByRole("complementary").getByRole("button", { name: "Members", exact: true }).click();
  await page.getByText("healthy", { exact: true }).first().waitFor();

  members.errors = ["memberID:1 alarm:NOSPACE "];
  const duty = page.locator("[data-duty]").filter({ hasText: "Writes are rejected: the database is full." });
  await duty.getByRole("button", { name: "Show the steps" }).click();

  await page.getByText(/ctl --endpoints=\S+ alarm disarm/).waitFor();
  // For each request of /health, etcd 3.4 writes an entry to its log.
  assert.deepEqual(members.requests.filter((one) => one.endsWith("/health")), []);
});
