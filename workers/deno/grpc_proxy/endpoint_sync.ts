// Keeps the proxy's endpoints equal to the client URLs of the cluster's members. (clientv3: Client.Sync)

import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { Cluster, MemberListRequestSchema, MemberListResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import type { GrpcChannel } from "../client/grpc_channel.ts";
import type { EndpointPool } from "../client/endpoint_pool.ts";

const RESPONSE_MS_MAX = 5_000;

/**
 * @param onChange receives the new endpoints.
 * @returns a function that stops the syncing.
 */
export function syncEndpoints(
  { channel, pool, intervalMs }: {
    readonly channel: Pick<GrpcChannel, "unary">;
    readonly pool: EndpointPool;
    readonly intervalMs: number;
  },
  onChange: (urls: readonly string[]) => void,
): () => void {
  const timer = setInterval(async () => {
    const urls = await clientUrlsOf(channel);
    const known = pool.all;
    if (urls.length === 0 || (urls.length === known.length && urls.every((url) => known.includes(url)))) {
      return;
    }
    pool.setUrls(urls);
    onChange(urls);
  }, intervalMs);
  return () => clearInterval(timer);
}

/** Empty when no member answers, or while none has published its URLs. */
async function clientUrlsOf(channel: Pick<GrpcChannel, "unary">): Promise<readonly string[]> {
  const request = toBinary(MemberListRequestSchema, create(MemberListRequestSchema));
  const answer = await channel.unary(pathOf(Cluster.method.memberList), request, {
    canRepeat: true,
    timeoutMs: RESPONSE_MS_MAX,
  });
  if (answer.kind !== "message") return [];
  const { members } = fromBinary(MemberListResponseSchema, answer.bytes);
  return members.filter(({ isLearner }) => !isLearner).flatMap(({ clientURLs }) => clientURLs);
}
