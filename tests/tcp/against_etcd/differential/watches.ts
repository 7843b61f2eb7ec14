// Watches of every kind over a known history: the expected events of each are computed from the events of one
// watch over all keys, and both servers must send exactly those. Flotilla must also pack them by its rules.

import assert from "node:assert/strict";
import { fromJson, type JsonObject, toBinary } from "@bufbuild/protobuf";
import type { Prng } from "#core/base/prng.ts";
import { RESPONSE_BYTES_MAX } from "#core/member/kv/watch_reading.ts";
import { WatchResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { chunksOf } from "#tests/support/http_chunks.ts";

interface KeyValue {
  readonly key: string;
  readonly mod_revision: string;
}

export interface WatchEvent {
  readonly type?: "DELETE";
  readonly kv: KeyValue;
  readonly prev_kv?: KeyValue;
}

/** One line from the gateway. */
interface WatchReport {
  readonly header: { readonly revision?: string };
  readonly fragment?: boolean;
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly compact_revision?: string;
  readonly cancel_reason?: string;
  readonly watch_id?: string;
  readonly events?: readonly WatchEvent[];
}

/** All events since the revision, which must not be compacted, until the last one has arrived. */
export async function historyOf(endpoint: string, from: number, to: number): Promise<readonly WatchEvent[]> {
  const request = { key: btoa("\0"), range_end: btoa("\0"), start_revision: from, prev_kv: true };
  const reported = await watch(
    endpoint,
    request,
    (events) => Number(events.at(-1)?.kv.mod_revision ?? 0) >= to,
  );
  return eventsOf(reported);
}

/** A watch with any of the options, from a past, future or compacted revision. */
export function randomWatch(
  prng: Prng,
  { from, to }: { readonly from: number; readonly to: number },
): JsonObject {
  const maybe = (part: number) => prng.below(10) < part;
  const keys = ["a", "b", "ab", "c", "e"];
  const [key, end] = [keys[prng.below(5)]!, keys[prng.below(5)]!];
  return {
    key: btoa(maybe(3) ? "\0" : key),
    ...(maybe(6) ? { range_end: maybe(5) ? btoa("\0") : btoa(end) } : {}),
    start_revision: Math.max(1, from - 3 + prng.below(to - from + 6)),
    ...(maybe(5) ? { prev_kv: true } : {}),
    ...(maybe(3) ? { filters: [["NOPUT"], ["NODELETE"], ["NOPUT", "NODELETE"]][prng.below(3)]! } : {}),
    ...(maybe(2) ? { fragment: true } : {}),
    ...(maybe(2) ? { progress_notify: true } : {}),
    ...(maybe(2) ? { watch_id: prng.below(9) } : {}),
  };
}

/**
 * Runs a watch on both servers. Their events must match the history, and their other responses must be equal.
 */
export async function compareWatch(
  [etcd, ours]: readonly [string, string],
  request: JsonObject,
  history: readonly WatchEvent[],
): Promise<void> {
  const expected = history.filter((event) => matchesWatch(request, event)).map((event) => {
    const { prev_kv: _previous, ...rest } = event;
    return request["prev_kv"] === true ? event : rest;
  });
  const isWhole = (events: readonly WatchEvent[]) => events.length >= expected.length;
  const [theirs, own] = await Promise.all([etcd, ours].map((endpoint) => watch(endpoint, request, isWhole)));
  const what = `the watch ${JSON.stringify(request)}`;
  const answers = (reported: readonly WatchReport[]) =>
    reported.filter(({ events }) => events === undefined)
      .map((report) => ({ ...report, header: report.header.revision }));
  assert.deepEqual(answers(own!), answers(theirs!), what);
  if (theirs!.some(({ canceled }) => canceled)) return;
  assert.deepEqual(eventsOf(theirs!), expected, `${what}, on etcd`);
  assert.deepEqual(eventsOf(own!), expected, what);
  checkPacking(own!, expected, what);
}

function matchesWatch(request: JsonObject, { type, kv }: WatchEvent): boolean {
  const key = atob(kv.key), from = atob(request["key"] as string);
  const end = request["range_end"] === undefined ? null : atob(request["range_end"] as string);
  const filters = (request["filters"] ?? []) as readonly string[];
  return Number(kv.mod_revision) >= (request["start_revision"] as number) &&
    (end === null ? key === from : key >= from && (end === "\0" || key < end)) &&
    !filters.includes(type === "DELETE" ? "NODELETE" : "NOPUT");
}

/**
 * The responses until the watch is cancelled, or until `isWhole` reports that they are complete. Each must be one
 * HTTP chunk.
 */
async function watch(
  endpoint: string,
  request: JsonObject,
  isWhole: (events: readonly WatchEvent[]) => boolean,
): Promise<readonly WatchReport[]> {
  const reported: WatchReport[] = [];
  for await (const chunk of chunksOf(endpoint, "/v3/watch", { create_request: request })) {
    // Older releases of etcd send the newline as a separate chunk.
    if (chunk === "\n") continue;
    const report: WatchReport = JSON.parse(chunk).result;
    reported.push(report);
    if (report.canceled || (!report.fragment && isWhole(eventsOf(reported)))) break;
  }
  return reported;
}

/** Flotilla's rules, which are stricter than etcd's. Fragments count as one response. */
function checkPacking(reported: readonly WatchReport[], expected: readonly WatchEvent[], what: string): void {
  let events: WatchEvent[] = [], deliveredCount = 0;
  for (const report of reported.filter(({ created }) => !created)) {
    events = events.concat(report.events ?? []);
    if (report.fragment) continue;
    deliveredCount += events.length;
    const covered = expected.filter(({ kv }) => Number(kv.mod_revision) <= Number(report.header.revision));
    assert.equal(
      covered.length,
      deliveredCount,
      `${what}: a header does not cover exactly the events so far`,
    );
    const { length } = toBinary(WatchResponseSchema, fromJson(WatchResponseSchema, { ...report, events }));
    const isOneRevision = events[0]?.kv.mod_revision === events.at(-1)?.kv.mod_revision;
    assert(length <= RESPONSE_BYTES_MAX || isOneRevision, `${what}: several revisions in ${length} bytes`);
    events = [];
  }
}

function eventsOf(reported: readonly WatchReport[]): readonly WatchEvent[] {
  return reported.flatMap(({ events }) => events ?? []);
}
