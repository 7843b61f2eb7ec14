// Flotilla's state written as etcd's database and read back, without etcd: nothing is lost, and invalid data
// is refused.

import assert from "node:assert/strict";
import { concatBytes, equalBytes, fromHex, utf8 } from "#core/base/bytes.ts";
import { clusterId, memberIdOf } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { bucketOf, planBbolt } from "#core/etcd/snapshot/bbolt_writer.ts";
import { runToEnd } from "#core/base/steps.ts";
import { decodeBackend, encodeBackend } from "#core/etcd/snapshot/etcd_backend.ts";
import {
  type BackendState,
  encodeSnapshotFile,
  isInvalidFile,
  planSnapshotFile,
  readSnapshotFile,
  restoredDisk,
  withLaterRevision,
} from "#core/etcd/snapshot/mod.ts";
import { deleteRangeRequest, KvStore, putRequest } from "#core/member/kv/mod.ts";
import { revisionBytes } from "#core/member/kv/revision.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import { keyValueBytes } from "../core/member/kv/kv_helpers.ts";
import { applyOps } from "../core/member/wal/wal_model.ts";
import { historyOf } from "./histories.ts";
import { expectValid, message } from "./verdict.ts";

/** The same state machine, as far as a database contains it. */
function machineOf(state: BackendState): StateMachine {
  const whole = new StateMachine();
  return StateMachine.restore({
    ...whole.capture(),
    kv: state.kv.capture(),
    members: { members: state.members, removed: state.removed },
    alarms: state.alarms,
    clusterVersion: state.clusterVersion,
    applied: state.applied,
  });
}

Deno.test("a state is read back from etcd's database, equal to the byte", () => {
  for (const compactAtPerMille of [null, 0, 500, 999]) {
    const machine = historyOf({ seed: 11, stepCount: 800, compactAtPerMille: compactAtPerMille });
    machine.alarms.raise({ member: memberIdOf(2), alarm: "noSpace" });
    machine.alarms.raise({ member: memberIdOf(1), alarm: "corrupt" });

    const bytes = encodeBackend(machine);
    const state = expectValid(decodeBackend(bytes));

    assert.ok(equalBytes(machineOf(state).encode(), machine.encode()));
    assert.equal(state.applied, machine.applied);
    // etcd 3.6 does not start without them. In a page, a value follows its key.
    const text = new TextDecoder("latin1").decode(bytes);
    assert.match(text, /confState\{(?:"\w+":\[[\d,]+\],)*"auto_leave":false\}consistent_index/);
    assert.ok(text.includes(`term${"\0".repeat(7)}\x01`));
    assert.deepEqual(state.kv.hashKv(), machine.kv.hashKv());
    assert.ok(equalBytes(encodeBackend(machineOf(state)), bytes));
  }
});

Deno.test("a snapshot holds the state of the moment it was requested, and is sent in pieces of etcd's size", () => {
  const machine = historyOf({ seed: 5, stepCount: 200, compactAtPerMille: 500 });
  const before = machine.encode();
  const write = () =>
    machine.applyRequest(machine.applied + 1, putRequest({ key: utf8("meanwhile"), value: utf8("x") }));
  const planning = planSnapshotFile(machine);
  write();
  const plan = runToEnd(planning);
  const chunks: Uint8Array[] = [];
  for (const chunk of plan.chunks()) {
    chunks.push(chunk);
    write();
  }

  const file = concatBytes(chunks);
  assert.equal(file.length, plan.sizeBytes);
  assert.equal(chunks.at(-1)!.length, 32);
  assert.ok(chunks.slice(0, -2).every((chunk) => chunk.length === 32 * 1024));
  const state = expectValid(readSnapshotFile(file, { skipHashCheck: false }));
  assert.ok(equalBytes(machineOf(state).encode(), before));
});

Deno.test("a snapshot file is refused with the reason", () => {
  const file = encodeSnapshotFile(historyOf({ seed: 5, stepCount: 50, compactAtPerMille: null }));
  const flipped = file.slice();
  // Within the large value, so that the database itself can still be read.
  flipped[file.length >> 1]! ^= 1;
  const read = (bytes: Uint8Array, skipHashCheck = false) => readSnapshotFile(bytes, { skipHashCheck });

  assert.match(message(read(file.subarray(0, 20_000))), /^it is truncated: /);
  assert.match(message(read(file.subarray(0, file.length - 32))), /^it does not end with a SHA-256/);
  assert.match(message(read(utf8("no snapshot\n".repeat(1000)))), /^it is not a bbolt database/);
  assert.match(
    message(read(flipped)),
    /^its SHA-256 does not match: expected [0-9a-f]{64}, got [0-9a-f]{64}/,
  );
  assert.equal(expectValid(read(flipped, true)).kind, "backend");
  assert.equal(expectValid(read(file.subarray(0, file.length - 32), true)).kind, "backend");
});

type Pair = readonly [key: Uint8Array, value: Uint8Array];

/** etcd's database with these pairs in its key and other buckets. */
function database(buckets: Readonly<Record<string, readonly Pair[]>>): Uint8Array {
  const all: Readonly<Record<string, readonly Pair[]>> = { key: [], meta: [], ...buckets };
  const named = Object.keys(all).sort().map((name) => bucketOf(name, all[name]!));
  return concatBytes([...runToEnd(planBbolt(named)).chunks()]);
}

function revision(main: number, isDeletion = false): Uint8Array {
  return revisionBytes({ main, sub: 0, isDeletion });
}

function keyValue(main: number, fields: { create: number; version: number; lease?: string }): Uint8Array {
  const { create, version, lease = "" } = fields;
  return keyValueBytes({
    key: "k",
    value: utf8("v"),
    createRevision: create,
    modRevision: main,
    version,
    lease,
  });
}

const KEY_ALONE = new Uint8Array([0x0a, 1, 0x6b]);

Deno.test("a compaction that a crash interrupted is completed, however much it had already removed", () => {
  const records: Pair[] = [
    [revision(2), keyValue(2, { create: 2, version: 1 })],
    [revision(3), keyValue(3, { create: 2, version: 2 })],
    [revision(4, true), KEY_ALONE],
    [revision(5), keyValue(5, { create: 5, version: 1 })],
    [revision(6), keyValue(6, { create: 5, version: 2 })],
  ];
  const meta: Pair[] = [[utf8("scheduledCompactRev"), revision(5)]];
  for (let removedCount = 0; removedCount <= 3; removedCount++) {
    const { kv } = expectValid(decodeBackend(database({ key: records.slice(removedCount), meta })));

    assert.equal(kv.revision, 6);
    assert.equal(kv.compactRevision, 5);
    assert.deepEqual([...kv.records()].map((record) => record.kv.modRevision), [5, 6]);
  }
  // etcd 3.5.16 keeps a deletion at the compacted revision, without what it deletes.
  for (const name of ["scheduledCompactRev", "finishedCompactRev"]) {
    const meta: Pair[] = [[utf8(name), revision(4)]];
    const { kv } = expectValid(decodeBackend(database({ key: records.slice(2), meta })));
    const changes = [...kv.changesSince(4)].flatMap(({ events }) => events.map(({ kind }) => kind));
    assert.deepEqual([kv.compactRevision, ...changes], [4, "delete", "put", "put"]);
  }
  // Everything may have been deleted and compacted away; the revision is still kept.
  const { kv } = expectValid(decodeBackend(database({ meta: [[utf8("finishedCompactRev"), revision(9)]] })));
  assert.deepEqual([kv.revision, kv.compactRevision, kv.recordCount], [9, 9, 0]);
});

// Members of some releases have lost leases in a restart. etcd starts on such a database, too.
Deno.test("a key whose lease is missing has none, and can be written and deleted", () => {
  const leased = (at: number, version: number) =>
    keyValue(at, { create: 2, version, lease: "0000000000000009" });
  const { kv } = expectValid(decodeBackend(database({
    key: [[revision(2), leased(2, 1)], [revision(3), leased(3, 2)]],
  })));

  const [before, now] = [...kv.records()].map((record) => record.kv);

  assert.deepEqual([before!.lease, now!.lease, now!.version], ["0000000000000009", "", 2]);
  assert.ok(!("reason" in KvStore.decode(kv.encode())));
  for (const request of [putRequest({ key: now!.key }), deleteRangeRequest({ key: now!.key })]) {
    assert.equal(kv.apply(request).response.kind, request.kind);
  }
});

// etcd hashes the empty record that marks the later revision. Another hash of the same data raises the alarm
// CORRUPT.
Deno.test("a restore with a bumped revision gives the same store as etcd's", () => {
  const key: Pair[] = [[revision(2), keyValue(2, { create: 2, version: 1 })]];
  const meta: Pair[] = [[utf8("scheduledCompactRev"), revision(1002)]];
  const theirs = expectValid(
    decodeBackend(database({ key: [...key, [revision(1002), new Uint8Array()]], meta })),
  );

  const ours = withLaterRevision(expectValid(decodeBackend(database({ key }))).kv, 1000);

  assert.deepEqual(
    [ours.revision, ours.compactRevision, ours.keyCount, ours.recordCount],
    [1002, 1002, 1, 2],
  );
  assert.deepEqual([...ours.changesSince(1002)], []);
  assert.ok(equalBytes(ours.encode(), theirs.kv.encode()));
  assert.deepEqual(expectValid(decodeBackend(encodeBackend(machineOf(theirs)))).kv.hashKv(), ours.hashKv());
});

Deno.test("a database that is not etcd's, or contradicts itself, is refused with the name of the bucket", () => {
  const lease: Pair = [new Uint8Array([0, 0, 0, 0, 0, 0, 0, 9]), new Uint8Array([8, 9, 16, 60])];
  const cases: readonly (readonly [Uint8Array, RegExp])[] = [
    [concatBytes([...runToEnd(planBbolt([])).chunks()]), /not etcd's: the "key" or "meta" bucket is missing/],
    [database({ key: [[utf8("short"), utf8("")]] }), /^bucket "key": the value of "short" makes no sense$/],
    [database({ key: [[revision(2), utf8("junk")]] }), /^bucket "key": the value of 0x0{15}25f0{16} makes/],
    [database({ key: [[revision(4, true), KEY_ALONE]] }), /^bucket "key": it deletes a key at revision 4/],
    [database({ lease: [[lease[0], utf8("x")]] }), /^bucket "lease": the value of 0x0000000000000009 makes/],
    [database({ lease: [[revision(9), lease[1]]] }), /^bucket "lease"/],
    [database({ members: [[utf8("2a"), utf8("{}")]] }), /^bucket "members": the value of "2a"/],
    [database({ members_removed: [[utf8("nobody"), utf8("removed")]] }), /^bucket "members_removed"/],
    [database({ meta: [[utf8("consistent_index"), utf8("7")]] }), /^bucket "meta"/],
    [database({ alarm: [[new Uint8Array([8, 1, 16, 9]), utf8("")]] }), /^bucket "alarm"/],
  ];
  for (const [bytes, pattern] of cases) assert.match(message(decodeBackend(bytes)), pattern);

  const guarded = expectValid(decodeBackend(database({
    auth: [[utf8("authEnabled"), new Uint8Array([1])]],
    authRoles: [[utf8("root"), fromHex("0a04726f6f74")]],
    authUsers: [[utf8("ann"), fromHex("0a03616e6e12017822020801")], [utf8("root"), fromHex("0a04726f6f74")]],
  })));
  assert.equal(guarded.auth.enabled, true);
  assert.deepEqual(guarded.auth.roles().map(({ name }) => name), ["root"]);
  assert.deepEqual(guarded.auth.users(), [
    { name: "ann", passwordHash: "x", noPassword: true, roles: [] },
    { name: "root", passwordHash: "", noPassword: false, roles: [] },
  ]);
  const misnamed = database({ authUsers: [[utf8("bob"), fromHex("0a03616e6e")]] });
  assert.match(message(decodeBackend(misnamed)), /^bucket "authUsers": the value of "bob"/);
});

Deno.test("a damaged database is read or refused, and never crashes the reader", () => {
  const prng = new Prng(3);
  const file = encodeBackend(historyOf({ seed: 2, stepCount: 60, compactAtPerMille: 500 }));
  const pageCount = Math.floor((file.length - 1_200_000) / 4096);
  let faultCount = 0;
  for (let round = 0; round < 400; round++) {
    const bytes = file.slice();
    for (let flips = 1 + prng.below(4); flips > 0; flips--) {
      // Most of a page are values. The bytes in front of them are more likely to reveal damage.
      bytes[prng.below(pageCount) * 4096 + prng.below(600)]! ^= 1 << prng.below(8);
    }
    if (isInvalidFile(decodeBackend(bytes))) faultCount += 1;
  }

  assert.ok(faultCount > 100, `only ${faultCount} of 400 databases were detected as corrupt`);
});

Deno.test("a restored disk recovers all keys and leases, with the new members only", () => {
  const { kv } = historyOf({ seed: 8, stepCount: 300, compactAtPerMille: 300 });
  expectRestored(kv);
  // A large store is written page by page.
  for (let at = 0; at < 30; at++) {
    kv.apply(putRequest({ key: utf8(`k${at}`), value: utf8(`${at}`.repeat(40_000)) }));
  }
  expectRestored(kv);
});

function expectRestored(kv) {
  const members = [4, 5].map((i) => ({
    id: memberIdOf(i),
    name: `m${i}`,
    peerUrls: [`http://10.1.0.${i}:2380`],
    clientUrls: [],
    isLearner: false,
  }));
  const identity = { clusterId: clusterId("00000000000000aa"), memberId: memberIdOf(5) };

  const image = applyOps(
    new Map(),
    restoredDisk({ kv }, { self: memberIdOf(5), clusterId: identity.clusterId, members }),
  );
  const recovered = recover(image, { segmentBytesMax: 1024, identity });

  assert.equal(recovered.kind, "recovered");
  if (recovered.kind !== "recovered") return;
  assert.deepEqual(recovered.hardState, { term: 1, vote: null, commit: 2 });
  assert.deepEqual(recovered.snapshot!.meta.confState.voters, [memberIdOf(4), memberIdOf(5)]);
  const machine = StateMachine.decode(recovered.snapshot!.data, recovered.snapshot!.meta.index)!;
  assert.ok(equalBytes(machine.kv.encode(), kv.encode()));
  assert.deepEqual(machine.members.capture(), { members, removed: [] });
}
