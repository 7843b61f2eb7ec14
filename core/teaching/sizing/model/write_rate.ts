// The write rates that a cluster cannot reach. No rate is ever promised.

import { healthyLatenciesMs } from "./client_view.ts";
import type { Description } from "./description.ts";
import { BENCHMARK_WRITES_PER_SECOND } from "./hardware.ts";
import { rounded } from "./quantities.ts";
import { totalWritesPerSecond } from "./workload.ts";

/** The most writes per second of a client that waits for each response. */
export function ratePerClient(description: Description): number {
  // Even a single member on a RAM disk takes some time.
  return 1e3 / Math.max(0.01, Math.min(...healthyLatenciesMs(description)));
}

/** Little's law: no more writes finish per second than the requests in flight, divided by the shortest latency. */
export function requestsInFlightMin(description: Description): number {
  return Math.ceil(rounded(totalWritesPerSecond(description.workload) / ratePerClient(description), 12));
}

export function isRateRuledOut(description: Description): boolean {
  const { workload } = description;
  const lacksClients = workload.clients !== null && workload.clients < requestsInFlightMin(description);
  return lacksClients || totalWritesPerSecond(workload) > BENCHMARK_WRITES_PER_SECOND;
}
