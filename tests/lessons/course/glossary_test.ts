// Checks that our glossary covers the terms of the Raft paper and of etcd's glossary.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";

const TERMS = {
  "etcd's glossary": `alarm, authentication, client, cluster, compaction, election, endpoint, key, key range,
    keyspace, key version, lease, distributed lock, member, modification revision, node, peer, proposal, quorum,
    revision, role, snapshot, key-value store, term, transaction, watcher`,
  "the Raft paper":
    `consensus, replicated state machine, leader, follower, candidate, log, entry, index, heartbeat,
    election timeout, split vote, RPC, RequestVote, AppendEntries, InstallSnapshot, log replication, committed,
    commit index, nextIndex, matchIndex, currentTerm, votedFor, persistent state, up-to-date, no-op entry,
    configuration, membership change, joint consensus, linearizable, Election Safety, Leader Append-Only,
    Log Matching, Leader Completeness, State Machine Safety`,
};

for (const [source, terms] of Object.entries(TERMS)) {
  Deno.test(`the glossary has the terms of ${source}, in both languages`, () => {
    const { glossary } = readCourse([]);
    const known = glossary.filter(({ forms }) => forms.zh.length > 0).flatMap(({ forms }) => forms.en);

    assert.deepEqual(terms.split(/,\s+/).filter((term) => !known.includes(term)), []);
  });
}
