/// <reference lib="dom" />
// The page behind the address that `cluster start` prints: its actions on real processes, and what it says of
// them.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { type Placement, placementOf } from "#core/cluster/sites/placement.ts";
import { ClusterOperator } from "#workers/tools/local_cluster/managed/cluster_operator.ts";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../support/browser.ts";
import { enableAuth, ROOT_LOGIN, writes } from "./terminal.ts";
import { findProgram } from "../support/programs.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { row, showKeys, untilWhole } from "../attach/attach_steps.ts";
import { accountOf, headlineOf, openTab } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";

const shows = (what: string, isSo: () => boolean) => eventually(what, () => Promise.resolve(isSo() || null));

function liveViewTest(
  name: string,
  placement: Placement,
  run: (page: Page, operator: ClusterOperator) => Promise<void>,
  etcd: string | null = null,
): void {
  browserTest(name, "blank", async ({ page, url, complaints }) => {
    const flags = [`--cors=${new URL(url).origin}`, "--etcd-release=3.5", "--pre-vote"];
    await using cluster = await startTemporaryCluster(placement, etcd ? { etcd } : { flags });
    const operator = new ClusterOperator(cluster);
    const control = new PageControl(operator, () => Promise.resolve({ url, close: () => {} }), {
      runsEtcd: etcd !== null,
    });
    try {
      await page.goto(control.url);
      await page.locator("[data-role=leader]").first().waitFor();
      await run(page, operator);
      await page.goto("about:blank");
    } finally {
      await control.close();
    }
    // The browser reports each request that a member refuses or misses.
    complaints.splice(
      0,
      Infinity,
      ...complaints.filter((line) => !/net::ERR_|Failed to load resource/.test(line)),
    );
  });
}

async function choose(page: Page, member: string, action: RegExp): Promise<void> {
  await page.locator(`[data-member=${member}]`).press("Enter");
  await page.getByRole("menuitem", { name: action }).click();
}

liveViewTest(
  "the playground's tools act on real processes, also with a login, and the page names the faults",
  placementOf([3]),
  async (page, operator) => {
    const { cluster } = operator;
    await choose(page, "infra2", /^Pause/);
    await page.locator("[data-fault=paused]").getByRole("button", { name: "Resume" }).click();
    await shows("the end of the pause", () => !cluster.runner.isPaused("etcd2"));
    await choose(page, "infra2", /^Crash/);
    await page.locator("[data-fault]").getByText("infra2 is stopped.").waitFor();
    const account = accountOf(page);
    await account.getByText("infra2 stopped responding.").first().waitFor();
    // A member counts once the cluster has accepted it.
    const counts = new Set<string>();
    const sampler = setInterval(() =>
      counts.add(`${operator.status.members.length} of ${cluster.members.length}`)
    );
    await assert.rejects(operator.act([{ kind: "add", learner: false }]), /unhealthy cluster/);
    clearInterval(sampler);
    assert(counts.has("3 of 4") && !counts.has("4 of 4"), [...counts].join());
    await choose(page, "infra3", /^Crash/);
    await headlineOf(page).getByText(
      /1 of 3 members is up, and 2 are needed\. Start infra2 or infra3/,
    ).waitFor();
    await choose(page, "infra2", /^Restart/);
    await writes(cluster.member("infra2").clientUrl);

    await choose(page, "infra3", /^Disk and clock faults/);
    await page.getByRole("menuitem", { name: /^Wipe/ }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Wipe it" }).click();
    await page.locator("[data-fault=wiped]").getByRole("button", { name: "Replace" }).click();
    await shows("the new member", () => cluster.runner.isRunning("etcd3"));
    await untilWhole(page, 3);
    await page.getByText("Changing the membership").waitFor({ state: "detached" });

    await removeWithLogin(page, operator);
  },
);

async function removeWithLogin(page: Page, operator: ClusterOperator): Promise<void> {
  // A new page has an empty account.
  await page.reload();
  await untilWhole(page, 3);
  await enableAuth(operator.cluster.member("infra1").clientUrl);
  const logIn = async (prompt: string, password: string) => {
    await page.getByText(prompt).waitFor();
    await page.getByLabel("Password").fill(password);
    await page.getByRole("button", { name: "Log in" }).click();
  };
  const events = accountOf(page);
  await events.getByText("infra2 requires a login.").first().waitFor();
  await headlineOf(page).getByText("Login required.").waitFor();
  assert.doesNotMatch(await events.innerText(), /stopped responding/);
  await logIn("Log in to read from this cluster.", "wrong");
  await logIn("The user name or password is wrong.", ROOT_LOGIN.password);
  await untilWhole(page, 3);

  await choose(page, "infra1", /^Remove/);
  await page.getByRole("dialog").getByRole("button", { name: "Remove it" }).click();
  await untilWhole(page, 2);
  await shows(
    "the removal",
    () => operator.status.members.map(({ name }) => name).sort().join() === "infra2,infra3",
  );
}

if (findProgram("etcd") !== null) {
  liveViewTest(
    "the page follows real etcd members through the runner, while their own gateway is off",
    placementOf([1, 1]),
    async (page, operator) => {
      const { clientUrl } = operator.cluster.member("infra1");
      assert.equal((await fetch(`${clientUrl}/v3/kv/range`, { method: "POST" })).status, 404);
      await untilWhole(page, 2);
      await showKeys(page);
      const put = (value: string) =>
        eventually(
          "a put",
          async () =>
            (await callMember(clientUrl, "/v3/kv/put", { key: btoa("k"), value: btoa(value) })).header ??
              null,
        );
      for (const value of ["first", "second"]) {
        await put(value);
        await row(page, "k").getByText(value).waitFor();
      }

      // "Write x" keeps the key's lease too.
      const x = { key: btoa("x") };
      await callMember(clientUrl, "/v3/lease/grant", { ID: "7", TTL: 600 });
      await callMember(clientUrl, "/v3/kv/put", { ...x, value: btoa("old"), lease: "7" });
      await page.locator("[data-tool=write]").click();
      await accountOf(page).getByText("You wrote x=1").waitFor();
      assert.equal((await callMember(clientUrl, "/v3/kv/range", x)).kvs[0].lease, "7");

      await openTab(page, "Members");
      await page.getByRole("button", { name: "Members", exact: true }).click();
      await page.getByRole("combobox", { name: "Site" }).selectOption("B");
      await page.getByRole("button", { name: "Add", exact: true }).click();
      await untilWhole(page, 3);
      await page.getByText("Changing the membership").waitFor({ state: "detached" });
      assert.equal(operator.status.members[2]!.site, "B");
      await openTab(page, "What happened");
      // A member that is slow to start is announced by its ID, since it has no name yet.
      await expect(accountOf(page)).toHaveText(
        /infra3 was added\.|(?<id>\w+…) was added\.[^]*Member \k<id> started as infra3\./,
        {
          useInnerText: true,
        },
      );

      await choose(page, "infra2", /^Crash/);
      await page.getByText("2 responding, with none to spare").waitFor({ state: "attached" });
      assert.doesNotMatch(await page.locator("body").innerText(), /CORS|is not etcd/);
      await choose(page, "infra2", /^Restart/);
      await untilWhole(page, 3);
    },
    findProgram("etcd"),
  );
}
