// A command acts on the members that the cluster has now, and not on those of its last periodic refresh.

import assert from "node:assert/strict";
import { listedStatus } from "#workers/tools/local_cluster/external/listed_status.ts";
import { performOnMembers } from "#workers/tools/local_cluster/run/member_request.ts";

/** A Procfile's cluster, to which m4 was added since the last refresh. */
function grownCluster() {
  const statusOf = (count: number) =>
    listedStatus(
      ["m1", "m2", "m3", "m4"].slice(0, count).map((name) => ({ id: name, name, clientUrls: [] })),
      { leader: undefined, runs: () => false },
    );
  return {
    status: statusOf(3),
    probed: [],
    formerLeaders: new Set(),
    reached: new Set(),
    refresh() {
      this.status = statusOf(4);
      return Promise.resolve();
    },
    act(commands) {
      for (const { b, to, member } of commands) this.reached.add(b ?? to ?? member);
      return Promise.resolve();
    },
  };
}

for (const command of ["isolate m2", "cut m2 A", "heal m2 A"]) {
  Deno.test(`${command} includes a member that has just been added`, async () => {
    const cluster = grownCluster();

    await performOnMembers(cluster, command.split(" "), {});

    assert.ok(cluster.reached.has("m4"));
  });
}
