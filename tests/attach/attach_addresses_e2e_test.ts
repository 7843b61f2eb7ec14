/// <reference lib="dom" />
// Tests which addresses the Attach page polls, how it logs in, and how it reports connection errors.

import assert from "node:assert/strict";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, withBench } from "../support/tools.ts";
import { browserTest, newVisitor } from "../support/browser.ts";
import { connect, detach, ignoreNetworkErrors, putKey, row, showKeys } from "./attach_steps.ts";
import { expect } from "../support/shown.ts";

browserTest(
  "a cluster with users, over TLS: the page names what the browser needs, and a user sees only the permitted keys",
  "blank",
  async ({ page, url, complaints }) => {
    await withBench(async (bench) => {
      const [ports] = freePorts(1) as [[number, number]];
      const plain = `http://127.0.0.1:${ports[0]}`, secure = `https://127.0.0.1:${ports[0]}`;
      const flags = singleMemberFlags(bench, "alone", ports).map((flag) => flag.replace(plain, secure));
      await bench.member([...flags, "--auto-tls"]).ready();

      await connect(page, url, [secure]);
      await page.getByText(`No response from 127.0.0.1:${ports[0]}.`).waitFor();
      await page.getByText(`Does your browser trust its certificate? Open ${secure}/version in a tab`)
        .waitFor();
      await detach(page);
      ignoreNetworkErrors(complaints);

      // A browser that trusts the certificate, as after its user has accepted it.
      const trusting = await newVisitor({ ignoreHTTPSErrors: true });
      try {
        const ask = (path: string, data: object) => trusting.request.post(`${secure}/v3/${path}`, { data });
        await ask("kv/put", { key: btoa("ann/1"), value: btoa("hers") });
        await ask("kv/put", { key: btoa("bob/1"), value: btoa("his") });
        for (const name of ["root", "ann"]) await ask("auth/user/add", { name, password: `${name}pw` });
        await ask("auth/user/grant", { user: "root", role: "root" });
        await ask("auth/role/add", { name: "hers" });
        const perm = { permType: "READWRITE", key: btoa("ann/"), range_end: btoa("ann0") };
        await ask("auth/role/grant", { name: "hers", perm });
        await ask("auth/user/grant", { user: "ann", role: "hers" });
        assert.equal((await ask("auth/enable", {})).status(), 200);

        const visitor = await trusting.newPage();
        const sent: string[] = [];
        visitor.on("request", (request) => sent.push(request.url()));
        const logInAs = async (name: string, password: string) => {
          await visitor.goto(`${url}#/attach`);
          if (!await visitor.getByLabel("User").isVisible()) {
            await visitor.getByText("Authentication is enabled").click();
          }
          await visitor.getByLabel("User").fill(name);
          await visitor.getByLabel("Password").fill(password);
          await connect(visitor, url, [secure]);
        };
        await logInAs("", "");
        await visitor.getByText("Log in to read from this cluster.").waitFor();
        await detach(visitor);
        await logInAs("ann", "wrong");
        await visitor.getByText("The user name or password is wrong.").waitFor();
        await detach(visitor);
        await logInAs("ann", "annpw");
        await visitor.locator("[data-member=alone][data-role=leader]").waitFor();
        await showKeys(visitor);
        await visitor.getByText("permission denied").waitFor();
        await visitor.getByLabel("Key prefix").fill("ann/");
        await row(visitor, "ann/1").getByText("hers").waitFor();
        await visitor.getByText("Changes appear live.").waitFor();
        await putKey(visitor, "ann/2");
        await row(visitor, "ann/2").waitFor();
        await detach(visitor);

        // The password was sent only to the cluster, and is stored nowhere.
        await expect(visitor.getByLabel("Password")).toHaveValue("");
        assert.equal(sent.some((one) => one.includes("annpw")), false);
        assert.doesNotMatch(
          await visitor.evaluate(() =>
            location.href + JSON.stringify({ ...localStorage, ...sessionStorage })
          ),
          /annpw/,
        );
      } finally {
        await trusting.close();
      }
    });
  },
);

browserTest(
  "the reason why an address does not answer is shown: no server, a forbidden origin with the flag that helps, not etcd",
  "blank",
  async ({ page, url, complaints }) => {
    await withBench(async (bench) => {
      const [shut, ports] = freePorts(2);
      const strict = bench.member([
        ...singleMemberFlags(bench, "strict", ports!),
        "--cors",
        "http://elsewhere.example",
      ]);
      await strict.ready();
      const nothing = Deno.serve(
        { hostname: "127.0.0.1", port: 0, onListen: () => {} },
        () => new Response("<p>a shop</p>", { headers: { "access-control-allow-origin": "*" } }),
      );
      try {
        await connect(page, url, [
          `127.0.0.1:${shut![0]}`,
          `127.0.0.1:${ports![0]}`,
          `127.0.0.1:${nothing.addr.port}`,
        ]);
        const { origin } = new URL(url);
        await page.getByText(`No response from 127.0.0.1:${shut![0]}.`).waitFor();
        await page.getByText(`Start that member with --cors 'local,${origin}'.`).waitFor();
        await page.getByText("This page is refused.").first().waitFor();
        await page.getByText(`The server at 127.0.0.1:${nothing.addr.port} is not etcd`).waitFor();

        // With the flag that the message names, the member answers.
        await strict.kill();
        await bench.member([...singleMemberFlags(bench, "strict", ports!), "--cors", origin]).ready();
        await page.locator("[data-member=strict][data-state=answers]").waitFor();
        await detach(page);
        ignoreNetworkErrors(complaints);
      } finally {
        await nothing.shutdown();
      }
    });
  },
);
