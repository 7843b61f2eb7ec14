// The live view goes on while any member that it has seen responds, and keeps other clusters out.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";
import { connect, putKey, untilWhole } from "./attach_steps.ts";
import { MockMembers } from "./mock_members.ts";

const COMMAND_PATH = `/${"0".repeat(32)}`;
const NEEDS_LOGIN = { message: "etcdserver: user name is empty", code: 3 };

/** Only the first member is named. The second leads. */
async function attachToFirst(page: Page, url: string, host = "127.0.0.1"): Promise<MockMembers> {
  const members = Object.assign(new MockMembers(page), { leader: 2 });
  await connect(page, url, [`${host}:1`]);
  await untilWhole(page, 3);
  await members.polled();
  return members;
}

async function reloadAndConnect(page: Page): Promise<void> {
  await page.reload();
  await page.getByRole("button", { name: "Connect" }).click();
}

async function write(page: Page): Promise<void> {
  await page.getByText("2 responding, with none to spare").waitFor();
  await putKey(page, "k");
}

pageTest("after a reload, the view works while the named member is down", "blank", async ({ page, url }) => {
  const members = await attachToFirst(page, url, "localhost");
  members.stopped.add(1);

  await reloadAndConnect(page);

  await write(page);
  assert.equal(await page.locator("[data-member]").count(), 3);
});

pageTest(
  "after a start-over, the view works before the named member starts",
  "blank",
  async ({ page, url }) => {
    const members = await attachToFirst(page, url);

    members.stopped.add(1);
    members.dataId = "second";
    members.term = 1;

    await accountOf(page).getByText(/started over|new cluster/i).first().waitFor();
    await write(page);
  },
);

pageTest(
  "another cluster at a remembered endpoint is not taken for this one",
  "blank",
  async ({ page, url }) => {
    const members = await attachToFirst(page, url);
    members.stopped.add(1);
    for (const port of [2, 3]) {
      members.replacements.set(port, port + 4);
      members.clusterIds.set(port, 8);
    }

    await page.reload();
    members.requests.length = 0;
    await page.getByRole("button", { name: "Connect" }).click();
    await members.polled();

    const asked = new Set(members.requests.filter((request) => !request.startsWith("1 ")));
    assert.deepEqual([...asked].sort(), ["2 /v3/maintenance/status", "3 /v3/maintenance/status"]);
    assert.equal(await page.locator("[data-member]").count(), 1);
  },
);

pageTest(
  "a password goes only to endpoints at which a known member answers",
  "blank",
  async ({ page, url }) => {
    const members = await attachToFirst(page, url);
    members.stopped.add(1);
    members.replacements.set(3, 7);
    members.staleLists.set(2, [1, 2]).set(3, [3]);
    members.needsLogin = NEEDS_LOGIN;
    members.moreListed = [{ ID: 3, name: "n3", clientURLs: ["http://127.0.0.1:3"] }];

    await reloadAndConnect(page);
    await page.getByLabel("User").fill("root");
    await page.getByLabel("Password").fill("secret");
    await page.getByRole("button", { name: "Log in" }).click();

    await page.getByText("Too few respond for a quorum.").waitFor();
    await members.polled();
    const logins = new Set(members.requests.filter((request) => /^[23] .*authenticate/.test(request)));
    assert.deepEqual([...logins], ["2 /v3/auth/authenticate"]);
    assert(members.requests.includes("3 /debug/vars"));
  },
);

pageTest(
  "the view of a command keeps its address on a return, and only watches once the command has ended",
  "blank",
  async ({ page, url }) => {
    const members = Object.assign(new MockMembers(page), { leader: 2 });
    const knownMembers = members.endpoints.map((host, at) => ({
      id: String(at + 1),
      endpoint: `http://${host}`,
    }));
    const status = {
      members: [],
      cuts: [],
      delays: [],
      wiped: [],
      unmanaged: [],
      layout: { sites: [] },
      isByHand: true,
    };
    members.answers.set(`${COMMAND_PATH}/cluster`, {
      ...status,
      endpoints: ["http://127.0.0.1:1"],
      knownMembers,
    });
    members.stopped.add(1);
    await page.goto(`${url}#/attach?view=http://127.0.0.1:9${COMMAND_PATH}`);
    await write(page);

    await page.getByRole("link", { name: "Lessons" }).click();
    await page.getByRole("heading", { level: 1 }).getByText("Watch a cluster, size it").waitFor();
    await page.evaluate(() => location.hash = "#/attach");
    await page.waitForFunction(() => location.hash.includes("view="));
    await accountOf(page).getByText("You wrote k=v").waitFor();
    members.stopped.add(9);
    await page.reload();

    await page.getByText("the page can now only watch").waitFor();
    await write(page);
  },
);
