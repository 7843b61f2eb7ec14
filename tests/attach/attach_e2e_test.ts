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
  keyEditor,
  leaderNode,
  pressInEditor,
  quoted,
  row,
  showKeys,
  typeNewKey,
  valueField,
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

  await showKeys(page);
  await gatewayPut(fleet.endpoints[1]!, "outside", "seen");
  await row(page, "outside").getByText("seen").waitFor();
  await page.getByText("Changes appear live.").waitFor();

  await typeNewKey(page, "inside", "钥匙");
  await pressInEditor(page, "Save");
  await row(page, "inside").getByText("钥匙").waitFor();
  await typeNewKey(page, "inside", "");
  await page.getByLabel("Key", { exact: true }).press("Enter");
  await expect(valueField(page)).toHaveValue("钥匙");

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
  await accountOf(page).getByText(`${old} stopped responding.`).first().waitFor();
  await accountOf(page).getByText(`${next} was elected in`).first()
    .waitFor();
  await page.locator("header").getByText("Quorum is 2 of 3.").waitFor();

  await gatewayPut(fleet.endpoints[fleet.names.indexOf(next)]!, "after", "the fall");
  await row(page, "after").getByText("the fall").waitFor();

  await fleet.launch(fleet.names.indexOf(old));
  await page.locator(`[data-member=${old}][data-state=answers]`).waitFor();
  await accountOf(page).getByText(`${old} responded again.`).first().waitFor();

  await detach(page);
  ignoreNetworkErrors(complaints);
}

async function changeMembersAndLeases({ page, url, complaints }: BrowserTest, fleet: Fleet): Promise<void> {
  await connect(page, url, fleet.endpoints);
  await leaderNode(page).waitFor();
  await page.locator("[data-member][data-state=answers]").nth(2).waitFor();
  await openTab(page, "Members");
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
  await openTab(page, "Members");
  await pane.getByRole("button", { name: `Remove ${newcomer}` }).click();
  await pane.getByRole("button", { name: "Remove it" }).click();
  await page.locator("[data-member][data-state=unstarted]").waitFor({ state: "detached" });
  await openTab(page, "What happened");
  await accountOf(page).getByText(`${newcomer} was removed.`).waitFor();

  await editLeasedKey(page, fleet.endpoints[0]!);
  await detach(page);
  ignoreNetworkErrors(complaints);
}

async function editLeasedKey(page: Page, endpoint: string): Promise<void> {
  const ask = async (path: string, body: object) =>
    await (await fetch(`http://${endpoint}/v3/${path}`, { method: "POST", body: JSON.stringify(body) }))
      .json();
  const lease = "-4818471203321290000", key = btoa("/services/api1");
  const stored = async () => (await ask("kv/range", { key })).kvs?.map((kv) => [atob(kv.value), kv.lease]);
  await ask("lease/grant", { TTL: 600, ID: lease });
  await showKeys(page);
  const keyless = page.locator(`[data-lease="${BigInt.asUintN(64, BigInt(lease)).toString(16)}"]`);
  await keyless.getByText(/of 600 s/).waitFor();
  await ask("kv/put", { key, value: btoa('{"weight":1}'), lease });
  await row(page, "/services/api1").getByText(/of 600 s/).waitFor();

  await row(page, "/services/api1").getByRole("button").click();
  await valueField(page).fill('{\n  "weight": 3\n}');
  await ask("kv/put", { key, value: btoa('{"weight":2}'), lease });
  await pressInEditor(page, "Save");
  await keyEditor(page).getByText("The key was changed meanwhile").waitFor();
  assert.deepEqual(await stored(), [['{"weight":2}', lease]]);
  await pressInEditor(page, "Overwrite it");
  await keyEditor(page).getByText("3 changes since we attached.").waitFor();
  assert.deepEqual(await stored(), [['{"weight":3}', lease]]);

  await ask("lease/revoke", { ID: lease });
  await row(page, "/services/api1").getByText(/lease (is gone|revoked)/).waitFor();
  await pressInEditor(page, "Save");
  await keyEditor(page).getByText("The key is gone.").waitFor();
  assert.equal(await stored(), undefined);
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
      await showKeys(page);
      const value = valueField(page);
      const choose = (shown: string) => page.locator(`[data-key="${quoted(shown)}"] button`).click();
      const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
      const waitForNotice = (text: RegExp) => page.locator(".said", { hasText: text }).waitFor();

      // A put of the unchanged value changes only the version.
      for (const shown of ["k\\x01", "k\\x5cx01", "b"]) {
        await choose(shown);
        await press("Save");
        await waitForNotice(new RegExp(`Saved ${shown.replaceAll("\\", "\\\\")} at`));
        assert.deepEqual(await all(), before, shown);
      }
      await choose("k\\x01");
      await press("Get");
      await waitForNotice(/k\\x01 is unchanged/);
      await expect(value).toHaveValue("\\xff\\x00v");
      await page.getByText("\\x01 is one byte.").waitFor();

      // Bytes that are not text can be edited within a text.
      await value.fill(`${await value.inputValue()}\\x02!`);
      await press("Save");
      await waitForNotice(/Saved k\\x01 at/);
      assert.equal((await all())["k\x01"], "\xff\0v\x02!");

      await typeNewKey(page, "new", "\\x41");
      await press("Save");
      await waitForNotice(/Saved new at/);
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
    if (width < 800) await page.locator("nav.tabs button").nth(2).click();
    await page.locator(".said").waitFor();
    await assertAccessible(page, `${colorScheme} ${width} keys`);
    await (width < 800 ? page.locator("nav.tabs button") : page.getByRole("tab")).last().click();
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
