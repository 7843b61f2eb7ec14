// When a running member says that a peer is gone.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { narrate } from "#workers/deno/narration.ts";

Deno.test("a link that is down for one check is no news, but one that stays down is", async () => {
  const members = [1, 2, 3].map((number) => ({
    id: memberIdOf(number),
    name: `infra${number}`,
    clientUrls: [`http://localhost:${number}2379`],
    isLearner: false,
  }));
  const [{ id }, flaky] = members, told = Promise.withResolvers();
  const member = { id, leader: id, term: 2, machine: { members: { list: () => members } } };
  let checkCount = 0;
  const reaches = (peer) => peer === flaky.id ? ++checkCount !== 2 : checkCount < 4;

  const end = narrate(
    { member, reaches, lastHandOver: () => null },
    (line) => line && checkCount > 1 && told.resolve(line),
  );

  assert.match(await told.promise.finally(end), /^(?!.*infra2).*infra3/);
});
