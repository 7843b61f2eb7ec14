// The Kubernetes control plane on three members, through a crash, a partition, compactions and a full
// restart.

import assert from "node:assert/strict";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { ClusterOperator } from "#workers/tools/local_cluster/managed/cluster_operator.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { perform } from "#workers/tools/local_cluster/run/run_request.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { toolTest, withBench } from "../support/tools.ts";
import { ControlPlane, holds, PROGRAMS } from "./kubernetes.ts";

const MAPS = "/api/v1/namespaces/default/configmaps";
const OUR_MAPS = `${MAPS}?labelSelector=test`;

toolTest(
  PROGRAMS,
  "the Kubernetes control plane survives crashes and partitions of its members",
  () =>
    withBench(async (bench) => {
      await using cluster = await startTemporaryCluster(placementOf([3]), {
        flags: ["--etcd-release=3.5"],
      });
      const operator = new ClusterOperator(cluster), urls = cluster.members.map(({ clientUrl }) => clientUrl);
      const run = async (...commands: string[]) => {
        for (const command of commands) await perform(operator, command.split(" "), {});
      };
      const kube = new ControlPlane(bench, urls), server = await kube.startApiServer();
      kube.startControllers();
      await kube.apply("/api/v1/nodes/n1", { kind: "Node" });
      await kube.apply("/api/v1/nodes/n1/status", { kind: "Node", status: { capacity: { pods: "500" } } });
      await scaleTo(kube, 10);
      const watched = await watchNames(kube), names = await createMaps(kube, "first");
      const token = (await (await kube.request(`${MAPS}?limit=1`)).json()).metadata.continue;

      names.push(...(await Promise.all([createMaps(kube, "crash"), run("fail leader")]))[0]);
      await scaleTo(kube, 20);
      await run("recover A", "isolate leader");
      names.push(...(await Promise.all([createMaps(kube, "split"), run("wait", "heal")]))[0]);

      await holds("the watch", async () => assert.deepEqual(watched(), names.sort()));
      assert.deepEqual(await kube.namesAt(OUR_MAPS), names);
      await holds(
        "an expired token",
        () => assert.rejects(kube.request(`${MAPS}?limit=1&continue=${token}`), /Expired/),
      );

      await server.kill();
      await run("fail A", "recover A", "wait");
      await kube.startApiServer("--watch-cache=false");
      assert.deepEqual(await kube.namesAt(OUR_MAPS), names);
      await scaleTo(kube, 30);
      await holds("equal hashes", async () => {
        const answers = await Promise.all(
          urls.map((url) => askMember<{ hash: number }>(url, "/v3/maintenance/hashkv", {})),
        );
        assert.ok(
          answers.every(({ hash }) => hash !== undefined && hash === answers[0]!.hash),
          JSON.stringify(answers),
        );
      });
    }),
);

async function createMaps(kube: ControlPlane, prefix: string): Promise<string[]> {
  const names = Array.from({ length: 200 }, (_, index) => `${prefix}-${index}`), queue = names.values();
  await Promise.all(Array.from({ length: 16 }, async () => {
    for (const name of queue) {
      await kube.apply(`${MAPS}/${name}`, { kind: "ConfigMap", metadata: { labels: { test: "t" } } });
    }
  }));
  return names;
}

async function scaleTo(kube: ControlPlane, replicas: number): Promise<void> {
  const labels = { app: "web" },
    template = { metadata: { labels }, spec: { containers: [{ name: "web", image: "none" }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  await kube.apply("/apis/apps/v1/namespaces/default/deployments/web", {
    apiVersion: "apps/v1",
    kind: "Deployment",
    spec,
  });
  await holds(`${replicas} scheduled pods`, async () => {
    assert.equal((await kube.namesAt("/api/v1/pods?fieldSelector=spec.nodeName=n1")).length, replicas);
  });
}

/** @returns a function that lists the config maps that one watch has reported as added. */
async function watchNames(kube: ControlPlane): Promise<() => string[]> {
  const { body } = await kube.request(`${OUR_MAPS}&watch=1`, { signal: null });
  let text = "";
  // The stream breaks when the API server is killed.
  body!.pipeThrough(new TextDecoderStream()).pipeTo(
    new WritableStream({ write: (part) => void (text += part) }),
  ).catch(() => {});
  return () =>
    text.split("\n").slice(0, -1).map((line) => JSON.parse(line))
      .filter(({ type }) => type === "ADDED").map(({ object }) => object.metadata.name).sort();
}
