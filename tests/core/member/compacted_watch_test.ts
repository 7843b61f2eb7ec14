// A watch from the compacted revision gets every event of it, or is told that it was compacted.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { deleteRangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import { BEHAVIOUR } from "#core/member/behaviour.ts";
import { RELEASES } from "#core/member/release.ts";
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

Deno.test("a stored run of behaviour 5 still misses the deletion", () => {
  assert.equal(eventsFrom(compacted(remove, { behaviour: 5 }), 3), "4 put k");
});
