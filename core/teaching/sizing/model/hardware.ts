// The machine for a workload, from the example configurations of etcd's hardware guide (op-guide/hardware).

import { capacityOf } from "./capacity.ts";
import { GIB, MIB } from "./quantities.ts";
import { totalWritesPerSecond, type Workload } from "./workload.ts";

const CLASSES = [
  { name: "small", clients: 100, requests: 200, nodes: 50, bytes: 100e6, cores: 2, memoryGib: 8 },
  { name: "medium", clients: 500, requests: 1_000, nodes: 250, bytes: 500e6, cores: 4, memoryGib: 16 },
  { name: "large", clients: 1_500, requests: 10_000, nodes: 1_000, bytes: 1e9, cores: 8, memoryGib: 32 },
  {
    name: "xlarge",
    clients: Infinity,
    requests: Infinity,
    nodes: Infinity,
    bytes: Infinity,
    cores: 16,
    memoryGib: 64,
  },
] as const;
export const EXAMPLE_MEMORY_GIB_MAX = CLASSES[3].memoryGib;

/** Not in etcd's guide: for at most a quarter of its smallest example. The quota is four times the largest peak. */
export const TINY = {
  name: "tiny",
  clients: CLASSES[0].clients / 4,
  requests: CLASSES[0].requests / 4,
  bytes: CLASSES[0].bytes / 4,
  peakBytes: 128 * MIB,
  quotaBytes: 512 * MIB,
  cores: 2,
  memoryGib: 2,
} as const;
/** etcd's Go client renews a lease three times in its TTL, which is assumed to be 10 s. */
const RENEWALS_PER_SECOND = 0.3;

export interface Machine {
  readonly loadClass: (typeof CLASSES)[number]["name"] | typeof TINY.name;
  readonly cores: number;
  readonly memoryGib: number;
}

/** With 1,000 clients and small values (op-guide/performance). */
export const BENCHMARK_WRITES_PER_SECOND = 44_000;

/** The loads of `etcdctl check perf --load`, in writes per second. */
const PERF_LOADS = [["s", 150], ["m", 1_000], ["l", 8_000], ["xl", 15_000]] as const;

/** The load decides the class. More data only adds memory: twice the quota, and twice the estimate. */
export function machineFor(workload: Workload, memoryBytes: number): Machine {
  const { name, cores, memoryGib } = isTiny(workload)
    ? TINY
    : CLASSES.find((limits) =>
      Math.max(workload.clients ?? 0, workload.watchers) < limits.clients &&
      totalWritesPerSecond(workload) < limits.requests &&
      (workload.preset !== "kubernetes" || workload.scale <= limits.nodes)
    )!;
  const wantedGib = 2 * Math.max(workload.quotaBytes, memoryBytes) / GIB;
  return { loadClass: name, cores, memoryGib: Math.max(memoryGib, 2 ** Math.ceil(Math.log2(wantedGib))) };
}

/** Whether the load is far below etcd's smallest example. Kubernetes never is: its add-ons alone can exceed it. */
export function isTiny(workload: Workload): boolean {
  const { preset, scale, clients, watchers } = workload;
  const { liveBytes, neededBytes } = capacityOf(workload);
  const renewals = preset === "discovery" ? scale * RENEWALS_PER_SECOND : 0;
  return preset !== "kubernetes" && Math.max(clients ?? 0, watchers) <= TINY.clients &&
    totalWritesPerSecond(workload) + renewals <= TINY.requests && liveBytes <= TINY.bytes &&
    neededBytes <= TINY.peakBytes;
}

/** The most data that the guide's example for this load stores. */
export function exampleBytesOf({ loadClass }: Machine): number {
  return [TINY, ...CLASSES].find(({ name }) => name === loadClass)!.bytes;
}

/** The lightest check that writes as fast as the workload, or else the heaviest. */
export function perfLoadOf(workload: Workload): readonly [load: string, writesPerSecond: number] {
  return PERF_LOADS.find(([, rate]) => rate >= totalWritesPerSecond(workload)) ?? PERF_LOADS[3];
}
