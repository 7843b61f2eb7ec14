// The keys of the live view: their rows and leases, and what the editor writes.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { connect, keyEditor, pressInEditor, row, showKeys, typeNewKey, valueField } from "./attach_steps.ts";
import { leaseOf, reportOf } from "./client_reports.ts";
import { MockMembers } from "./mock_members.ts";
import { MockStore } from "./mock_store.ts";

const API1 = "/services/api/api1";

async function openKeys(page: Page, url: string, members = new MockMembers(page)): Promise<MockStore> {
  const store = new MockStore(page);
  store.grant(1);
  store.put(API1, '{"weight":1}', 1);
  store.put("limit", "10");
  await connect(page, url, members.endpoints);
  await showKeys(page);
  await row(page, API1).getByText("8 of 10 s").waitFor();
  return store;
}

const choose = (page: Page, key: string) => page.getByRole("button", { name: key, exact: true }).click();
const said = (page: Page, text: string) => keyEditor(page).getByText(text).waitFor();

pageTest(
  "saving keeps a key's lease, and never brings back a dead service",
  "blank",
  async ({ page, url }) => {
    const store = await openKeys(page, url, Object.assign(new MockMembers(page), { dataId: null }));
    await choose(page, API1);
    await expect(valueField(page)).toHaveValue('{\n  "weight": 1\n}');

    await valueField(page).fill('{\n  "weight": 2,\n}');
    await pressInEditor(page, "Save");
    await said(page, "this text is not");
    await valueField(page).fill('{\n  "weight": 2\n}');
    await pressInEditor(page, "Save");
    await said(page, `Saved ${API1}`);
    assert.deepEqual(store.get(API1), ['{"weight":2}', 1]);

    // The service registers again, with a new lease.
    await valueField(page).fill('{"weight":3}');
    store.revoke(1);
    store.grant(2);
    store.put(API1, '{"weight":1}', 2);
    await pressInEditor(page, "Save");
    await pressInEditor(page, "Overwrite it");
    await said(page, "Saving keeps its lease, 2");
    assert.deepEqual(store.get(API1), ['{"weight":3}', 2]);

    await row(page, API1).getByText('{"weight":3}').waitFor();
    store.revoke(2);
    await row(page, API1).getByText("lease is gone").waitFor();
    await accountOf(page).getByText(`The lease of ${API1} ended, and its key was deleted.`).waitFor();
    await pressInEditor(page, "Save");
    await said(page, "The key is gone.");
    assert.equal(store.get(API1), null);
    await row(page, API1).waitFor({ state: "detached" });
  },
);

pageTest("no write replaces a value that was not seen, and the typed text stays", "blank", async (test) => {
  const { page, url, note } = test;
  const store = await openKeys(page, url);
  await choose(page, "limit");
  store.put("limit", "11");
  await expect(valueField(page)).toHaveValue("11");
  await valueField(page).fill("mine");
  store.put("limit", "theirs");
  await row(page, "limit").getByText("theirs").waitFor();

  for (const verb of ["Save", "Delete", "Save"]) {
    await pressInEditor(page, verb);
    await expect(page.getByLabel("Present value")).toHaveValue("theirs");
  }
  store.put("limit", "theirs again");
  await pressInEditor(page, "Overwrite it");
  await expect(page.getByLabel("Present value")).toHaveValue("theirs again");
  await page.getByRole("button", { name: "Log", exact: true }).click();
  await showKeys(page);
  for (const key of [API1, "limit"]) await choose(page, key);
  await expect(valueField(page)).toHaveValue("mine");
  await note("refused", keyEditor(page));

  await typeNewKey(page, API1, "new");
  await pressInEditor(page, "Save");
  await said(page, "The key already exists.");

  assert.deepEqual([store.get("limit"), store.get(API1)], [["theirs again", 0], ['{"weight":1}', 1]]);
  assert.equal(await accountOf(page).getByText(/You (wrote|deleted)/).count(), 0);
});

pageTest("rows show what differs, as text, and why a key is gone", "blank", async ({ page, url, note }) => {
  const members = new MockMembers(page), store = await openKeys(page, url, members);
  store.grant(0xabc, 60);
  store.put("/services/api/<b>2</b>", "<img src=x>", 1);
  store.put("/services/api/v2/a", "1");
  store.put("/services/api/z", "1");
  await page.locator("[data-lease=abc]").getByText("58 of 60 s").waitFor();
  assert.equal(await page.locator("tr[data-key] :is(b, img)").count(), 0);

  // The lease ends only after the key.
  store.delete(API1);
  await row(page, API1).getByText("deleted").waitFor();
  await page.waitForTimeout(1_500);
  store.revoke(1);

  await row(page, "/services/api/<b>2</b>").getByText("lease is gone").waitFor();
  const ended = {
    how: "expired",
    count: 1,
    keyCount: 1,
    index: 9,
    ttl: 10,
    ...leaseOf(API1),
    id: "1".padStart(16, "0"),
  };
  members.report(1, reportOf({ endedLeases: [ended] }));
  await row(page, "/services/api/<b>2</b>").getByText("lease expired").waitFor();
  await row(page, API1).getByText("deleted").waitFor();
  await note("rows", page.getByRole("region", { name: "Keys" }));
});

pageTest(
  "among many leases, few are read each second, and one without keys is found",
  "blank",
  async (test) => {
    const { page, url } = test;
    const store = await openKeys(page, url);
    for (let lease = 1_000; lease < 1_150; lease++) {
      store.grant(lease);
      store.put(`/many/${lease}`, "", lease);
    }
    store.grant(0xfff);
    const readCount = store.leaseReadCount;

    await page.waitForTimeout(5_000);

    assert(store.leaseReadCount - readCount <= 5 * 60);
    await page.getByText("100 of 152 keys · 152 leases").waitFor();
    assert.equal(await page.locator("[data-lease]").count(), 1);
    assert.equal(await page.locator("tr[data-key]").getByText("8 of 10 s").count(), 100);
    assert.equal(await page.locator("tr.gone").count(), 0, "a key that was pushed off the page is not gone");
    await page.getByRole("button", { name: "Log", exact: true }).click();
    await page.waitForTimeout(1_000);
    store.leaseReadCount = 0;
    await page.waitForTimeout(2_000);
    assert.equal(store.leaseReadCount, 0);
  },
);
