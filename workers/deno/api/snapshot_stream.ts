// Maintenance.Snapshot: sends the member's state as an etcd database file, followed by its hash. Planning and
// reading the file are interleaved with the process's other work, so that a backup does not delay heartbeats.
// (v3rpc/maintenance.go)

import { planSnapshotFile } from "#core/etcd/snapshot/mod.ts";
import { isEtcdError, otherError } from "#core/base/etcd_error.ts";
import type { EtcdCall, MemberCall } from "#core/etcd/api/stream_services.ts";
import type { StateMachine } from "#core/member/replication/state_machine.ts";
import { afterIo } from "../turns.ts";
import { nativeSha256 } from "../process/sha256.ts";
import { storedHash } from "../credentials/stored_password.ts";
import { hasV2Authentication, V2_PREFIX } from "../v3_view/v2_layout.ts";
import { Maintenance, type SnapshotResponse, SnapshotResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { call, type CallReply, jsonOf, type WireResponse } from "#core/member/wire/rpc.ts";
import { writeBytes, writeNumber } from "#core/member/wire/op_codec.ts";
import { ProtoWriter } from "#core/member/wire/proto_cursor.ts";

/** Sending pauses at this many unacknowledged messages (512 KiB). */
const UNACKED_COUNT_MAX = 16;
/** Messages that share a write to the socket, and take about a millisecond. */
const TURN_COUNT = 8;

type Piece = Pick<SnapshotResponse, "blob" | "remainingBytes">;

const writer = new ProtoWriter();

/** The protobuf library would copy each piece three times. */
function responseOf(blob: Uint8Array, remainingBytes: number): WireResponse {
  return {
    toBytes: () => {
      writeNumber(writer.begin(), 2, remainingBytes);
      writeBytes(writer, 3, blob);
      return writer.finish();
    },
    toJson: () => jsonOf(SnapshotResponseSchema, { blob, remainingBytes: BigInt(remainingBytes) }),
    large: null,
  };
}

/** @param machine returns the present state machine, because a snapshot from the leader replaces it. */
export function snapshotCall(machine: () => StateMachine): EtcdCall {
  return call(Maintenance.method.snapshot, ({ member }: MemberCall, reply: CallReply<Piece>) => {
    let asked: number | null = null, isOver = false;
    let unackedCount = 0, onAck = () => {};

    async function send(): Promise<void> {
      // No v3 login proves a right to the v2 store, which etcd's backups never hold.
      const omittedPrefix = hasV2Authentication(machine().kv) ? V2_PREFIX : undefined;
      const plan = planSnapshotFile(machine(), {
        hashOf: storedHash,
        omittedPrefix,
        newSha256: nativeSha256,
      });
      let planned = plan.next();
      for (; !planned.done; planned = plan.next()) {
        await new Promise<void>(afterIo);
        if (isOver) return;
      }
      let remainingBytes = planned.value.sizeBytes, sentCount = 0;
      for (const blob of planned.value.chunks()) {
        if (sentCount++ % TURN_COUNT === 0) await new Promise<void>(afterIo);
        if (unackedCount >= UNACKED_COUNT_MAX) await new Promise<void>((resolve) => onAck = resolve);
        if (isOver) return;
        remainingBytes -= blob.length;
        unackedCount += 1;
        reply.sendEncoded(responseOf(blob, remainingBytes));
      }
      reply.end(null);
    }

    return {
      take: () => {
        // A snapshot contains all keys, so it needs root's permissions.
        asked ??= member.request({ kind: "mayAdminister" }, (answer) => {
          if (isEtcdError(answer)) return reply.end(answer);
          // An error of ours while writing a backup ends the backup, not the member.
          send().catch((error) =>
            reply.end(otherError(`etcdserver: snapshot failed: ${(error as Error).message}`, "internal"))
          );
        });
      },
      halfClose: () => {},
      cancel: () => {
        isOver = true;
        onAck();
        if (asked !== null) member.cancel(asked);
      },
      ackResponses: (count) => {
        unackedCount -= count;
        onAck();
      },
    };
  });
}
