// Prometheus alert rules, used in the generated deployment files and in incident reports. They rely on
// metrics from etcd 3.4 to 3.7, node_exporter and the jobs in timers.ts.

import type { SetupForm } from "../form.ts";
import type { Deployment } from "./deployment.ts";

/** Two weeks after the renewal was due. */
export const CERTIFICATE_ALERT_DAYS = 30;

export interface Limit {
  readonly sign: ">" | "<";
  readonly threshold: number;
}

export interface Alert {
  readonly expr: string;
  /** For how long `expr` must hold. */
  readonly forMinutes: number;
  readonly severity: "warning" | "critical";
  /** Whether the alert applies to a deployment. Default: always. */
  readonly isFor?: (deployment: Deployment) => boolean;
}

export type AlertName = keyof ReturnType<typeof alertsOf>;

export const ETCD = 'job="etcd"';
export const NODE = 'job="etcd-node"';

export function percentile99(histogram: string, labels = "instance"): string {
  return `histogram_quantile(0.99, sum by (${labels}, le) (rate(${histogram}_bucket{${ETCD}}[5m])))`;
}

/** Formats a rule as YAML, without its annotations. */
export function ruleText(name: AlertName, { expr, forMinutes, severity }: Alert): string {
  const lasting = forMinutes > 0 && forMinutes % 60 === 0 ? `${forMinutes / 60}h` : `${forMinutes}m`;
  return `- alert: ${name}\n  expr: ${expr}\n  for: ${lasting}\n  labels: { severity: ${severity} }`;
}

const warning = (forMinutes: number, expr: string): Alert => ({ expr, forMinutes, severity: "warning" });
const critical = (forMinutes: number, expr: string): Alert => ({ expr, forMinutes, severity: "critical" });

const anyOf = (names: readonly string[]) => names.length > 1 ? `(${names.join("|")})` : names.join();

/** The alert for a value beyond a threshold. */
function limited(alert: Alert, sign: Limit["sign"], threshold: number): Alert & Limit {
  return { ...alert, expr: `${alert.expr} ${sign} ${threshold}`, sign, threshold };
}

export function alertsOf(timeouts: SetupForm["timeouts"], farMachines: readonly string[] = []) {
  const { heartbeatMs, electionMs } = timeouts ?? { heartbeatMs: 100, electionMs: 1000 };
  const size = `etcd_mvcc_db_total_size_in_bytes{${ETCD}}`;
  const quota = `etcd_server_quota_backend_bytes{${ETCD}}`;
  const revision = `etcd_debugging_mvcc_current_revision{${ETCD}}`;
  const disks = `${NODE},fstype=~"ext4|xfs|btrfs|zfs"`;
  const tried = `etcd_snapshot_tried_timestamp_seconds{${NODE}}`;
  const end = `etcd_certificate_end_timestamp_seconds{${NODE}}`;
  const orMissing = (metric: string) => ` or (up{${NODE}} == 1 unless on (instance) ${metric})`;
  const ofSnapshots = { isFor: ({ parts }: Deployment) => parts.has("snapshots") };
  const ofRenewal = { isFor: ({ parts }: Deployment) => parts.has("renewal") };
  const ends = limited(warning(15, `(${end} - time()) / 86400`), "<", CERTIFICATE_ALERT_DAYS);
  return {
    EtcdNoQuorum: critical(
      1,
      `(sum(etcd_server_has_leader{${ETCD}}) or vector(0)) <= count(up{${ETCD}}) / 2`,
    ),
    // The threshold applies to the number of members that are down.
    EtcdMemberDown: { ...warning(3, `up{${ETCD}} == 0`), sign: ">", threshold: 0 } as Alert & Limit,
    EtcdTooFewMembers: {
      ...limited(warning(15, `count(up{${ETCD}})`), "<", 3),
      isFor: ({ machines }: Deployment) => machines.length >= 3,
    },
    EtcdMemberWithoutLeader: limited(critical(1, `etcd_server_has_leader{${ETCD}}`), "<", 1),
    EtcdTwoLeaders: limited(critical(1, `sum(etcd_server_is_leader{${ETCD}})`), ">", 1),
    // The generated scrape configuration labels a member with its name. Prometheus' default adds the port.
    EtcdFarLeader: {
      ...warning(1, `etcd_server_is_leader{${ETCD},instance=~"${anyOf(farMachines)}(:.*)?"} == 1`),
      isFor: () => farMachines.length > 0,
    },
    // The highest of all members, because one that rejoins begins at revision 1.
    EtcdRevisionWentBack: limited(
      critical(2, `max(${revision}) - max(max_over_time(${revision}[1h] offset 1m))`),
      "<",
      0,
    ),
    EtcdPeerUnreachable: warning(10, `rate(etcd_network_peer_sent_failures_total{${ETCD}}[5m]) > 0.01`),
    EtcdLeaderChanges: warning(1, `max(increase(etcd_server_leader_changes_seen_total{${ETCD}}[15m])) >= 4`),
    EtcdProposalsFail: warning(15, `rate(etcd_server_proposals_failed_total{${ETCD}}[5m]) > 0`),
    EtcdApplyBehind: warning(
      5,
      `etcd_server_proposals_committed_total{${ETCD}} - etcd_server_proposals_applied_total{${ETCD}} > 1000`,
    ),
    EtcdSlowDisk: limited(
      warning(10, percentile99("etcd_disk_wal_fsync_duration_seconds")),
      ">",
      heartbeatMs / 1000,
    ),
    EtcdSlowBackend: warning(10, `${percentile99("etcd_disk_backend_commit_duration_seconds")} > 0.25`),
    EtcdSlowPeer: warning(
      10,
      `${percentile99("etcd_network_peer_round_trip_time_seconds", "instance, To")} > ${electionMs / 5000}`,
    ),
    EtcdDefragmentsAtOnce: limited(warning(0, `sum(etcd_disk_defrag_inflight{${ETCD}})`), ">", 1),
    EtcdQuotaNearlyUsed: limited(warning(10, `${size} / ${quota}`), ">", 0.8),
    EtcdQuotaFull: critical(1, `${size} / ${quota} > 0.95`),
    EtcdQuotaSoon: warning(15, `predict_linear(${size}[1h], 4 * 3600) > ${quota}`),
    EtcdCorrupt: critical(0, `sum(rate(grpc_server_handled_total{${ETCD},grpc_code="DataLoss"}[5m])) > 0`),
    EtcdFileDescriptors: warning(10, `process_open_fds{${ETCD}} / process_max_fds{${ETCD}} > 0.8`),
    EtcdMixedVersions: warning(
      24 * 60,
      `count(count by (server_version) (etcd_server_version{${ETCD}})) > 1`,
    ),
    EtcdMachineUnwatched: warning(10, `up{${NODE}} == 0`),
    EtcdDiskNearlyFull: limited(
      warning(10, `1 - node_filesystem_avail_bytes{${disks}} / node_filesystem_size_bytes{${disks}}`),
      ">",
      0.8,
    ),
    // Fires immediately, because the OOM killer may end the member soon after.
    EtcdUsesMuchMemory: limited(
      warning(
        0,
        `process_resident_memory_bytes{${ETCD}} / on (instance) node_memory_MemTotal_bytes{${NODE}}`,
      ),
      ">",
      0.5,
    ),
    EtcdMemoryLow: warning(
      5,
      `node_memory_MemAvailable_bytes{${NODE}} / node_memory_MemTotal_bytes{${NODE}} < 0.1`,
    ),
    // Snapshots are up to 7 hours apart, so this tolerates one failure.
    EtcdSnapshotOld: { ...warning(15, `time() - ${tried} > 14 * 3600${orMissing(tried)}`), ...ofSnapshots },
    // Waits longer than one snapshot interval, during which a new cluster may double its keys.
    EtcdBackupLacksKeys: {
      ...limited(
        warning(8 * 60, `etcd_backup_keys{${NODE}} / on (instance) etcd_debugging_mvcc_keys_total{${ETCD}}`),
        "<",
        0.5,
      ),
      ...ofSnapshots,
    },
    EtcdHashesDiffer: { ...limited(critical(0, `etcd_hashkv_distinct{${NODE}}`), ">", 1), ...ofSnapshots },
    EtcdCertificateEnds: { ...ends, expr: ends.expr + orMissing(end), ...ofRenewal },
    EtcdCertificateEndsNow: { ...critical(15, `${end} - time() < 7 * 86400`), ...ofRenewal },
  } satisfies Record<string, Alert>;
}
