// Recovery's messages for every record of a small log, damaged in each of a few ways:
// tests/core/member/wal/verdicts.txt. The file shows the messages that a member's operator gets.
//
//   deno run --allow-read --allow-write=tests tests/core/member/wal/verdicts.ts     writes the file again, to accept changes

import { concatBytes } from "#core/base/bytes.ts";
import { crc32c } from "#core/base/crc32c.ts";
import type { DiskImage } from "#core/base/disk.ts";
import { encodeWrite, listRecords, type RecordContent, type RecordView } from "#core/member/wal/record.ts";
import {
  entryRecord,
  hardStateRecord,
  headRecord,
  markRecord,
  segmentFile,
} from "#core/member/wal/segment.ts";
import { encodeSnapshot, snapshotFile } from "#core/member/wal/snapshot_file.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import {
  Disk,
  entriesOf,
  hardState,
  IDENTITY,
  OPTIONS,
  segmentFiles,
  smallLog,
  snapshotAt,
} from "./wal_model.ts";

const FILE = new URL("./verdicts.txt", import.meta.url);

type Damage = (bytes: Uint8Array, record: RecordView) => Uint8Array;

const DAMAGES: Readonly<Record<string, Damage>> = {
  "a changed byte in the header": (bytes, { offsetBytes }) => bytes.with(offsetBytes + 9, 0x55),
  "a changed byte in the body": (bytes, { offsetBytes, header }) =>
    header!.bodyBytes === 0 ? bytes : bytes.with(offsetBytes + 32, bytes[offsetBytes + 32]! ^ 0x55),
  "zeros from its body on": (bytes, { offsetBytes }) => bytes.slice().fill(0, offsetBytes + 32),
  "the file ends in its header": (bytes, { offsetBytes }) => bytes.slice(0, offsetBytes + 20),
  "the file ends before it": (bytes, { offsetBytes }) => bytes.slice(0, offsetBytes),
  "the record is gone": (bytes, { offsetBytes, sizeBytes }) =>
    Uint8Array.from([...bytes.subarray(0, offsetBytes), ...bytes.subarray(offsetBytes + sizeBytes)]),
};

export const readVerdicts = (): string => Deno.readTextFileSync(FILE);

export function renderVerdicts(): string {
  const disk = smallLog();
  disk.append({ hardState: hardState(4, 12) });
  const { image } = disk;
  const lines: string[] = [];
  for (const [what, damage] of Object.entries(DAMAGES)) {
    lines.push(`# ${what}`);
    // A segment that others follow, and the last one.
    for (const file of [segmentFiles(image)[1]!, segmentFiles(image).at(-1)!]) {
      const bytes = image.get(file)!;
      for (const record of listRecords(bytes)) {
        const { kind, index, term } = record.header!;
        lines.push(`${short(file)} ${record.offsetBytes} ${kind} ${term}/${index}`);
        lines.push(`  ${describeRecovery(new Map(image).set(file, damage(bytes, record)))}`);
      }
    }
    lines.push("");
  }
  lines.push("# a disk that was put together wrongly");
  for (const [what, disk] of Object.entries(wrongDisks(image))) {
    lines.push(what, `  ${describeRecovery(disk)}`);
  }
  lines.push("", "# a log that no member writes, its checks made to hold");
  for (const [what, disk] of Object.entries(impossibleLogs())) {
    lines.push(what, `  ${describeRecovery(disk)}`);
  }
  lines.push("", "# a record that is forged, its checks made to hold");
  for (const [what, change] of Object.entries(FORGERIES)) {
    lines.push(what, `  ${describeRecovery(forged(image, change))}`);
  }
  lines.push("", "# the newest snapshot forged, its check and its mark made to hold");
  for (const at of SNAPSHOT_FIELDS) lines.push(`byte ${at}`, `  ${describeRecovery(withForgedSnapshot(at))}`);
  lines.push("", "# a file is gone");
  for (const file of [...image.keys()].sort()) {
    const left = new Map(image);
    left.delete(file);
    lines.push(short(file), `  ${describeRecovery(left)}`);
  }
  return `${lines.join("\n")}\n`;
}

/** Without the leading zeros of its numbers. */
const short = (file: string): string => file.replace(/0+(?=[0-9a-f])/g, "");

function wrongDisks(image: DiskImage): Record<string, DiskImage> {
  const segments = segmentFiles(image);
  const newest = segments.at(-1)!;
  const snapshots = [...image].filter(([file]) => file.startsWith("snap/"));
  const unwritten = new Uint8Array(100);
  const without = (...files: string[]) => new Map([...image].filter(([file]) => !files.includes(file)));
  const first = [...new Disk().image][0]!;
  return {
    "nothing": new Map(),
    "its files in another order": new Map([...image].reverse()),
    "files of others": new Map([
      ...image,
      ["wal/readme", unwritten],
      [`old/${newest}`, unwritten],
      [`${newest}.bak`, unwritten],
    ]),
    "a log that was only begun": new Map([first]),
    "a log whose first write never arrived": new Map([[first[0], unwritten]]),
    "the same, with a snapshot": new Map([[first[0], unwritten], ...snapshots]),
    "only the newest segment, and that unwritten": new Map([[newest, unwritten]]),
    "only snapshots": new Map(snapshots),
    "a segment twice": new Map([...image, [
      newest.replace(/-.*/, "-00000000000000ff.wal"),
      image.get(newest)!,
    ]]),
    "a segment twice, found in another order": new Map([[
      newest.replace(/-.*/, "-00000000000000ff.wal"),
      image.get(newest)!,
    ], ...image]),
    "a segment under another name": new Map([...without(newest), [
      newest.replace(/-.*/, "-00000000000000ff.wal"),
      image.get(newest)!,
    ]]),
    "a next segment that was only made room for": new Map([...image, [
      "wal/00000000000000ff-0000000000000011.wal",
      unwritten,
    ]]),
    "a snapshot without a mark": new Map([...image, [
      "snap/0000000000000003-000000000000000a.snap",
      snapshots[0]![1],
    ]]),
    "a hole where `release` was at work": without(segments[1]!),
    "no snapshot, and a log from its start": without(...snapshots.map(([file]) => file)),
    "no snapshot was ever taken, and the first segment is gone": withoutFirstSegment(),
    ...twoSnapshots(),
    ...largeWrites(),
  };
}

function withoutFirstSegment(): DiskImage {
  const disk = new Disk();
  disk.append({ hardState: hardState(1, 0), entries: entriesOf(1, 9, 1) });
  disk.append({ entries: entriesOf(10, 14, 1) });
  const [first] = segmentFiles(disk.image);
  return new Map([...disk.image].filter(([file]) => file !== first));
}

/** A log with a snapshot at 6 and one at 14. */
function twoSnapshots(): Record<string, DiskImage> {
  const disk = smallLog();
  disk.append({ hardState: hardState(3, 16) });
  disk.saveSnapshot(snapshotAt(14, 3));
  const { image } = disk;
  const [older, newer] = [...image.keys()].filter((file) => file.startsWith("snap/")).sort() as [
    string,
    string,
  ];
  disk.saveSnapshot(snapshotAt(16, 3));
  const newest = [...disk.image.keys()].find((file) => file.startsWith("snap/") && !image.has(file))!;
  const damaged = (...files: string[]) =>
    new Map(
      [...image].map((
        [file, bytes],
      ) => [file, files.includes(file) ? bytes.with(100, bytes[100]! ^ 1) : bytes]),
    );
  return {
    "two snapshots": image,
    "two snapshots, the newer damaged": damaged(newer),
    "two snapshots, the older damaged": damaged(older),
    "two snapshots, both damaged": damaged(older, newer),
    "three snapshots, the newest gone and the second damaged": new Map(
      [...disk.image].filter(([file]) => file !== newest).map((
        [file, bytes],
      ) => [file, file === newer ? bytes.with(100, bytes[100]! ^ 1) : bytes]),
    ),
    "two snapshots and no log, found in another order": new Map(
      [...image].reverse().filter(([file]) => file.startsWith("snap/")),
    ),
    "two snapshots, a hole before what the newer needs": new Map(
      [...image].filter(([file]) => file !== segmentFiles(image)[1]),
    ),
  };
}

/** A last write of several sectors, one of which never reached the disk. */
function largeWrites(): Record<string, DiskImage> {
  const disk = new Disk(8192);
  disk.append({ hardState: hardState(1, 0), entries: entriesOf(1, 2, 1) });
  disk.append({ hardState: hardState(1, 1), entries: entriesOf(3, 5, 1, 900) });
  const [[file, bytes]] = [...disk.image] as [[string, Uint8Array]];
  const hole = bytes.slice().fill(0, 1024, 1536);
  disk.append({ hardState: hardState(1, 2) });
  const headerOnly = disk.image.get(file)!.slice(0, bytes.length + 32).fill(0, 1024, 1536);
  // A store whose values contain a log.
  const carrier = new Disk(8192);
  carrier.append({ hardState: hardState(1, 0), entries: [{ ...entriesOf(1, 1, 1)[0]!, data: bytes }] });
  const [[carrierFile, carried]] = [...carrier.image] as [[string, Uint8Array]];
  const [first, second] = entriesOf(3, 4, 1, 900);
  const pair = new Disk(8192);
  pair.append({ hardState: hardState(1, 0), entries: entriesOf(1, 2, 1) });
  pair.append({ entries: [first!, { ...second!, data: bytes }] });
  return {
    "a sector of the last write never arrived": new Map([[file, hole]]),
    "the same, and a later write, of which a header arrived": new Map([[file, headerOnly]]),
    "the file ends inside an entry that holds a log itself": new Map([[carrierFile, carried.slice(0, -8)]]),
    "nearly a sector of it is zeros": new Map([[file, hole.with(1030, 1)]]),
    "the same, before an entry that holds a log itself": new Map([[
      file,
      pair.image.get(file)!.slice().fill(0, 512, 1024),
    ]]),
    "the file ends inside its last write": new Map([[file, bytes.slice(0, 1536)]]),
    "it was made room for, and half of it arrived": new Map([[file, bytes.slice().fill(0, 1500)]]),
  };
}

function impossibleLogs(): Record<string, DiskImage> {
  const begun = hardStateRecord(hardState(1, 0));
  const entries = entriesOf(1, 5, 1).map(entryRecord);
  const { bytes, fileCheck } = encodeSnapshot(IDENTITY, snapshotAt(4, 1));
  const marked = logOf(
    1,
    [begun, ...entries],
    [markRecord({ index: 4, term: 1, fileCheck }, false)],
    [entries[1]!],
  );
  return {
    "it begins at entry 0": logOf(0, [begun]),
    "entries of a term that was not saved": logOf(1, entries),
    "half a vote": logOf(1, [{ ...begun, body: begun.body.slice(4) }]),
    "half a mark": logOf(
      1,
      [begun, ...entries],
      [{
        kind: "snapshotMark",
        index: 3,
        term: 1,
        body: new Uint8Array(4),
      }],
    ),
    "a tail that was cut below its snapshot": marked.set(snapshotFile({ index: 4, term: 1 }), bytes),
  };
}

/** One segment, with a head and these writes. */
function logOf(
  firstIndex: number,
  ...writes: readonly (readonly RecordContent[])[]
): Map<string, Uint8Array> {
  const name = { sequence: 0, firstIndex };
  let previousCheck = 0;
  const parts = [[headRecord(IDENTITY, name)], ...writes].map((records, writeNumber) => {
    const { bytes, lastCheck } = encodeWrite(records, { previousCheck, writeNumber });
    previousCheck = lastCheck;
    return bytes;
  });
  return new Map([[segmentFile(name), concatBytes(parts)]]);
}

type Forgery = (record: { readonly view: DataView; readonly header: DataView }) => void;

/** Each changes the first record of its kind in the last segment that has one. */
const FORGERIES: Readonly<Record<string, Forgery>> = {
  "segmentHead: another magic": ({ view }) => view.setUint32(0, 1, true),
  "segmentHead: a later version": ({ view }) => view.setUint32(4, 2, true),
  "segmentHead: another cluster": ({ view }) => view.setUint8(8, 1),
  "segmentHead: another member": ({ view }) => view.setUint8(16, 1),
  "segmentHead: another number": ({ view }) => view.setUint8(24, 99),
  "segmentHead: a number beyond all": ({ view }) => view.setBigUint64(24, 2n ** 60n, true),
  "segmentHead: another first entry": ({ header }) => header.setUint8(8, 99),
  "segmentHead: called an entry": ({ header }) => header.setUint8(15, 2),
  "segmentHead: of the next write": ({ header }) => header.setUint8(23, header.getUint8(23) + 1),
  "hardState: a commit beyond the log": ({ header }) => header.setUint8(8, 99),
  "hardState: an older term": ({ header }) => header.setUint8(16, 1),
  "hardState: for nobody": ({ view }) => view.setBigUint64(0, 0n),
  "snapshotMark: neither of the two kinds": ({ view }) => view.setUint32(0, 2, true),
  "snapshotMark: the log before it is void": ({ view }) => view.setUint32(0, 1, true),
  "snapshotMark: of another file": ({ view }) => view.setUint32(4, 1, true),
  "snapshotMark: beyond the log": ({ header }) => header.setUint8(8, 99),
  "snapshotMark: of no entry": ({ header }) => header.setUint8(8, 0),
  "entryNormal: after a gap": ({ header }) => header.setUint8(8, 99),
  "entryNormal: of no index": ({ header }) => header.setUint8(8, 0),
  "entryNormal: called a segment's head": ({ header }) => header.setUint8(15, 1),
  "entryNormal: of a later term": ({ header }) => header.setUint8(16, 99),
};

function forged(image: DiskImage, forgery: Forgery): DiskImage {
  const kind = Object.keys(FORGERIES).find((what) => FORGERIES[what] === forgery)!.split(":")[0];
  const file = segmentFiles(image).findLast((each) =>
    listRecords(image.get(each)!).some(({ header }) => header!.kind === kind)
  )!;
  const bytes = image.get(file)!.slice();
  const records = listRecords(bytes);
  const at = records.findIndex(({ header }) => header!.kind === kind);
  const { offsetBytes, header: { bodyBytes } } = records[at] as {
    offsetBytes: number;
    header: { bodyBytes: number };
  };
  forgery({
    header: new DataView(bytes.buffer, offsetBytes, 32),
    view: new DataView(bytes.buffer, offsetBytes + 32, bodyBytes),
  });
  const view = new DataView(bytes.buffer);
  view.setUint32(
    offsetBytes + 24,
    crc32c(bytes.subarray(offsetBytes + 32, offsetBytes + 32 + bodyBytes)),
    true,
  );
  // The checksum chain behind it is corrected as well.
  for (const [i, record] of records.entries()) {
    if (i < at) continue;
    const start = record.offsetBytes;
    if (i > at) view.setUint32(start + 4, view.getUint32(records[i - 1]!.offsetBytes + 28, true), true);
    view.setUint32(start + 28, crc32c(bytes.subarray(start, start + 28)), true);
  }
  return new Map(image).set(file, bytes);
}

/** Every field of a snapshot file's header, and the head of its configuration. */
const SNAPSHOT_FIELDS = [0, 4, 8, 16, 24, 32, 40, 44, 48, 56, 64, 68, 72, 76, 80, 84, 88] as const;

function withForgedSnapshot(at: number): DiskImage {
  const snapshot = snapshotAt(6, 2);
  const { bytes } = encodeSnapshot(IDENTITY, snapshot);
  bytes[at]! ^= 2;
  const view = new DataView(bytes.buffer);
  const confBytes = view.getUint32(40, true);
  if (at >= 64) view.setUint32(44, crc32c(bytes.subarray(64, 64 + confBytes)), true);
  const fileCheck = crc32c(bytes.subarray(0, 60));
  view.setUint32(60, fileCheck, true);
  const disk = smallLog();
  disk.append({ hardState: hardState(4, 12) });
  const image = new Map(disk.image);
  for (const file of image.keys()) if (file.startsWith("snap/")) image.set(file, bytes);
  // Update the checksum in every record that refers to the snapshot.
  for (const file of segmentFiles(image)) {
    const segment = image.get(file)!.slice();
    const segmentView = new DataView(segment.buffer);
    listRecords(segment).forEach(({ offsetBytes, header }, i, records) => {
      if (header!.kind === "snapshotMark") {
        segmentView.setUint32(offsetBytes + 36, fileCheck, true);
        segmentView.setUint32(
          offsetBytes + 24,
          crc32c(segment.subarray(offsetBytes + 32, offsetBytes + 40)),
          true,
        );
      }
      const before = records[i - 1];
      if (before) {
        segmentView.setUint32(offsetBytes + 4, segmentView.getUint32(before.offsetBytes + 28, true), true);
      }
      segmentView.setUint32(offsetBytes + 28, crc32c(segment.subarray(offsetBytes, offsetBytes + 28)), true);
    });
    image.set(file, segment);
  }
  return chained(image);
}

/** Recomputes the checksum chain, which continues from each segment into the next. */
function chained(image: Map<string, Uint8Array>): DiskImage {
  let check: number | null = null;
  for (const file of segmentFiles(image)) {
    const bytes = image.get(file)!;
    const view = new DataView(bytes.buffer);
    for (const { offsetBytes } of listRecords(bytes)) {
      if (check !== null) view.setUint32(offsetBytes + 4, check, true);
      check = crc32c(bytes.subarray(offsetBytes, offsetBytes + 28));
      view.setUint32(offsetBytes + 28, check, true);
    }
  }
  return image;
}

function describeRecovery(image: DiskImage): string {
  const verdict = recover(image, OPTIONS);
  switch (verdict.kind) {
    case "recovered": {
      const {
        hardState: { term, commit },
        entries,
        snapshot,
        tornBytes,
        repairs,
        recordsRead,
        damagedSnapshotFile,
      } = verdict;
      const repaired = repairs.map((op) =>
        `${op.kind} ${short(op.file)}${op.kind === "truncate" ? ` to ${op.sizeBytes}` : ""}`
      );
      return [
        `recovered: term ${term}, commit ${commit}, snapshot ${snapshot?.meta.index ?? "none"}`,
        `entries ${entries[0]?.index} to ${entries.at(-1)?.index}, ${recordsRead} records read`,
        `${tornBytes} bytes torn`,
        ...(damagedSnapshotFile === null ? [] : [`damaged ${short(damagedSnapshotFile)}`]),
        ...repaired,
      ].join(", ");
    }
    case "damaged": {
      const lost = verdict.lost === null ? "" : ` (${verdict.lost.term}/${verdict.lost.index})`;
      return `damaged at ${short(verdict.file)} ${verdict.offsetBytes}${lost}: ${verdict.why.text}`;
    }
    case "empty":
      return `empty, ${verdict.tornBytes} bytes torn, ${
        verdict.repairs.map((op) => `${op.kind} ${short(op.file)}`)
      }`;
    default:
      return `${verdict.kind} at ${short(verdict.file)}: ${verdict.message}`;
  }
}

if (import.meta.main) Deno.writeTextFileSync(FILE, renderVerdicts());
