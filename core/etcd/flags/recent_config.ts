// Reads the flags that were added or renamed in etcd 3.5 and later.

import { MEMBER_DEFAULTS } from "../../member/options.ts";
import { durationMs } from "./duration.ts";
import type { FlagReader } from "./flag_reader.ts";

/** The feature gates of etcd 3.7. */
const FEATURES = [
  "AllAlpha",
  "AllBeta",
  "StopGRPCServiceOnDefrag",
  "TxnModeWriteWithSharedBuffer",
  "InitialCorruptCheck",
  "CompactHashCheck",
  "LeaseCheckpoint",
  "LeaseCheckpointPersist",
  "SetMemberLocalAddr",
  "FastLeaseKeepAlive",
  "PriorityRequest",
];

export type RecentConfig = Readonly<ReturnType<typeof readRecentConfig>>;

export function readRecentConfig(reader: FlagReader) {
  const gates = readFeatureGates(reader);
  const checksCompactions = gates.has("CompactHashCheck") ||
    reader.boolean("experimental-compact-hash-check-enabled");
  const compactionMs = checksCompactions
    ? milliseconds(reader, givenFlagName(reader, "compact-hash-check-time"))
    : 0;
  const periodicMs = milliseconds(reader, givenFlagName(reader, "corrupt-check-time"));
  return {
    /** Entries kept from before a snapshot. */
    catchUpEntries: reader.count(givenFlagName(reader, "snapshot-catchup-entries"), 0),
    watchProgressMs: milliseconds(reader, givenFlagName(reader, "watch-progress-notify-interval")) ||
      MEMBER_DEFAULTS.watchProgressMs,
    /** The free space from which a start defragments; 0 for never. */
    startDefragBytesMin: 2 ** 20 *
      reader.count(givenFlagName(reader, "bootstrap-defrag-threshold-megabytes"), 0),
    /** A leader of an earlier release may lower the cluster's version. */
    versionMayFall: reader.boolean("next-cluster-version-compatible"),
    /** URLs for HTTP alone; when there are any, the other client URLs serve gRPC alone. */
    listenClientHttpUrls: reader.text("listen-client-http-urls") === ""
      ? []
      : reader.urls("listen-client-http-urls"),
    /** Whether the remaining TTL of long leases is checkpointed in the Raft log. */
    leasesAreCheckpointed: reader.boolean("experimental-enable-lease-checkpoint") ||
      gates.has("LeaseCheckpoint"),
    hasExtensiveMetrics: reader.text("metrics") === "extensive",
    grpcPings: {
      intervalMs: pingMilliseconds(reader, "grpc-keepalive-interval"),
      timeoutMs: pingMilliseconds(reader, "grpc-keepalive-timeout"),
    },
    corruptionChecks: {
      /** Compare the data with the other members' before serving. */
      atStart: reader.boolean("experimental-initial-corrupt-check") || gates.has("InitialCorruptCheck"),
      /** Interval of the leader's comparisons; 0 for none. */
      intervalMs: compactionMs > 0 && periodicMs > 0
        ? Math.min(compactionMs, periodicMs)
        : compactionMs + periodicMs,
    },
  };
}

/** Returns the flag's current name, or its "experimental-" name if only that was given. */
function givenFlagName(reader: FlagReader, name: string): string {
  const older = `experimental-${name}`;
  return !reader.isGiven(name) && reader.isGiven(older) ? older : name;
}

function milliseconds(reader: FlagReader, name: string): number {
  const ms = durationMs(reader.text(name));
  if (ms === null) reader.invalid(name, "must be a duration such as 30s or 5m");
  return ms ?? 0;
}

/** etcd's configuration file gives these as a number of nanoseconds. */
function pingMilliseconds(reader: FlagReader, name: string): number {
  return /^\d*$/.test(reader.text(name)) ? Number(reader.text(name)) / 1e6 : milliseconds(reader, name);
}

/** The features that are switched on. */
function readFeatureGates(reader: FlagReader): ReadonlySet<string> {
  const on = new Set<string>();
  for (const part of reader.text("feature-gates").split(",").map((text) => text.trim()).filter(Boolean)) {
    const [, name, value] = /^(\w+)=(true|false)$/i.exec(part) ?? [];
    if (name === undefined || !FEATURES.includes(name)) {
      reader.invalid("feature-gates", `"${part}" is not NAME=true with one of ${FEATURES.join(", ")}`);
    } else if (value!.toLowerCase() === "true") on.add(name);
  }
  if (on.has("AllAlpha")) return new Set([...on, "InitialCorruptCheck", "CompactHashCheck"]);
  return on;
}
