// The log in memory against a simple reference, under all operations: the specification's own log, which has
// one list, one disk and one write, and identifies entries by identity
// (workers/tools/simulator/spec/spec_log.ts).

import assert from "node:assert/strict";
import { create, toBinary } from "@bufbuild/protobuf";
import { Prng } from "#core/base/prng.ts";
import { type SpecEntry as SpecEntry, SpecLog } from "#workers/tools/simulator/spec/spec_log.ts";
import { EMPTY_CONFIG, type Entry, entryBytes } from "#core/member/raft/mod.ts";
import { RaftLog } from "#core/member/raft/raft_log.ts";
import { entriesToAppend, prevLogMatches } from "#core/member/raft/rules.ts";
import { EntrySchema } from "#core/member/wire/gen/raft_pb.ts";
import { entryOf } from "./cluster.ts";

/** All entries that leaders have written so far, each with its counterpart in the reference. */
class EntryFactory {
  readonly #modelEntries = new Map<Entry, SpecEntry>();

  entry(index: number, term: number, bytes: number): Entry {
    const entry = entryOf(index, term, "x".repeat(bytes));
    this.#modelEntries.set(entry, { term, change: null });
    return entry;
  }

  twinOf = (entry: Entry): SpecEntry => this.#modelEntries.get(entry)!;
}

Deno.test("the log matches a simple model after any sequence of appends, truncations, writes and compactions", () => {
  for (let seed = 1; seed <= 6; seed++) playLog(new Prng(seed));
});

function playLog(prng: Prng): void {
  const factory = new EntryFactory();
  const bytesMax = prng.pick([60, 200, Infinity]);
  let log = new RaftLog({ index: 0, term: 0 }, [], bytesMax);
  const model = new SpecLog([]);
  let term = 1, commit = 0, applied = 0, applying = 0, isWriting = false, isCut = false, snapshotIndex = 0;
  /** Entries that were handed over and are not completely applied yet. */
  let batches: { last: number; payloadBytes: number }[] = [];
  const releaseBatchesUpTo = (index: number) => {
    const done = batches.filter(({ last }) => last <= index);
    batches = batches.filter(({ last }) => last > index);
    return done.reduce((sum, { payloadBytes }) => sum + payloadBytes, 0);
  };

  for (let round = 0; round < 250; round++) {
    const operation = prng.pick([
      "append",
      "append",
      "term",
      "write",
      "write",
      "commit",
      "take",
      "apply",
      "more",
    ]);
    if (operation === "term") term += 1;
    if (operation === "append") {
      const at = prng.between(commit, log.lastIndex);
      const previous = { index: at, term: prng.chance(900) ? log.termAt(at)! : term + 1 };
      const kept = log.slice(at + 1, Math.min(log.lastIndex, at + prng.below(3)));
      const newEntries = Array.from(
        { length: prng.below(3) },
        (_, i) => factory.entry(at + kept.length + 1 + i, term, prng.below(40)),
      );
      const entries = [...kept, ...newEntries];
      const fits = log.termAt(at) === previous.term;
      const append = { prevLogIndex: at, prevLogTerm: previous.term, entries };
      assert.equal(prevLogMatches(log, append), fits);
      const missing = entriesToAppend(log, append);
      if (fits && missing.length > 0) log.truncateAndAppend(missing);
      if (fits) model.merge(at, entries.map(factory.twinOf));
    }
    if (operation === "write" && !isWriting && log.hasUnwritten()) {
      const { entries, snapshot } = log.takeUnwritten();
      snapshotIndex = snapshot?.meta.index ?? 0;
      assert.equal(entries.at(-1)?.index ?? snapshotIndex, log.lastIndex);
      model.handOver();
      isWriting = true;
    } else if (operation === "write" && isWriting) {
      log.written(snapshotIndex);
      model.written();
      isWriting = false;
      if (snapshotIndex > 0 && !log.hasPendingSnapshot()) {
        assert.equal(log.appliedTo(snapshotIndex), releaseBatchesUpTo(snapshotIndex));
        applied = applying = snapshotIndex;
        snapshotIndex = 0;
      }
    }
    if (operation === "commit") {
      const index = prng.between(0, log.lastIndex);
      assert.equal(log.commitTo(index), index > commit);
      commit = Math.max(commit, index);
    }
    if (operation === "take" && !log.hasPendingSnapshot()) {
      const withUnwritten = prng.chance(500);
      const has = log.hasCommitted(withUnwritten);
      const entries = log.takeCommitted(withUnwritten);
      assert.equal(entries.length > 0, has);
      assert(!has || !isCut, "a batch that was cut to fit waits until something is applied");
      assert(
        !has || withUnwritten || applying === applied,
        "durable entries do not overtake a batch that awaits its write",
      );
      assert.deepEqual(
        entries.map(({ index }) => index),
        entries.map((_, i) => applying + 1 + i),
        "in order, once",
      );
      applying += entries.length;
      const payloadBytes = entries.reduce((sum, { data }) => sum + data.length, 0);
      if (entries.length > 0) batches.push({ last: applying, payloadBytes });
      isCut ||= has && applying < (withUnwritten ? commit : Math.min(commit, model.safeIndex));
      const safeIndex = withUnwritten ? commit : Math.min(commit, model.safeIndex);
      assert(!has || applying <= safeIndex, "never ahead of what is safe");
      const unapplied = log.slice(applied + 1, applying);
      const unappliedBytes = unapplied.slice(0, -1).reduce((sum, entry) => sum + entryBytes(entry), 0);
      assert(unappliedBytes < bytesMax, `${unappliedBytes} bytes were already being applied`);
    }
    if (operation === "apply" && applying > applied) {
      applied = prng.between(applied + 1, applying);
      assert.equal(log.appliedTo(applied), releaseBatchesUpTo(applied));
      isCut = false;
      const isMore = applied < commit && !log.hasPendingSnapshot();
      if (applied === applying) {
        assert.equal(
          log.hasCommitted(true),
          isMore,
          "once all batches are applied, the remaining committed entries are available",
        );
      }
    }
    if (operation === "more") {
      if (prng.chance(500)) log.compact(prng.between(0, applied));
      else log = RaftLog.restore(log.capture(), bytesMax);
      if (prng.chance(150) && !log.hasPendingSnapshot() && !isWriting) {
        // A leader's snapshot replaces the whole log.
        const index = commit + prng.between(1, 5);
        log.restoreSnapshot({ meta: { index, term, confState: EMPTY_CONFIG }, data: new Uint8Array(0) });
        const beyond = Array.from({ length: index - commit }, (): SpecEntry => ({ term, change: null }));
        model.replace([...model.after(0, commit), ...beyond]);
        commit = index;
      }
    }
    compare(log, model, { commit, applied });
  }
}

function compare(log: RaftLog, model: SpecLog, marks: { commit: number; applied: number }): void {
  assert.deepEqual([log.commit, log.applied], [marks.commit, marks.applied]);
  assert.deepEqual(
    [log.lastIndex, log.last().index, log.last().term],
    [model.lastIndex, model.lastIndex, model.lastTerm],
  );
  assert.equal(log.durable, model.safeIndex);
  for (let index = log.firstIndex - 1; index <= log.lastIndex; index++) {
    assert.equal(log.termAt(index), model.termAt(index));
  }
  assert.deepEqual([log.termAt(log.firstIndex - 2), log.termAt(log.lastIndex + 1)], [null, null]);
}

Deno.test("after a rejection the search continues at the highest index whose term is not newer, as in a linear search", () => {
  const terms = [1, 1, 3, 3, 3, 5, 5];
  const log = new RaftLog(
    { index: 2, term: 1 },
    terms.slice(2).map((term, i) => entryOf(i + 3, term)),
    Infinity,
  );
  for (let index = 0; index <= 7; index++) {
    for (let term = 0; term <= 6; term++) {
      const at = terms.slice(0, index).findLastIndex((each, i) => i + 1 < 2 || each <= term) + 1;
      // The terms of compacted entries are unknown.
      const expected = { index: at, term: at >= 2 ? terms[at - 1] : 0 };

      assert.deepEqual(log.findConflictByTerm(index, term), expected, `${index} ${term}`);
    }
  }
});

Deno.test("an entry's size is its encoded size in a message", () => {
  const edges = [1, 127, 128, 16_383, 16_384, 2 ** 28, 2 ** 45];
  for (const term of edges) {
    for (const index of edges) {
      for (const length of [0, 1, 127, 128, 20_000]) {
        const entry = { term, index, kind: "normal" as const, data: new Uint8Array(length) };
        const { data } = entry;
        const wire = create(EntrySchema, {
          Type: 0,
          Term: BigInt(term),
          Index: BigInt(index),
          ...(length > 0 && { Data: data }),
        });

        assert.equal(entryBytes(entry), toBinary(EntrySchema, wire).length, `${term}/${index} ${length}`);
      }
    }
  }
});
