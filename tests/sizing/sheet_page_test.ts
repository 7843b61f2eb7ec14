// The sheet on the page, and the way from it to the files.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { headline, open, placementField, press, sheet, STRETCHED } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;
const FIVE = "Run five members: 2 in dc1, 2 in dc2, 1 in cloud.";
const output = (page) => page.getByRole("region", { name: "Files" });
const machines = async (page) =>
  (await page.locator("tr[data-machine]").evaluateAll((all) =>
    all.map((row) => row.getAttribute("data-machine"))
  )).join(" ");

async function setUp(page, address: string): Promise<void> {
  await open(page, address, { folds: [] });
  await page.getByRole("link", { name: "Set it up" }).click();
  await output(page).waitFor();
}

async function productionFile(page, path: string): Promise<string> {
  await press(page, "For production");
  await page.getByLabel("File", { exact: true }).selectOption(path);
  return await page.locator(`pre[data-file="${path}"]`).innerText();
}

pageTest(
  "an engineer names the sites, gets a placement, looks at the smaller one and goes back",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab`, { folds: [] });

    await placementField(page).fill("dc1, dc2, cloud");
    for (const [name, ms] of Object.entries({ "dc1–dc2": "3", "dc1–cloud": "25", "dc2–cloud": "25" })) {
      await page.getByRole("textbox", { name }).fill(ms);
    }
    await page.getByRole("radio", { name: "a member", exact: true }).click();
    await expect(headline(page)).toHaveText("Run three members in dc1.");
    await page.getByRole("radio", { name: "a site", exact: true }).click();
    await expect(headline(page)).toHaveText(FIVE);
    await page.getByRole("link", { name: "Show the sheet for dc1=1,dc2=1,cloud=1" }).click();
    await expect(sheet(page).locator("tbody tr").nth(1)).toContainText("4–26");
    await page.goBack();

    await expect(headline(page)).toHaveText(FIVE);
    await expect(placementField(page)).toHaveValue("dc1, dc2, cloud");
  },
);

pageTest(
  "a beginner sees the table first, and it stays through a change of uptime and a reload",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab`, { folds: [] });
    await press(page, "4 members");
    await expect(sheet(page)).toContainText("Three members would tolerate as many failures");

    await press(page, "Change the uptime of members and sites");
    await page.getByLabel("Uptime of a member").fill("99.9");
    await page.waitForURL(/up=99\.9/);
    await open(page, page.url(), { folds: [] });

    await expect(page.locator("[data-tolerance]")).toContainText("99.9% uptime");
  },
);

pageTest(
  "an old link with a list of names still shows one member in each site",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab?sites=room1,room2,room3`, { folds: [] });

    await expect(headline(page)).toHaveText("Three members: 1 in room1, 1 in room2, 1 in room3.");
  },
);

pageTest(
  "the files have the sheet's flags, endpoints and alert, also for a renamed far machine",
  STILL,
  async ({ page, url }) => {
    await open(page, url + STRETCHED, { folds: [] });
    const flags = await sheet(page).locator("[data-flags] pre").innerText();
    const alert = await sheet(page).locator("[data-risk] pre").innerText();
    await page.getByRole("link", { name: "Set it up" }).click();

    for (const flag of flags.trim().split(/\s+/)) {
      await expect(output(page)).toContainText(
        flag.replace("=", " "),
      );
    }
    assert.ok(
      (await productionFile(page, "monitoring/etcd.rules.yml")).includes(`expr: ${alert.trim()}`),
      alert,
    );
    await page.getByLabel("Name, machine 5").fill("witness");
    await expect(output(page)).toContainText('instance=~"witness(:.*)?"');
    await press(page, "Kubernetes");
    await expect(output(page)).toContainText(/--etcd-servers=(https:\/\/10\.0\.[12]\.1[01]:2379,?){4}\s/);
  },
);

pageTest(
  "the size buttons keep the best spread, the typed machines and the round trips",
  STILL,
  async ({ page, url }) => {
    await setUp(page, `${url}#/lab?sites=cloud=1,dc1=1,dc2=1&rtt=dc1-dc2=3,dc1-cloud=25,dc2-cloud=25`);
    await page.getByLabel("Peer URL, machine 3").fill("http://10.0.2.11:2380");

    await press(page, /^5 members/);
    assert.equal(await machines(page), "etcd-cloud-1 etcd-dc1-1 etcd-dc1-2 etcd-dc2-1 etcd-dc2-2");
    await expect(page.getByLabel("Peer URL, machine 3")).toHaveValue("http://10.0.2.12:2380");
    await press(page, /^1 member/);
    await press(page, /^3 members/);

    assert.equal(await machines(page), "etcd-cloud-1 etcd-dc1-1 etcd-dc2-1");
    await expect(page.getByLabel("Peer URL, machine 3")).toHaveValue("http://10.0.2.11:2380");
    await page.getByText("far from the others: etcd-cloud-1.").waitFor();
  },
);

pageTest(
  "a load that does not fit is said on the setup page too, and one that fits is not",
  STILL,
  async ({ page, url }) => {
    await setUp(page, url + STRETCHED);
    await expect(page.locator("[data-overload]")).toHaveCount(0);

    await setUp(page, `${url}#/lab?sites=1+1+1&keys=10m`);

    await expect(page.locator("[data-overload]")).toContainText(/does not fit.*13 GiB/);
  },
);

pageTest(
  "production begins with TLS, also after a reload, until a visitor or a link chooses plain HTTP",
  STILL,
  async ({ page, url }) => {
    const listened = async () =>
      /LISTEN_PEER_URLS=(\w+)/.exec(await productionFile(page, "machines/etcd0/etc/etcd/etcd.env"))[1];
    const reopen = async (address: string) => {
      await page.goto("about:blank");
      await page.goto(address);
    };
    await page.goto(`${url}#/setup/machines`);
    await page.getByLabel("Peer URL, machine 1").fill("http://10.9.9.9:2380");
    await page.waitForURL(/10\.9\.9\.9/);
    await reopen(page.url());

    assert.equal(await listened(), "https");
    assert.match(await productionFile(page, "README.md"), /\.\/certificates\.sh/);
    await press(page, "Commands");
    await expect(output(page)).not.toContainText("https");

    await press(page, "For production");
    await press(page, "plain HTTP");
    await page.waitForURL((at) => !at.hash.includes("production="));
    await reopen(page.url());
    assert.equal(await listened(), "http");
    await page.getByText("Anyone who can reach these ports has full access.").waitFor();
  },
);

pageTest(
  "machines that are renamed between two changes of size are all kept",
  STILL,
  async ({ page, url }) => {
    await page.goto(`${url}#/setup?sites=1+1+1`);
    await press(page, /^5 members/);
    assert.equal(await machines(page), "etcd-a-1 etcd-a-2 etcd-b-1 etcd-b-2 etcd-c-1");

    await page.getByLabel("Name, machine 3").fill("db");
    await press(page, /^6 members/);

    assert.equal(await machines(page), "etcd-a-1 etcd-a-2 db etcd-b-2 etcd-c-1 etcd-c-2");
  },
);

const FAR_FIRST = "#/lab?choose=机房A,机房B,机房C&rtt=机房A-机房B=30,机房A-机房C=30,机房B-机房C=2";
const sitesShown = async (page) =>
  (await page.locator("td.site").allInnerTexts()).map((text) => text.trim()).join(" ");

async function reload(page, awaited: RegExp): Promise<void> {
  await page.waitForURL(awaited);
  const address = page.url();
  await page.goto("about:blank");
  await page.goto(address);
}

pageTest(
  "a machine keeps its site when it is renamed, and a reload stays on the production files",
  STILL,
  async ({ page, url }) => {
    await setUp(page, `${url}${FAR_FIRST}&writes=500&retention=24h`);
    assert.equal(await machines(page), "etcd-b-1 etcd-b-2 etcd-c-1 etcd-c-2 etcd-a-1");

    await page.getByLabel("Name, machine 2").fill("etcd-a-2");
    await press(page, /^3 members/);
    await press(page, /^5 members/);
    await press(page, "For production");
    await reload(page, /etcd-a-2.*show=production/);

    await expect(page.getByLabel("Peer URL, machine 1")).toHaveValue("https://10.0.1.10:2380");
    assert.equal(await sitesShown(page), "机房B 机房B 机房C 机房C 机房A");
    const readme = await productionFile(page, "README.md");
    assert.match(readme, /keeps 45 min of history\. You asked for 24 h[^]*\| etcd-a-2 \| 机房B \|/);
    assert.match(readme, /these endpoints: `(https:\/\/10\.0\.[12]\.1[01]:2379,?){4}`/);
  },
);

pageTest(
  "typed addresses survive another size and a corrected name in Sizing",
  STILL,
  async ({ page, url }) => {
    await setUp(page, `${url}#/lab?sites=dc1=1,dc2=1,clodu=1&rtt=zones`);
    await page.getByLabel("Peer URL, machine 1").fill("http://192.168.1.7:2380");
    await page.getByLabel("Peer URL, machine 3").fill("http://172.16.0.9:2380");

    await page.getByRole("link", { name: /^What does .* survive/ }).click();
    await placementField(page).fill("new=1,dc1=2,dc2=1,clodu=1");
    await page.getByRole("link", { name: "Set it up" }).click();
    await page.getByRole("link", { name: /^What does .* survive/ }).click();
    await placementField(page).fill("new=1,dc1=2,dc2=1,cloud=1");
    await page.getByRole("link", { name: "Set it up" }).click();

    await output(page).waitFor();
    assert.equal(await machines(page), "etcd-new-1 etcd-dc1-1 etcd-dc1-2 etcd-dc2-1 etcd-cloud-1");
    for (
      const [at, host] of ["10.0.1.10", "192.168.1.7", "192.168.1.8", "10.0.2.10", "172.16.0.9"].entries()
    ) {
      await expect(page.getByLabel(`Peer URL, machine ${at + 1}`)).toHaveValue(`http://${host}:2380`);
    }
  },
);

pageTest(
  "Patroni's files list the far member, and its cluster starts on this machine",
  STILL,
  async ({ page, url }) => {
    await setUp(page, `${url}${FAR_FIRST}&workload=patroni&survive=two-members`);
    const size = (await machines(page)).split(" ").length;

    assert.equal(
      (await productionFile(page, "README.md")).match(/these endpoints: `(.*)`/)[1].split(",").length,
      size,
    );
    await page.getByRole("combobox", { name: "Preset" }).selectOption("local");
    assert.equal(await machines(page), "infra1 infra2 infra3 infra4 infra5");
    await page.getByRole("link", { name: /^On this machine/ }).click();
    await reload(page, /quick/);

    await expect(page.locator("[data-quick-start]")).toContainText(
      /cluster start --sites '?机房B=2,机房C=2,机房A=1'? -- .*--quota-backend-bytes=536870912/,
    );
  },
);
