/// <reference lib="dom" />
// No page answers a broken address with a default: each names the mistake, and none complains of a good one.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { readAddress } from "#core/teaching/timing/experiment_address.ts";
import { isCrashesPlace } from "#web/addresses/crashes.ts";
import { hashOf, PAGE_NAMES, parseHash } from "#web/addresses/place.ts";
import { TUNING_PARSERS } from "#web/addresses/setup.ts";
import { POSSIBLE_PARSERS } from "#web/pages/possible/address_form.ts";
import { SETUP_PARSERS } from "#web/pages/setup/address_form.ts";
import { addressForm as sizingForm } from "#web/pages/sizing/address_form.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { ROOT } from "../../support/dom/bundle.ts";
import { pageWalk } from "../../support/in_process.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { BROKEN, brokenFrom, respeltFrom, WORKING } from "./addresses.ts";

const MESSAGES = "main [role=alert], main .warn, [data-notice], [data-link=noClass], [data-no-answer]";

Deno.test("the addresses cover every page, and every parameter that a page reads", () => {
  const places = [...WORKING, ...BROKEN].map(parseHash);
  const covered = new Set(places.flatMap(({ query }) => [...query.keys()]));

  const sources = globSync(["web/**/*.{ts,svelte}", "extras/*/web/**/*.{ts,svelte}", "workers/share/*.ts"], {
    cwd: ROOT,
  });
  const read = sources.flatMap((path) =>
    readFileSync(`${ROOT}/${path}`, "utf8").match(/(?<=query\.(get|getAll|has)\(")[\w-]+/g) ?? []
  );
  const sizing = sizingForm(parseHash("#/lab"));
  const tables = [sizing.parameters!, sizing.unlisted!, SETUP_PARSERS, TUNING_PARSERS, POSSIBLE_PARSERS];
  read.push(...tables.flatMap(Object.keys));

  assert.deepEqual(PAGE_NAMES.filter((name) => !places.some(({ pageName }) => pageName === name)), []);
  assert(read.length > 50, `only ${read.length} readings were found`);
  assert.deepEqual([...new Set(read)].filter((name) => !covered.has(name)), []);
});

for (const pageName of PAGE_NAMES) {
  const isOwn = (address: string) => parseHash(address).pageName === pageName;

  pageWalk(`every broken address of the page "${pageName}" gets a message`, 1, async ({ page, url }) => {
    const silent: string[] = [];
    const ofDefault = await messagesAt(page, url + hashOf(pageName));
    const visit = async (address: string, usual: readonly string[]) => {
      const messages = await messagesAt(page, url + address);
      const isSilent = messages.every((message) => [...usual, ...ofDefault].includes(message));
      if (isSilent) silent.push(address.slice(0, 200));
      assert.doesNotMatch(messages.join(" "), /[a-z0-9]\.\.(\s|$)/, `a doubled full stop at ${address}`);
      for (const why of await page.locator("[data-mistake]").allInnerTexts()) {
        assert.match(why, /^([^a-z]|etcd|\w+\d).*[.?]$/s, `no sentence at ${address}`);
      }
    };

    for (const [turn, address] of WORKING.filter(isOwn).entries()) {
      // A working address may have warnings of its own, such as about its cluster.
      const usual = await messagesAt(page, url + address);
      assert.deepEqual(await complaintsOf(page), [], address);
      const tracked = `${address}${address.includes("?") ? "&" : "?"}utm_source=mail&fbclid=1&lang=en`;
      if (IS_LONG_FORM || turn === 0) assert.deepEqual(await messagesAt(page, url + tracked), usual, tracked);
      for (const broken of inTurns(brokenFrom(address), turn)) await visit(broken, usual);
    }
    for (const broken of BROKEN.filter(isOwn)) await visit(broken, []);

    assert.deepEqual(silent, []);
  });
}

pageWalk("an odd spelling of a value gives the same page, or a message", 1, async ({ page, url }) => {
  const pageAt = async (address: string, virtualMs = 0) => {
    const messages = await messagesAt(page, url + address);
    if (virtualMs > 0) await page.waitForTimeout(virtualMs);
    return { messages: messages.join(), text: await page.locator("main").first().innerText() };
  };
  const misread: string[] = [];

  for (const address of WORKING.filter((one) => one.includes("?") && !/^#\/(run|watch)/.test(one))) {
    const clean = await pageAt(address);
    for (const odd of respeltFrom(address).flatMap((all) => IS_LONG_FORM ? all : all.slice(0, 1))) {
      const { messages, text } = await pageAt(odd);
      if (messages !== clean.messages || text === clean.text) continue;
      // One of them may lack a worker's result yet. Waiting for those every time would cost too much.
      if ((await pageAt(odd, 5_000)).text !== (await pageAt(address, 5_000)).text) misread.push(odd);
    }
  }

  assert.deepEqual(misread, []);
});

// A stage is drawn over several tasks, so these two compare what the page is given.
Deno.test("an odd spelling gives the same run, or a mistake", async () => {
  const read = (address: string) => readRunQuery(parseHash(address).query);
  for (const address of WORKING.filter((one) => /^#\/run\?[vs]=/.test(one))) {
    const clean = await read(address);
    assert.equal(clean.kind, "run");
    for (const odd of respeltFrom(address).flat()) {
      const reading = await read(odd);
      if (reading.kind === "run") assert.deepEqual(reading, clean, odd);
    }
  }
});

Deno.test("an odd spelling gives the same hundred crashes, or a mistake", () => {
  const read = (address: string) => readAddress(parseHash(address).query);
  for (const address of WORKING.filter((one) => isCrashesPlace(parseHash(one)))) {
    for (const odd of respeltFrom(address).flat()) {
      if (!("kind" in read(odd))) assert.deepEqual(read(odd), read(address), odd);
    }
  }
});

pageWalk("every address with parameters in the manual and the lessons works", 1, async ({ page, url }) => {
  const texts = globSync(["*.md", "docs/*.md", "docs/extras/*.md", "lessons/**/*.md"], { cwd: ROOT })
    .map((path) => readFileSync(`${ROOT}/${path}`, "utf8"));
  const addresses = new Set(
    texts.flatMap((text) => text.match(/(?<=^|[`(])#\/[\w/-]*\?[^`)\n…]+(?=[`)]|$)/gm) ?? []),
  );
  addresses.delete("#/incidents?file=NAME.json");

  assert(addresses.size > 10, `only ${addresses.size} addresses were found`);
  for (const address of addresses) {
    await messagesAt(page, url + address);
    assert.deepEqual(await complaintsOf(page), [], address);
  }
});

/** The short form takes one of each group. */
function inTurns(groups: readonly string[][], turn: number): string[] {
  return groups.flatMap((group, at) => IS_LONG_FORM ? group : group[(turn + at) % group.length]!);
}

async function complaintsOf(page: Page): Promise<string[]> {
  const ignored = await page.getByText("so it is ignored").allInnerTexts();
  return [...ignored, ...await page.locator("[role=alert], [data-notice], [data-no-answer]").allInnerTexts()];
}

async function messagesAt(page: Page, address: string): Promise<string[]> {
  // A notice stays until another page opens. These two have the least to draw.
  await page.goto(address.replace(/#.*/, address.includes("#/logs") ? "#/will-it-start" : "#/logs"));
  await page.locator("[data-notice]").waitFor({ state: "detached" });
  await page.goto(address);
  await page.waitForFunction(() => document.querySelector("[data-navigating]") === null);
  return await page.locator(MESSAGES).allInnerTexts();
}
