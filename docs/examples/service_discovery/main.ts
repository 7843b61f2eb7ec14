// A service that registers in etcd, and a gateway that watches for it. Both carry on when their member is cut
// off, frozen or gone. docs/service-discovery.md says how to run them, and explains each numbered rule.

import process from "node:process";
import { watchServices } from "./gateway.ts";
import { register } from "./service.ts";

const LOCAL_CLUSTER = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";
const endpoints = (process.env.ETCDCTL_ENDPOINTS || LOCAL_CLUSTER).split(",");

await Promise.all([
  register(endpoints, { key: "/services/api1", address: "10.0.1.21:80" }),
  watchServices(endpoints, "/services/"),
]);
