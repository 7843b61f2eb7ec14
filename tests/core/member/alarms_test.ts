// The list of alarms is part of the replicated state, so its order must not depend on history.

import assert from "node:assert/strict";
import { Alarms, describeAlarm, NO_MEMBER } from "#core/member/replication/alarms.ts";
import { A, B, C } from "./manual_member.ts";

Deno.test("alarms are listed once each, by member", () => {
  const alarms = new Alarms();

  for (const member of [B, C, A, B]) alarms.raise({ member, alarm: "corrupt" });

  assert.deepEqual(alarms.list("corrupt").map(({ member }) => member), [A, B, C]);
});

Deno.test("an alarm's text omits a member ID of zero, as protobuf's text form does", () => {
  assert.equal(describeAlarm({ member: A, alarm: "corrupt" }), "memberID:1 alarm:CORRUPT ");
  assert.equal(describeAlarm({ member: NO_MEMBER, alarm: "corrupt" }), "alarm:CORRUPT ");
});
