// The flag that chooses an etcd release. Where releases have other defaults, the defaults follow it.

import { type Refusal, refusal } from "../../base/refusal.ts";
import { isNewer, withoutPatch } from "../../base/versions.ts";
import type { StateMachine } from "../../member/replication/state_machine.ts";
import { DEFAULT_RELEASE, type ReleaseName, RELEASES } from "../../member/release.ts";
import type { FlagReader } from "./flag_reader.ts";

const LONG_SNAPSHOT_COUNT = 100_000;
const SHORT_SNAPSHOT_COUNT = 10_000;

/** Null if no flag names a release. */
export function givenRelease(reader: FlagReader): ReleaseName | null {
  return reader.isGiven("etcd-release")
    ? reader.choice("etcd-release", Object.keys(RELEASES)) as ReleaseName
    : null;
}

/**
 * Why a member must not run as this release on the data of a later one, or null. (etcd's MustDetectDowngrade)
 * @param mayFall --next-cluster-version-compatible.
 */
export function refusalOfDowngradedStart(
  { release, mayFall }: { readonly release: ReleaseName; readonly mayFall: boolean },
  { clusterVersion, downgrade }: Pick<StateMachine, "clusterVersion" | "downgrade">,
): Refusal | null {
  const own = RELEASES[release].clusterVersion;
  if (clusterVersion === null || !isNewer(clusterVersion, own) || downgrade === own || mayFall) return null;
  const later = withoutPatch(clusterVersion);
  return refusal(
    `invalid downgrade; server version ${release} is lower than determined cluster version ${later}`,
    `start it as release ${later}, run "etcdctl downgrade enable" for the release before that, and wait until /version shows it`,
  );
}

/** etcd 3.6 lowered the default snapshot count. A value of 0 selects the default. */
export function readSnapshotCount(reader: FlagReader, release: ReleaseName): number {
  const given = reader.isGiven("snapshot-count") ? reader.count("snapshot-count", 0) : 0;
  return given || (isNewer(release, "3.5") ? SHORT_SNAPSHOT_COUNT : LONG_SNAPSHOT_COUNT);
}

/**
 * Since 3.5 etcd writes JSON lines unless told otherwise. Only flags decide this, never a remembered or adopted
 * release, so that one command line always logs in one format.
 */
export function readLogger(reader: FlagReader): "zap" | "capnslog" {
  if (reader.isGiven("logger")) return reader.choice("logger", ["zap", "capnslog"]);
  const outputs = reader.text(reader.either("log-outputs", "log-output")).trim();
  const needsZap = reader.isGiven("log-format") || !["default", "stderr", "stdout"].includes(outputs);
  return needsZap || isNewer(givenRelease(reader) ?? DEFAULT_RELEASE, "3.4") ? "zap" : "capnslog";
}
