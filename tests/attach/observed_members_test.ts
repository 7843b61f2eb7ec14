// How the live view finds members and their leader, and lists what changes.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import {
  type AttachedNode,
  countVoters,
  leadershipOf,
  nodesOf,
} from "#web/pages/attach/connection/attached_nodes.ts";
import { EventObserver, type ObservedEvent } from "#web/pages/attach/events/observed_events.ts";
import { type ListedMember, type Status } from "#web/pages/attach/connection/responses.ts";

const listed = (id: string, name: string, port: number): ListedMember => ({
  id,
  name,
  peerUrls: [`http://127.0.0.1:${port + 1}`],
  clientUrls: name === "" ? [] : [`http://127.0.0.1:${port}`],
  isLearner: false,
});

function statusOf(memberId: string, at: Partial<Status> = {}): Status {
  return {
    header: { clusterId: "c", memberId, revision: 1, term: at.term ?? 2 },
    version: "3.4.23",
    dbBytes: 0,
    dbBytesInUse: null,
    leader: "a",
    term: 2,
    index: 5,
    applied: 5,
    isLearner: false,
    errors: [],
    ...at,
  };
}

const reading = (endpoint: string, status: Status | null, silent = false) => ({
  endpoint,
  status,
  error: silent ? { kind: "silent", why: "unreachable" } as const : null,
  answers: !silent && status !== null,
});

function take(observer: EventObserver, reading, nowMs: number): void {
  observer.takeMembers(reading, nowMs);
  observer.takeLeader(reading, nowMs);
}

Deno.test("a member is matched to an address by the id that answers there, not by its advertised URLs", () => {
  const members = [listed("b", "infra10", 3), listed("a", "infra2", 1), listed("d", "", 7)];
  const nodes = nodesOf(members, [
    // Behind another port than the advertised one, twice.
    reading("http://proxy:1", statusOf("a"), true),
    reading("http://proxy:2", statusOf("a")),
    reading("http://127.0.0.1:9", null, true),
  ]);

  const drawn = nodes.map(({ name, state, endpoint }) => `${name} ${state} ${endpoint}`);

  assert.deepEqual(drawn, [
    "infra2 answers http://proxy:2",
    "infra10 notAsked null",
    "d unstarted null",
    "127.0.0.1:9 silent http://127.0.0.1:9",
  ]);
  assert.deepEqual(countVoters(nodes), { voters: 3, needed: 2, answering: 1 });
});

Deno.test("an address that answers is shown as connecting until the list of members names it or cannot be read", () => {
  const endpoints = [reading("http://127.0.0.1:1", statusOf("a")), reading("http://127.0.0.1:9", null, true)];

  const states = (members: readonly ListedMember[] | null) =>
    nodesOf(members, endpoints).map(({ name, state }) => `${name} ${state}`);

  assert.deepEqual(states(null), ["127.0.0.1:1 asking", "127.0.0.1:9 silent"]);
  assert.deepEqual(states([listed("a", "infra1", 1)]), ["infra1 answers", "127.0.0.1:9 silent"]);
  assert.deepEqual(states([]), ["127.0.0.1:1 answers", "127.0.0.1:9 silent"]);
});

Deno.test("the newest term determines the leader; a member in a newer term without a leader is believed", () => {
  assert.deepEqual(
    leadershipOf([statusOf("a", { term: 3, leader: "a" }), statusOf("b", { term: 4, leader: "b" })], 2),
    {
      id: "b",
      term: 4,
    },
  );
  assert.equal(leadershipOf([statusOf("a", { term: 3 }), statusOf("b", { term: 4, leader: null })], 2), null);
  assert.deepEqual(
    leadershipOf([statusOf("a", { term: 3 }), statusOf("b", { term: 3, leader: null })], 2)?.id,
    "a",
  );
  assert.equal(leadershipOf([], 2), null);
});

Deno.test("a leader that a quorum still follows outlasts a cut-off member's newer term", () => {
  const [a, b] = ["a", "b"].map((id) => statusOf(id, { term: 3, leader: "a" }));
  const cutOff = statusOf("c", { term: 9, leader: null });

  assert.deepEqual(leadershipOf([a, b, cutOff], 2), { id: "a", term: 3 });
  assert.equal(leadershipOf([a, b, cutOff], 3), null, "two of five");
  assert.equal(leadershipOf([a, a, cutOff], 2), null, "two addresses of one member");
  assert.equal(leadershipOf([a, { ...b, isLearner: true }, cutOff], 2), null, "a learner");
  assert.equal(
    leadershipOf([b, statusOf("d", { term: 3, leader: "a" }), cutOff], 2),
    null,
    "a silent leader",
  );
});

Deno.test("the event list reports each change once, and no member that was there from the start", () => {
  const observer = new EventObserver();
  const a: AttachedNode = {
    key: "a",
    id: "a",
    name: "infra1",
    isLearner: false,
    peerUrls: [],
    endpoint: "http://1",
    offered: null,
    state: "answers",
  };
  const b: AttachedNode = { ...a, key: "b", id: "b", name: "infra2", endpoint: "http://2", state: "asking" };
  const leader = { id: "a", term: 2 };
  take(observer, { nodes: [{ ...a, state: "silent" }], leader: null }, 0);
  assert.equal(observer.entries.length, 0, "nobody has answered yet");

  take(observer, { nodes: [a, b], leader }, 1);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader }, 2);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader }, 3);
  take(observer, { nodes: [{ ...a, state: "silent" }, { ...b, state: "answers" }], leader: null }, 4);
  take(observer, {
    nodes: [{ ...a, state: "silent" }, { ...b, state: "answers" }],
    leader: { id: "b", term: 3 },
  }, 5);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader: { id: "b", term: 3 } }, 6);
  const c: AttachedNode = {
    ...a,
    key: "c",
    id: "c",
    name: "c",
    endpoint: null,
    state: "unstarted",
    isLearner: true,
  };
  take(observer, { nodes: [a, { ...b, state: "answers" }, c], leader: { id: "b", term: 3 } }, 7);
  take(observer, { nodes: [a, { ...b, state: "answers" }], leader: { id: "b", term: 3 } }, 8);

  const kinds = observer.entries.map(({ what, atMs }) =>
    `${atMs} ${what.kind} ${"name" in what ? what.name : ""}`.trim()
  );
  assert.deepEqual(kinds, [
    "1 attached",
    "1 found infra1",
    "4 silent infra1",
    "4 noLeader",
    "5 leads infra2",
    "6 back infra1",
    "8 added c",
    "8 removed c",
  ]);
  assert.equal((observer.entries[0]!.what as Extract<ObservedEvent, { kind: "attached" }>).members, 2);
});

Deno.test("a new member is reported as added, even if its address was polled before the list named it", () => {
  const observer = new EventObserver(), leader = { id: "a", term: 2 };
  const [a, b] = [listed("a", "infra1", 1), listed("b", "infra2", 3)];
  const endpoints = [
    reading("http://127.0.0.1:1", statusOf("a")),
    reading("http://127.0.0.1:3", statusOf("b")),
  ];
  take(observer, { nodes: nodesOf([a], endpoints.slice(0, 1)), leader }, 0);

  take(observer, { nodes: nodesOf([a], endpoints), leader }, 1);
  take(observer, { nodes: nodesOf([a, b], endpoints), leader }, 2);

  assert.deepEqual(observer.entries.slice(2).map(({ what }) => what), [
    { kind: "added", name: "infra2", isLearner: false },
  ]);
});

Deno.test("an election is listed only if the term has grown or a vote was seen, however often contact is lost", () => {
  const node = (state) => ({ key: "a", id: "a", name: "a", endpoint: "http://1", state });
  for (let seed = 1; seed <= 50; seed++) {
    const prng = new Prng(seed), observer = new EventObserver(), seenTerms = new Set<number>();
    for (let atMs = 0, term = 2; atMs < 60; atMs++) {
      if (prng.chance(100)) term += prng.between(1, 3);
      const state = prng.pick(["answers", "answers", "silent", "needsLogin"]);
      const leader = state === "answers" && prng.chance(800) ? { id: "a", term } : null;
      if (leader) seenTerms.add(term);
      take(observer, { nodes: [node(state)], leader }, atMs);
    }

    const elected = observer.entries.flatMap(({ what }) => what.kind === "leads" ? [what.term] : []);
    assert.deepEqual(elected, [...seenTerms].slice(1), `seed ${seed}`);
  }

  const observer = new EventObserver();
  take(observer, { nodes: [node("answers")], leader: null }, 0);
  observer.add(1, { kind: "voted", name: "a", candidate: "a", term: 5, granted: true });
  take(observer, { nodes: [node("answers")], leader: { id: "a", term: 5 } }, 2);
  assert.equal(observer.entries.at(-1)!.what.kind, "leads");
});

Deno.test("a member that refuses this user is not reported as down, nor its cluster as leaderless", () => {
  const member = { id: "a", name: "infra1", peerUrls: [], clientUrls: [], isLearner: false };
  const nodesWith = (error) =>
    nodesOf(
      [member],
      [{
        endpoint: "http://1",
        status: { header: { memberId: "a" } },
        error,
        answers: error === null,
      }],
    );
  for (const message of ["user name is empty", "permission denied", "authentication failed"]) {
    const observer = new EventObserver();
    take(observer, { nodes: nodesWith(null), leader: { id: "a", term: 2 } }, 0);

    for (const error of [{ kind: "refused", message }, { kind: "silent", why: "unreachable" }, null]) {
      take(observer, { nodes: nodesWith(error), leader: null }, 1);
    }

    const kinds = observer.entries.slice(2).map(({ what }) => what.kind);
    assert.deepEqual(kinds, ["needsLogin", "leaderUnknown", "silent", "back", "noLeader"]);
  }
});
