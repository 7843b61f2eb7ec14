/// <reference lib="dom" />
// The sheet on paper and on the clipboard, and its production files on real etcd.

import assert from "node:assert/strict";
import { formFromQuery } from "#web/pages/setup/address_form.ts";
import { loopbackForm, programsBeside, succeeded, TestDeployment } from "../setup/machines.ts";
import { browserTest } from "../support/browser.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { has, withBench } from "../support/tools.ts";
import { install, reportSkipped } from "../support/skipped.ts";
import { open, press, STRETCHED } from "./page_steps.ts";

const LONG_NAMES = [
  "northamerica-northeast1-a",
  "southamerica-east1-b",
  "australia-southeast2-c",
  "europe-central2-a",
  "asia-northeast3-b",
];
const LONGEST = `#/lab?sites=${
  LONG_NAMES.map((name, at) => `${name}=${at < 4 ? 2 : 1}`)
}&rtt=A-B=30&keys=10m&release=3.4&latency=5`;
const MARGIN = { top: "0.5in", right: "0.5in", bottom: "0.5in", left: "0.5in" };

browserTest(
  "the sheet prints on one A4 and one Letter page, in both languages",
  "blank",
  async ({ page, url }) => {
    for (const lang of ["en", "zh"]) {
      const others = IS_LONG_FORM ? [STRETCHED, LONGEST, "#/lab"] : [];
      for (const address of [`${LONGEST}&workload=patroni&retention=3d`, ...others]) {
        await open(page, `${url}?lang=${lang}${address}`, { folds: ["fit"] });
        for (const format of ["A4", "Letter"]) {
          const pdf = await page.pdf({ format, margin: MARGIN });

          assert.equal(
            pdf.toString("latin1").match(/\/Type \/Page\b/g).length,
            1,
            `${format} ${lang} ${address}`,
          );
        }
      }
    }
  },
);

browserTest(
  "the sheet is copied as text, and no machine's name or URL is cut off in its field",
  "blank",
  async ({ page, url }) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await open(page, url + STRETCHED, { width: 1280, folds: [] });

    await press(page, "Copy as text");
    await page.getByText("Copied").first().waitFor();
    assert.match(
      await page.evaluate(() => navigator.clipboard.readText()),
      /^\*\*Run five[^]*\| One follower \| 4 \| 7 \|[^]*--verify/,
    );

    await page.setViewportSize({ width: 390, height: 768 });
    const label = await page.getByRole("rowheader", { name: "One follower" }).boundingBox();
    assert.ok(label.width > label.height, "a loss is readable on a phone");

    await page.getByRole("link", { name: "Set it up" }).click();
    await press(page, "For production");
    for (const width of [1280, 1024, 390]) {
      await page.setViewportSize({ width, height: 768 });
      const cut = await page.locator("tr[data-machine] input").evaluateAll((all: HTMLInputElement[]) =>
        all.filter((input) => input.scrollWidth > input.clientWidth).map(({ value }) => value)
      );
      assert.deepEqual(cut, [], `${width} px`);
    }
  },
);

const PRODUCTION =
  "the sheet's production files start five etcd members with TLS, once the addresses are local";
if (Deno.build.os !== "linux" || !["openssl", "etcd", "etcdctl"].every(has)) {
  reportSkipped(PRODUCTION, `use Linux and ${install("openssl", "etcd")}`);
} else {
  browserTest(PRODUCTION, "blank", ({ page, url }) =>
    withBench(async (bench) => {
      await open(page, `${url}${STRETCHED}&release=3.4`, { folds: [] });
      await page.getByRole("link", { name: "Set it up" }).click();
      const [free] = loopbackForm().machines;
      for (let place = 1; place <= 5; place++) {
        const local = (address: string) => `http://127.0.0.${place + 1}:${new URL(address).port}`;
        await page.getByLabel(`Peer URL, machine ${place}`).fill(local(free.peerUrl));
        await page.getByLabel(`Client URL, machine ${place}`).fill(local(free.clientUrl));
      }
      await page.waitForURL((at) => at.hash.split("127.0.0.").length === 11);
      await press(page, "For production");
      const download = page.waitForEvent("download");
      await press(page, /^Save all/);
      const archive = await Deno.readFile(await (await download).path());
      const typed = formFromQuery(new URLSearchParams(page.url().split("?")[1]));
      const site = await TestDeployment.fromArchive(
        bench,
        { archive, machines: typed.machines },
        programsBeside("etcd"),
      );

      await succeeded(site.run("./certificates.sh"));
      for (const machine of site.machines) {
        await machine.install();
        machine.allowEmptyStart();
      }
      await Promise.all(site.machines.map((machine) => machine.start()));

      const endpoints =
        /these endpoints: `(.*)`/.exec(await Deno.readTextFile(`${site.folder}/README.md`))[1];
      const etcdctl =
        `etcdctl --endpoints ${endpoints} --cacert clients/ca.crt --cert clients/client.crt --key clients/client.key`;
      const members = await succeeded(site.run(`${etcdctl} put greeting hello; ${etcdctl} member list`));
      assert.match(endpoints, /^(https:\/\/127\.0\.0\.[2-5]:\d+,?){4}$/);
      assert.equal(members.match(/started, etcd-\S+, https:\S+, https:/g).length, 5, members);
      assert.match(site.machines[0].process.output, /"quota-(backend|size)-bytes":3221225472/);
    }));
}
