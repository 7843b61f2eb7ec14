/// <reference lib="dom" />
// The three main uses need nothing from extras/: a clone without it checks, builds and works.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readSite } from "#workers/command/site/site_files.js";
import { siteServer } from "#workers/command/site/site_server.js";
import { browserTest } from "../support/browser.ts";
import { UserMachine } from "./user_machine.ts";

const machine = new UserMachine();
const inClone = (script: string) => `cd clone && ${script}`;
Deno.test.afterAll(() => machine.bench.dispose());

Deno.test("without extras/, the type checks pass and the site builds", async () => {
  await machine.cloneSources();
  await machine.run(inClone(`rm -r extras
    sed -i -E '/^import .*extra\\.js/d; s/(const EXTRAS.*= )\\[.*\\];/\\1[];/' web/extras.ts workers/command/extras.js`));

  assert.match(await machine.run(inClone("npm test -- types")), /^2 passed, 0 failed/m);
  await machine.run(inClone("./flotilla build"));
});

browserTest("without extras/, Watch, a lesson and Sizing work", "harness", async ({ page }) => {
  // In a clone, the command would build the site again.
  const server = siteServer(readSite(`${machine.root}/clone/dist`)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${server.address().port}/`;

  await page.goto(url);
  await page.locator("[data-role=leader]").first().waitFor();
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.locator("nav summary").click();
  assert.equal(await page.getByRole("link", { name: /Write Raft|Incidents/ }).count(), 0);
  await page.goto(`${url}#/learn/election`);
  await page.getByRole("button", { name: "Three", exact: true }).waitFor();
  await page.goto(`${url}#/lab?sites=3+2`);
  await page.getByText(/Survives losing any two members/).first().waitFor();

  // The page would complain about its missing server.
  await page.goto("about:blank");
  server.close().closeAllConnections();
});

Deno.test("without extras/, a local cluster takes a write", async () => {
  assert.doesNotMatch(
    await machine.run(inClone("node bin/flotilla.cjs --help --all")),
    /^ {2}incident|Test your own Raft/m,
  );

  assert.match(await machine.run(inClone("node bin/flotilla.cjs cluster exec -- etcdctl put a b")), /^OK$/m);
});
