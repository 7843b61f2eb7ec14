// A member's first start in a running cluster.

import assert from "node:assert/strict";
import { clusterId, memberIdOf } from "#core/base/ids.ts";
import { startInRunningCluster } from "#core/etcd/start/first_start.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";

/** Member 3 joins as the second learner. */
function join(...flags: string[]) {
  const members = [1, 2, 3].map((n) => ({
    id: memberIdOf(n),
    name: `m${n}`,
    peerUrls: [`http://10.0.0.${n}:2380`],
    clientUrls: [],
    isLearner: n > 1,
  }));
  const config = parseCommandLine(["--name=m3", ...flags], new Map());
  assert(config.kind === "config");
  const cluster = { clusterId: clusterId("0000000000000001"), members };
  return startInRunningCluster(config, { ...cluster, kind: "initialCluster", self: memberIdOf(3) }, cluster);
}

Deno.test("a member joins only if its --max-learners allows all the cluster's learners", () => {
  const refused = join();

  assert(refused.kind === "refused");
  assert.match(refused.message, /^membership: too many learner members in cluster \(it has 2, .* is 1\)$/);
  assert.equal(join("--max-learners=2").kind, "identity");
});
