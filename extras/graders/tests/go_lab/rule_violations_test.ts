// Tests that each deviation from the paper is detected, and that a similar correct step is not.

import assert from "node:assert/strict";
import type { LabNote } from "../../core/go_lab/cluster_notes.ts";
import { firstRuleViolation } from "../../core/go_lab/rule_violations.ts";

/** Builds a server state from the terms of its log entries. */
function state(server: string, role: string, term: number, terms: number[], more: object = {}) {
  const { base = 0, commit = base } = more as { base?: number; commit?: number };
  const entries = terms.map((term, at) => ({ index: base + 1 + at, term, command: `c${base + 1 + at}` }));
  const raw = { term, role, kept: 0, offsets: [base], entries: entries.map(({ term }) => [term, -1, ""]) };
  const vote = role === "follower" ? -1 : Number(server[1]);
  return {
    server,
    role,
    term,
    vote,
    commit,
    rawCommit: commit,
    base,
    log: { first: base + 1, entries },
    state: raw,
    ...more,
  };
}

const CANDIDATE = state("S0", "candidate", 3, [1, 2]);
const LEADER = state("S0", "leader", 3, [1, 2, 3], { commit: 2 });
const follower = (terms: number[], more = {}, term = 3) => state("S1", "follower", term, terms, more);
let callCount = 0;

const request = (method: string, summary: string, more = {}) => (
  {
    server: "S0",
    rpc: { kind: "sent", call: ++callCount, method, term: 3, summary, hasEntries: true, ...more },
  }
);
const vote = (index = 2, term = 2) => request("vote", `LastLogIndex:${index} LastLogTerm:${term}`);
const append = (index: number, term: number, count = 0, commit = 2, more = {}) =>
  request(
    "append",
    `PrevLogIndex:${index} PrevLogTerm:${term} LeaderCommit:${commit} Entries:[${count}]`,
    more,
  );

function handled(sent: ReturnType<typeof request>, isAccepted: boolean, before: object, after = before) {
  const reply = { ...sent.rpc, kind: "answered", isAccepted, summary: `Success:${isAccepted}` };
  const received = { server: "S1", rpc: { ...sent.rpc, kind: "received" } };
  return [before, sent, received, after, { server: "S1", rpc: reply, around: [before, after] }];
}

const EMPTY = { snapshotIndex: 0, heldIndex: 0 };
const thrice = (notes: () => object[]) => [...notes(), ...notes(), ...notes()];
const applied = (index: number, command = `c${index}`) => ({ server: "S0", applied: { index, command } });
const trimmed = (more: object) =>
  state("S0", "leader", 3, [3], { base: 2, writes: { log: "trim" }, ...more });
const started = (term: number) => state("S0", "leader", 3, [1, 2, 3, term], { commit: 2, returnedIndex: 4 });
const voted = (vote: number, terms = [1, 2]) => follower(terms, { vote });
const fresh = (terms = [1, 2]) => follower(terms, {}, 2);
const snapshot = (index: number) => request("snapshot", `LastIncludedIndex:${index}`, { snapshotIndex: 2 });

/** The cause, the steps with the mistake, and similar steps without it. */
const CASES: readonly (readonly [string, object[], object[]])[] = [
  ["misstated", [vote(2, 3)], [vote()]],
  ["misstated", [vote(0, 2)], [vote(3, 2)]],
  ["misstated", [LEADER, append(2, 3)], [LEADER, append(2, 2)]],
  ["notLeader", [append(2, 2)], [LEADER, state("S0", "follower", 4, [1, 2, 3]), append(2, 2)]],
  ["leaderCommit", [LEADER, append(2, 2, 0, 3)], [LEADER, append(2, 2, 0, 1)]],
  [
    "wrongEntries",
    [LEADER, append(2, 2, 1, 2, { firstEntry: [2, -1, "c2"] })],
    [LEADER, append(2, 2, 1, 2, { firstEntry: [3, -1, "c3"] })],
  ],
  ["snapshotMislabelled", [LEADER, snapshot(3)], [LEADER, snapshot(2)]],
  ["keptTerm", handled(vote(), true, fresh()), handled(vote(), false, fresh())],
  ["voteNotRecorded", handled(vote(), true, fresh(), voted(-1)), handled(vote(), true, fresh(), voted(0))],
  [
    "staleLog",
    handled(vote(), true, fresh([1, 2, 2]), voted(0)),
    handled(vote(), true, fresh([1, 1, 1]), voted(0)),
  ],
  [
    "refusesVote",
    thrice(() => handled(vote(), false, fresh(), voted(-1))),
    handled(vote(), false, fresh(), voted(-1)),
  ],
  ["staleRequest", handled(vote(), true, follower([], {}, 4)), handled(vote(), false, follower([], {}, 4))],
  [
    "rejectsOwnTerm",
    [LEADER, ...thrice(() => handled(append(2, 2), false, follower([1, 2])))],
    [LEADER, ...thrice(() => handled(append(2, 2), false, follower([1, 1])))],
  ],
  [
    "commitsRejected",
    [LEADER, ...handled(append(2, 2), false, follower([1, 1]), follower([1, 1], { commit: 2 }))],
    [LEADER, ...handled(append(3, 3), false, follower([1, 2]), follower([1, 2], { commit: 2 }))],
  ],
  [
    "prevMismatch",
    [LEADER, ...handled(append(2, 2, 1), true, follower([1, 1]), follower([1, 1, 3]))],
    [LEADER, ...handled(append(2, 2, 1), true, follower([1, 2]), follower([1, 2, 3]))],
  ],
  [
    "keptTail",
    [LEADER, ...handled(append(1, 1, 1), true, follower([1, 1, 1]), follower([1, 2, 1]))],
    [LEADER, ...handled(append(1, 1, 1), true, follower([1, 2, 2]))],
  ],
  [
    "truncates",
    [LEADER, ...handled(append(2, 2), true, follower([1, 2, 3]), follower([1, 2]))],
    [LEADER, ...handled(append(2, 2), true, follower([1, 2, 2]), follower([1, 2]))],
  ],
  ["commitsAlone", [LEADER, follower([1, 2, 3], { commit: 3 })], [LEADER, follower([1, 2], { commit: 2 })]],
  ["entryTerm", [LEADER, started(0)], [LEADER, started(3)]],
  ["snapshotTerm", [LEADER, trimmed({ snapshotTerm: 3 })], [LEADER, trimmed({ snapshotTerm: 0 })]],
  [
    "snapshotTerm",
    [LEADER, trimmed({ snapshotTerm: 0 }), append(2, 0)],
    [LEADER, trimmed({ snapshotTerm: 0 }), append(2, 2)],
  ],
  [
    "snapshotNotKept",
    [LEADER, trimmed({ lastSave: { snapshotIndex: 0, heldIndex: 0 } })],
    [LEADER, trimmed({ lastSave: { snapshotIndex: 2 } })],
  ],
  [
    "savesOtherSnapshot",
    [LEADER, trimmed({ lastSave: { snapshotIndex: 0, heldIndex: 2 } })],
    [LEADER, trimmed({ lastSave: {} })],
  ],
  [
    "snapshotNotRead",
    [{ ...CANDIDATE, state: { ...CANDIDATE.state, hasSnapshot: true } }, { ...CANDIDATE, lastSave: EMPTY }],
    [{ ...CANDIDATE, lastSave: EMPTY }],
  ],
  ["appliesOther", [LEADER, applied(1, "c2")], [LEADER, applied(1)]],
  ["appliesUncommitted", [LEADER, applied(3), LEADER], [LEADER, applied(3), { ...LEADER, rawCommit: 3 }]],
  [
    "skipsEntry",
    [{ ...LEADER, rawCommit: 4 }, { ...started(3), rawCommit: 5 }, applied(3), applied(5)],
    [{ ...LEADER, rawCommit: 3 }, applied(1), applied(3)],
  ],
];

function kindOf(steps: readonly object[]): string | undefined {
  const notes = [CANDIDATE, ...steps].map((note, at) => ({ line: at + 1, atMs: at, text: "", ...note }));
  return firstRuleViolation(notes as LabNote[])?.kind;
}

Deno.test("each departure from the paper is named", () => {
  assert.deepEqual(CASES.map(([, wrong]) => kindOf(wrong)), CASES.map(([kind]) => kind));
});

Deno.test("similar steps that the paper allows are not reported", () => {
  assert.deepEqual(CASES.flatMap(([kind, , right]) => kindOf(right) ? `${kind}: ${kindOf(right)}` : []), []);
});

Deno.test("of two departures, the earlier one is named", () => {
  assert.equal(kindOf([LEADER, started(0), append(2, 3)]), "entryTerm");
  assert.equal(kindOf([LEADER, append(2, 3), started(0)]), "misstated");
});
