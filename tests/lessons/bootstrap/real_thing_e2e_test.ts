/// <reference lib="dom" />
// The hands-on lesson, as a reader does it: three members as processes, the page attached to them, one stopped
// and restarted, a fourth added with etcdctl and removed again. The lesson's conditions are checked on the
// attached cluster.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { etcdctl, tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../../support/browser.ts";
import { TestCluster } from "../../support/test_cluster.ts";

browserTest(
  "the hands-on lesson detects the actions on real members",
  "blank",
  async ({ page, url, complaints }) => {
    const ports = freePorts(4);
    const cluster = await TestCluster.start(ports.slice(0, 3));
    let fourth: MemberProcess | null = null;
    try {
      const endpoints = cluster.endpoints.join(",");
      await page.goto(`${url}#/learn/real-thing`);
      await page.waitForSelector("[data-lesson][data-step=install][data-phase=running]");
      assert.equal(
        await page.locator("[data-act=show]").count(),
        0,
        "nobody can do it in the reader's place",
      );
      await page.locator("[data-goal=attach]").click();
      await attach(page, cluster.endpoints);
      await lesson(page);
      await page.waitForSelector("[data-lesson][data-step=install][data-phase=revealed]");
      await page.locator("[data-act=next]").click();

      await page.waitForSelector("[data-lesson][data-step=local]");
      await page.locator("button[data-option=B]").click();
      await page.waitForSelector("[data-goal=restart]");
      await cluster.processes[2]!.kill();
      await page.evaluate(() => (location.hash = "#/attach"));
      await page.waitForSelector("[data-member][data-state=silent]");
      // The stopped member may have been the leader: a write forwarded to it is lost, as in etcd, and is
      // repeated.
      await eventually("a write while one of three is away", async () => {
        const { code } = await tryEtcdctl(cluster.endpoint(0), "put", "while", "away");
        return code === 0 ? true : null;
      });
      await cluster.launch(2).ready();
      await lesson(page);
      await page.waitForSelector("[data-lesson][data-step=local][data-phase=revealed]");
      await page.locator("[data-act=next]").click();

      await page.waitForSelector("[data-lesson][data-step=grow][data-phase=running]");
      const [client, peer] = ports[3]!;
      const added = await etcdctl(
        endpoints,
        "member",
        "add",
        "infra4",
        `--peer-urls=http://127.0.0.1:${peer}`,
      );
      const initialCluster = /ETCD_INITIAL_CLUSTER="([^"]*)"/.exec(added)![1]!;
      fourth = MemberProcess.start({
        name: "infra4",
        clientPort: client!,
        peerPort: peer!,
        dataDir: `${cluster.root}/infra4`,
        initialCluster,
        token: "etcd-cluster-1",
        state: "existing",
        extra: [],
      });
      await fourth.ready();
      await page.waitForSelector("[data-goal=remove]");
      const id = /^([0-9a-f]+), started, infra4/m.exec(await etcdctl(endpoints, "member", "list"))![1]!;
      await etcdctl(cluster.endpoint(0), "member", "remove", id);
      await page.waitForSelector("[data-lesson][data-step=grow][data-phase=revealed]");
    } finally {
      await page.evaluate(() => (location.hash = "#/attach"));
      await page.locator("header .btn").first().click({ timeout: 5_000 }).catch(() => {});
      await fourth?.kill();
      await cluster.dispose();
      // A browser logs a console error when an address does not answer, and a page cannot prevent it.
      const left = complaints.filter((line) => !/net::ERR_|status of 503/.test(line));
      complaints.splice(0, complaints.length, ...left);
    }
  },
);

async function attach(page: Page, endpoints: readonly string[]): Promise<void> {
  await page.evaluate(() => (location.hash = "#/attach"));
  await page.getByLabel("Client URLs").fill(endpoints.join(", "));
  await page.getByRole("button", { name: "Connect" }).click();
  await page.waitForSelector("[data-member][data-role=leader]");
}

async function lesson(page: Page): Promise<void> {
  await page.evaluate(() => (location.hash = "#/learn/real-thing"));
  await page.waitForSelector("[data-lesson]");
}
