// A command acts on the members that the cluster has now, and not on those of its last periodic refresh.

import assert from "node:assert/strict";
import { listedStatus } from "#workers/tools/local_cluster/external/listed_status.ts";
import { ProcfileOperator } from "#workers/tools/local_cluster/procfile/procfile_operator.ts";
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

Deno.test("a refresh of a Procfile's cluster has the new list, although a later one has begun", async () => {
  const names = ["m1"], questions = [Promise.withResolvers(), Promise.withResolvers()];
  let asked = -1;
  await using server = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen() {} }, async ({ url }) => {
    if (url.endsWith("/members")) {
      const list = names.map((name, at) => ({
        id: at + 1,
        name,
        peerURLs: [`http://${name}:1`],
        clientURLs: [],
      }));
      return Response.json(list, { headers: { "x-etcd-cluster-id": "1" } });
    }
    if (!url.endsWith("/debug/vars")) return new Response(null, { status: 404 });
    // After the first refresh, the test decides when a question is answered.
    if (asked++ >= 0) await new Promise((answer) => questions[asked - 1].resolve(answer));
    return Response.json({ "raft.status": { id: "1", term: 2, lead: "1", commit: 5, applied: 5 } });
  });
  const url = `http://127.0.0.1:${server.addr.port}`;
  const operator = new ProcfileOperator({ isRunning: () => true, isPaused: () => false }, [
    { process: "m1", name: "m1", clientUrl: url, peerListener: url, advertisedPeerUrls: [], isProxy: false },
  ]);
  await operator.refresh();
  names.push("m2");

  const first = operator.refresh(), answerFirst = await questions[0].promise;
  const second = operator.refresh(), answerSecond = await questions[1].promise;
  answerFirst();
  await first;
  const listed = operator.status.members.map(({ name }) => name);
  answerSecond();
  await second;

  assert.deepEqual(listed, names);
});
