// The files of `snapshot save` and `snapshot status`.

import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { errorText } from "#core/base/refusal.ts";
import { snapshotCall } from "#core/etcd/ctl/grpc_calls.ts";
import { CtlFailure, DEADLINE, EXIT, type KeptSnapshot, type SnapshotFigures } from "#core/etcd/ctl/step.ts";
import { startsLikeDatabase } from "#core/etcd/snapshot/bbolt_reader.ts";
import { isInvalidFile } from "#core/etcd/snapshot/invalid_file.ts";
import { snapshotStatus } from "#core/etcd/snapshot/snapshot_status.ts";
import { MIB, readLimited } from "../../deno/process/read_limited.ts";
import { asClientError, type CtlClient } from "./client.ts";
import { EarlySyncs } from "./early_syncs.ts";
import type { Responses } from "../../deno/client/responses.ts";

/** An earlier file of that name is replaced only by a whole snapshot. (clientv3/snapshot: Save) */
export async function saveSnapshot(
  client: CtlClient,
  { endpoint, file }: { readonly endpoint: string; readonly file: string },
): Promise<KeptSnapshot> {
  const connection = await client.connect([endpoint], performance.now() + client.settings.timeoutMs);
  if (connection === null) return { kind: "notKept", why: DEADLINE };
  const part = `${file}.part`;
  let descriptor: number;
  try {
    descriptor = openSync(part, "w", 0o600);
  } catch (error) {
    return { kind: "notKept", why: `could not open ${part} (${errorText(error)})` };
  }
  try {
    await download(connection.open(snapshotCall()), descriptor).finally(() => closeSync(descriptor));
    renameSync(part, file);
    return { kind: "kept" };
  } catch (error) {
    rmSync(part, { force: true });
    return { kind: "notKept", why: errorText(error) };
  }
}

async function download(parts: Responses<Uint8Array>, descriptor: number): Promise<void> {
  const early = new EarlySyncs(descriptor);
  let received = await parts.next(Infinity);
  try {
    for (; received.kind === "answer"; received = await parts.next(Infinity)) {
      writeFileSync(descriptor, received.answer);
      early.onWritten(received.answer.length);
    }
  } finally {
    await early.finish();
  }
  if (received.code !== "ok") throw new Error(asClientError(received).message);
  fsyncSync(descriptor);
}

/** Null if there is no such file. */
export function readSnapshotFigures(file: string): SnapshotFigures | null {
  let bytes: Uint8Array;
  try {
    bytes = readLimited(file, {
      what: "a snapshot",
      bytesMax: 16_384 * MIB,
      mayStartWith: startsLikeDatabase,
    });
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return null;
    throw new CtlFailure(`cannot read ${file}: ${errorText(error)}`, EXIT.error);
  }
  const status = snapshotStatus(bytes);
  if (isInvalidFile(status)) throw new CtlFailure(`${file} is not a snapshot: ${status.reason}`, EXIT.error);
  return status;
}
