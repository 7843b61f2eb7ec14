// Small changes to the record of a sound storm. Each is what a faulty server would have answered, and the checks
// must notice it, for the stated reason.

import type { Violation } from "./check.ts";
import {
  ALL_KEYS,
  type Answered,
  isAnswered,
  isLinearizable,
  type StormRecord,
  type Watch,
  WATCHED,
} from "./record.ts";
import { WatchedHistory } from "./watched_history.ts";

type Lie = readonly [Violation["kind"], (record: StormRecord) => unknown];

export const LIES: Readonly<Record<string, Lie>> = {
  "a read from the past": ["staleAnswer", (record) => {
    const reads = answered(record, (one) => isLinearizable(one) && isFullRead(one));
    Object.assign(reads.at(-1)!, { answer: reads[0]!.answer });
  }],
  "a read that lacks a key": ["wrongRead", (record) => {
    const read = answered(record, (one) => isFullRead(one) && `${one.answer.results}` !== "").at(-1)!;
    (read.answer.results[0] as unknown[]).pop();
  }],
  "a lost write": ["wrongWrite", (record) => {
    const put = answered(record, ({ request }) => request.kind === "put").at(-1)!;
    record.operations.push({ ...put, request: { kind: "put", key: "k0", value: "lost" } });
  }],
  "a write that no client sent": ["wrongWrite", (record) => {
    const put = answered(record, ({ request }) => request.kind === "put").at(-1)!;
    record.operations.splice(record.operations.indexOf(put), 1);
  }],
  "a transaction in the wrong branch": ["wrongWrite", (record) => {
    const { request } = answered(
      record,
      ({ request, answer }) => "compare" in request && answer.succeeded,
    )[0]!;
    Object.assign(request, { compare: { key: "k0", mod: -1 } });
  }],
  "a read of a compacted revision": ["wrongError", (record) => {
    const request = { kind: "range", span: ALL_KEYS, revision: 1 } as const;
    record.operations.push({ ...answered(record, isFullRead).at(-1)!, request });
  }],
  "a refusal of a revision that is not compacted": ["wrongError", (record) => {
    const read = answered(record, isFullRead).at(-1)!, answer = "required revision has been compacted";
    const request = { kind: "range", span: ALL_KEYS, revision: read.answer.revision } as const;
    record.operations.push({ ...read, request, answer });
  }],
  "a skipped event": ["wrongEvents", (record) => secondWatch(record).replies.splice(1, 1)],
  "a repeated event": ["wrongEvents", (record) => {
    const { replies } = secondWatch(record);
    replies.splice(1, 0, replies[0]!);
  }],
  "a revision in two parts": ["wrongEvents", (record) => {
    const { replies } = secondWatch(record);
    const at = replies.findIndex(({ events }) => events.length > 1), whole = replies[at]!;
    replies.splice(at, 1, ...whole.events.map((event) => ({ ...whole, events: [event] })));
  }],
  "a wrong previous value": ["wrongEvents", (record) => {
    const [event] = secondWatch(record).replies[0]!.events;
    Object.assign(event!, { previous: event!.kv });
  }],
  "a progress report ahead of the events": ["wrongEvents", (record) => {
    const { replies } = secondWatch(record);
    replies.splice(0, Infinity, { ...replies.at(-1)!, events: [] });
  }],
  "a header ahead of its events": ["wrongEvents", (record) => {
    const { replies } = secondWatch(record);
    replies.splice(0, Infinity, { ...replies[0]!, revision: replies.at(-1)!.revision });
  }],
  "a progress report that goes back": ["progressBack", (record) => {
    const { replies } = secondWatch(record);
    replies.push({ ...replies.at(-2)!, events: [] });
  }],
  "a progress report from before the watch's start": ["progressBack", (record) => {
    const { replies, start } = secondWatch(record);
    replies.unshift({ ...replies[0]!, revision: start - 2, events: [] });
  }],
  "a watch cancelled without a compaction": ["wrongError", (record) => {
    const { replies } = secondWatch(record), last = replies.at(-1)!;
    replies.push({ ...last, events: [], compacted: last.revision + 2 });
  }],
  "a lease that expires early": ["earlyExpiry", ({ leases }) => {
    for (const lease of leases) Object.assign(lease, { ttlMs: lease.ttlMs + 3_600_000 });
  }],
  "a lease whose key outlives it": ["wrongLease", ({ watches }) => {
    for (const reply of watches.flatMap(({ replies }) => replies)) {
      Object.assign(reply, {
        events: reply.events.filter(({ isDelete, kv }) => !isDelete || !/^l.*b$/.test(kv.key)),
      });
    }
  }],
  "another size at the same entry": [
    "size",
    ({ sizes }) => sizes.push({ ...sizes[0]!, value: sizes[0]!.value + 1 }),
  ],
  "another hash": ["hash", ({ hashes }) => hashes.push({ ...hashes[0]!, value: hashes[0]!.value + 1 })],
};

function answered({ operations }: StormRecord, test: (operation: Answered) => boolean): Answered[] {
  return operations.filter(isAnswered).filter(test);
}

function isFullRead({ request }: Answered): boolean {
  return request.kind === "range" && request.span.end !== "" && request.revision === undefined;
}

/** Adds a true watch of the whole history, one revision in each reply. It comes too late to change that history. */
export function secondWatch(record: StormRecord): Watch {
  const replies = new WatchedHistory(record).revisions
    .map(({ number, events }) => ({
      atMs: Number.MAX_VALUE,
      revision: number,
      events: structuredClone(events),
    }));
  const watch: Watch = { member: 0, span: WATCHED, start: record.base + 1, replies };
  record.watches.push(watch);
  return watch;
}
