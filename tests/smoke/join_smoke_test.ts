// One pass through the README's real cluster: a member, a join, and the live view's trace.

import assert from "node:assert/strict";
import { status } from "#core/etcd/ctl/grpc_results.ts";
import { Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { TRACE_PATH } from "#workers/deno/api/trace_stream.ts";
import { laptopTest, PORT } from "../join/laptop.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";

laptopTest("a member joins at the client port, and the first one tells of its arrival", async (laptop) => {
  const first = await laptop.first("--etcd-release 3.6");
  assert.match(
    await laptop.refused(`--join localhost:${PORT + 1}`),
    new RegExp(`--join \\S*localhost:${PORT}\\b`),
  );

  await laptop.join();

  await first.printed(/infra2 joined\. Quorum is 2 of 2/);
  const trace = await fetch(`http://127.0.0.1:${PORT}${TRACE_PATH}`);
  await trace.body.cancel();
  assert.equal(trace.status, 200);
  const version = async () =>
    status(await laptop.admin.client.call(Maintenance.method.status, {})).clusterVersion;
  assert.equal(await eventually("the cluster's version", version), "3.6.0");
});
