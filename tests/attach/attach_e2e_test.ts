/// <reference lib="dom" />
// The page that attaches to a running cluster, in a real Chromium beside real members, ours and etcd's.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { has, singleMemberFlags, withBench } from "../support/tools.ts";
import { type BrowserTest, browserTest } from "../support/browser.ts";
import { violationsOf } from "../support/watch_steps.ts";
import {
  connect,
  detach,
  etcdFleet,
  type Fleet,
  flotillaFleet,
  gatewayPut,
  ignoreNetworkErrors,
  leaderNode,
  quoted,
  row,
} from "./attach_steps.ts";
import { accountOf, openTab } from "../support/page_parts.ts";
import { TestCluster } from "../support/test_cluster.ts";
import { install, reportSkipped } from "../support/skipped.ts";
import { expect } from "../support/shown.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

/** Puts and gets from both sides, then a leader that is killed, its successor, and its return. */
async function checkFailover(
  { page, url, complaints }: BrowserTest,
  fleet: Fleet,
  release: RegExp,
): Promise<void> {
  await connect(page, url, [fleet.endpoints[0]!]);
  for (const name of fleet.names) {
    await page.locator(`[data-member=${name}][data-state=answers]`).waitFor();
  }
  await leaderNode(page).waitFor();
  // The release comes with an answer of its own, which can be later than the status.
  await leaderNode(page).and(page.getByLabel(release)).waitFor();

  await openTab(page, "Keys and members");
  await gatewayPut(fleet.endpoints[1]!, "outside", "seen");
  await row(page, "outside").getByText("seen").waitFor();
  await page.getByText("Changes appear live.").waitFor();

  await page.getByLabel("Key", { exact: true }).fill("inside");
  await page.getByLabel("Value", { exact: true }).fill("钥匙");
  await page.getByRole("button", { name: "Put", exact: true }).click();
  await row(page, "inside").getByText("钥匙").waitFor();
  await page.getByLabel("Value", { exact: true }).fill("");
  await page.getByLabel("Key", { exact: true }).press("Enter");
  await page.getByText(/inside is “钥匙”, since revision \d+\./).waitFor();
  await page.getByRole("button", { name: "Get", exact: true }).click();
  await page.getByText(/inside is “钥匙”, since revision \d+\./).waitFor();

  const old = (await leaderNode(page).getAttribute("data-member"))!;
  const oldTerm = Number(await leaderNode(page).getAttribute("data-term"));
  await fleet.kill(fleet.names.indexOf(old));
  await page.locator(`[data-member=${old}][data-state=silent]`).waitFor();
  await page.waitForFunction(
    ([name, term]) => {
      const node = document.querySelector<SVGElement>("[data-member][data-role=leader]");
      return node !== null && node.dataset["member"] !== name && Number(node.dataset["term"]) > term;
    },
    [old, oldTerm] as const,
  );
  const next = (await leaderNode(page).getAttribute("data-member"))!;
  await openTab(page, "What happened");
  await accountOf(page).getByText(`${old} stopped responding.`).first().waitFor();
  await accountOf(page).getByText(`${next} was elected in`).first()
    .waitFor();
  await page.locator("header").getByText("Quorum is 2 of 3.").waitFor();

  await openTab(page, "Keys and members");
  await gatewayPut(fleet.endpoints[fleet.names.indexOf(next)]!, "after", "the fall");
  await row(page, "after").getByText("the fall").waitFor();

  await fleet.launch(fleet.names.indexOf(old));
  await page.locator(`[data-member=${old}][data-state=answers]`).waitFor();
  await openTab(page, "What happened");
  await accountOf(page).getByText(`${old} responded again.`).first().waitFor();

  await detach(page);
  ignoreNetworkErrors(complaints);
}

async function changeMembersAndLeases({ page, url, complaints }: BrowserTest, fleet: Fleet): Promise<void> {
  await connect(page, url, fleet.endpoints);
  await leaderNode(page).waitFor();
  await page.locator("[data-member][data-state=answers]").nth(2).waitFor();
  await openTab(page, "Keys and members");
  const pane = page.getByRole("complementary");
  await pane.getByRole("button", { name: "Members", exact: true }).click();
  await pane.locator("[data-row]").first().getByText("Applied index").waitFor();
  await pane.locator("[data-row]").first().getByText("healthy", { exact: true }).waitFor();

  // etcd rejects a new member until all the others have been connected for a while.
  await pane.getByLabel("Its peer URL").fill(`http://127.0.0.1:${freePorts(1)[0]![1]}`);
  await pane.getByLabel("as a learner").check();
  await page.waitForFunction(
    () => {
      if (document.querySelector("[data-member][data-state=unstarted]")) return true;
      const add = [...document.querySelectorAll("button")].find((button) => button.textContent === "Add");
      if (add && !add.disabled) add.click();
      return false;
    },
    undefined,
    { polling: 500 },
  );
  const newcomer = (await page.locator("[data-member][data-state=unstarted]").getAttribute("data-member"))!;
  await openTab(page, "What happened");
  await accountOf(page).getByText(`${newcomer} was added as a learner.`).waitFor();
  await openTab(page, "Keys and members");
  await pane.getByRole("button", { name: `Remove ${newcomer}` }).click();
  await pane.getByRole("button", { name: "Remove it" }).click();
  await page.locator("[data-member][data-state=unstarted]").waitFor({ state: "detached" });
  await openTab(page, "What happened");
  await accountOf(page).getByText(`${newcomer} was removed.`).waitFor();

  const granted = await fetch(`http://${fleet.endpoints[0]}/v3/lease/grant`, {
    method: "POST",
    body: JSON.stringify({ TTL: 600, ID: "-4818471203321290000" }),
  });
  assert.equal(granted.status, 200, await granted.text());
  await openTab(page, "Keys and members");
  await pane.getByRole("button", { name: "Leases" }).click();
  const hex = BigInt.asUintN(64, -4818471203321290000n).toString(16);
  await pane.locator(`[data-lease="${hex}"]`).getByText(/left of 600 s/).waitFor();

  await pane.getByRole("button", { name: "Keys", exact: true }).click();
  await gatewayPut(fleet.endpoints[0]!, "doomed", "one");
  await row(page, "doomed").getByRole("button").click();
  await gatewayPut(fleet.endpoints[0]!, "doomed", "two");
  await pane.getByText("2 changes since we attached.").waitFor();
  await pane.getByRole("button", { name: "Delete", exact: true }).click();
  await pane.getByText("Deleted doomed.").waitFor();
  await row(page, "doomed").waitFor({ state: "detached" });
  await detach(page);
  ignoreNetworkErrors(complaints);
}

const FLEETS = [["etcd", etcdFleet, /etcd 3\.\d/], ["Flotilla", flotillaFleet, /Flotilla \d/]] as const;
if (!has("etcd")) reportSkipped("attaching to a real etcd", install("etcd"));

// The short form takes one kind: the other tests attach to Flotilla.
for (const [kind, start, release] of FLEETS.slice(has("etcd") ? 0 : 1).slice(0, IS_LONG_FORM ? 2 : 1)) {
  browserTest(
    `${kind}: the page shows three members, their keys and their changes`,
    "blank",
    async (test) => {
      const fleet = await start();
      try {
        await checkFailover(test, fleet, release);
        await changeMembersAndLeases(test, fleet);
      } finally {
        await fleet.dispose();
      }
    },
  );
}

browserTest(
  "reading, writing and deleting apply to exactly the chosen key, byte by byte, with its own value; axe finds nothing",
  "blank",
  async ({ page, url }) => {
    await withBench(async (bench) => {
      const [ports] = freePorts(1);
      await bench.member(singleMemberFlags(bench, "alone", ports!)).ready();
      const endpoint = `127.0.0.1:${ports![0]}`;
      const ask = async (path: string, body: object) => {
        const response = await fetch(`http://${endpoint}/v3/kv/${path}`, {
          method: "POST",
          body: JSON.stringify(body),
        });
        return await response.json();
      };
      /** Every key with its value, as bytes. */
      const all = async (): Promise<Record<string, string>> => {
        const { kvs } = await ask("range", { key: btoa("\0"), range_end: btoa("\0") });
        return Object.fromEntries(
          kvs.map(({ key, value }: Record<string, string>) => [atob(key!), atob(value ?? "")]),
        );
      };
      const before = { "b": "b's", "k\x01": "\xff\0v", "k\\x01": "C:\\x86\ntwo lines" };
      for (const [key, value] of Object.entries(before)) await gatewayPut(endpoint, key, value);
      await page.goto(`${url}#/attach`);
      await page.getByRole("button", { name: "Connect", exact: true }).waitFor();
      await assertAccessible(page, "the form");
      await connect(page, url, [endpoint]);
      await openTab(page, "Keys and members");
      const [key, value] = [
        page.getByLabel("Key", { exact: true }),
        page.getByLabel("Value", { exact: true }),
      ];
      const choose = (shown: string) => page.locator(`[data-key="${quoted(shown)}"] button`).click();
      const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
      const waitForNotice = (text: RegExp) => page.locator(".said", { hasText: text }).waitFor();

      // A put of the unchanged value changes only the version.
      for (const shown of ["k\\x01", "k\\x5cx01", "b"]) {
        await choose(shown);
        await press("Put");
        await waitForNotice(new RegExp(`Put ${shown.replaceAll("\\", "\\\\")} at`));
        assert.deepEqual(await all(), before, shown);
      }
      await choose("k\\x01");
      await press("Get");
      await waitForNotice(/^k\\x01 is “\\xff\\x00v”/);
      await page.getByText("\\x01 is one byte.").waitFor();

      // Bytes that are not text can be edited within a text.
      await value.fill(`${await value.inputValue()}\\x02!`);
      await press("Put");
      await waitForNotice(/Put k\\x01 at/);
      assert.equal((await all())["k\x01"], "\xff\0v\x02!");

      // Another key, chosen or typed, does not get the value of the previous one.
      await key.fill("new");
      await expect(value).toHaveValue("");
      await value.fill("\\x41");
      await press("Put");
      await waitForNotice(/Put new at/);
      assert.equal((await all())["new"], "\\x41", "a typed value is taken literally");

      // The value follows its key, so that a put does not restore an old one.
      await choose("b");
      await gatewayPut(endpoint, "b", "newer");
      await row(page, "b").getByText("newer").waitFor();
      await expect(value).toHaveValue("newer");

      await choose("k\\x01");
      await press("Delete");
      await waitForNotice(/Deleted k\\x01/);
      await press("中");
      await waitForNotice(/已删除/);
      assert.deepEqual(Object.keys(await all()), ["b", "k\\x01", "new"]);
      await checkPanes(page);
      await detach(page);
    });
  },
);

browserTest(
  "members with a trace show timers, entries, message rates and the votes of an election; one without it shows dots",
  "blank",
  async ({ page, url, complaints }) => {
    const cluster = await TestCluster.start(freePorts(3));
    try {
      await connect(page, url, cluster.endpoints);
      await leaderNode(page).waitFor();
      await page.locator("[data-member]:has(.rings)").nth(2).waitFor();
      await leaderNode(page).and(page.getByLabel(/Flotilla \d/)).waitFor();
      const leader = (await leaderNode(page).getAttribute("data-member"))!;
      await page.locator("[data-rate=heartbeat]").nth(1).waitFor();

      await gatewayPut(cluster.endpoints[0]!, "x", "7");
      await page.locator(".matrix [data-safety=applied]", { hasText: "x=7" }).nth(2).waitFor();

      await cluster.processes[cluster.specs.findIndex(({ name }) => name === leader)]!.kill();
      await page.locator("[data-votes='2']").first().waitFor();
      await accountOf(page).getByRole("button", { name: "Why?" }).last().click();
      await accountOf(page).getByText(/voted for itself/).first().waitFor();
      await page.locator(`[data-role=leader]:not([data-member=${leader}])`).waitFor();

      // It restarts without a trace: from now on the page must poll it.
      const at = cluster.specs.findIndex(({ name }) => name === leader);
      cluster.specs[at] = { ...cluster.specs[at]!, extra: ["--experimental-flotilla-trace=false"] };
      await cluster.launch(at).ready();
      await page.locator(`[data-member=${leader}][data-state=answers]:has(.no-timer)`).waitFor();
      await page.locator("[data-member]:has(.rings)").nth(1).waitFor();
      await page.getByText("What is not drawn").click();
      await page.getByText(`${leader} reports: term, leader, applied index`).waitFor();
      await detach(page);
      ignoreNetworkErrors(complaints);
    } finally {
      await cluster.dispose();
    }
  },
);

/** In both themes, wide and on a phone. The short form gives each pane one of the two screens. */
async function checkPanes(page: Page): Promise<void> {
  for (const [turn, [colorScheme, width]] of ([["light", 1440], ["dark", 390]] as const).entries()) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    if (width < 800) await page.locator("nav.tabs button").last().click();
    const panes = page.getByRole("complementary").locator(".seg button");
    await panes.first().waitFor();
    for (const pane of (await panes.all()).filter((_, at) => IS_LONG_FORM || at % 2 !== turn)) {
      await pane.click();
      await assertAccessible(page, `${colorScheme} ${width} ${await pane.textContent()}`);
    }
  }
}

async function assertAccessible(page: Page, what: string): Promise<void> {
  assert.deepEqual(await violationsOf(page, "body"), [], what);
  assert(
    await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
    `${what} scrolls sideways`,
  );
}
