// The way back to Sizing: the description that the visitor came with, and what the form says now.

import { type Site, voterCountOf } from "#core/cluster/sites/placement.ts";
import { parsePlacement, printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { SetupForm } from "#core/etcd/setup/mod.ts";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { sitesOf } from "./form.ts";

const GIB = 2 ** 30;

/** @param origin the query of the Sizing page; empty if the visitor did not come from there. */
export function sizingQuery(form: SetupForm, origin: string): URLSearchParams {
  const { quotaBytes, retention, without, snapshotCount } = form;
  const query = new URLSearchParams(origin);
  const before =
    describeText("1", { workload: query.get("workload"), retention: query.get("retention") }).workload;
  const isKubernetes = before.preset === "kubernetes" || before.retention === "kubernetes";
  query.set("sites", printPlacement({ sites: describedSites(form, origin) }));
  query.set("release", form.release);
  query.set(
    "retention",
    !without.includes("compaction")
      ? retention.replace(/\d$/, "$&revisions")
      : isKubernetes
      ? "kubernetes"
      : "none",
  );
  if (without.includes("quota")) query.delete("quota");
  else query.set("quota", quotaBytes % GIB === 0 ? `${quotaBytes / GIB}GiB` : `${quotaBytes}`);
  if (snapshotCount !== null) query.set("snapshot-count", `${snapshotCount}`);
  return query;
}

/** The sites from Sizing, with their names and learners, unless the machines contradict them. */
export function describedSites(form: SetupForm, origin: string): readonly Site[] {
  const own = sitesOf(form);
  const parsed = parsePlacement(new URLSearchParams(origin).get("sites") ?? "");
  if (!parsed.ok) return own;
  const shapeOf = (sites: readonly Site[]) => sites.map(({ voters }) => voters).filter(Boolean).join();
  // Machines that were renamed no longer show their sites.
  const isSame = own.length === 1
    ? voterCountOf(parsed.placement) === form.machines.length
    : shapeOf(own) === shapeOf(parsed.placement.sites);
  return isSame ? parsed.placement.sites : own;
}
