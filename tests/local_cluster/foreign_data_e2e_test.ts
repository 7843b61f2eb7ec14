// Whether a member has another cluster's data or was removed must not depend on which member answers first.
// Stand-ins answer for the members, so that each test chooses the order.

import assert from "node:assert/strict";
import type { LocalCluster } from "#workers/tools/local_cluster/managed/local_cluster.ts";
import { memberAt } from "#workers/tools/local_cluster/processes/members.ts";
import { MembershipWatch } from "#workers/tools/local_cluster/managed/membership_watch.ts";
import { loadRoster } from "#workers/tools/local_cluster/managed/roster_file.ts";
import { startProcesses } from "#workers/tools/local_cluster/managed/startup.ts";
import { ONE_SITE } from "#core/cluster/sites/sites.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { type Bench, withBench } from "../support/tools.ts";

const DEFAULT_PEER_URL = "http://localhost:2380";

/** A healthy cluster of three, led by infra1. Tests change the `states`. */
function standIns(bench: Bench) {
  const template = { firstPort: freePortRange(9), folder: bench.root };
  const members = [0, 1, 2].map((at) => memberAt(at, template, { isLearner: false, isFounder: true }));
  const list = members.map(({ name, peerUrl }, at) => ({ id: at + 1, name, peerURLs: [peerUrl] }));
  const states = members.map((_, at) => ({ id: at + 1, clusterId: "c1", list, listsToRefuse: 0 }));
  for (const [at, { dataDir, clientUrl, relay }] of members.entries()) {
    Deno.mkdirSync(dataDir);
    const respond = ({ url }: Request) => {
      const state = states[at]!;
      if (!url.endsWith("/members")) {
        return Response.json({ "raft.status": { id: String(state.id), lead: "1", commit: 5, applied: 5 } });
      }
      if (state.listsToRefuse-- > 0) return new Response(null, { status: 503 });
      return Response.json(state.list, { headers: { "x-etcd-cluster-id": state.clusterId } });
    };
    for (const port of [Number(new URL(clientUrl).port), relay!.innerPort]) {
      const server = Deno.serve({ hostname: "127.0.0.1", port, onListen() {} }, respond);
      bench.keep({ kill: () => server.shutdown() });
    }
  }
  const cluster = {
    template,
    members,
    awake: members,
    network: { layout: ONE_SITE },
    runner: { exitOf: () => null },
    exitOf: () => null,
    leader: () => members[0],
    open() {},
    startProcess() {},
    release() {},
  } as unknown as LocalCluster;
  const removed: string[] = [], watch = new MembershipWatch(cluster, ({ name }) => removed.push(name));
  /** IDs derive from the peer URL, so members that ran alone at one URL share their member and cluster IDs. */
  const ranAlone = (at: number, url: string) =>
    Object.assign(states[at]!, { id: 1, clusterId: "c2", list: [{ ...list[at]!, id: 1, peerURLs: [url] }] });
  const start = () => startProcesses(cluster, members.map(({ process }) => process), { timeoutMs: 60_000 });
  return { members, states, watch, removed, ranAlone, start };
}

const namedIn = ({ message }: Error) => message.match(/^infra\d(?= ignores)/gm);

for (const where of ["etcd's default peer URL", "infra1's peer URL"]) {
  Deno.test(`members that each ran alone at ${where} are named, not dropped, if they answer late`, () =>
    withBench(async (bench) => {
      const { members, states, watch, removed, ranAlone, start } = standIns(bench);
      const isDefault = where.includes("default");
      for (const at of [0, 1, 2]) ranAlone(at, isDefault ? DEFAULT_PEER_URL : members[0]!.peerUrl);

      for (const listsToRefuse of [Infinity, 0]) {
        for (const late of states.slice(1)) late.listsToRefuse = listsToRefuse;
        await watch.refresh();
      }

      assert.deepEqual(removed, []);
      assert.equal(loadRoster(bench.root), null);
      assert.deepEqual(watch.unmanaged, []);
      assert.deepEqual(await start().catch(namedIn), [...isDefault ? ["infra1"] : [], "infra2", "infra3"]);
    }));
}

Deno.test("a cluster is not ready until every member has told which cluster it belongs to", () =>
  withBench(async (bench) => {
    const { ranAlone, start } = standIns(bench);
    ranAlone(2, DEFAULT_PEER_URL).listsToRefuse = 2;

    assert.deepEqual(await start().catch(namedIn), ["infra3"]);
  }));

Deno.test("one error names all foreign directories, also that of a member that answers late", () =>
  withBench(async (bench) => {
    const { ranAlone, start } = standIns(bench);
    ranAlone(1, DEFAULT_PEER_URL);
    ranAlone(2, DEFAULT_PEER_URL).listsToRefuse = 2;

    assert.deepEqual(await start().catch(namedIn), ["infra2", "infra3"]);
  }));

Deno.test("a removed member that still runs is dropped, even while another member does not answer", () =>
  withBench(async (bench) => {
    const { states, watch, removed } = standIns(bench);
    states[0]!.list = states[0]!.list.slice(0, 2);
    states[1]!.listsToRefuse = Infinity;

    await eventually("a removal", () => watch.refresh().then(() => removed[0] ?? null));

    assert.deepEqual(removed, ["infra3"]);
  }));
