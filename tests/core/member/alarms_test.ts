// The list of alarms is part of the replicated state, so its order must not depend on history.

import assert from "node:assert/strict";
import { Alarms } from "#core/member/replication/alarms.ts";
import { A, B, C } from "./manual_member.ts";

Deno.test("alarms are listed once each, by member", () => {
  const alarms = new Alarms();

  for (const member of [B, C, A, B]) alarms.raise({ member, alarm: "corrupt" });

  assert.deepEqual(alarms.list("corrupt").map(({ member }) => member), [A, B, C]);
});
