// Keeps a list of the registered services, as a gateway needs it to route requests.

import { once } from "node:events";
import { withFailover } from "./failover.ts";

export function watchServices(endpoints: readonly string[], prefix: string): Promise<never> {
  // While no member responds, the gateway goes on with the last list that it had.
  let services = new Map<string, string>();
  const print = () =>
    console.log(`gateway: routes to ${[...services.values()].sort().join(", ") || "nothing"}`);

  return withFailover({ name: "gateway", endpoints }, async (etcd) => {
    // Rule 5.
    const { header, kvs } = await etcd.getAll().prefix(prefix).exec();
    services = new Map(kvs.map(({ key, value }) => [key.toString(), value.toString()]));
    print();

    const nextRevision = BigInt(header.revision) + 1n;
    const watcher = etcd.watch().prefix(prefix).startRevision(nextRevision.toString()).watcher();
    watcher.on("put", ({ key, value }) => {
      services.set(key.toString(), value.toString());
      print();
    });
    watcher.on("delete", ({ key }) => {
      services.delete(key.toString());
      print();
    });
    try {
      const [error] = await once(watcher, "disconnected");
      throw error;
    } finally {
      void watcher.cancel();
    }
  });
}
