/// <reference lib="dom" />
// What the Attach page asks and shows until it knows the cluster.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { connect, leaderNode } from "./attach_steps.ts";
import { MockMembers } from "./mock_members.ts";

pageTest(
  "no request is sent before Connect, and an invalid address is refused",
  "blank",
  async ({ page, url }) => {
    const asked: string[] = [], field = page.getByLabel("Client URLs");
    page.tab.onFetch = (address) => (asked.push(address), Promise.reject(new TypeError("Failed to fetch")));
    const connectTo = async (address: string) => {
      await field.fill(address);
      await page.getByRole("button", { name: "Connect", exact: true }).click();
    };
    await page.goto(`${url}#/attach?at=127.0.0.1:1,10.0.0.1:2379`);
    await expect(field).toHaveValue("127.0.0.1:1,10.0.0.1:2379");

    await connectTo("http://root:secret@127.0.0.1:1");
    await page.getByText("contains a user name or password").waitFor();
    await connectTo("file:///etc/hosts");
    await page.getByText("only use http:// and https://").waitFor();
    assert.deepEqual(asked, []);

    // An empty field stands for the address that it shows.
    await connectTo("");
    await expect(page.locator("[data-member]")).toHaveCount(1);
    assert(asked.some((address) => address.startsWith("http://127.0.0.1:2379/v3/")));
  },
);

pageTest(
  "no address is shown as leader until the list of members has named it",
  "blank",
  async ({ page, url }) => {
    const { endpoints, requests } = new MockMembers(page), answer = page.tab.onFetch;
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    page.tab.onFetch = (address, init) =>
      address.endsWith("/member/list") ? released.then(() => answer(address, init)) : answer(address, init);
    const drawn = () =>
      page.locator("[data-member]").evaluateAll((all) =>
        all.map(({ dataset }) => [dataset["member"], dataset["state"]])
      );

    await connect(page, url, endpoints);

    // The page requests the version of a member after it has read its status.
    await assertShown(async () => requests.filter((one) => one.endsWith("/version")).length, 3);
    await page.waitForTimeout(200);
    assert.deepEqual(await drawn(), endpoints.map((endpoint) => [endpoint, "asking"]));
    release();
    await leaderNode(page).waitFor();
    assert.deepEqual((await drawn()).map(([name]) => name), ["n1", "n2", "n3"]);
  },
);
