/// <reference lib="dom" />
// The page that `cluster view` opens works while any one member is stopped, also the one that was named.

import { viewOf } from "#workers/tools/local_cluster/commands/view.ts";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";
import { etcdFleet, flotillaFleet, ignoreNetworkErrors, putKey, untilWhole } from "../attach/attach_steps.ts";
import { browserTest } from "../support/browser.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { withBench } from "../support/tools.ts";

for (
  const [program, startFleet] of Object.entries({
    Flotilla: flotillaFleet,
    ...IS_LONG_FORM && { etcd: etcdFleet },
  })
) {
  browserTest(
    `with a member of ${program} stopped, the reloaded view writes`,
    "blank",
    ({ page, url, complaints }) =>
      withBench(async (bench) => {
        const fleet = await startFleet();
        bench.keep({ kill: () => fleet.dispose() });
        const named = `http://${fleet.endpoints[0].replace("127.0.0.1", "localhost")}`;
        const control = new PageControl(viewOf([named]), () => Promise.resolve({ url, close: () => {} }));
        bench.keep({ kill: () => control.close() });
        await page.goto(control.url);

        // The short form stops only the member that was named.
        for (const [at, name] of fleet.names.slice(0, IS_LONG_FORM ? 3 : 1).entries()) {
          if (at > 0) await fleet.launch(at - 1);
          await untilWhole(page, 3);
          await fleet.kill(at);
          // As in another browser, which has only the command to tell it of the other members.
          await page.evaluate(() => localStorage.removeItem("flotilla.knownClusters"));
          await page.reload();

          await page.locator(`[data-member][data-role=leader]:not([data-member=${name}])`).waitFor();
          await page.getByText("2 responding, with none to spare").waitFor();
          await putKey(page, `key${at}`);
        }

        await fleet.kill(1);
        await page.waitForFunction(() => {
          const words = document.querySelector("header .words"), lost = words.querySelector("b");
          const isShown = lost.getBoundingClientRect().top < words.getBoundingClientRect().bottom - 1;
          return isShown && lost.textContent.includes("Too few");
        });
        await page.goto("about:blank");
        ignoreNetworkErrors(complaints);
      }),
  );
}
