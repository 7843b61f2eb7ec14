// Reads each repair procedure where a user would, and runs it on real etcd in the printed order.

import type { Page } from "playwright-core";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { connect, ignoreNetworkErrors } from "../../attach/attach_steps.ts";
import { browserTest } from "../../support/browser.ts";
import { openTab } from "../../support/page_parts.ts";
import { programOf } from "../../support/etcd_releases.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { reportSkipped } from "../../support/skipped.ts";
import { has, withBench } from "../../support/tools.ts";
import { DISASTERS, type FourMembers } from "./disasters.ts";
import { type Manual, procedureInReadme, procedureOnPage } from "./printed.ts";
import { type RepairedCluster, startCluster } from "./repaired_cluster.ts";

type Disaster = keyof typeof DISASTERS;

interface Source {
  readonly name: string;
  readonly disasters: readonly Disaster[];
  readonly scheme: "http" | "https";
  open(page: Page, url: string, cluster: RepairedCluster, disaster: Disaster): Manual | Promise<Manual>;
}

const ALL = Object.keys(DISASTERS) as readonly Disaster[];

const SOURCES: readonly Source[] = [{
  name: "the guide",
  // Only etcd-rejoin replaces a member that is not listed.
  disasters: ALL.filter((disaster) => !disaster.includes("rejoin")),
  scheme: "https",
  open: async (page, url) => {
    await page.goto(`${url}sizing/`);
    return (title) => procedureOnPage(page, title);
  },
}, {
  name: "the production README",
  disasters: ALL.filter((disaster) => !disaster.includes("forced")),
  scheme: "https",
  open: (_page, _url, { site }) => (title) => procedureInReadme(site, title),
}, {
  name: "Sizing",
  disasters: ALL.filter((disaster) => !/forced|backup|rejoin/.test(disaster)),
  scheme: "https",
  open: (page, url, { release }, disaster) => async (title) => {
    const learnerOnly = disaster === "only the learner survives";
    const loss = title.includes("Replace") ? "member" : learnerOnly ? "site:A" : "two-members";
    await page.goto("about:blank");
    await page.goto(`${url}#/lab/survive?sites=3+1L&release=${release}`);
    await page.locator(`[data-loss="${loss}"]`).click();
    if (title.includes("Lost quorum")) await page.getByRole("button", { name: "Show the steps" }).click();
    return await procedureOnPage(page, title);
  },
}, {
  name: "Attach",
  disasters: ["the quorum is lost twice", "a member is lost", "the quota is too small"],
  // The test's browser has no client certificate.
  scheme: "http",
  open: (page, url, { voters }) => async (title) => {
    await connect(page, url, voters.map(({ clientUrl }) => clientUrl));
    await openTab(page, "Members");
    const steps = await procedureOnPage(page, title);
    await page.goto("about:blank");
    return steps;
  },
}];

const CASES = IS_LONG_FORM
  ? SETUP_RELEASES.flatMap((release) =>
    SOURCES.flatMap((source) => source.disasters.map((disaster) => ({ release, source, disaster })))
  )
  : [{ release: "3.5", source: SOURCES[0]!, disaster: "the quorum is lost twice" } as const];

for (const { release, source, disaster } of CASES) {
  const name = `${source.name} repairs etcd ${release} when ${disaster}`;
  const program = programOf(release);
  if (program === null || Deno.build.os !== "linux" || !has("openssl")) {
    reportSkipped(name, `use Linux with openssl and etcd ${release} (see CONTRIBUTING.md)`);
    continue;
  }
  browserTest(name, "blank", ({ page, url, complaints }) =>
    withBench(async (bench) => {
      const cluster = await startCluster(bench, { program, release, scheme: source.scheme });
      await DISASTERS[disaster](cluster as FourMembers, await source.open(page, url, cluster, disaster));
      ignoreNetworkErrors(complaints);
    }));
}
