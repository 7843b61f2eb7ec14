// The outside source of each lesson, and of each section of the guide.

import type { Language } from "#core/base/language.ts";

export interface Source {
  readonly title: Readonly<Record<Language, string>>;
  readonly url: string;
}

const etcd = (path: string, en: string, zh: string): Source => ({
  title: { en: `etcd: ${en}`, zh: `etcd 文档：${zh}` },
  url: `https://etcd.io/docs/v3.7/${path}`,
});

const thesis = (section: string): Source => ({
  title: { en: `Raft thesis, §${section}`, zh: `Raft 博士论文 §${section}` },
  url: "https://github.com/ongardie/dissertation",
});

const API = etcd("learning/api/", "API", "API");
const CLIENT = etcd("learning/design-client/", "client design", "客户端设计");
const CLUSTERING = etcd("op-guide/clustering/", "clustering", "组建集群");
const FAILURES = etcd("op-guide/failures/", "failure modes", "故障类型");
const FAQ = etcd("faq/", "FAQ", "常见问题");
const GUARANTEES = etcd("learning/api_guarantees/", "API guarantees", "API 保证");
const HARDWARE = etcd("op-guide/hardware/", "hardware", "硬件建议");
const LEARNER = etcd("learning/design-learner/", "learner design", "学习者设计");
const LIMITS = etcd("dev-guide/limit/", "system limits", "系统限制");
const MAINTENANCE = etcd("op-guide/maintenance/", "maintenance", "维护");
const PERFORMANCE = etcd("op-guide/performance/", "performance", "性能");
const PROXY = etcd("op-guide/grpc_proxy/", "gRPC proxy", "gRPC 代理");
const RECONFIGURATION = etcd("op-guide/runtime-configuration/", "reconfiguration", "成员变更");
const RECOVERY = etcd("op-guide/recovery/", "disaster recovery", "灾难恢复");
const STORAGE = etcd("learning/persistent-storage-files/", "storage files", "存储文件");
const TUNING = etcd("tuning/", "tuning", "调优");
const WATCH_MEMORY = etcd(
  "benchmarks/etcd-3-watch-memory-benchmark/",
  "watch memory benchmark",
  "监听的内存测试",
);
const TOPOLOGY: Source = {
  title: { en: "Kubernetes: highly available topologies", zh: "Kubernetes 文档：高可用拓扑" },
  url: "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/",
};
const DISRUPTION_BUDGET: Source = {
  title: { en: "Kubernetes: disruption budgets", zh: "Kubernetes 文档：干扰预算" },
  url: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
};
const OPERATING_ETCD: Source = {
  title: { en: "Kubernetes: operating etcd", zh: "Kubernetes 文档：运维 etcd" },
  url: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/",
};
const FAILSAFE_MODE: Source = {
  title: { en: "Patroni: DCS failsafe mode", zh: "Patroni 文档：DCS 故障保护模式" },
  url: "https://access.crunchydata.com/documentation/patroni/latest/dcs_failsafe_mode",
};
const DEFRAG_TOOL: Source = {
  title: { en: "etcd-defrag", zh: "etcd-defrag" },
  url: "https://github.com/ahrtr/etcd-defrag",
};
const OPENSHIFT: Source = {
  title: { en: "OpenShift: recommended etcd practices", zh: "OpenShift 文档：推荐的 etcd 实践" },
  url:
    "https://github.com/openshift/openshift-docs/blob/06feca62d9f31c30d9f339b76bec71ec1c0fc71b/modules/recommended-etcd-practices.adoc",
};
const K3S: Source = {
  title: { en: "k3s: requirements", zh: "k3s 文档：安装要求" },
  url: "https://github.com/k3s-io/docs/blob/main/docs/installation/requirements.md",
};
const goClient = (file: string): Source => ({
  title: { en: `etcd’s Go client: ${file}`, zh: `etcd 的 Go 客户端：${file}` },
  url: `https://github.com/etcd-io/etcd/blob/main/client/v3/${file}`,
});
const PROXMOX: Source = {
  title: { en: "Proxmox: cluster manager", zh: "Proxmox 文档：集群管理" },
  url: "https://github.com/proxmox/pve-docs/blob/master/pvecm.adoc",
};

/** By the lesson's name in addresses: its folder without the number. */
export const LESSON_SOURCES: Readonly<Record<string, readonly Source[]>> = {
  "meet-the-crew": [FAILURES],
  "election": [thesis("3.4")],
  "prevote": [thesis("9.6")],
  "commit": [thesis("3.5, §3.6.1")],
  "log-repair": [thesis("3.5")],
  "tolerance": [FAQ, FAILURES],
  "stale-leader": [thesis("6.4"), GUARANTEES],
  "crash": [thesis("3.8"), STORAGE],
  "static-start": [CLUSTERING],
  "discovery": [CLUSTERING],
  "membership": [RECONFIGURATION, LEARNER],
  "proxy": [PROXY],
  "leases": [API, FAILURES],
  "shared-member": [thesis("3.6.1")],
  "figure-8": [thesis("3.6.2")],
  "linearizable": [GUARANTEES],
  "two-majorities": [thesis("4.1, §4.3")],
  "exactly-once": [thesis("6.3"), API],
  "two-sites": [FAILURES, PERFORMANCE],
  "forced-recovery": [RECOVERY],
  "your-cluster": [FAILURES],
  "service-discovery": [API, FAILURES],
  "tie-breaker": [TUNING, LEARNER, thesis("11.7")],
  "moving-members": [RECONFIGURATION],
  "database-growth": [MAINTENANCE],
  "slow-disk": [HARDWARE, FAQ],
  "real-thing": [CLUSTERING, RECONFIGURATION],
  "longest-outage": [thesis("6.2")],
  "no-leader": [FAILURES],
};

/** By the section's anchor. */
export const GUIDE_SOURCES: Readonly<Record<string, readonly Source[]>> = {
  "quorum": [thesis("3.6.1")],
  "tolerance": [FAQ, CLUSTERING],
  "two": [FAQ],
  "even": [FAQ],
  "nine": [FAQ],
  "cost": [FAQ],
  "slow": [thesis("3.5"), PERFORMANCE],
  "split-brain": [FAILURES, GUARANTEES],
  "two-sites": [FAILURES],
  "three-plus-two": [RECOVERY],
  "two-plus-two": [RECOVERY],
  "failover": [RECOVERY],
  "third-site": [TUNING, HARDWARE, FAILURES],
  "timeouts": [TUNING],
  "leader": [thesis("3.10")],
  "link": [CLIENT, thesis("4.2.3")],
  "witness": [LEARNER, thesis("11.7")],
  "replace": [FAQ, RECONFIGURATION],
  "recover": [RECOVERY],
  "how-big": [MAINTENANCE],
  "quota": [LIMITS, FAQ],
  "nospace": [MAINTENANCE],
  "defrag": [MAINTENANCE, DEFRAG_TOOL],
  "hardware": [HARDWARE, MAINTENANCE],
  "watchers": [WATCH_MEMORY, PROXY],
  "disk-space": [STORAGE, MAINTENANCE],
  "disk": [FAQ, HARDWARE],
  "iops": [HARDWARE, FAQ],
  "storage": [HARDWARE, OPENSHIFT, K3S],
  "small": [HARDWARE, K3S],
  "bandwidth": [HARDWARE],
  "reads": [PERFORMANCE],
  "clients": [goClient("config.go"), goClient("watch.go")],
  "throughput": [PERFORMANCE],
  "shared": [TUNING, FAQ],
  "tenants": [MAINTENANCE],
  "stacked": [TOPOLOGY],
  "drain": [DISRUPTION_BUDGET],
  "kubernetes": [FAQ, TOPOLOGY],
  "applications": [OPERATING_ETCD, FAILSAFE_MODE],
  "minority": [FAILURES],
  "pause": [FAILURES, TUNING],
  "unstable": [FAQ, TUNING],
  "grow": [LEARNER],
  "rejoin": [RECONFIGURATION],
  "replace-healthy": [FAQ],
  "proxmox": [PROXMOX],
  "yours": [HARDWARE],
};
