// Generates the Prometheus scrape configuration and alert rules, and a Grafana dashboard.

import { avoidedMachinesOf } from "../form.ts";
import { type Alert, type AlertName, alertsOf, ETCD, NODE, percentile99, ruleText } from "./alerts.ts";
import { type Draft, lines } from "./draft.ts";
import { addressOf, type Deployment, type DeploymentMachine } from "./deployment.ts";
import type { ReviewWords } from "./words_en.ts";

const NODE_EXPORTER_PORT = 9100;

export function prometheusFiles(deployment: Deployment, words: ReviewWords): readonly Draft[] {
  const format = "settings";
  return [
    {
      path: "monitoring/prometheus.yml",
      purpose: "scrape",
      part: "metrics",
      format,
      body: scrape(deployment),
    },
    {
      path: "monitoring/etcd.rules.yml",
      purpose: "rules",
      part: "alerts",
      format,
      body: rules(deployment, words),
    },
  ];
}

function scrape({ machines, parts }: Deployment): string {
  const job = (name: string, targetOf: (machine: DeploymentMachine) => string) => [
    `  - job_name: ${name}`,
    "    scrape_interval: 15s",
    "    static_configs:",
    ...machines.map((machine) =>
      `      - { targets: ["${targetOf(machine)}"], labels: { instance: "${machine.name}" } }`
    ),
  ];
  return lines(
    parts.has("alerts") && "rule_files:\n  - etcd.rules.yml",
    "scrape_configs:",
    ...job("etcd", ({ metricsAddress }) => metricsAddress),
    ...job("etcd-node", ({ client }) => addressOf(client.host, NODE_EXPORTER_PORT)),
  );
}

function rules(deployment: Deployment, words: ReviewWords): string {
  const { form } = deployment;
  const alerts = Object.entries(alertsOf(form.timeouts, avoidedMachinesOf(form))) as [AlertName, Alert][];
  const wanted = alerts.filter(([, { isFor }]) => isFor?.(deployment) ?? true);
  return lines(
    "groups:",
    "  - name: etcd",
    "    interval: 30s",
    "    rules:",
    ...wanted.flatMap(([name, alert]) => [
      ruleText(name, alert).replace(/^/gm, "      "),
      "        annotations:",
      `          summary: ${JSON.stringify(words.alerts[name].replace("MEMBER", "{{ $labels.instance }}"))}`,
    ]),
  );
}

/** Each panel's Grafana unit and queries. A query's optional second element is a suffix for its legend. */
const PANELS = {
  leader: ["none", [`etcd_server_is_leader{${ETCD}}`]],
  hasLeader: ["none", [`etcd_server_has_leader{${ETCD}} or up{${ETCD}} == 0`]],
  elections: ["none", [`increase(etcd_server_leader_changes_seen_total{${ETCD}}[15m])`]],
  wal: ["s", [percentile99("etcd_disk_wal_fsync_duration_seconds")]],
  backend: ["s", [percentile99("etcd_disk_backend_commit_duration_seconds")]],
  roundTrip: ["s", [percentile99("etcd_network_peer_round_trip_time_seconds", "instance, To"), " → {{To}}"]],
  size: [
    "bytes",
    [`etcd_mvcc_db_total_size_in_bytes{${ETCD}}`, " size"],
    [`etcd_mvcc_db_total_size_in_use_in_bytes{${ETCD}}`, " in use"],
    [`etcd_server_quota_backend_bytes{${ETCD}}`, " quota"],
  ],
  requests: ["reqps", [`sum by (instance) (rate(grpc_server_started_total{${ETCD},grpc_type="unary"}[5m]))`]],
  proposals: [
    "ops",
    [`rate(etcd_server_proposals_committed_total{${ETCD}}[5m])`, " committed"],
    [`rate(etcd_server_proposals_failed_total{${ETCD}}[5m])`, " failed"],
  ],
  memory: ["bytes", [`process_resident_memory_bytes{${ETCD}}`]],
  snapshots: ["s", [`time() - etcd_snapshot_tried_timestamp_seconds{${NODE}}`]],
  renewal: ["s", [`min by (instance) (etcd_certificate_end_timestamp_seconds{${NODE}}) - time()`]],
} as const satisfies Record<string, readonly [string, ...(readonly [expr: string, legend?: string])[]]>;

export type PanelName = keyof typeof PANELS;

/** JSON has no comments, so the purpose is the dashboard's description. */
export function dashboardText({ parts }: Deployment, words: ReviewWords): string {
  const datasource = { type: "prometheus", uid: "${datasource}" };
  const names = (Object.keys(PANELS) as PanelName[])
    .filter((name) => (name !== "snapshots" && name !== "renewal") || parts.has(name));
  const panels = names.map((name, at) => {
    const [unit, ...queries] = PANELS[name];
    return {
      id: at + 1,
      type: "timeseries",
      title: words.panels[name],
      datasource,
      gridPos: { x: at % 3 * 8, y: Math.floor(at / 3) * 8, w: 8, h: 8 },
      fieldConfig: { defaults: { unit }, overrides: [] },
      targets: queries.map(([expr, legend = ""], place) => (
        { refId: "ABC"[place], expr, legendFormat: `{{instance}}${legend}` }
      )),
    };
  });
  const dashboard = {
    description: words.purposes.dashboard.join(" "),
    title: "etcd",
    schemaVersion: 39,
    refresh: "30s",
    time: { from: "now-6h", to: "now" },
    templating: { list: [{ name: "datasource", type: "datasource", query: "prometheus" }] },
    panels,
  };
  return `${JSON.stringify(dashboard, null, 2)}\n`;
}
