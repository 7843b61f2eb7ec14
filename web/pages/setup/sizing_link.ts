// The form as Sizing would describe it: the description that the visitor came with, and what the form says now.

import { type Site, voterCountOf } from "#core/cluster/sites/placement.ts";
import type { SetupForm, SetupMachine } from "#core/etcd/setup/mod.ts";
import { describe, type Description, statedFor } from "#core/teaching/sizing/model/description.ts";
import { statedIn } from "../sizing/link.ts";
import { siteLabelOf, sitesOf } from "./form.ts";

const GIB = 2 ** 30;

/** @param origin the query of the Sizing page; empty if the visitor did not come from there. */
export function descriptionOf(form: SetupForm, origin: string): Description {
  const { quotaBytes, retention, without, snapshotCount, release } = form;
  const before = describe(statedIn(new URLSearchParams(origin)).stated);
  const isKubernetes = before.workload.preset === "kubernetes" || before.workload.retention === "kubernetes";
  const stated = statedFor(before, describedSites(form, origin === "" ? [] : before.placement.sites));
  const uncompacted = isKubernetes ? "kubernetes" : "none";
  const fields = {
    ...stated.fields,
    // An assumed release stays assumed, so that the advice still covers the older one.
    ...((origin === "" || release !== before.workload.release) && { release }),
    retention: without.includes("compaction") ? uncompacted : retention.replace(/\d$/, "$&revisions"),
    quota: without.includes("quota")
      ? null
      : quotaBytes % GIB === 0
      ? `${quotaBytes / GIB}GiB`
      : `${quotaBytes}`,
    ...(snapshotCount !== null && { "snapshot-count": `${snapshotCount}` }),
  };
  return describe({ ...stated, fields });
}

/** For each of these sites, its machines: by their names, or else in the order of the form. */
export function machinesBySite(form: SetupForm, sites: readonly Site[]): SetupMachine[][] {
  const labels = form.machines.map(siteLabelOf);
  const placeOf = (machine: SetupMachine) => labels.indexOf(siteLabelOf(machine));
  const queue = sitesOf(form).length > 1
    ? form.machines.toSorted((a, b) => placeOf(a) - placeOf(b))
    : [...form.machines];
  return sites.map(({ voters }) => queue.splice(0, voters));
}

/** The sites from Sizing, with their names and learners, unless the machines contradict them. */
function describedSites(form: SetupForm, fromSizing: readonly Site[]): readonly Site[] {
  const own = sitesOf(form);
  const shapeOf = (sites: readonly Site[]) => sites.map(({ voters }) => voters).filter(Boolean).join();
  // Machines that were renamed do not show their sites.
  const isSame = own.length === 1
    ? voterCountOf({ sites: fromSizing }) === form.machines.length
    : shapeOf(own) === shapeOf(fromSizing);
  return isSame ? fromSizing : own;
}
