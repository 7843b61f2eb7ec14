// When a running member says that a peer is gone, or catching up.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { findLagging } from "#workers/deno/diagnosis/lagging.ts";
import { narrate } from "#workers/deno/narration.ts";

const MEMBERS = [1, 2, 3].map((number) => ({
  id: memberIdOf(number),
  name: `infra${number}`,
  clientUrls: [`http://localhost:${number}2379`],
  isLearner: false,
}));

/** The first line after the opening. infra2's link is down for the first check after it. */
async function newsWhen({ isThirdDown = false, lagging = [] }): Promise<string> {
  const [{ id }, flaky] = MEMBERS;
  const member = { id, leader: id, term: 2, machine: { members: { list: () => MEMBERS } } };
  const told = Promise.withResolvers<string>();
  let checkCount = 0;
  const local = {
    member,
    reaches: (peer) => peer === flaky.id ? checkCount !== 1 : !isThirdDown || checkCount < 3,
    findLagging: async () => checkCount > 0 ? lagging : [],
    lastHandOver: () => null,
  };
  await narrate(local, (line) => checkCount++ > 0 && line && told.resolve(line.text), told.promise);
  return await told.promise;
}

Deno.test("a link that is down for one check is no news, but one that stays down is", async () => {
  assert.match(await newsWhen({ isThirdDown: true }), /^(?!.*infra2).*infra3/);
});

Deno.test("even the shortest absence is news if it leaves the member behind", async () => {
  const lagging = [{ member: MEMBERS[1].id, applied: 5, committed: 9 }];

  assert.match(
    await newsWhen({ lagging }),
    /^infra2 is catching up \(5 of 9 entries\)\..* none of them may fail/,
  );
});

Deno.test("a member that follows a steady load has caught up, unlike a stuck or a silent one", async () => {
  const askers = {
    leader: () => ({ commit: 9_000, applied: 9_000, revision: 8_000 }),
    steady: (askedCount) => ({ applied: 3_000 + 6_000 * askedCount }),
    stuck: () => ({ applied: 8_999 }),
    silent: () => ({}),
    etcd: () => ({ revision: 8_000 }),
    stuckEtcd: () => ({ revision: 7 }),
  };
  const asked: string[] = [];

  const lagging = await findLagging(Object.keys(askers), async (name) => {
    const askedCount = asked.filter((one) => one === name).length;
    asked.push(name);
    return askers[name](askedCount);
  });

  assert.deepEqual(lagging.map(({ member, applied }) => [member, applied]), [
    ["stuck", 8_999],
    ["silent", null],
    ["stuckEtcd", null],
  ]);
});
