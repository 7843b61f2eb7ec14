// Member processes as the host of script.ts, through their JSON gateway.

import assert from "node:assert/strict";
import http from "node:http";
import { createInterface } from "node:readline";
import { askMember, until } from "#workers/tools/local_cluster/client/gateway.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import type { TestCluster } from "../../support/test_cluster.ts";
import type { Host } from "./script.ts";

/** A tab's limits, and an election timeout that a busy machine does not reach. */
export const SCRIPT_FLAGS = [
  "--snapshot-count=1000",
  "--experimental-snapshot-catchup-entries=500",
  "--election-timeout=5000",
];

const PATHS: Readonly<Record<string, string>> = {
  "KV/Compact": "kv/compaction",
  "Lease/LeaseGrant": "lease/grant",
  "Lease/LeaseRevoke": "lease/revoke",
  "Cluster/MemberList": "cluster/member/list",
  "Cluster/MemberAdd": "cluster/member/add",
  "Cluster/MemberRemove": "cluster/member/remove",
};

export function realHost(cluster: TestCluster): Host {
  const urlOf = (member: number) => `http://${cluster.endpoint(member)}`;
  const ask = (member: number, path: string, body = {}) =>
    askMember(urlOf(member), `/v3/${path}`, body, { timeoutMs: 120_000 });
  const leader = async () => {
    const statuses = await Promise.all([0, 1, 2].map((member) => ask(member, "maintenance/status")));
    return statuses.findIndex(({ header, leader }) => header.member_id === leader);
  };
  return {
    leader,
    call: (member, method, body) => ask(member, PATHS[method] ?? method.toLowerCase(), body),
    watchAll: async (member) => watchAll(urlOf(member)),
    async add() {
      const [[clientPort, peerPort]] = freePorts(1), peerUrl = `http://127.0.0.1:${peerPort}`;
      const [first] = cluster.specs, at = await leader();
      let error: string | undefined;
      // A member can be added once the others have been connected for five seconds.
      await until(async () => {
        ({ error } = await ask(at, "cluster/member/add", { peerURLs: [peerUrl] }));
        return !error?.includes("unhealthy cluster");
      }, () => false);
      assert.equal(error, undefined);
      for (const member of [0, 1, 2]) await ask(member, "kv/range", { key: btoa("k") });
      const initialCluster = `${first.initialCluster},infra4=${peerUrl}`, dataDir = `${cluster.root}/infra4`;
      cluster.specs.push({
        ...first,
        name: "infra4",
        clientPort,
        peerPort,
        dataDir,
        initialCluster,
        state: "existing",
      });
      await cluster.launch(3).ready();
    },
    crash: async (member) => void await cluster.processes[member]!.kill(),
    restart: async (member) => void await cluster.launch(member).ready(),
    hasInstalledSnapshot: (member) => cluster.processes[member]!.printed(/applied snapshot/).then(() => true),
  };
}

function watchAll(url: string): (count: number) => Promise<readonly string[]> {
  const request = http.request(`${url}/v3/watch`, { method: "POST", agent: false });
  const opened = new Promise((resolve, reject) => request.on("response", resolve).on("error", reject));
  request.end(
    JSON.stringify({ create_request: { key: btoa("\0"), range_end: btoa("\0"), start_revision: 1 } }),
  );
  return async (count) => {
    const events: string[] = [], response = await opened;
    for await (const line of createInterface({ input: response })) {
      for (const { type = "PUT", kv } of JSON.parse(line).result.events ?? []) {
        events.push(`${type} ${atob(kv.key)} ${kv.mod_revision}`);
      }
      if (events.length >= count) break;
    }
    response.destroy();
    return events.slice(0, count);
  };
}
