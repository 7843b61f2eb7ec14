/// <reference lib="dom" />
// What the live view of three real members costs the page's thread: under a load of puts, and with many keys.

import type { Page } from "playwright-core";
import { load, PUTS } from "#workers/tools/bench/load_client.ts";
import { connect, flotillaFleet, row, showKeys, untilWhole } from "../attach/attach_steps.ts";
import { visit } from "../support/browser.ts";

const KEY_COUNT = 100_000;
const LEASE_COUNT = 100;
const SECONDS = 5;

export async function measureLiveView(report): Promise<void> {
  const fleet = await flotillaFleet(), { endpoints } = fleet;
  const ask = async (path: string, body: object) =>
    await (await fetch(`http://${endpoints[0]}/v3/${path}`, { method: "POST", body: JSON.stringify(body) }))
      .json();
  const puts = () => load({ endpoints, clientCount: 16, seconds: SECONDS, calls: PUTS });
  const reportLoad = async (what: string, page: Page) => {
    const [busyMs, { callsPerSecond }] = await Promise.all([busyMsPerSecond(page), puts()]);
    report(what, busyMs, `${Math.round(callsPerSecond)} puts a second`);
  };
  try {
    for (let at = 0; at < LEASE_COUNT; at++) await ask("lease/grant", { ID: at + 1, TTL: 3_600 });
    for (let from = 0; from < KEY_COUNT; from += 100) {
      await ask("kv/txn", { success: Array.from({ length: 100 }, (_, at) => putOf(from + at)) });
    }
    await visit("site", async (page, url) => {
      await connect(page, url, endpoints);
      await untilWhole(page, 3);
      await reportLoad("live view under load, ms/s", page);
      const startedMs = performance.now();
      await showKeys(page);
      await row(page, keyOf(0)).waitFor();
      report("table of 100,000 keys, ms", performance.now() - startedMs, "until its rows show");
      report("… at rest, ms/s", await busyMsPerSecond(page), `${LEASE_COUNT} rows with leases`);
      await reportLoad("… under load, ms/s", page);
    });
  } finally {
    await fleet.dispose();
  }
}

const keyOf = (at: number) => `/api/${String(at).padStart(6, "0")}`;

function putOf(at: number) {
  const lease = at < LEASE_COUNT ? at + 1 : 0;
  return { requestPut: { key: btoa(keyOf(at)), value: btoa("10.0.0.1:8080"), lease } };
}

/** The processor time of the page's thread. */
async function busyMsPerSecond(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const busySeconds = async () =>
    (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration")!.value;
  const before = await busySeconds(), startedMs = performance.now();
  await page.waitForTimeout(1_000 * SECONDS);
  return 1e6 * (await busySeconds() - before) / (performance.now() - startedMs);
}
