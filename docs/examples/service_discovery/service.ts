// Keeps a service's address in etcd for as long as this process runs.

import { type EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { IDuplexStream, ILeaseKeepAliveRequest, ILeaseKeepAliveResponse } from "etcd3";
import { TIMEOUT_MS, withFailover } from "./failover.ts";

const TTL_SECONDS = 10;

export function register(
  endpoints: readonly string[],
  { key, address }: { readonly key: string; readonly address: string },
): Promise<never> {
  // The lease belongs to the cluster, so it outlasts a move to another member.
  let lease: string | null = null;

  return withFailover({ name: "service", endpoints }, async (etcd) => {
    const stream = await etcd.leaseClient.leaseKeepAlive();
    try {
      // Rule 4.
      for (;;) {
        if (lease === null || !await renew(stream, lease)) {
          lease = (await etcd.leaseClient.leaseGrant({ TTL: TTL_SECONDS })).ID;
          console.log("service: has a new lease");
        }
        await etcd.put(key).value(address).lease(lease);
        console.log(`service: registered ${key}`);
        do await sleep(TTL_SECONDS * 1000 / 3); while (await renew(stream, lease));
      }
    } finally {
      stream.cancel();
    }
  });
}

/** @returns false if the lease has expired. */
async function renew(
  stream: IDuplexStream<ILeaseKeepAliveRequest, ILeaseKeepAliveResponse>,
  lease: string,
): Promise<boolean> {
  stream.write({ ID: lease });
  const response = once(stream as unknown as EventEmitter, "data", {
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const [{ TTL }] = await response.catch((error) => {
    throw error.name === "AbortError" ? new Error("no response to a renewal") : error;
  });
  return Number(TTL) > 0;
}
