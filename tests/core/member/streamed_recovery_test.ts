// Streaming recovery reads files in chunks and applies entries as it goes. It must give the same result as
// recovery from memory.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { type DiskFiles, type DiskImage, filesOf } from "#core/base/disk.ts";
import { Prng } from "#core/base/prng.ts";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import { compare, deleteRangeRequest, putRequest, txnRequest } from "#core/member/kv/requests.ts";
import { UnsortedKeys } from "#core/member/kv/unsorted_keys.ts";
import { Member } from "#core/member/member.ts";
import { SEEN_COUNT_MAX } from "#core/member/replication/proposals.ts";
import { HEAD_RECORD_BYTES } from "#core/member/wal/segment.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import { A, B, C, ManualMember, memberOptions } from "./manual_member.ts";

/** Copies of small pieces, as from a real disk. `largest` has the longest read of a segment. */
function inPieces(image: DiskImage, pieceBytes: number): DiskFiles & { largest: number } {
  return {
    ...filesOf(image),
    pieceBytes,
    largest: 0,
    read(file, from, to) {
      if (file.startsWith("wal/")) this.largest = Math.max(this.largest, to - from);
      return image.get(file)!.slice(from, to);
    },
  };
}

Deno.test("streaming recovery gives the same verdict for intact, torn and damaged logs", () => {
  const source = ManualMember.alone({ segmentBytesMax: 8_192, snapshotCount: 30 }), prng = new Prng(1);
  for (let i = 0; i < 50; i++) {
    source.send(putRequest({ key: utf8("k"), value: new Uint8Array(prng.below(900)).fill(1) }));
  }
  const image = source.disk.image(),
    segments = [...image.keys()].filter((file) => file.startsWith("wal/")).sort();
  const verdictOf = (disk: DiskImage | DiskFiles) => {
    const verdict = recover(disk, { identity: null, segmentBytesMax: 8_192 });
    return verdict.kind === "recovered"
      ? { ...verdict, readEntries: null, writer: verdict.writer.capture() }
      : verdict;
  };
  const seen = new Set<string>();

  for (let round = 0; round < 300; round++) {
    const file = prng.chance(700) ? segments.at(-1)! : prng.pick(segments);
    const bytes = image.get(file)!.slice(), at = prng.below(bytes.length);
    if (round % 3 === 0) bytes[at]! ^= 1;
    if (round % 3 === 1) bytes.fill(0, at - at % 512, at - at % 512 + 512);
    const damaged = new Map(image).set(file, round % 3 === 2 ? bytes.subarray(0, at) : bytes);

    const whole = verdictOf(damaged);

    assert.deepEqual(verdictOf(inPieces(damaged, prng.pick([1, 600, 2_048]))), whole, `round ${round}`);
    seen.add(whole.kind);
  }
  assert(seen.has("recovered") && seen.has("damaged"));
});

Deno.test("a member applies a long log as it reads it, and keeps only the newest entries", () => {
  const source = ManualMember.alone({ catchUpEntries: 100 });
  const write = (count: number) =>
    source.sendTogether(
      Array.from({ length: count }, (_, i) => putRequest({ key: utf8(`k${i % 50}`), value: utf8(`${i}`) })),
    );
  write(500);
  source.ask({ kind: "memberAdd", peerUrls: ["http://l:2380"], isLearner: true, unixSeconds: 1 });
  source.ask({ kind: "compact", revision: 300, physical: true });
  for (let i = 0; i < 17; i++) write(1_000);
  write(1);
  const files = inPieces(source.disk.image(), 65_536);

  const streamed = Member.recover(source.options, files);

  const whole = Member.recover({ ...source.options, behaviour: 2 }, source.disk.image());
  assert(streamed.kind === "running" && whole.kind === "running");
  const stateOf = ({ applied, lastIndex, config, machine }: Member) => ({
    applied,
    lastIndex,
    config,
    bytes: machine.kv.encode(),
    members: machine.members.capture(),
  });
  assert.deepEqual(stateOf(streamed.member), stateOf(whole.member));
  assert.equal(streamed.member.config.learners.length, 1);
  assert(streamed.member.lastIndex - streamed.member.firstIndex <= SEEN_COUNT_MAX + 1);
  assert.equal(files.largest, 65_536);
});

Deno.test("a log of conditional writes, deletions and compactions is replayed before its keys are sorted", () => {
  const source = ManualMember.alone(), prng = new Prng(1);
  const compact = () =>
    source.ask({ kind: "compact", revision: source.instance.machine.kv.revision, physical: true });
  for (let i = 1; i <= 600; i++) {
    const key = utf8(`k${prng.below(200)}`);
    source.ask(txnRequest({
      compare: [compare({ key, result: "equal", target: { kind: "mod", value: 0 } })],
      success: [putRequest({ key, value: utf8(`${i}`) })],
      failure: [deleteRangeRequest({ key })],
    }));
    if (i % 100 === 0) compact();
  }
  // This write also saves the commit index.
  source.ask(deleteRangeRequest({ key: utf8("none") }));
  const { kv } = source.instance.machine, { order } = UnsortedKeys.prototype, sortedCounts: number[] = [];

  UnsortedKeys.prototype.order = function () {
    sortedCounts.push(this.size);
    return order.call(this);
  };
  try {
    const { member } = Member.recover(source.options, source.disk.image());

    assert.deepEqual(sortedCounts, [kv.keyCount]);
    assert.deepEqual([member.machine.kv.keyCount, member.machine.kv.encode()], [kv.keyCount, kv.encode()]);
  } finally {
    UnsortedKeys.prototype.order = order;
  }
});

Deno.test("a member of a new cluster knows the others after a crash at any byte of its first write", () => {
  const first = memberOptions(3), options = { ...first, bootstrap: { ...first.bootstrap, resumes: true } };
  const [[file, bytes]] = new ManualMember(first).disk.image();

  for (let size = 0; size <= bytes.length; size++) {
    const disk = new SimDisk();
    disk.begin({ writeId: 1, ops: [{ kind: "append", file, offsetBytes: 0, bytes: bytes.slice(0, size) }] });
    disk.complete(1);

    for (const start of ["second", "third"]) {
      const { voters } = new ManualMember(options, disk).instance.view({ hashed: false }).config;
      assert.deepEqual(voters, [A, B, C], `the ${start} start, after ${size} bytes`);
    }
  }
});

Deno.test("a simulated member does not resume its first write, as in the runs that earlier releases saved", () => {
  const [[file, bytes]] = new ManualMember(memberOptions(3)).disk.image();

  const recovery = Member.recover(memberOptions(3), new Map([[file, bytes.slice(0, HEAD_RECORD_BYTES)]]));

  assert.equal(recovery.member.lastIndex, 0);
});

Deno.test("the advice for a damaged log warns against emptying the last copy", () => {
  const source = ManualMember.alone();
  source.ask(putRequest({ key: utf8("k") }));
  const [[file, bytes]] = source.disk.image(), at = HEAD_RECORD_BYTES + 1;

  const { remedy } = Member.recover(source.options, new Map([[file, bytes.with(at, bytes[at] ^ 1)]]));

  assert.match(remedy, /If the cluster has a quorum without this member, remove.*last copy.*do not empty it/);
});
