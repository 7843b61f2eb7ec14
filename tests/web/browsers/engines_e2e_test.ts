/// <reference lib="dom" />
// The live cluster, and one real use of each page, in Firefox and WebKit. In the short form, the two share the
// pages out. All other browser tests run in Chromium.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { rm } from "node:fs/promises";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { sampleSnapshot } from "../../snapshot/sample_snapshot.ts";
import { buildSite, serveFolder } from "../../support/browser.ts";
import { ENGINES, type Tab } from "../../support/engines.ts";
import { has, singleMemberFlags, withBench } from "../../support/tools.ts";
import { install, reportSkipped } from "../../support/skipped.ts";
import { checkFirefoxScreens } from "./firefox_screens.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;

const STEP_MS_MAX = 90_000;

/** What a visitor does in a tab. Each step first waits for its element. */
class Visitor {
  readonly tab: Tab;
  readonly url: string;

  constructor(tab: Tab, url: string) {
    this.tab = tab;
    this.url = url;
  }

  /** Polls in the page, so that a state of one frame is seen. */
  async until<A extends unknown[]>(
    what: string,
    holds: (...args: A) => unknown,
    ...args: A
  ): Promise<unknown> {
    const poll = `async (args) => {
      for (const endMs = Date.now() + ${STEP_MS_MAX}; Date.now() < endMs;) {
        const found = await (${holds})(...args);
        if (found) return found;
        await new Promise((turn) => setTimeout(turn, 50));
      }
    }`;
    const found = await this.tab.evaluate(poll as never, args);
    assert.ok(found, `waited in vain for ${what}`);
    return found;
  }

  see(selector: string, text = ""): Promise<unknown> {
    const shows = (selector, text) =>
      [...document.querySelectorAll(selector)].some((one) => one.textContent.includes(text));
    return this.until(`${selector} ${text}`, shows, selector, text);
  }

  async go(hash: string): Promise<void> {
    await this.tab.evaluate((hash) => void (location.hash = hash), hash);
  }

  click(selector: string): Promise<unknown> {
    return this.until(`a click on ${selector}`, (selector) => {
      const element = document.querySelector<HTMLButtonElement>(selector);
      return element && !element.disabled && (element.click(), true);
    }, selector);
  }

  async type(selector: string, text: string): Promise<void> {
    await this.see(selector);
    await this.tab.evaluate(
      (selector, text) => {
        const field = document.querySelector<HTMLInputElement>(selector)!;
        field.value = text;
        field.dispatchEvent(new Event("input", { bubbles: true }));
      },
      selector,
      text,
    );
  }

  async awaitLeader(besides: string | null = null): Promise<string> {
    const found = await this.until("a leader", (besides) => {
      globalThis.flotilla?.speed?.(1 / 4);
      const leader = globalThis.flotilla?.leader?.();
      return leader !== besides && leader;
    }, besides);
    return found as string;
  }
}

const JOURNEYS: Readonly<Record<string, (visitor: Visitor) => Promise<void>>> = {
  async "the playground replaces a crashed leader, and has its key after a visit to another site"(visitor) {
    const first = await visitor.awaitLeader();
    await visitor.tab.evaluate((name) => flotilla.crash(name), first);
    await visitor.awaitLeader(first);
    await visitor.until("a write", () => flotilla.put("k", "你好").then(() => true, () => false));

    assert.deepEqual(visitor.tab.errors, []);
    await visitor.tab.open(`${visitor.url}elsewhere.html`);
    await visitor.tab.open(visitor.url);
    await visitor.awaitLeader();
    // Browsers report the requests that a navigation aborts as errors.
    visitor.tab.errors.length = 0;

    assert.equal(await visitor.tab.evaluate(() => flotilla.run().kind), "live");
    await visitor.until("the key", () => flotilla.get("k").then((got) => got?.value === "你好", () => false));
  },

  async "a lesson takes a guess and plays its step"(visitor) {
    await visitor.go("#/learn/stale-leader/etcd");
    await visitor.click("button[data-option=B]");
    await visitor.until("the step's end", () => {
      flotilla.speed(20);
      return document.querySelector("[data-lesson][data-phase=revealed]") !== null;
    });
  },

  async "the fault tolerance table follows a placement, and plays a row"(visitor) {
    await visitor.go("#/lab");
    await visitor.type(".editor input", "2+2+1");
    await visitor.click("[data-fold=survive]");
    await visitor.click('[data-table] [data-loss="site:C"]');
    await visitor.see("[data-outcome=continue]", "Zone C fails");
  },

  async "a recording from another engine tells its story"(visitor) {
    await visitor.go(Deno.readTextFileSync("tests/player/format_12/link_undo.txt").trim());
    await visitor.see("[data-section]", "A client wrote x=5");
    await visitor.see("[data-outcome=discard]", "discarded x=3");
  },

  async "a moment opens its run"(visitor) {
    await visitor.go("#/moments");
    await visitor.click("[data-moment=figure-7] a, a[data-moment=figure-7]");
    await visitor.see("[data-member=infra1][data-role=candidate][data-term='9']");
  },

  async "a broken rule leads to its violation"(visitor) {
    await visitor.go("#/gallery");
    await visitor.click("[data-rule=oneVotePerTerm] a");
    await visitor.click("[data-open] input[value=A]");
    await visitor.click("[data-act=run]");
    await visitor.see("[data-rule-band=oneVotePerTerm]");
    await visitor.tab.evaluate(() => flotilla.speed(0.2));
    await visitor.see("[data-violation=oneLeaderPerTerm]");
  },

  async "a wrong vote loses a write"(visitor) {
    await visitor.go("#/play/missing-write");
    await visitor.click("[data-start]");
    await visitor.click("[data-answer=yes]");
    await visitor.see("[data-outcome=lost]");
  },

  async "a picture of logs gets its verdict"(visitor) {
    await visitor.go("#/possible?logs=1 2/1 3/1");
    await visitor.see("[data-verdict=possible]");
  },

  async "a rule that grants every vote is refuted"(visitor) {
    await visitor.go("#/write");
    await visitor.click("[data-exercise] a");
    await visitor.see(".cm-content");
    await visitor.click("[data-act=run-code]");
    await visitor.see("[data-answer=breaks][data-promise=oneLeaderPerTerm]");
  },

  async "a lab's log shows its contradiction"(visitor) {
    await visitor.go("#/logs");
    await visitor.click("[data-act=example]");
    await visitor.see("[data-rule=leaderCompleteness]");
  },

  async "an incident's terminal answers etcdctl"(visitor) {
    await visitor.go("#/incidents/quota-full");
    await visitor.see("[data-machine=infra3][data-state=runs]");
    await visitor.see("[role=log] label", "$");
    await visitor.type("[role=log] input", "etcdctl alarm list");
    await visitor.tab.evaluate(() =>
      document.querySelector("[role=log] input")!.dispatchEvent(
        new KeyboardEvent("keydown", { key: "Enter", bubbles: true }),
      )
    );
    await visitor.see("[role=log] pre", "alarm:NOSPACE");
  },

  async "the setup page computes the members' ids"(visitor) {
    await visitor.go("#/setup/machines");
    await visitor.see("[data-id]", "c7c6b5d4a7ab669c");
  },

  async "a snapshot file opens"(visitor) {
    await visitor.go("#/snapshot");
    await visitor.see("[data-snapshot] input[type=file]");
    await visitor.tab.evaluate((base64) => {
      const files = new DataTransfer();
      files.items.add(new File([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], "backup.db"));
      const field = document.querySelector<HTMLInputElement>("main input[type=file]")!;
      field.files = files.files;
      field.dispatchEvent(new Event("change", { bubbles: true }));
    }, Buffer.from(sampleSnapshot()).toString("base64"));
    await visitor.see("[data-hash-verdict=matches]");
    await visitor.see("[data-found='152']");
  },

  "the page attaches to a real member": (visitor) =>
    withBench(async (bench) => {
      const [ports] = freePorts(1);
      await bench.member(singleMemberFlags(bench, "alone", ports!)).ready();
      await visitor.go("#/attach");
      await visitor.type("#attach-endpoints", `127.0.0.1:${ports![0]}`);
      await visitor.click("form:has(#attach-endpoints) [type=submit]");
      await visitor.see("[data-member=alone][data-role=leader]");
      // A stream that breaks would be a console error.
      await visitor.click("header .btn");
      await visitor.see("#attach-endpoints");
    }),
};

for (const [turn, { name, programs, start }] of ENGINES.entries()) {
  const missing = programs.filter((program) => !has(program));
  if (missing.length > 0) reportSkipped(name, install(...missing));
  Deno.test(`the site works in ${name}`, {
    ignore: missing.length > 0,
    sanitizeOps: false,
    sanitizeResources: false,
  }, async (test) => {
    await using cleanup = new AsyncDisposableStack();
    const [home, site] = [await Deno.makeTempDir(), await buildSite("site")];
    cleanup.defer(() => Deno.remove(site, { recursive: true }));
    cleanup.defer(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
    await Deno.writeTextFile(`${site}/elsewhere.html`, "<!doctype html><title>Another page</title>");
    const server = cleanup.adopt(serveFolder(site), (server) => server.close());
    const tab = cleanup.adopt(await start(home), (tab) => tab.close());
    await tab.open(server.url);

    for (const [at, [journey, walk]] of Object.entries(JOURNEYS).entries()) {
      if (!IS_LONG_FORM && at > 0 && at % ENGINES.length !== turn) continue;
      await test.step(journey, async () => {
        await walk(new Visitor(tab, server.url));
        assert.deepEqual(tab.errors.splice(0), []);
      });
    }
    if (name === "Firefox") await checkFirefoxScreens(test, tab, server.url);
  });
}
