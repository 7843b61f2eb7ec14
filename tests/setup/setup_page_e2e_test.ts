/// <reference lib="dom" />
// The setup page: it turns a form into files. First its arithmetic without a page, then the page in a real Chromium.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { planSetup, type SetupForm, TUTORIALS } from "#core/etcd/setup/mod.ts";
import { formOf, queryOf, resized, tutorialOf } from "#web/rooms/setup/form.ts";
import { filesOf, kindsOf, savedText, stretches, underlinedTexts } from "#web/rooms/setup/output.ts";
import { browserTest } from "../support/browser.ts";
import { violationsOf } from "../web/drawer_steps.ts";

Deno.test("a form is restored completely from its address, and an invalid address causes no error", () => {
  for (const form of Object.values(TUTORIALS)) assert.deepEqual(formOf(queryOf(form)), form);
  const odd: SetupForm = {
    ...TUTORIALS.local,
    program: "flotilla",
    method: "dns",
    token: "",
    domain: "example.com",
    release: "3.4",
    without: ["quota", "dashboard"],
    machines: [{ name: "my node", peerUrl: "", clientUrl: "&=#" }],
  };
  assert.deepEqual(formOf(new URLSearchParams(queryOf(odd).toString())), odd);

  const strange = formOf(
    new URLSearchParams([
      ["by", "pigeon"],
      ["token", "x".repeat(5000)],
      ...Array.from({ length: 40 }, () => ["m", "a"]),
    ]),
  );

  assert.equal(strange.method, "static");
  assert.equal(strange.token.length, 200);
  assert.equal(strange.machines.length, 9);
  assert.equal(tutorialOf(TUTORIALS.virtual), "virtual");
  assert.equal(tutorialOf(odd), null);
});

Deno.test("added machines continue from the last one, by address or on one machine by port", () => {
  const nine = resized(TUTORIALS.tenNet, 9).machines;
  assert.deepEqual(nine.at(-1), {
    name: "etcd8",
    peerUrl: "http://10.0.1.18:2380",
    clientUrl: "http://10.0.1.18:2379",
  });
  const local = resized(TUTORIALS.local, 9);
  assert.equal(local.machines[5]!.peerUrl, "http://127.0.0.1:62380");
  assert.equal(local.machines[6]!.peerUrl, "http://127.0.0.2:12380");
  assert.deepEqual(planSetup(local).warnings.map(({ key }) => key), ["size.large", "host.all"]);
  const named = {
    ...TUTORIALS.tenNet,
    machines: [{ name: "a", peerUrl: "http://db1.example:2380", clientUrl: "" }],
  };
  assert.equal(resized(named, 2).machines[1]!.peerUrl, "http://db2.example:2380");
  assert.equal(resized(named, 2).machines[1]!.name, "a2");
  assert.equal(resized(TUTORIALS.tenNet, 0).machines.length, 1);
  const [first, second] = ["[fd00::9]", "[fd00::a]"].map((host, i) => ({
    name: `v${i}`,
    peerUrl: `http://${host}:2380`,
    clientUrl: `http://${host}:2379`,
  }));
  const short = { ...TUTORIALS.tenNet, machines: [first!] };
  assert.equal(resized(short, 2).machines[1]!.peerUrl, second!.peerUrl);
  assert.equal(
    resized({ ...short, machines: [first!, second!] }, 3).machines[2]!.clientUrl,
    "http://[fd00::b]:2379",
  );
});

Deno.test("the files of a chosen machine stay while its name is typed, and its IPv6 address can replace localhost", async () => {
  const { Setup } = await import("#web/rooms/setup/setup.svelte.ts");
  const setup = new Setup();
  setup.machine = setup.form.machines[1]!.name;

  setup.changeMachine(1, { name: "db", peerUrl: "http://localhost:2380" });
  setup.useHost("db", "fd00::9");

  assert.equal(setup.machine, "db");
  assert.equal(setup.form.machines[1]!.peerUrl, "http://[fd00::9]:2380");
});

// Outside a component, a rune is the value that it holds.
const rune = Object.assign(<T>(value: T) => value, {
  raw: <T>(value: T) => value,
  by: <T>(make: () => T) => make(),
});
Object.assign(globalThis, { $state: rune, $derived: rune });

Deno.test("files have names that a file system accepts, and a shell script has its first line", () => {
  const form: SetupForm = {
    ...TUTORIALS.tenNet,
    machines: [{ name: "a/b", peerUrl: "http://10.0.1.10:2380", clientUrl: "http://10.0.1.10:2379" }],
  };
  const plan = planSetup(form);

  const [file] = filesOf(plan, "commands");

  assert.equal(file!.name, "start-a_b.sh");
  assert.match(savedText(file!), /^#!\/bin\/sh\netcd --name a/);
  assert.deepEqual(kindsOf(plan), ["commands", "units", "procfile", "checks", "kubernetes", "review"]);
  const dns = planSetup({ ...form, method: "dns", domain: "example.com" });
  assert.match(filesOf(dns, "records")[0]!.text, /^_etcd-server-ssl\._tcp\.example\.com\. /);
});

Deno.test("the cause of a warning is found wherever it occurs, and text that only begins like it is not", () => {
  const form: SetupForm = {
    ...TUTORIALS.tenNet,
    machines: TUTORIALS.tenNet.machines.map((machine, i) =>
      i === 2 ? { ...machine, peerUrl: "http://localhost:2380" } : machine
    ),
  };
  const suspects = underlinedTexts(planSetup(form).warnings, form);

  assert.deepEqual(suspects, ["http://localhost:2380"]);
  assert.deepEqual(stretches("a=http://localhost:2380,b=http://localhost:23800", suspects), [
    "a=",
    "http://localhost:2380",
    ",b=http://localhost:23800",
  ]);
});

browserTest(
  "the tutorial's machines become its commands; localhost causes a warning, is underlined and can be corrected",
  "room",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await page.getByRole("heading", { name: "Run a real cluster" }).waitFor();
    const ids = await page.locator("[data-id]").allInnerTexts();
    assert.deepEqual(ids.slice(0, 2), ["c7c6b5d4a7ab669c", "98389d05774d579c"]);

    const peer = page.getByLabel("Peer URL, machine 3");
    await peer.fill("http://localhost:2380");

    await page.getByText("etcd0 and etcd1 cannot reach etcd2.").waitFor();
    assert.equal(await page.locator("[data-cluster-id]").getAttribute("data-cluster-id"), "eb86ae09b666c59");
    // In the machine's own three flags, and in every machine's list: 2 + 3 for etcd2, one each for the others.
    assert.equal(await page.locator("pre u").count(), 5);
    await page.getByRole("button", { name: "Use 10.0.1.12" }).click();
    assert.equal(await peer.inputValue(), "http://10.0.1.12:2380");
    assert.equal(await page.locator("pre u").count(), 0);

    await page.getByRole("button", { name: "4 members, 1 can fail" }).click();
    await page.getByText("4 members tolerate only 1 failure, the same as 3.").waitFor();
    assert.equal(await page.getByLabel("Name, machine 4").inputValue(), "etcd3");
    await page.getByRole("button", { name: "3 members, 1 can fail" }).click();

    await page.getByRole("button", { name: "systemd units" }).click();
    await page.getByRole("button", { name: "etcd1", exact: true }).click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a file" }).click();
    const saved = await download;
    assert.equal(saved.suggestedFilename(), "etcd-etcd1.service");
    const unit = await Deno.readTextFile((await saved.path())!);
    assert.match(unit, /Type=notify\nExecStart=\/usr\/local\/bin\/etcd \\\n {2}--name etcd1 /);
    await page.getByText("Saved.").waitFor();

    // goreman looks for a file of exactly this name.
    await page.getByRole("button", { name: "Procfile", exact: true }).click();
    const another = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a file" }).click();
    assert.equal((await another).suggestedFilename(), "Procfile");
  },
);

browserTest(
  "a link restores the whole form, and the rehearsal starts as many members",
  "site",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await page.getByRole("combobox").selectOption("local");
    await page.getByRole("button", { name: "5 members, 2 can fail" }).click();
    await page.getByRole("button", { name: "discovery service" }).click();
    await page.getByText("The members cannot find each other.").waitFor();
    await page.getByLabel("Service and token").fill("http://127.0.0.1:8087/abc");
    await page.waitForFunction(() =>
      location.hash.includes("8087") && location.hash.includes("by=discovery")
    );
    const link = page.url();

    const other = await page.context().newPage();
    await other.goto(link);

    assert.equal(await other.getByLabel("Service and token").inputValue(), "http://127.0.0.1:8087/abc");
    assert.equal(await other.locator("tr[data-machine]").count(), 5);
    assert.match(
      await other.locator("pre").first().innerText(),
      /--discovery http:\/\/127\.0\.0\.1:8087\/abc/,
    );
    await other.close();
    await page.getByRole("button", { name: "Try five members in the playground" }).click();
    await page.getByRole("button", { name: "Start it" }).click();
    await page.locator("[data-member=infra5]").waitFor();
  },
);

Deno.test("a link without a release or parts keeps its form and its address", () => {
  const link = "by=static&program=etcd&dir=%2Fdata&token=t&m=a+http%3A%2F%2Fa%3A2380+http%3A%2F%2Fa%3A2379";

  assert.equal(queryOf(formOf(new URLSearchParams(link))).toString(), link);
});

browserTest(
  "the files for production follow the release and the chosen parts, and are saved as one archive",
  "room",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await page.getByRole("button", { name: "DNS", exact: true }).click();
    await page.getByRole("button", { name: "For production" }).click();
    await page.getByRole("button", { name: "Use a static list" }).click();
    await page.getByRole("button", { name: "Use TLS" }).click();

    await page.getByLabel("File", { exact: true }).selectOption(
      "all/etc/systemd/system/etcd.service.d/corruption-check.conf",
    );
    await page.getByText("ETCD_FEATURE_GATES").waitFor();
    await page.getByRole("button", { name: "3.4" }).click();
    await page.getByText("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK").waitFor();
    await page.getByLabel("Metrics").uncheck();
    assert(await page.getByLabel("Alerts").isDisabled());
    await page.waitForFunction(() => location.hash.includes("release=3.4&without=metrics"));
    assert.deepEqual(await violationsOf(page, "body"), []);

    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: /^Save all/ }).click();
    const { stdout } = await new Deno.Command("tar", { args: ["-tvf", (await (await download).path())!] })
      .output();
    const listed = new TextDecoder().decode(stdout);
    assert.match(listed, /^-rwxr-xr-x .* etcd-setup\/certificates\.sh$/m);
    assert.doesNotMatch(listed, /monitoring/);
    await page.setViewportSize({ width: 390, height: 800 });
    assert.equal(await widerThanItself(page), false);
  },
);

browserTest(
  "a name and an address of any length stay within the page",
  "room",
  async ({ page, url }) => {
    const machines = [["x".repeat(200), "10.0.1.10"], ["a?", `10.0${"x".repeat(150)}`]] as const;
    const form = resized(TUTORIALS.tenNet, machines.length);
    const query = queryOf({
      ...form,
      machines: machines.map(([name, host]) => ({
        name,
        peerUrl: `http://${host}:2380`,
        clientUrl: `http://${host}:2379`,
      })),
    });
    await page.goto(`${url}#/setup?${query}`);
    await page.getByText("xxx").first().waitFor();

    assert.equal(await widerThanItself(page), false);
  },
);

browserTest(
  "axe finds nothing, in either language and theme, wide and on a phone",
  "room",
  async ({ page, url }) => {
    const found: string[] = [];
    await page.goto(`${url}#/setup`);
    await page.getByLabel("Peer URL, machine 3").fill("http://localhost:2380");
    for (const [scheme, width] of [["light", 1440], ["dark", 390]] as const) {
      // Otherwise the buttons' old background fades out while their contrast is measured.
      await page.emulateMedia({ colorScheme: scheme, reducedMotion: "reduce" });
      await page.setViewportSize({ width, height: 900 });
      for (const line of await violationsOf(page, "body")) found.push(`${scheme} ${width}: ${line}`);
      assert.equal(await widerThanItself(page), false, `${width} px: nothing to scroll sideways`);
      await page.getByRole("button", { name: "中" }).click();
      await page.locator("html[lang^=zh]").waitFor();
    }
    assert.deepEqual(found, []);
  },
);

function widerThanItself(page: Page): Promise<boolean> {
  return page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
}
