/// <reference lib="dom" />
// The ways from the default screen of Watch to etcd's commands and to a real cluster.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { openWatch, press, says } from "../default_screen.ts";
import { expectOutput, type } from "../drawers/terminal_steps.ts";

pageTest("the intro says that the same core runs over TCP, and leads there", "site", async ({ page }) => {
  await page.getByText("the same core runs in this tab").getByRole("link", { name: /over TCP/ }).click();

  await page.getByText(/flotilla member/).first().waitFor();
});

pageTest("a run can be tried on etcd once there is an action to repeat", "site", async ({ page }) => {
  await openWatch(page);
  await page.getByRole("button", { name: "Terminal" }).waitFor();
  await expect(page.getByRole("button", { name: "Try this on real etcd" })).toHaveCount(0);
  await press(page, "Crash the leader");
  await says(page, /won/);

  await press(page, "Try this on real etcd");

  await expect(page.getByRole("dialog").getByRole("textbox")).toHaveValue(/crash n\d/);
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
});

for (const [width, height] of [[1280, 720], [390, 740]] as const) {
  pageTest(`the terminal opens without "All controls" at ${width}×${height}`, "site", async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openWatch(page);

    await press(page, "Terminal");

    await type(page, "etcdctl put a 1");
    await expectOutput(page, "OK");
  });
}
