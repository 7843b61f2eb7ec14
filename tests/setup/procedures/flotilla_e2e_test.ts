// Runs the repair procedures on Flotilla's members, as printed and without pauses. Those that restore or force a
// cluster, and the step that defragments a learner, read etcd's data files; docs/repair.md has Flotilla's own.

import { fileURLToPath } from "node:url";
import { browserTest } from "../../support/browser.ts";
import { programOf } from "../../support/etcd_releases.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { reportSkipped } from "../../support/skipped.ts";
import { withBench } from "../../support/tools.ts";
import { DISASTERS, type FourMembers } from "./disasters.ts";
import { type Manual, procedureInReadme, procedureOnPage } from "./printed.ts";
import { follow } from "./reader.ts";
import { ask, assertServes, startCluster, write } from "./repaired_cluster.ts";

const FLOTILLA = {
  program: fileURLToPath(new URL("../../../bin/etcd", import.meta.url)),
  release: "3.5",
  scheme: "http",
  hasLearner: false,
  settings: "ETCD_LOGGER=zap\nETCD_ETCD_RELEASE=3.5\n",
} as const;

const REPAIRS = {
  ...DISASTERS,
  "a member is added": async (cluster: FourMembers, manual: Manual) => {
    const [first, , subject] = cluster.voters;
    const id = (await ask(first, `member list | grep ${subject.name}`)).split(",")[0];
    await ask(first, `member remove ${id}`);
    await subject.process!.ended;
    await write("before", { via: first, witness: first });

    await follow(cluster, await manual("Add a member"), { subject });

    await assertServes(cluster, ["before"]);
  },
};

const IN_BOTH = [
  "history fills the database",
  "the database fills while a member is down",
  "the quota is too small",
  "a member is lost",
] as const;

const CASES = [
  ...IN_BOTH.map((disaster) => ({ source: "the production README", disaster })),
  ...[...IN_BOTH, "a member is added" as const].map((disaster) => ({ source: "the guide", disaster })),
];

for (const { source, disaster } of IS_LONG_FORM ? CASES : CASES.slice(0, 1)) {
  const name = `${source} repairs Flotilla when ${disaster}`;
  if (programOf("3.5") === null || Deno.build.os !== "linux") {
    reportSkipped(name, "use Linux with the etcdctl of etcd 3.5 (see CONTRIBUTING.md)");
    continue;
  }
  const repair = (read: (cluster: FourMembers) => Manual) =>
    withBench(async (bench) => {
      const cluster = await startCluster(bench, FLOTILLA) as FourMembers;
      await REPAIRS[disaster](cluster, read(cluster));
    });
  if (source === "the guide") {
    browserTest(name, "blank", async ({ page, url }) => {
      await page.goto(`${url}sizing/`);
      await repair(() => (title) => procedureOnPage(page, title));
    });
  } else Deno.test(name, () => repair(({ site }) => (title) => procedureInReadme(site, title)));
}
