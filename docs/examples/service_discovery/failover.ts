// Runs a client's work at one member, and at the next one whenever it fails there.

import { setTimeout as sleep } from "node:timers/promises";
import { InterceptingCall, type Interceptor } from "@grpc/grpc-js";
import { Etcd3 } from "etcd3";

export const TIMEOUT_MS = 2000;
const RETRY_DELAY_MS = 250;

/** Rule 1. etcd3 can take all endpoints itself, but then picks one at random, even the one that has just failed. */
export async function withFailover(
  { name, endpoints }: { readonly name: string; readonly endpoints: readonly string[] },
  work: (etcd: Etcd3) => Promise<never>,
): Promise<never> {
  for (;;) {
    for (const endpoint of endpoints) {
      const etcd = connect(endpoint);
      try {
        console.log(`${name}: uses ${endpoint}`);
        await work(etcd);
      } catch (error) {
        console.log(`${name}: leaves ${endpoint} (${error instanceof Error ? error.message : error})`);
      } finally {
        etcd.close();
      }
      await sleep(RETRY_DELAY_MS);
    }
  }
}

function connect(endpoint: string): Etcd3 {
  return new Etcd3({
    hosts: endpoint,
    // Rule 3. etcd closes a connection that pings more often than every 5 s.
    grpcOptions: { "grpc.keepalive_time_ms": 10_000, "grpc.keepalive_timeout_ms": TIMEOUT_MS },
    defaultCallOptions: ({ isStream }) => ({
      interceptors: [requireLeader],
      deadline: isStream ? Infinity : Date.now() + TIMEOUT_MS,
    }),
  });
}

/** Rule 2. A member without a leader refuses such calls, and ends such streams. */
const requireLeader: Interceptor = (options, nextCall) =>
  new InterceptingCall(nextCall(options), {
    start(metadata, listener, next) {
      metadata.set("hasleader", "true");
      next(metadata, listener);
    },
  });
