// KV.RangeStream: streams a range response in chunks that together equal KV.Range's. All chunks read the
// store as of the request, so, unlike in etcd, a concurrent compaction does not end the stream.

import { toBinary } from "@bufbuild/protobuf";
import { type EtcdError, isEtcdError, otherError } from "../../base/etcd_error.ts";
import { hasBounds } from "../../member/kv/range_reader.ts";
import type { RangeRequest } from "../../member/kv/requests.ts";
import { pairSize, type StoredPairs, storedPairsOf } from "../../member/kv/stored_pairs.ts";
import { KV, RangeRequestSchema } from "../../member/wire/gen/rpc_pb.ts";
import { rangeResponseToWire } from "../../member/wire/kv_messages.ts";
import { largeRangeChunk } from "../../member/wire/large_answers.ts";
import { readRange } from "../../member/wire/op_codec.ts";
import { ProtoReader } from "../../member/wire/proto_cursor.ts";
import { call, type CallMethod } from "../../member/wire/rpc.ts";
import { headerOf, type MemberAnswer, resultOf } from "./answers.ts";
import type { MemberCall } from "./member_port.ts";

/** A chunk exceeds this only if a single pair does. gRPC clients accept 4 MiB by default. */
const CHUNK_BYTES_MAX = 1024 * 1024;
/** Measuring this many pairs takes a few milliseconds. */
const CHUNK_PAIRS_MAX = 8_192;

export const RANGE_STREAM: CallMethod<MemberCall> = call(
  KV.method.rangeStream,
  ({ member }: MemberCall, reply) => {
    let requestId: number | null = null;
    /** Sends the next chunk. One is under way at a time, so a slow client costs no memory. */
    let sendNext = () => {};

    const onAnswer = (answer: MemberAnswer) => {
      const range = resultOf(answer, "range"), header = headerOf(answer), pairs = storedPairsOf(range);
      if (pairs === null) {
        reply.send({ rangeResponse: rangeResponseToWire(range, header) });
        return reply.end(null);
      }
      let from = 0;
      sendNext = () => {
        const chunk = chunkFrom(pairs, from), isLast = chunk.to === pairs.count;
        from = chunk.to;
        if (isLast) sendNext = () => {};
        const fields = isLast ? { header, more: range.more, count: BigInt(range.count) } : {};
        reply.send({}, largeRangeChunk(pairs, chunk, fields));
        if (isLast) reply.end(null);
      };
      sendNext();
    };
    return {
      take: (message) => {
        const request = readRange(new ProtoReader(toBinary(RangeRequestSchema, message)));
        const refusal = refusalOf(request);
        if (refusal !== null) return reply.end(refusal);
        requestId = member.request(
          request,
          (response) => isEtcdError(response) ? reply.end(response) : onAnswer(response),
        );
      },
      halfClose: () => {},
      cancel: () => {
        sendNext = () => {};
        if (requestId !== null) {
          member.cancel(requestId);
        }
      },
      ackResponses: () => sendNext(),
    };
  },
);

function refusalOf(request: RangeRequest): EtcdError | null {
  const { sortOrder, sortTarget } = request;
  if (sortOrder === "descend" || (sortOrder === "ascend" && sortTarget !== "key")) {
    return otherError("RangeStream does not support custom sort orders", "unimplemented");
  }
  return hasBounds(request)
    ? otherError("RangeStream does not support revision filters", "unimplemented")
    : null;
}

function chunkFrom(pairs: StoredPairs, from: number) {
  let to = from, sizeBytes = 0;
  for (; to < pairs.count && to - from < CHUNK_PAIRS_MAX; to++) {
    const pairBytes = pairSize(pairs.at(to).sizeBytes(pairs.keysOnly));
    if (to > from && sizeBytes + pairBytes > CHUNK_BYTES_MAX) break;
    sizeBytes += pairBytes;
  }
  return { from, to, sizeBytes };
}
