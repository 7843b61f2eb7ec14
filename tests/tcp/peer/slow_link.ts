// Tests whether a restarted follower catches up over a slow link while writes continue.

import { utf8 } from "#core/base/bytes.ts";
import { KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { startThrottlingProxy } from "./throttling_proxy.ts";
import { baseMemberFlags, withBench } from "../../support/tools.ts";

export interface SlowLinkPlan {
  readonly flags: readonly string[];
  readonly bytesPerSecond: number;
  /** The follower returns before the values are written, and falls behind only because of its link. */
  readonly returnsEarly?: boolean;
  /** Written while the follower is down, unless it returns early. */
  readonly valueCount: number;
  readonly valueBytes: number;
  /** Small puts, ten times a second. */
  readonly putsPerRound: number;
  readonly limitMs: number;
}

const ROUND_MS = 100;
/** The follower has caught up when it has the revision of this many rounds ago. */
const LAG_ROUNDS = 10;

/** @returns the snapshots that the follower has installed, and whether it caught up within the limit. */
export async function catchUpOverSlowLink(
  plan: SlowLinkPlan,
): Promise<{ snapshotCount: number; caughtUp: boolean }> {
  const result = { snapshotCount: 0, caughtUp: false };
  await withBench(async (bench) => {
    const portPairs = freePorts(3), relayPorts = freePorts(3).map(([port]) => port);
    const urls = relayPorts.map((port) => `http://127.0.0.1:${port}`);
    const cluster = urls.map((url, at) => `m${at}=${url}`).join();
    const start = (at: number) =>
      bench.member(baseMemberFlags(
        bench,
        `m${at}`,
        portPairs[at]!,
        ...["--initial-cluster", cluster, "--initial-advertise-peer-urls", urls[at]!, ...plan.flags],
      ));
    const line = { receiverPort: relayPorts[2]!, bytesPerSecond: plan.bytesPerSecond, busyUntilMs: 0 };
    for (const [at, port] of relayPorts.entries()) {
      bench.keep({ kill: await startThrottlingProxy(port, portPairs[at]![1], line) });
    }
    const members = await Promise.all([0, 1, 2].map((at) => start(at).ready()));
    await members[2]!.kill("SIGTERM");

    const client = new GrpcClient(`127.0.0.1:${portPairs[0]![0]}`);
    try {
      const put = (key: string, bytes: number) =>
        eventually(
          "a put",
          () => client.call(KV.method.put, { key: utf8(key), value: new Uint8Array(bytes) }),
        );
      // Once this is committed, one of the other two leads.
      await put("small", 8);
      const early = plan.returnsEarly ? await start(2).ready() : null;
      let next = 0;
      await Promise.all(Array.from({ length: 32 }, async () => {
        while (next < plan.valueCount) await put(`large/${next++}`, plan.valueBytes);
      }));

      const follower = early ?? start(2);
      const revisions: bigint[] = [];
      for (const endMs = performance.now() + plan.limitMs; performance.now() < endMs && !result.caughtUp;) {
        const round = new Promise((resolve) => setTimeout(resolve, ROUND_MS));
        const answers = await Promise.all(Array.from({ length: plan.putsPerRound }, () => put("small", 8)));
        revisions.push(answers[0]!.header!.revision);
        const status = await withClient(
          `127.0.0.1:${portPairs[2]![0]}`,
          (slow) => slow.call(Maintenance.method.status, {}, ROUND_MS),
        )
          .catch(() => null);
        result.caughtUp = status !== null &&
          status.header!.revision >= (revisions.at(-LAG_ROUNDS) ?? Infinity);
        await round;
      }
      result.snapshotCount = follower.output.match(/applied snapshot/g)?.length ?? 0;
    } finally {
      client.close();
    }
  });
  return result;
}
