// Which replies show that a cluster was started over, and which must not.

import assert from "node:assert/strict";
import { KnownHistory } from "#web/pages/attach/connection/known_history.ts";

/** A member's number is its ID and its endpoint. Without `data`, it is etcd. */
interface Reply {
  readonly term?: number;
  readonly index?: number;
  readonly applied?: number;
  readonly revision?: number;
  readonly leader?: number | null;
  readonly data?: string;
  readonly id?: number;
  /** The member that answers for the version. */
  readonly dataOf?: number;
  readonly cluster?: string;
}

type Poll = readonly [member: number, reply: Reply | null];

const all = (reply: Reply | null, members = [1, 2, 3]): Poll[] => members.map((member) => [member, reply]);
const STOP = all(null);
const OLD = { data: "old" }, NEW = { data: "new" };

function isNoticed(polls: readonly Poll[]): boolean {
  const history = new KnownHistory();
  return polls.some(([member, reply], nowMs) => {
    const { term = 2, index = 8, applied = index, revision = 1, leader = 1, data, id = member } = reply ?? {};
    const header = { clusterId: reply?.cluster ?? "c", memberId: String(id), revision, term };
    const status = { header, term, index, applied, leader: leader === null ? null : String(leader) };
    const release = {
      flotilla: data ? "1.0.0" : null,
      data: data && { member: String(reply.dataOf ?? id), id: data },
    };
    const outcome = { endpoint: String(member), answers: reply !== null, status, release, askedAtMs: nowMs };
    history.take(outcome, { clusterId: "c", nowMs });
    return history.isStartedOver;
  });
}

const STARTED_OVER: Record<string, Poll[]> = {
  "new data without writes": [...all(OLD), ...STOP, ...all(NEW)],
  "new data in a later term": [...all(OLD), ...STOP, ...all({ ...NEW, term: 3, index: 9 })],
  "new data between two polls": [...all(OLD), ...all(NEW)],
  "new data on a majority without a leader": [...all(OLD), ...STOP, ...all({ ...NEW, leader: null }, [2, 3])],
  "a founder with new data": [...all(OLD), ...STOP, [1, NEW]],
  "a founder, after a member with a new ID": [...all(OLD), ...STOP, ...all({ ...NEW, id: 7 }, [2, 2]), [
    1,
    NEW,
  ]],
  "new data, after a member that never ran": [...all(OLD, [1, 2]), ...STOP, ...all(NEW, [3, 3, 1])],
  "a page that was opened first": [...STOP, ...all(OLD), ...all(OLD), ...STOP, ...all(NEW, [2, 3])],
  "a low term on the way to the old one": [
    ...all({}),
    ...STOP,
    [1, { term: 1, index: 3, leader: null }],
    [1, {}],
  ],
  "a lower index in a later term": [...all({ index: 9 }), ...STOP, ...all({ term: 3 })],
  "a lower revision": [...all({ revision: 2 }), ...STOP, ...all({ term: 3, index: 20 })],
  "a second leader of a term": [...all({}), ...STOP, ...all({ leader: 2 })],
};

const CONTINUED: Record<string, Poll[]> = {
  "a restart of all": [...all(OLD), ...STOP, ...all({ ...OLD, term: 3, index: 0, revision: 0 })],
  "a restart of all of etcd, which first replays its log": [
    ...all({ revision: 5 }),
    ...STOP,
    ...all({ leader: null, index: 6 }),
    ...all({ term: 3, index: 9, applied: 4 }),
    ...all({ term: 3, index: 9, revision: 5 }),
  ],
  "a network that fails for the page": [...all({}), ...STOP, ...all({})],
  "a member that lags": [...all({ index: 50 }, [1, 2]), [3, {}], ...all(null, [1, 2]), [3, { index: 9 }]],
  "a new leader in the term that etcd has applied": [...all({}), [1, null], ...all({ leader: 2 }, [2, 3])],
  "a wiped member that starts first": [
    ...all(OLD),
    ...STOP,
    [2, { ...NEW, term: 1, leader: null }],
    [2, NEW],
  ],
  "a wiped founder beside the others": [...all(OLD), [1, NEW], ...all({ ...OLD, leader: 2 }, [2, 3]), [
    1,
    NEW,
  ]],
  "a wiped member that rejoins, and later leads alone": [
    ...all(OLD),
    [2, NEW],
    [1, OLD],
    ...all(null, [1, 3]),
    [2, { ...NEW, term: 3, leader: 2 }],
  ],
  "members that are replaced one by one": [
    ...all(OLD),
    ...[1, 2, 3, 1].map((member): Poll => [member, { ...NEW, id: 10 + member, leader: 11 }]),
  ],
  "a member that returns from the wrong folder": [
    ...all({}),
    [1, { cluster: "d" }],
    [1, { term: 3 }],
    ...all(null, [2, 3]),
  ],
  "a load balancer": [[1, OLD], [1, { ...NEW, dataOf: 2 }], [1, { ...NEW, id: 2, leader: 2 }], [1, OLD]],
};

for (const [name, polls] of Object.entries(STARTED_OVER)) {
  Deno.test(`a cluster was started over: ${name}`, () => assert.equal(isNoticed(polls), true));
}

for (const [name, polls] of Object.entries(CONTINUED)) {
  Deno.test(`a cluster continues: ${name}`, () => assert.equal(isNoticed(polls), false));
}
