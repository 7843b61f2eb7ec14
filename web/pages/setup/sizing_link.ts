// The form as Sizing would describe it: the description that the visitor came with, and what the form says now.

import type { Site } from "#core/cluster/sites/placement.ts";
import type { SetupForm, SetupMachine } from "#core/etcd/setup/mod.ts";
import { describe, type Description, statedFor } from "#core/teaching/sizing/model/description.ts";
import { statedIn } from "../sizing/link.ts";
import { hasSites, sitesOf } from "./form.ts";

const GIB = 2 ** 30;

/** The description that the visitor came with. Without one, it has a single site. */
export function askedIn(origin: string): Description {
  return describe(statedIn(new URLSearchParams(origin)).stated);
}

/** @param origin the query of the Sizing page; empty if the visitor did not come from there. */
export function descriptionOf(form: SetupForm, origin: string): Description {
  const { quotaBytes, retention, without, snapshotCount, release } = form;
  const before = askedIn(origin);
  const isKubernetes = before.workload.preset === "kubernetes" || before.workload.retention === "kubernetes";
  const stated = statedFor(before, describedSites(form, before.placement.sites));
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

/** For each of these sites, its machines. */
export function machinesBySite(form: SetupForm, sites: readonly Site[]): SetupMachine[][] {
  return sites.map(({ name, voters }) =>
    form.machines.filter(({ site }) => site === undefined ? voters > 0 : site === name)
  );
}

/** The machines' sites. While they are those from Sizing, they keep their learners. */
function describedSites(form: SetupForm, fromSizing: readonly Site[]): readonly Site[] {
  const voting = fromSizing.filter(({ voters }) => voters > 0);
  const hasOnlySite = !hasSites(form) && voting.length === 1;
  const own = hasOnlySite ? [{ ...sitesOf(form)[0]!, name: voting[0]!.name }] : sitesOf(form);
  const isSame = own.length === voting.length &&
    own.every(({ name, voters }) => voting.some((site) => site.name === name && site.voters === voters));
  return isSame ? fromSizing : own;
}
