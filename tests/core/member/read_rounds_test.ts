// A follower's read round, when the leader is replaced before confirming it.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import { message } from "#core/member/raft/message.ts";
import { A, B, C, ManualMember, memberOptions } from "./manual_member.ts";

/** The read requests that the new leader gets before any tick. */
function askedOfNewLeader(behaviour: number) {
  const member = new ManualMember(memberOptions(3, { behaviour }));
  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 3 }));
  const requestId = member.send(rangeRequest({ key: utf8("k") }));
  assert(member.sentTo(B).some(({ kind }) => kind === "readIndex"));
  member.swapForCopy();
  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 3 }));
  assert(!member.sentTo(B).some(({ kind }) => kind === "readIndex"), "the same leader is asked once");

  member.receive(message({ kind: "heartbeat", from: C, to: A, term: 4 }));

  return { member, requestId, asked: member.sentTo(C).filter(({ kind }) => kind === "readIndex") };
}

Deno.test("a new leader is asked at once, and its confirmation answers the read", () => {
  const { member, requestId, asked: [{ entries }] } = askedOfNewLeader(4);

  member.receive(message({ kind: "readIndexReply", from: C, to: A, term: 4, index: 1, entries }));

  assert.equal(member.responsesTo(requestId)[0].response.kind, "ok");
});

Deno.test("in behaviour 3, the round waits for its timer", () => {
  assert.deepEqual(askedOfNewLeader(3).asked, []);
});
