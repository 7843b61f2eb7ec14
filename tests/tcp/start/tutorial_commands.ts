// The commands of the tutorial for a local cluster. Their ports are fixed.

import { fileURLToPath } from "node:url";

export const CLUSTER =
  "infra3=http://127.0.0.1:32380,infra2=http://127.0.0.1:22380,infra1=http://127.0.0.1:12380";

/** The tutorial's command for member `i`; its data goes into the working directory. */
export function tutorialCommand(i: number, cluster: string, state: "new" | "existing"): string {
  const client = `http://127.0.0.1:${i === 1 ? "" : i}2379`, peer = `http://127.0.0.1:${i}2380`;
  return `etcd --name infra${i} --listen-client-urls ${client} --advertise-client-urls ${client} ` +
    `--listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer} --initial-cluster-token etcd-cluster-1 ` +
    `--initial-cluster ${cluster} --initial-cluster-state ${state}`;
}

/** A PATH on which `etcd` is our member, as a user would set it. */
export function memberPath(): Record<string, string> {
  const bin = fileURLToPath(new URL("../../../bin", import.meta.url));
  return { PATH: `${bin}:${Deno.env.get("PATH")}`, DENO: Deno.execPath() };
}
