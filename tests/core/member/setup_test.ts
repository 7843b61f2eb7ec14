// Which entries of a real cluster's log count as its setup.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { joinLock, joinMark } from "#core/member/membership/join_leases.ts";
import { lastSetupIndex } from "#core/member/view/setup.ts";

const own = (kind, term = 2) => ({ kind: "normal", term, internal: { kind } });
const entry = (kind, details) => ({ kind, term: 2, details });
const lease = (kind, id) => entry("normal", { kind, lease: id });
const FOUNDING = [entry("confChangeV1", { kind: "add" }), own("noOp"), own("publish"), own("clusterVersion")];

function learner(number) {
  const member = memberIdOf(number), mark = joinMark([`http://localhost:${number}`]);
  const add = entry("confChangeV1", { kind: "addLearner", member, joinMark: mark });
  const promote = entry("confChangeV1", { kind: "promote", member });
  const locked = [lease("leaseGrant", mark), add];
  const join = [lease("leaseGrant", joinLock()), ...locked, lease("leaseRevoke", joinLock())];
  return { add, promote, join: [...join, own("publish"), promote, lease("leaseRevoke", mark)] };
}

const setupOf = (...cells) => lastSetupIndex(cells.map((cell, at) => ({ ...cell, index: at + 1 })));

Deno.test("the founding and the first joins are setup, but an election after them is not", () => {
  assert.equal(setupOf(...FOUNDING, ...learner(2).join, ...learner(3).join, own("noOp", 3)), 18);
  assert.equal(setupOf(...FOUNDING, own("noOp", 3), own("publish", 3), ...learner(2).join), 13);
});

Deno.test("the setup ends before a user's request, wherever it stands and whatever it looks like", () => {
  const log = [...FOUNDING, ...learner(2).join, ...learner(3).join];
  const { add, promote } = learner(4);
  const requests = [
    lease("leaseGrant", "0000000000000007"),
    lease("leaseRevoke", "0000000000000007"),
    add,
    promote,
  ];

  for (const request of [...requests, entry("normal", undefined)]) {
    for (let at = FOUNDING.length; at <= log.length; at++) {
      assert.equal(setupOf(...log.toSpliced(at, 0, request)), at);
    }
  }
});
