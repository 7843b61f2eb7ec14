// Which keys and values the trace shows around compactions. The oracle is what a client can still read.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import {
  deleteRangeRequest,
  FROM_KEY_END,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/requests.ts";
import { shownCells } from "#workers/deno/api/trace_cells.ts";

const KEYS = ["key-a.", "key-b.", "key-c=名字.", `key-d.${"long".repeat(40)}`];
/** For example: key-a. or value-17. */
const WORD = /key-\w|value-\d+\./g;

function started(seed: number) {
  const cluster = new Experiment({ size: 1, seed }), [id] = cluster.ids;
  cluster.runFor(3_000);
  const member = () => cluster.member(id).member!;
  const shown = (shownIndex = Infinity) =>
    JSON.stringify(shownCells(member().view().log, shownIndex, member()));
  const compact = (revision: number) => cluster.call(id, { kind: "compact", revision, physical: false });
  return { cluster, id, member, shown, compact };
}

function walk(seed: number): void {
  const prng = new Prng(seed), { cluster, id, member, shown, compact } = started(seed);
  const key = () => utf8(prng.pick(KEYS)), puts: string[] = [];
  const put = () =>
    putRequest({ key: key(), value: utf8(`value-${puts.push("")}.${"v".repeat(prng.below(2) * 200)}`) });
  const plainValues = new Set<string>();
  const moves = [
    () => {
      const request = put();
      plainValues.add(fromUtf8(request.value).match(WORD)![0]);
      cluster.call(id, request);
    },
    () => cluster.call(id, txnRequest({ success: [put()] })),
    () => cluster.call(id, deleteRangeRequest({ key: key() })),
    () => cluster.call(id, deleteRangeRequest({ key: key(), rangeEnd: FROM_KEY_END })),
    () => {
      cluster.act({ kind: "crash", member: id });
      cluster.act({ kind: "restart", member: id });
      cluster.runFor(3_000);
    },
  ];
  for (let round = 0; round < 4; round++) {
    for (let count = 0; count < 6; count++) prng.pick([moves[0]!, ...moves])();
    compact(member().view().revision - prng.below(3));

    const { revision, compactRevision } = member().view(), readable = new Set<string>();
    for (let at = Math.max(1, compactRevision); at <= revision; at++) {
      const { kvs } = member().read(
        rangeRequest({ key: FROM_KEY_END, rangeEnd: FROM_KEY_END, revision: at }),
      );
      for (const kv of kvs) {
        `${fromUtf8(kv.key)} ${fromUtf8(kv.value)}`.match(WORD)!.forEach((one) => readable.add(one));
      }
    }
    const words = new Set(shown().match(WORD));
    assert.deepEqual(words.difference(readable), new Set(), `seed ${seed}: served after a compaction`);
    assert.deepEqual(readable.intersection(plainValues).difference(words), new Set(), `seed ${seed}: hidden`);
  }
}

Deno.test("after a compaction, the trace shows the keys and values that a client can still read, and no others", () => {
  for (let seed = 1; seed <= 25; seed++) walk(seed);
});

Deno.test("a deleted value stays in the trace until a compaction removes it", () => {
  const { cluster, id, shown, compact } = started(1);
  cluster.put(id, "token", "sesame");
  cluster.call(id, deleteRangeRequest({ key: utf8("token") }));

  compact(2);
  assert.match(shown(), /token=sesame.*del token/);
  compact(3);
  assert.doesNotMatch(shown(), /token|sesame/);
});

Deno.test("an entry that is not applied is shown after a compaction, unless the reader gets only applied ones", () => {
  const { cluster, id, member, shown, compact } = started(1);
  cluster.put(id, "a", "1");
  compact(2);
  cluster.act({ kind: "slowDisk", member: id, delayMs: 500 });
  cluster.request(id, putRequest({ key: utf8("next"), value: utf8("soon") }));
  cluster.runFor(100);

  assert.match(shown(), /next=soon/);
  assert.doesNotMatch(shown(member().view().applied), /next|soon/);
});
