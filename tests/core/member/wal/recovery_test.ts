// Recovery from damaged bytes. The property under test: after any damage, a member restarts with all its
// data, or with all but its last write, or it refuses to start.

import assert from "node:assert/strict";
import type { DiskImage } from "#core/base/disk.ts";
import { crc32c } from "#core/base/crc32c.ts";
import { clusterId, memberIdOf } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { listRecords } from "#core/member/wal/record.ts";
import { decodeSnapshot, encodeSnapshot } from "#core/member/wal/snapshot_file.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import type { RecoveryVerdict } from "#core/member/wal/wal_reader.ts";
import {
  applyOps,
  Disk,
  type DurableState,
  entriesOf,
  entry,
  hardState,
  IDENTITY,
  OPTIONS,
  recovered,
  recoveredState,
  segmentFiles,
  smallLog,
  snapshotAt,
} from "./wal_model.ts";

function withFile(image: DiskImage, file: string, bytes: Uint8Array): DiskImage {
  return new Map(image).set(file, bytes);
}

/** The index in `history` of the state that a verdict restores, or -1 for a refusal. Anything else fails. */
function restoredHistoryIndex(
  verdict: RecoveryVerdict,
  history: readonly DurableState[],
  what: string,
): number {
  if (verdict.kind === "damaged") return -1;
  assert.equal(verdict.kind, "recovered", what);
  if (verdict.kind !== "recovered") return -1;
  const text = JSON.stringify(recoveredState(verdict), bytesAsArrays);
  const historyIndex = history.findLastIndex((kept) => JSON.stringify(kept, bytesAsArrays) === text);
  assert.ok(historyIndex >= 0, `${what}: a state this member was never in`);
  return historyIndex;
}

function bytesAsArrays(_: string, value: unknown): unknown {
  return value instanceof Uint8Array ? [...value] : value;
}

Deno.test("every flipped bit of a log is refused, and the damaged part is reported", () => {
  assert.deepEqual(flipEveryBit(smallLog()), { cut: 0, refused: 11_904 });
});

Deno.test("damage in the last write counts as a torn write only if zeros follow, and loses only that write", () => {
  const disk = smallLog();
  disk.append({ hardState: hardState(4, 12, null) });

  const seen = flipEveryBit(disk);

  // All seven bytes of the empty vote that are followed by zeros only.
  assert.deepEqual(seen, { cut: 56, refused: 12_224 - 56 });
});

/** Flips each bit of the log's segments alone, checks each verdict, and counts them. */
function flipEveryBit(disk: Disk): { cut: number; refused: number } {
  const files = segmentFiles(disk.image);
  const last = disk.history.length - 1;
  const seen = { cut: 0, refused: 0 };
  for (const file of files) {
    const bytes = disk.image.get(file)!;
    const lastWriteStart = file === files.at(-1) ? startOfLastWrite(bytes) : Infinity;
    const records = listRecords(bytes);
    for (let bit = 0; bit < bytes.length * 8; bit++) {
      const at = bit >> 3;
      const flipped = bytes.slice();
      flipped[at]! ^= 1 << (bit & 7);

      const verdict = recover(withFile(disk.image, file, flipped), OPTIONS);

      const what = `bit ${bit} of ${file}`;
      const historyIndex = restoredHistoryIndex(verdict, disk.history, what);
      if (verdict.kind !== "damaged") {
        assert.ok(historyIndex === last - 1 && at >= lastWriteStart, what);
        seen.cut++;
        continue;
      }
      seen.refused++;
      const record = records.findLast(({ offsetBytes }) => offsetBytes <= at)!;
      const { index, term, kind } = record.header!;
      const inBody = at >= record.offsetBytes + 32;
      assert.deepEqual([verdict.file, verdict.offsetBytes], [file, record.offsetBytes], what);
      assert.deepEqual(verdict.lost, inBody ? { index, term } : null, what);
      if (!inBody || !kind.startsWith("entry")) continue;
      assert.match(verdict.why.text, new RegExp(`Entry ${index} of term ${term} is lost`));
    }
  }
  return seen;
}

Deno.test("every flipped bit of a snapshot file is detected, and an older snapshot or the log replaces the file", () => {
  const disk = smallLog();
  const file = [...disk.image.keys()].find((name) => name.startsWith("snap/"))!;
  const bytes = disk.image.get(file)!;

  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const flipped = bytes.slice();
    flipped[bit >> 3]! ^= 1 << (bit & 7);
    const verdict = recovered(withFile(disk.image, file, flipped));
    assert.deepEqual(
      [verdict.snapshot, verdict.damagedSnapshotFile, verdict.entries.length],
      [null, file, 16],
    );
  }
  for (let size = 0; size < bytes.length; size++) {
    assert.equal(recovered(withFile(disk.image, file, bytes.slice(0, size))).snapshot, null);
  }
  assert.equal(recovered(withFile(disk.image, file, new Uint8Array([...bytes, 0]))).snapshot, null);

  disk.append({ hardState: hardState(3, 16) });
  disk.saveSnapshot(snapshotAt(14, 3));
  const newest = [...disk.image.keys()].find((name) => name.startsWith("snap/") && name !== file)!;
  const without = new Map(disk.image);
  without.delete(newest);
  const older = recovered(without);
  assert.deepEqual([older.snapshot, older.damagedSnapshotFile], [snapshotAt(6, 2), newest]);
  assert.deepEqual(older.entries.map(({ index }) => index), [7, 8, 9, 10, 11, 12, 13, 14, 15, 16]);
  // The member continues from the older one. A new snapshot at the same index repairs the log.
  const healed = applyOps(without, older.writer.saveSnapshot(snapshotAt(14, 3)));
  assert.deepEqual(recoveredState(recovered(healed)), disk.kept);

  // An older snapshot is kept as long as its entries are kept.
  disk.release(6);
  assert.ok(disk.image.has(file));
  disk.release(14);
  assert.ok(!disk.image.has(file));
  const gone = new Map(disk.image);
  gone.delete(newest);
  const verdict = recover(gone, OPTIONS);
  assert.equal(verdict.kind, "damaged");
  assert.deepEqual(verdict.kind === "damaged" && [verdict.file, verdict.lost], [newest, {
    index: 14,
    term: 3,
  }]);
});

Deno.test("a log cut inside its last segment ends with the last whole write, and one cut elsewhere is refused", () => {
  const disk = smallLog();
  const files = segmentFiles(disk.image);
  for (const file of files) {
    const bytes = disk.image.get(file)!;
    const isLast = file === files.at(-1);
    const ends = [0, ...writeEnds(bytes)];
    const writesBefore = disk.history.length - 1 - (ends.length - 1);
    for (let size = 0; size < bytes.length; size++) {
      const verdict = recover(withFile(disk.image, file, bytes.slice(0, size)), OPTIONS);
      if (!isLast) {
        assert.equal(verdict.kind, "damaged", `${file} cut at ${size}`);
        continue;
      }
      const whole = ends.findLastIndex((end) => end <= size);
      assert.equal(restoredHistoryIndex(verdict, disk.history, `cut at ${size}`), writesBefore + whole);
      assert.equal(verdict.kind === "recovered" && verdict.tornBytes, size - ends[whole]!);

      // Zeros in place of the missing bytes are the same torn write.
      const filled = bytes.slice().fill(0, size);
      const second = recover(withFile(disk.image, file, filled), OPTIONS);
      const historyIndex = restoredHistoryIndex(second, disk.history, `zeros from ${size}`);
      // If the missing bytes were zeros anyway, nothing is missing, and the write is whole.
      assert.ok(
        historyIndex === writesBefore + whole || bytes.slice(size).every((byte) => byte === 0),
        `zeros from ${size}`,
      );
    }
  }
});

Deno.test("a range of changed bytes never loses more than the last write", () => {
  const disk = smallLog();
  const prng = new Prng(7);
  const last = disk.history.length - 1;
  for (let round = 0; round < 3000; round++) {
    const file = prng.pick(segmentFiles(disk.image));
    const bytes = disk.image.get(file)!.slice();
    const start = prng.below(bytes.length);
    const end = start + 1 + prng.below(bytes.length - start);
    for (let at = start; at < end; at++) bytes[at] = 1 + prng.below(255);

    const historyIndex = restoredHistoryIndex(
      recover(withFile(disk.image, file, bytes), OPTIONS),
      disk.history,
      `round ${round}`,
    );

    assert.ok(
      historyIndex === -1 || historyIndex >= last - 1,
      `round ${round}: ${file} ${start}..${end} cost ${last - historyIndex}`,
    );
  }
});

Deno.test("missing sectors in the last write are a torn write, at any place in it", () => {
  const disk = new Disk(1 << 20);
  disk.append({ hardState: hardState(1, 0), entries: entriesOf(1, 3, 1, 100) });
  disk.append({ entries: entriesOf(4, 30, 1, 150) });
  const file = segmentFiles(disk.image)[0]!;
  const bytes = disk.image.get(file)!;
  const start = startOfLastWrite(bytes);
  const sectors = Math.ceil(bytes.length / 512);
  const prng = new Prng(3);

  for (let round = 0; round < 500; round++) {
    const holed = bytes.slice();
    let holes = 0;
    for (let sector = Math.floor(start / 512); sector < sectors; sector++) {
      if (!prng.chance(300)) continue;
      holed.fill(0, Math.max(start, sector * 512), (sector + 1) * 512);
      holes++;
    }
    const verdict = recovered(withFile(disk.image, file, holed));
    assert.deepEqual(recoveredState(verdict), disk.history[holes === 0 ? 2 : 1], `round ${round}`);
    assert.deepEqual(verdict.repairs, holes === 0 ? [] : [{ kind: "truncate", file, sizeBytes: start }]);
  }

  // The same missing sectors count as damage once anything was written later, even if that write is itself
  // torn in its body.
  const later = disk.append({ entries: entriesOf(31, 31, 1) });
  const whole = disk.image.get(file)!;
  const added = later[0]!.kind === "append" ? later[0]!.bytes.length : 0;
  const holed = whole.slice(0, whole.length - added + 33).fill(0, 1024, 1536);
  assert.equal(recover(withFile(disk.image, file, holed), OPTIONS).kind, "damaged");
});

Deno.test("a record that is missing, duplicated or from another place breaks the chain", () => {
  const disk = smallLog();
  const file = segmentFiles(disk.image)[1]!;
  const bytes = disk.image.get(file)!;
  const records = listRecords(bytes);
  const part = (i: number) =>
    bytes.slice(records[i]!.offsetBytes, records[i]!.offsetBytes + records[i]!.sizeBytes);
  const all = records.map((_, i) => part(i));

  for (let i = 0; i < all.length; i++) {
    const missing = all.filter((_, k) => k !== i);
    const doubled = [...all.slice(0, i), all[i]!, ...all.slice(i)];
    for (const parts of [missing, doubled]) {
      const joined = new Uint8Array(parts.flatMap((bytes) => [...bytes]));
      assert.equal(recover(withFile(disk.image, file, joined), OPTIONS).kind, "damaged", `record ${i}`);
    }
  }
  for (const gone of segmentFiles(disk.image).slice(0, -1)) {
    const without = new Map(disk.image);
    without.delete(gone);
    // Without its first segment, the log continues from its snapshot only if the snapshot lies behind the
    // gap.
    const verdict = recover(without, OPTIONS);
    assert.ok(restoredHistoryIndex(verdict, disk.history.slice(-1), `without ${gone}`) <= 0);
  }
  const other = new Disk();
  other.append({ hardState: hardState(1, 0), entries: entriesOf(1, 4, 1, 6) });
  const first = segmentFiles(disk.image)[0]!;
  assert.equal(recover(withFile(disk.image, first, other.image.get(first)!), OPTIONS).kind, "damaged");
});

Deno.test("a segment with another name, number or write number is refused", () => {
  const disk = smallLog();
  const files = segmentFiles(disk.image);
  const refusal = (image: DiskImage): string => {
    const verdict = recover(image, OPTIONS);
    return verdict.kind === "damaged" ? verdict.why.text : verdict.kind;
  };

  const only = new Disk();
  const [, bytes] = [...only.image][0]!;
  assert.match(
    refusal(new Map([["wal/0000000000000005-0000000000000001.wal", bytes]])),
    /does not match its file name/,
  );
  assert.match(
    refusal(new Map([["wal/0000000000000000-0000000000000002.wal", bytes]])),
    /does not match its file name/,
  );
  const twin = files[1]!.replace(/.\.wal$/, "f.wal");
  assert.match(refusal(withFile(disk.image, twin, disk.image.get(files[1]!)!)), /same number/);

  const tail = disk.image.get(files.at(-1)!)!.slice();
  const { offsetBytes } = listRecords(tail).at(-1)!;
  tail[offsetBytes + 23]! ^= 1;
  fixChecksums(tail, offsetBytes);
  assert.match(refusal(withFile(disk.image, files.at(-1)!, tail)), /does not continue/);
});

Deno.test("a snapshot file is only used if every byte matches the checksum in the log", () => {
  const disk = smallLog();
  const expected = { ...snapshotAt(6, 2).meta, identity: IDENTITY };
  const file = [...disk.image.keys()].find((name) => name.startsWith("snap/"))!;
  const other = encodeSnapshot(IDENTITY, { ...snapshotAt(6, 2), data: Uint8Array.of(1) });

  assert.notEqual(decodeSnapshot(other.bytes, { ...expected, fileCheck: other.fileCheck }), null);
  assert.equal(recovered(withFile(disk.image, file, other.bytes)).damagedSnapshotFile, file);

  new DataView(other.bytes.buffer).setBigUint64(48, 2n, true);
  const fileCheck = crc32c(other.bytes.subarray(0, 60));
  new DataView(other.bytes.buffer).setUint32(60, fileCheck, true);
  assert.equal(decodeSnapshot(other.bytes, { ...expected, fileCheck }), null);
});

Deno.test("a disk without a log is empty, also after a crash in its first write, but a lost log is an error", () => {
  const disk = new Disk();
  const [file] = segmentFiles(disk.image);
  const bytes = disk.image.get(file!)!;

  assert.deepEqual(recover(new Map(), OPTIONS), { kind: "empty", tornBytes: 0, repairs: [] });
  for (let size = 0; size < bytes.length; size++) {
    for (const torn of [bytes.slice(0, size), bytes.slice().fill(0, size)]) {
      if (bytes.every((byte, at) => byte === torn[at])) continue;
      const verdict = recover(new Map([[file!, torn]]), OPTIONS);
      assert.equal(verdict.kind, "empty", `cut at ${size}`);
      assert.deepEqual(verdict.kind === "empty" && verdict.repairs, [{ kind: "remove", file }]);
    }
  }
  assert.deepEqual(recovered(disk.image).hardState, hardState(0, 0, null));

  const small = smallLog();
  const onlySnapshot = new Map([...small.image].filter(([name]) => name.startsWith("snap/")));
  assert.equal(recover(onlySnapshot, OPTIONS).kind, "damaged");
  const lastFile = segmentFiles(small.image).at(-1)!;
  assert.equal(recover(new Map([[lastFile, new Uint8Array(0)]]), OPTIONS).kind, "damaged");
});

Deno.test("another member's log and a later version's are distinguished from damage", () => {
  const disk = smallLog();
  const otherIdentity = { clusterId: clusterId("00000000000000aa"), memberId: memberIdOf(5) };

  const foreign = recover(disk.image, { ...OPTIONS, identity: otherIdentity });
  assert.deepEqual(foreign.kind === "foreign" && foreign.identity, IDENTITY);
  const anyIdentity = recover(disk.image, { ...OPTIONS, identity: null });
  assert.deepEqual(anyIdentity.kind === "recovered" && anyIdentity.identity, IDENTITY);

  const file = segmentFiles(disk.image)[0]!;
  const bytes = disk.image.get(file)!.slice();
  new DataView(bytes.buffer).setUint32(32 + 4, 2, true);
  fixChecksums(bytes, 0);
  const verdict = recover(withFile(disk.image, file, bytes), OPTIONS);
  assert.deepEqual(verdict.kind === "unknownVersion" && verdict.version, 2);
});

Deno.test("recovery returns a verdict for any random or forged bytes", () => {
  const prng = new Prng(11);
  const disk = smallLog();
  const kinds = new Set<string>();
  for (let round = 0; round < 4000; round++) {
    const file = prng.pick([...disk.image.keys()]);
    const bytes = disk.image.get(file)!.slice();
    if (prng.chance(100)) {
      for (let at = 0; at < bytes.length; at++) bytes[at] = prng.below(256);
    } else if (file.startsWith("wal/")) {
      // A change with correct checksums, and sometimes a correct chain: in the last record of the last
      // segment, or in any.
      const view = prng.chance(500) ? listRecords(bytes).at(-1)! : prng.pick(listRecords(bytes));
      for (let n = prng.between(1, 3); n > 0; n--) {
        bytes[view.offsetBytes + prng.below(view.sizeBytes)] = prng.pick([0, 1, 2, 3, 0x7f, 0x80, 0xff]);
      }
      fixChecksums(bytes, view.offsetBytes);
    }
    const image = new Map([...disk.image].filter(() => !prng.chance(50)));
    image.set(file, bytes);

    const verdict = recover(image, OPTIONS);

    kinds.add(verdict.kind);
    if (verdict.kind !== "recovered") continue;
    const { entries, snapshot, hardState } = verdict;
    const first = (snapshot?.meta.index ?? 0) + 1;
    entries.forEach((each, i) => assert.equal(each.index, first + i));
    assert.ok(hardState.commit <= first - 1 + entries.length, `round ${round}`);
    assert.ok((entries.at(-1)?.term ?? 0) <= hardState.term, `round ${round}`);
  }
  assert.ok(kinds.has("recovered") && kinds.has("damaged"));
});

Deno.test("a contradictory log with correct checksums is refused", () => {
  const cases: readonly (readonly [string, number, (view: DataView, at: number) => void, RegExp])[] = [
    ["an entry after a gap", -1, (view, at) => view.setUint32(at + 8, 40, true), /entry 40 follows entry 15/],
    ["an entry of a term not reached", -1, (view, at) => view.setUint32(at + 16, 9, true), /term 9/],
    ["an entry at index 0", -1, (view, at) => view.setUint32(at + 8, 0, true), /index 0/],
  ];
  for (const [what, place, change, message] of cases) {
    const disk = smallLog();
    const file = segmentFiles(disk.image).at(-1)!;
    const bytes = disk.image.get(file)!.slice();
    const { offsetBytes } = listRecords(bytes).at(place)!;
    change(new DataView(bytes.buffer), offsetBytes);
    fixChecksums(bytes, offsetBytes);
    const verdict = recover(withFile(disk.image, file, bytes), OPTIONS);
    assert.match(verdict.kind === "damaged" ? verdict.why.text : verdict.kind, message, what);
  }
  const disk = new Disk();
  disk.append({ hardState: hardState(1, 1), entries: [entry(1, 1)] });
  disk.append({ hardState: hardState(1, 1) });
  const file = segmentFiles(disk.image)[0]!;
  const bytes = disk.image.get(file)!.slice();
  const { offsetBytes } = listRecords(bytes).at(-1)!;
  new DataView(bytes.buffer).setUint32(offsetBytes + 8, 2, true);
  fixChecksums(bytes, offsetBytes);
  const verdict = recover(withFile(disk.image, file, bytes), OPTIONS);
  assert.match(verdict.kind === "damaged" ? verdict.why.text : verdict.kind, /commit 2 is beyond/);
});

/** Corrects both checksums of the record at `at`. */
function fixChecksums(bytes: Uint8Array, at: number): void {
  const view = new DataView(bytes.buffer);
  const bodyBytes = Math.min(view.getUint32(at, true), bytes.length - at - 32);
  view.setUint32(at + 24, crc32c(bytes.subarray(at + 32, at + 32 + bodyBytes)), true);
  view.setUint32(at + 28, crc32c(bytes.subarray(at, at + 28)), true);
}

function writeEnds(bytes: Uint8Array): number[] {
  return listRecords(bytes)
    .filter(({ header }) => header!.lastOfWrite)
    .map(({ offsetBytes, sizeBytes }) => offsetBytes + sizeBytes);
}

function startOfLastWrite(bytes: Uint8Array): number {
  return writeEnds(bytes).at(-2) ?? 0;
}

// Data directories of earlier releases have segments of up to eight times today's size.
Deno.test("a segment above the size limit is recovered whole, and the next write starts a new one", () => {
  const disk = new Disk(8 * OPTIONS.segmentBytesMax);
  disk.append({ hardState: hardState(1, 0), entries: entriesOf(1, 50, 1) });
  const [large] = segmentFiles(disk.image);
  assert.ok(disk.image.get(large!)!.length > 4 * OPTIONS.segmentBytesMax);

  const found = recovered(disk.image);
  assert.deepEqual(recoveredState(found), disk.kept);
  disk.writer = found.writer;
  disk.append({ entries: [entry(51, 1)] });

  assert.equal(segmentFiles(disk.image).length, 2);
  assert.deepEqual(recoveredState(recovered(disk.image)), disk.kept);
});
