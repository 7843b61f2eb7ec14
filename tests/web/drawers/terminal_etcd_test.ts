// Tests `etcd` in the page's terminal: the tutorial's way to start an added member.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

const LIST = [4, 3, 2, 1].map((n) => `infra${n}=http://127.0.0.1:${n}2380`).join();
const START =
  `etcd --name infra4 --initial-advertise-peer-urls http://127.0.0.1:42380 --initial-cluster ${LIST}`;

pageTest(
  "etcd starts an added member or says what is wrong, and only an accepted line is offered",
  "site",
  async ({ page }) => {
    const type = async (line: string, answer: string) => {
      await page.locator("#terminal-line").fill(line);
      await page.keyboard.press("Enter");
      await page.getByText(answer).first().waitFor();
    };
    const offered = page.locator("aside.twin pre");
    await page.getByRole("button", { name: "Skip the intro" }).click();
    await page.waitForFunction(() => flotilla.members().every(({ applied }) => applied >= 6));
    await page.keyboard.press("k");

    await type(`${START} --initial-cluster-state existing`, "announce it first");
    await type("etcdclt put a b", "command not found");
    await expect(offered).toHaveText(/member list/);
    await page.waitForTimeout(30_000);
    await type("etcdctl member add infra4 --peer-urls=http://127.0.0.1:42380", 'ETCD_NAME="infra4"');
    await type(START, "would found another cluster");
    await type(
      `${START.replace(/,infra1.*/, "")} --initial-cluster-state existing`,
      "member count is unequal",
    );
    await expect(offered).toHaveText(/member add/);

    await type(`${START} --initial-cluster-state existing`, "infra4 runs in the background");
    await page.locator("[data-member=infra4]:not([data-role=stopped])").waitFor();
    await expect(offered).toHaveText(/etcd --name infra4/);
  },
);
