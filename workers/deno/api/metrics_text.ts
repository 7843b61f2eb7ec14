// A member's metrics in Prometheus' text format. Names and meanings are etcd's where it has the metric.
// Additional ones begin with "flotilla_".

import process from "node:process";
import { utf8 } from "#core/base/bytes.ts";
import { GRPC_CODE_NAME, type GrpcCode } from "#core/base/etcd_error.ts";
import { shortId } from "#core/base/ids.ts";
import { idToUint64 } from "#core/member/wire/integers.ts";
import { ETCD_METHODS } from "#core/etcd/api/services.ts";
import type { MemberStatus } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { ApiHost } from "./api_host.ts";
import type { FileDisk } from "../disk/file_disk.ts";
import type { Histogram } from "../histogram.ts";
import { descriptorUsage } from "../net/descriptors.ts";
import type { PeerHttp } from "../peer/peer_http.ts";
import { withoutPatch } from "#core/base/versions.ts";
import { FLOTILLA_VERSION, type Versions } from "../version.ts";

export interface MetricsParts {
  readonly api: ApiHost;
  readonly member: Pick<Member, "id" | "commit" | "machine" | "leader" | "leads" | "isLearner" | "activity">;
  readonly network: PeerHttp;
  readonly disk: FileDisk;
  readonly quotaBytes: number;
  /** Seconds since 1970. */
  readonly startedAtSeconds: number;
  readonly leaderChangeCount: () => number;
  readonly versions: () => Versions;
}

type Row = readonly [name: string, kind: "gauge" | "counter" | "histogram", value: number];

/**
 * Returns a function that reads the member's status, and renders the page. Requests that wait at the same time
 * share one page, which is newer than each of them.
 */
export function metricsPage(parts: MetricsParts): () => Promise<Uint8Array> {
  let pending: Promise<Uint8Array> | null = null;
  return () =>
    pending ??= new Promise((resolve) => {
      parts.api.driver.request({ kind: "status" }, (reply) => {
        pending = null;
        const status = reply.kind === "ok" && reply.result.kind === "status" ? statusRows(reply.result) : [];
        resolve(utf8(formatRows([...ownRows(parts), ...status])));
      });
    });
}

function ownRows({ api, member, network, disk, ...parts }: MetricsParts): Row[] {
  const { kv, applied } = member.machine;
  const { putCount, deleteCount, rangeCount, txnCount } = kv.figures;
  const { release } = parts.versions(),
    clusterVersion = parts.versions().clusterVersion ?? release.clusterVersion;
  const { pendingProposals, failedProposals, isDefragmenting } = member.activity;
  return [
    [`etcd_server_version{server_version="${release.version}"}`, "gauge", 1],
    [`etcd_cluster_version{cluster_version="${withoutPatch(clusterVersion)}"}`, "gauge", 1],
    [`flotilla_version{version="${FLOTILLA_VERSION}"}`, "gauge", 1],
    [`etcd_server_id{server_id="${idToUint64(member.id).toString(16)}"}`, "gauge", 1],
    ["etcd_server_has_leader", "gauge", member.leader === null ? 0 : 1],
    ["etcd_server_is_leader", "gauge", member.leads ? 1 : 0],
    ["etcd_server_is_learner", "gauge", member.isLearner ? 1 : 0],
    ["etcd_server_leader_changes_seen_total", "counter", parts.leaderChangeCount()],
    ["etcd_server_proposals_committed_total", "gauge", member.commit],
    ["etcd_server_proposals_applied_total", "gauge", applied],
    ["etcd_server_proposals_pending", "gauge", pendingProposals],
    ["etcd_server_proposals_failed_total", "counter", failedProposals],
    ["etcd_server_quota_backend_bytes", "gauge", parts.quotaBytes],
    ["etcd_mvcc_put_total", "counter", putCount],
    ["etcd_mvcc_delete_total", "counter", deleteCount],
    ["etcd_mvcc_range_total", "counter", rangeCount],
    ["etcd_mvcc_txn_total", "counter", txnCount],
    ["etcd_debugging_mvcc_put_total", "counter", putCount],
    ["etcd_debugging_mvcc_delete_total", "counter", deleteCount],
    ["etcd_debugging_mvcc_range_total", "counter", rangeCount],
    ["etcd_debugging_mvcc_txn_total", "counter", txnCount],
    ["etcd_debugging_mvcc_keys_total", "gauge", kv.keyCount],
    ["etcd_debugging_mvcc_current_revision", "gauge", kv.revision],
    ["etcd_debugging_mvcc_compact_revision", "gauge", Math.max(0, kv.compactRevision)],
    ...histogramRows("etcd_disk_wal_fsync_duration_seconds", disk.syncTimes),
    // Snapshot files take the place of etcd's database.
    ...histogramRows("etcd_disk_backend_commit_duration_seconds", disk.snapshotSyncTimes),
    ["etcd_disk_defrag_inflight", "gauge", Number(isDefragmenting)],
    ...peerRows(network),
    ["flotilla_peer_streams", "gauge", network.connectedCount],
    ["flotilla_peer_messages_dropped_total", "counter", network.droppedCount],
    ["flotilla_peer_requests_refused_total", "counter", network.strangerCount],
    ["flotilla_peer_frames_malformed_total", "counter", api.driver.malformedFrameCount],
    ...processRows(parts.startedAtSeconds),
    ...grpcRows(api),
  ];
}

function processRows(startedAtSeconds: number): Row[] {
  const { user, system } = process.cpuUsage(), { open, max } = descriptorUsage();
  return [
    ["process_cpu_seconds_total", "counter", (user + system) / 1e6],
    ["process_resident_memory_bytes", "gauge", Deno.memoryUsage().rss],
    ["process_start_time_seconds", "gauge", startedAtSeconds],
    ...(open === null ? [] : [["process_open_fds", "gauge", open] as const]),
    ...(max === null ? [] : [["process_max_fds", "gauge", max] as const]),
  ];
}

function peerRows({ traffic }: PeerHttp): Row[] {
  const counters = (name: string, label: string, field: "sentBytes" | "receivedBytes" | "failureCount") =>
    traffic.map(([peer, link]): Row => [`${name}{${label}="${shortId(peer)}"}`, "counter", link[field]]);
  return [
    ...counters("etcd_network_peer_sent_bytes_total", "To", "sentBytes"),
    ...counters("etcd_network_peer_received_bytes_total", "From", "receivedBytes"),
    ...counters("etcd_network_peer_sent_failures_total", "To", "failureCount"),
    ...traffic.flatMap(([peer, { roundTrips }]) =>
      histogramRows("etcd_network_peer_round_trip_time_seconds", roundTrips, `To="${shortId(peer)}"`)
    ),
  ];
}

/** As in etcd, every series exists from the start, so that rate() sees its first increase. */
function grpcRows({ calls, callCounts }: ApiHost): Row[] {
  const methods = [...ETCD_METHODS.values(), ...calls.values()].map((method) => {
    const [, service, name] = method.path.split("/");
    const type = "kind" in method ? method.kind.replace("streaming", "stream") : "unary";
    return {
      labels: `grpc_method="${name}",grpc_service="${service}",grpc_type="${type}"`,
      ...callCounts.of(method.path),
    };
  });
  return [
    ["etcd_network_client_grpc_received_bytes_total", "counter", callCounts.receivedBytes],
    ["etcd_network_client_grpc_sent_bytes_total", "counter", callCounts.sentBytes],
    ...methods.map((
      { labels, started },
    ): Row => [`grpc_server_started_total{${labels}}`, "counter", started]),
    ...methods.flatMap(({ labels, handled }) =>
      Object.entries(GRPC_CODE_NAME).map(([code, name]): Row => {
        return [
          `grpc_server_handled_total{grpc_code="${name}",${labels}}`,
          "counter",
          handled.get(code as GrpcCode) ?? 0,
        ];
      })
    ),
    ...(callCounts.isTimed ? methods : []).flatMap(({ labels, times }) =>
      histogramRows("grpc_server_handling_seconds", times, labels)
    ),
  ];
}

function histogramRows(name: string, histogram: Histogram, labels = ""): Row[] {
  const [before, alone] = labels === "" ? ["", ""] : [`${labels},`, `{${labels}}`];
  return [
    ...histogram.buckets().map((
      [bound, count],
    ): Row => [`${name}_bucket{${before}le="${bound}"}`, "histogram", count]),
    [`${name}_sum${alone}`, "histogram", histogram.seconds],
    [`${name}_count${alone}`, "histogram", histogram.count],
  ];
}

function statusRows(status: MemberStatus): Row[] {
  return [
    ["etcd_mvcc_db_total_size_in_bytes", "gauge", status.dbSizeBytes],
    ["etcd_mvcc_db_total_size_in_use_in_bytes", "gauge", status.dbSizeInUseBytes],
    ["etcd_debugging_mvcc_db_total_size_in_bytes", "gauge", status.dbSizeBytes],
  ];
}

/** One TYPE line for each name, whatever its labels. Rows with the same name are adjacent. */
function formatRows(rows: readonly Row[]): string {
  let text = "", lastName = "";
  for (const [labelled, kind, value] of rows) {
    const plain = labelled.replace(/\{.*/, "");
    const name = kind === "histogram" ? plain.replace(/_(bucket|sum|count)$/, "") : plain;
    if (name !== lastName) text += `# TYPE ${name} ${kind}\n`;
    lastName = name;
    text += `${labelled} ${value}\n`;
  }
  return text;
}
