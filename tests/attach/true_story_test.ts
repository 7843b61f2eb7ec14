// The live view in the cases that learners meet: starting over, a partition without `cluster view`, a new member,
// a deletion, and a login.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest, pageWalk } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { connect, untilWhole } from "./attach_steps.ts";
import { MockMembers } from "./mock_members.ts";

const COMMAND = `http://127.0.0.1:99/${"0".repeat(32)}`;
const STARTED_OVER = /was started over/;

const cutsOf = (own: string, others: readonly string[]) =>
  others.flatMap((other) => [{ from: own, to: other }, { from: other, to: own }]);

async function attach(page: Page, url: string, state = {}): Promise<MockMembers> {
  const members = Object.assign(new MockMembers(page), state);
  await connect(page, url, members.endpoints);
  await untilWhole(page, 3);
  await members.polled();
  return members;
}

/** Stands for `cluster view` or `cluster start`. Its status is null once it has stopped. */
async function attachThrough(page: Page, url: string, kind: "view" | "control") {
  const members = new MockMembers(page), { tab } = page, toMembers = tab.onFetch;
  const status = {
    members: [1, 2, 3].map((at) => ({
      name: `n${at}`,
      site: "A",
      clientUrl: `http://127.0.0.1:${at}`,
      running: true,
    })),
    cuts: [],
    delays: [],
    wiped: [],
    unmanaged: [],
    layout: { sites: [], roundTrips: [] },
    ...kind === "view" ? { isByHand: true, endpoints: members.endpoints } : { hasRelays: true },
  };
  const command = { status, received: [] };
  tab.onFetch = (address, init) => {
    if (!address.startsWith(COMMAND)) return toMembers(address, init);
    if (init.body) command.received.push(...JSON.parse(init.body));
    return command.status ? Promise.resolve(Response.json(command.status)) : Promise.reject(new TypeError());
  };
  await page.goto(`${url}#/attach?${new URLSearchParams({ [kind]: COMMAND })}`);
  await untilWhole(page, 3);
  return { members, command };
}

async function restart(page: Page, members: MockMembers, state: object, numbers = [1, 2, 3]): Promise<void> {
  for (const number of numbers) members.stopped.add(number);
  for (const number of numbers) await accountOf(page).getByText(`n${number} stopped responding.`).waitFor();
  Object.assign(members, state).stopped.clear();
}

for (
  const [sign, [before, after]] of Object.entries({
    "new data with the old term and index": [{}, { dataId: "second" }],
    "a shorter log of etcd's": [{ dataId: null }, { term: 4, index: 8 }],
    "another cluster ID": [{}, { index: 50, clusterIds: new Map([[1, 7], [2, 7], [3, 7]]) }],
  })
) {
  pageWalk(
    `${sign} shows that the cluster was started over, and the page forgets the old one`,
    1,
    async ({ page, url }) => {
      const members = await attach(page, url, { term: 3, index: 20, ...before }), account = accountOf(page);

      await restart(page, members, after);
      await account.getByText(STARTED_OVER).waitFor();
      await members.polled();
      Object.assign(members, { leader: 2, term: members.term + 1 });

      await account.getByText(`n2 was elected in term ${members.term}`).waitFor();
      assert.doesNotMatch(await account.innerText(), /responding|responded|removed/);
    },
  );
}

pageWalk(
  "members without a trace that start over between two polls are noticed",
  1,
  async ({ page, url }) => {
    const members = await attach(page, url, { isTraced: false });

    members.dataId = "second";

    await accountOf(page).getByText(STARTED_OVER).waitFor();
  },
);

pageWalk(
  "a restart on the same data, and one member in the wrong folder, keep the story",
  1,
  async ({ page, url }) => {
    const members = await attach(page, url, { term: 3, index: 20 });

    await restart(page, members, { term: 4, index: 18 });
    await accountOf(page).getByText("n1 responded again.").waitFor();
    members.index = 21;
    await members.polled();
    await restart(page, members, { clusterIds: new Map([[1, 7]]) }, [1]);
    await page.getByText("belongs to another cluster").waitFor();

    assert.doesNotMatch(await accountOf(page).innerText(), STARTED_OVER);
  },
);

pageTest(
  "a partition outlives cluster view, and is shown with its command until it heals",
  "blank",
  async ({ page, url }) => {
    const { members, command } = await attachThrough(page, url, "view");
    members.faults.set(1, { cuts: cutsOf("1", ["3", "2"]), delays: [], cutAtMs: 60_000 });
    members.beat(1);
    command.status.cuts = cutsOf("n1", ["n2", "n3"]);
    await page.getByRole("button", { name: "Reconnect" }).waitFor();

    command.status = null;

    await page.getByText("the page can now only watch").waitFor();
    await page.locator("[data-heal-command]").getByText("cluster run heal").waitFor();
    await page.locator("[data-fault]").getByText("n1 is isolated.").waitFor();
    await page.locator(".stage .wall").first().waitFor({ state: "attached" });
    await members.polled();
    await expect(accountOf(page).getByText(/You cut off n1/)).toHaveCount(1);
    await expect(page.getByRole("button", { name: /^(Heal|Reconnect)/ })).toHaveCount(0);

    members.faults.clear();
    members.beat(1);
    await page.locator("[data-heal-command]").waitFor({ state: "detached" });
    await accountOf(page).getByText("You healed the network.").waitFor();
  },
);

pageWalk(
  "a page that opens at a cut-off member waits for the others, and tells the partition as found",
  1,
  async ({ page, url }) => {
    const members = Object.assign(new MockMembers(page), { leader: 2 }), account = accountOf(page);
    const { tab } = page, toMembers = tab.onFetch, others = Promise.withResolvers();
    members.faults.set(1, { cuts: cutsOf("1", ["2", "3"]), delays: [], cutAtMs: -60_000 });
    tab.onFetch = async (address, init) => {
      if (new URL(address).port !== "1") await others.promise;
      const response = await toMembers(address, init);
      const isCutOff = address === "http://127.0.0.1:1/v3/maintenance/status";
      return isCutOff ? Response.json({ ...await response.json(), leader: 0 }) : response;
    };

    await connect(page, url, members.endpoints.slice(0, 1));
    await page.getByText("Some members have yet to respond.").first().waitFor();
    assert.doesNotMatch(await page.locator("body").innerText(), /too few|No leader/);
    others.resolve();

    await account.getByText("The page found n2 leading").waitFor();
    await account.getByText("The page found the network split: n1 | n2, n3.").waitFor();
    assert.doesNotMatch(await account.innerText(), /No member reported|You cut/);
  },
);

pageWalk("the printed address shows no form while its command is being asked", 1, async ({ page, url }) => {
  const status = Promise.withResolvers();
  page.tab.onFetch = () => status.promise;

  await page.goto(`${url}#/attach?${new URLSearchParams({ view: COMMAND })}`);

  await page.getByText("Connecting.").waitFor();
  await expect(page.getByLabel("Client URLs")).toHaveCount(0);
  status.reject(new TypeError());
  await page.getByLabel("Client URLs").waitFor();
});

pageWalk("an injected delay has a line, and so has its end", 1, async ({ page, url }) => {
  const { command } = await attachThrough(page, url, "view"), account = accountOf(page);

  command.status.delays = [{ from: "n3", to: "n1", delayMs: 1500 }, { from: "n1", to: "n3", delayMs: 200 }];
  await account.getByText("Messages from n1, n3 are delayed by up to 1500 ms.").waitFor();
  command.status.delays = [];

  await account.getByText("The delay ended.").waitFor();
});

pageWalk("an added member is named, at once or when it starts", 1, async ({ page, url }) => {
  const members = await attach(page, url), account = accountOf(page);
  const add = (number: number) => {
    members.unstarted.add(number);
    members.listed = [...members.listed, number];
  };

  add(4);
  await page.locator("[data-member]").nth(3).waitFor();
  await members.polled();
  members.unstarted.clear();
  await account.getByText("n4 was added.").waitFor();

  add(5);
  await account.getByText("5 was added.").waitFor();
  members.unstarted.clear();
  await account.getByText("Member 5 started as n5.").waitFor();
  assert.doesNotMatch(await account.innerText(), /\b4 was added/);
});

pageWalk("a real member's data is deleted only after the visitor has agreed", 1, async ({ page, url }) => {
  const { command } = await attachThrough(page, url, "control"), dialog = page.getByRole("dialog");
  const ask = async () => {
    await page.locator("[data-member=n3]").press("Enter");
    await page.getByRole("menuitem", { name: /^Remove/ }).click();
    await dialog.getByText("deletes its data").waitFor();
  };

  await ask();
  await dialog.getByRole("button", { name: "Keep it" }).last().click();
  await dialog.waitFor({ state: "detached" });
  assert.deepEqual(command.received, []);

  await ask();
  await dialog.getByRole("button", { name: "Remove it" }).click();
  await dialog.waitFor({ state: "detached" });
  assert.deepEqual(command.received, [{ kind: "remove", member: "n3" }]);
});

pageWalk("a new member is asked only where the runner says, unless it was added by hand", 1, async (test) => {
  const { members, command } = await attachThrough(test.page, test.url, "control");
  const isAsked = (port: number) => members.requests.some((request) => request.startsWith(`${port} `));

  members.listed = [1, 2, 3, 4];
  await accountOf(test.page).getByText("n4 was added.").waitFor();
  await members.polled();
  assert.equal(isAsked(4), false);

  command.status.members.push({ name: "n4", site: "A", clientUrl: "http://127.0.0.1:4", running: true });
  command.status.bridges = { "http://127.0.0.1:4": "http://127.0.0.1:14" };
  members.replacements.set(14, 4);
  await untilWhole(test.page, 4);
  assert.deepEqual([isAsked(4), isAsked(14)], [false, true]);

  members.listed = [1, 2, 3, 4, 5];
  command.status.unmanaged = ["n5"];
  await untilWhole(test.page, 5);
  assert.equal(isAsked(5), true);
});

pageWalk("a double click on Restart restarts a member once", 1, async ({ page, url }) => {
  const { members, command } = await attachThrough(page, url, "control");
  const button = page.locator("[data-fault=stopped]").getByRole("button", { name: "Restart" });
  command.status.members[2].running = false;

  await button.click();
  await button.evaluate((element) =>
    element.dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 2 }))
  );
  await members.polled();

  assert.deepEqual(command.received, [{ kind: "restart", member: "n3" }]);
});

pageWalk("a write without a login says so, until the visitor logs in", 1, async ({ page, url }) => {
  const { members } = await attachThrough(page, url, "view"),
    notice = page.getByText(/log in first/i).first();
  const denied = () => Response.json({ message: "etcdserver: user name is empty", code: 3 }, { status: 400 });
  members.answers.set("/v3/maintenance/status", denied).set("/v3/auth/authenticate", { token: "t" });
  await page.getByText("Authentication is on.").waitFor();

  await page.getByRole("button", { name: /^Write/ }).first().click();
  await notice.waitFor();

  members.answers.delete("/v3/maintenance/status");
  await page.getByLabel("Password").fill("secret");
  await page.getByRole("button", { name: "Log in" }).click();
  await untilWhole(page, 3);
  await expect(page.getByText(/log in first/i)).toHaveCount(0);
});

pageTest("a request's result leaves the stage when a member stops", "blank", async ({ page, url }) => {
  const { members } = await attachThrough(page, url, "view"), result = page.getByText("✓ committed");
  await page.getByRole("button", { name: "Write x=1" }).click();
  await accountOf(page).getByText("You wrote x=1").waitFor();
  await members.polled();
  assert.equal(await result.count(), 1);

  members.stopped.add(3);

  await accountOf(page).getByText("n3 stopped responding.").waitFor();
  await result.waitFor({ state: "detached" });
});

pageWalk("a rate on a link says what it counts", 1, async ({ page, url }) => {
  const members = await attach(page, url);

  for (let count = 0; count < 5; count++) {
    members.beat(1, [], [{ kind: "heartbeat", from: "1", to: "2", count: 10 }]);
    await members.polled();
  }

  await page.locator("[data-rate=heartbeat]").getByText(/\d heartbeats\/s/).waitFor();
});
