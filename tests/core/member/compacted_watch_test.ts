// A watch from the compacted revision gets every event of it, or is told that it was compacted.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { utf8 } from "#core/base/bytes.ts";
import { deleteRangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import { BEHAVIOUR } from "#core/member/behaviour.ts";
import { RELEASES } from "#core/member/release.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import {
  encodeSnapshotFile,
  readSnapshotFile,
  restoredDisk,
  withLaterRevision,
} from "#core/etcd/snapshot/mod.ts";
import { A, CLUSTER } from "./manual_member.ts";
import { put, Watcher } from "./watcher.ts";

const remove = deleteRangeRequest({ key: utf8("k") });
const REVISIONS_3 = {
  "3 delete k": remove,
  "3 put j, 3 delete k": txnRequest({ success: [put("j"), remove] }),
  "3 put j": put("j"),
};

/** Compacts at revision 3. The member is then upgraded to today's, and restarts from its log or a snapshot. */
function compacted(third, { release = "3.4", behaviour = BEHAVIOUR, restart = "" }) {
  const first = new Watcher({ release, behaviour });
  for (const request of [put("k"), third, put("k")]) first.member.ask(request);
  first.member.result({ kind: "compact", revision: 3, physical: true }, "compact");
  if (restart === "") return first;
  if (restart === "snapshot") first.member.askInSteps({ kind: "defragment" });
  return new Watcher({ release, startId: 2 }, false, first.member.disk);
}

function eventsFrom(watcher: Watcher, startRevision: number): string {
  watcher.create("a", { rangeEnd: utf8("z"), startRevision });
  return watcher.texts()[1].replace(/^\d+:? /, "");
}

Deno.test("a watch from the compacted revision gets all its events, at every release and after a restart", () => {
  for (const release of Object.keys(RELEASES)) {
    for (const restart of ["", "log", "snapshot"]) {
      for (const [events, third] of Object.entries(REVISIONS_3)) {
        assert.equal(eventsFrom(compacted(third, { release, restart }), 3), `${events}, 4 put k`, restart);
      }
    }
  }
});

Deno.test("after a snapshot that may lack deletions, such a watch is cancelled and told where it can start", () => {
  for (const third of Object.values(REVISIONS_3)) {
    const watcher = compacted(third, { behaviour: 5, restart: "snapshot" });

    assert.equal(eventsFrom(watcher, 3), "cancelled compacted 4");
    assert.equal(eventsFrom(watcher, 4), "4 put k");
  }
});

Deno.test("an earlier snapshot that has a deletion at its compacted revision serves the watch", () => {
  const watcher = compacted(remove, { release: "3.5", behaviour: 5, restart: "snapshot" });

  assert.equal(eventsFrom(watcher, 3), "3 delete k, 4 put k");
});

/** `snapshot save` and `snapshot restore`. */
function restored({ member }: Watcher, bumpRevision = 0) {
  const { machine } = member.instance;
  const state = readSnapshotFile(encodeSnapshotFile(machine), { skipHashCheck: false });
  const kv = bumpRevision > 0 ? withLaterRevision(state.kv, bumpRevision) : state.kv;
  const disk = new SimDisk(), target = { self: A, clusterId: CLUSTER, members: machine.members.list() };
  disk.begin({ writeId: 0, ops: restoredDisk({ ...state, kv }, target) });
  disk.complete(0);
  return new Watcher({ startId: 2 }, false, disk);
}

Deno.test("a snapshot file keeps what its member knew of the deletions, through any number of restores", () => {
  for (const [events, third] of Object.entries(REVISIONS_3)) {
    assert.equal(eventsFrom(restored(restored(compacted(third, {}))), 3), `${events}, 4 put k`);
    assert.equal(eventsFrom(restored(compacted(third, { behaviour: 5 })), 3), "cancelled compacted 4");
  }
});

Deno.test("a watch from a bumped revision is served, whatever the snapshot knew", () => {
  for (const behaviour of [5, BEHAVIOUR]) {
    const watcher = restored(restored(compacted(remove, { behaviour }), 1_000));
    watcher.member.ask(put("k"));

    assert.equal(eventsFrom(watcher, 1_004), "1005 put k");
    assert.equal(eventsFrom(watcher, 1_003), "cancelled compacted 1004");
  }
});

Deno.test("what a snapshot file knew says nothing about a later compaction by an old etcd", () => {
  const { member } = new Watcher();
  for (const key of ["a", "b", "c"]) member.ask(put(key));
  member.result({ kind: "compact", revision: 3, physical: true }, "compact");
  const file = Buffer.from(encodeSnapshotFile(member.instance.machine));
  for (const name of ["finishedCompactRev", "scheduledCompactRev"]) {
    file[file.indexOf(name) + name.length + 7] = 4;
  }

  const state = readSnapshotFile(file, { skipHashCheck: true });

  assert.deepEqual([state.keptDeletionsAt, state.kv.compactRevision], [3, 4]);
  assert.equal(new StateMachine(state).hasWholeCompactRevision(), false);
});

Deno.test("a stored run of behaviour 5 still misses the deletion", () => {
  assert.equal(eventsFrom(compacted(remove, { behaviour: 5 }), 3), "4 put k");
});
