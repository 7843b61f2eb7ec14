// The values that are written before the operator of a real drill begins.

import { utf8 } from "#core/base/bytes.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { fillingKey, fillingValue } from "../core/filling.ts";
import type { RealMachine } from "./real_machine.ts";
import { pause } from "./real_time.ts";

const WRITES_AT_ONCE = 100;
const PAGE_KEYS = 500;
const BALLAST_SCALE = 30;
const BALLAST_VALUE_BYTES = 500_000;
/** etcd writes its file, and knows its size, ten times a second. */
const SIZE_KNOWN_MS = 150;
/** A request for the status waits for about a second. */
const UNANSWERED_COUNT_MAX = 30;

/**
 * Writes large values until the database has nearly this share of its quota: the clients' next writes fill
 * it.
 */
export async function fill({ name, service, link }: RealMachine, share: number): Promise<Refusal | void> {
  const command = service.unit.command();
  const config = parseCommandLine(command.kind === "command" ? command.argv : [], new Map());
  if (config.kind !== "config") return;
  for (let written = 0, unanswered = 0; service.pid !== null && !link.hasEnded;) {
    await pause(SIZE_KNOWN_MS);
    // On a busy machine, a member that is still writing the last values can answer too late.
    const status = await link.status().catch(() => null);
    unanswered = status === null ? unanswered + 1 : 0;
    if (unanswered === UNANSWERED_COUNT_MAX) return refusal(`etcd on ${name} has stopped answering`, "");
    if (status === null) continue;
    const freeBytes = share * config.quotaBackendBytes - Number(status.dbSize);
    const value = fillingValue(freeBytes);
    if (value === null) return;
    for (let count = Math.floor(freeBytes / (2 * value.length)); count > 0; count--) {
      if (!await link.put(fillingKey(written++), value)) return;
    }
  }
}

/**
 * Writes a thirtieth of `bytes` as large values. 500 small keys sort first, so the first page of a range
 * stays small.
 */
export async function addBallast({ link }: RealMachine, bytes: number): Promise<void> {
  const small = Array.from({ length: PAGE_KEYS }, (_, at) => link.put(utf8(`accounts/${at}`), utf8("open")));
  await Promise.all(small);
  const value = new Uint8Array(BALLAST_VALUE_BYTES).fill(0x78);
  for (let at = 0; at < bytes / BALLAST_SCALE / value.length; at++) {
    await link.put(utf8(`reports/${at}`), value);
  }
}

export async function write({ link }: RealMachine, count: number): Promise<void> {
  for (let written = 0; written < count; written += WRITES_AT_ONCE) {
    const places = Array.from({ length: Math.min(WRITES_AT_ONCE, count - written) }, (_, at) => written + at);
    await Promise.all(places.map((place) => link.put(fillingKey(place), utf8("x"))));
  }
}
