// What a screen reader is told in the live view.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { listen } from "../support/announcements.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown } from "../support/shown.ts";
import { connect, pressInEditor, typeNewKey, untilWhole } from "./attach_steps.ts";
import { MockMembers } from "./mock_members.ts";

async function listenToCluster(page: Page, url: string) {
  const members = new MockMembers(page);
  await connect(page, url, members.endpoints);
  await untilWhole(page, 3);
  await page.waitForTimeout(3_000);
  return { members, heard: await listen(page) };
}

pageTest("a failover and a lost quorum are spoken once, in order", "blank", async ({ page, url }) => {
  const { members, heard } = await listenToCluster(page, url);

  members.stopped.add(1);
  Object.assign(members, { leader: 2, term: 3 });
  await assertShown(heard, /n1 stopped responding.*n2 was elected/);
  members.stopped.add(2);
  members.leader = 0;
  await assertShown(heard, /n2 stopped responding.*No quorum/);
  await page.waitForTimeout(10_000);

  const sentences = await heard();
  assert.deepEqual(sentences, [...new Set(sentences)]);
});

pageTest("a write from the editor is confirmed once", "blank", async ({ page, url }) => {
  const { heard } = await listenToCluster(page, url);
  await typeNewKey(page, "k", "v");

  await pressInEditor(page, "Save");
  await page.waitForTimeout(3_000);

  assert.deepEqual(await heard(), ["You wrote k=v through n1."]);
});
