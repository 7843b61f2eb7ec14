// The leader sets the cluster version to the oldest release among the members. It raises the version once
// every member runs a newer release, and lowers it only during a downgrade or if a flag allows it.
// (etcdserver: monitorVersions, monitorDowngrade)

import type { MemberDriver } from "#core/member/driver.ts";
import type { Member } from "#core/member/member.ts";
import { isNewer, minorVersionOf, withoutPatch } from "#core/base/versions.ts";
import { DEFAULT_RELEASE, type Release } from "#core/member/release.ts";
import type { Log } from "./process/log.ts";
import type { PeerHttp } from "./peer/peer_http.ts";

const CHECK_MS = 100;
/** How long to wait for all members' versions before setting the initial cluster version. */
const FIRST_MS_MAX = 1_000;

export interface VersionParts {
  readonly member: Pick<Member, "leads" | "machine">;
  readonly driver: MemberDriver;
  readonly network: Pick<PeerHttp, "peerVersions">;
  readonly release: Release;
  /** --next-cluster-version-compatible: lower the version without an announced downgrade, too. */
  readonly mayFall: boolean;
  readonly log: Log;
}

/** @returns the timer, which the caller clears. */
export function watchClusterVersion(parts: VersionParts): ReturnType<typeof setInterval> {
  let undecidedMs = 0, isAsking = false;
  return setInterval(() => {
    const { member: { leads, machine }, driver, network, release, mayFall, log } = parts;
    if (!leads || isAsking) return;
    const { clusterVersion: present, downgrade } = machine;
    const others = network.peerVersions();
    // A lone member chooses its first version by itself, and so does one of the lowest release.
    if (present === null && (others.length === 0 || release.name === DEFAULT_RELEASE)) return;
    if (present === null) undecidedMs += CHECK_MS;
    const isLate = undecidedMs > FIRST_MS_MAX;
    const versions = [release.version, ...others];
    const step = nextStep({
      present,
      isLate,
      downgrade,
      versions,
      mayFall,
      leastVersion: release.leastVersion,
    });
    if (step === null) return;
    if (step.kind === "clusterVersion") logChange(log, { present, version: step.version, release });
    isAsking = true;
    driver.request(step, () => isAsking = false, { kind: "member" });
  }, CHECK_MS);
}

function logChange(log: Log, { present, version, release }: {
  readonly present: string | null;
  readonly version: string;
  readonly release: Release;
}): void {
  const to = withoutPatch(version), api = isNewer(release.version, "3.5") ? "v3" : "v2";
  if (present === null) {
    const structured = { msg: `setting up initial cluster version using ${api} API`, "cluster-version": to };
    return log.info("etcdserver", `setting up the initial cluster version to ${to}`, structured);
  }
  const from = withoutPatch(present);
  log.info("etcdserver", `updating the cluster version from ${from} to ${to}`, {
    msg: `updating cluster version using ${api} API`,
    from,
    to,
  });
}

type Step =
  | { readonly kind: "clusterVersion"; readonly version: string }
  | { readonly kind: "downgrade"; readonly action: "cancel"; readonly version: string };

/**
 * @param present the current cluster version, or null if none is set.
 *
 * @param isLate whether the wait for all members' versions has timed out.
 *
 * @param versions each member's version, or null if it is unknown.
 */
export function nextStep(
  { present, isLate = false, downgrade, versions, mayFall, leastVersion = "3.0.0" }: {
    readonly present: string | null;
    readonly isLate?: boolean;
    readonly downgrade: string | null;
    readonly versions: readonly (string | null)[];
    readonly mayFall: boolean;
    /** The first version while a member does not answer. (etcd's MinClusterVersion) */
    readonly leastVersion?: string;
  },
): Step | null {
  const minors = versions.map((version) => version === null ? null : orderOf(version));
  // Since 3.6 the cluster version is lowered first, because the older release cannot start until then, and
  // the downgrade lasts until every member is replaced. From 3.5 to 3.4, it is lowered when the first member
  // is replaced.
  const fallsFirst = downgrade !== null && isNewer(downgrade, "3.4");
  if (downgrade !== null && downgrade === present) {
    const isOver = !fallsFirst || minors.every((minor) => minor === orderOf(downgrade));
    return isOver ? { kind: "downgrade", action: "cancel", version: "" } : null;
  }
  if (minors.includes(null)) {
    return present === null && isLate ? { kind: "clusterVersion", version: leastVersion } : null;
  }
  if (fallsFirst) return { kind: "clusterVersion", version: downgrade };
  const lowest = Math.min(...minors as number[]), now = present === null ? 0 : orderOf(present)!;
  const version = `${Math.floor(lowest / MINORS)}.${lowest % MINORS}.0`;
  return lowest > now || (lowest < now && (mayFall || version === downgrade))
    ? { kind: "clusterVersion", version }
    : null;
}

const MINORS = 10_000;

function orderOf(version: string): number | null {
  const parts = minorVersionOf(version);
  return parts && parts.major * MINORS + parts.minor;
}
