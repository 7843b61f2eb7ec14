// The trace lines that a member sends to its live views, one for each interval.

import assert from "node:assert/strict";
import type { Input, Output } from "#core/member/io.ts";
import { TraceCollector } from "#core/member/view/trace_line.ts";
import { message } from "#core/member/raft/message.ts";
import { PEER, SELF, THIRD, WATCHED_VIEW } from "./watched_view.ts";

Deno.test("a trace line counts messages by link and kind, lists rare events, and stays small", () => {
  const collector = new TraceCollector(SELF);
  const heartbeat: Input = {
    kind: "receive",
    message: message({ kind: "heartbeat", from: PEER, to: SELF, term: 2 }),
  };
  const rejection: Output = {
    kind: "send",
    message: message({ kind: "voteReply", from: SELF, to: THIRD, term: 3, reject: true }),
  };
  const toItself: Output = {
    kind: "send",
    message: message({ kind: "propose", from: SELF, to: SELF, term: 0 }),
  };
  const cast = (granted: boolean): Output => ({
    kind: "trace",
    event: {
      kind: "voteCast",
      for: THIRD,
      term: 3,
      pre: false,
      granted,
      reason: { kind: "other", text: "" },
    },
  });
  const applied: Output = { kind: "trace", event: { kind: "applied", index: 9, revision: 4 } };
  collector.addStep(
    [heartbeat, heartbeat],
    [rejection, toItself, applied, ...Array.from({ length: 70 }, () => cast(false))],
  );

  const line = collector.takeLine(WATCHED_VIEW);

  assert.deepEqual(line.messages, [
    { from: "b2", to: "1", kind: "heartbeat", reject: false, count: 2 },
    { from: "1", to: "c3", kind: "voteReply", reject: true, count: 1 },
  ]);
  assert.deepEqual(line.events[0], { kind: "vote", for: "c3", term: 3, pre: false, granted: false });
  assert.equal(line.events.length, 64);
  assert.equal(line.untold, 6);
  assert.equal(line.glance.log.length, 64);
  assert.equal(line.glance.log.at(-1)?.index, 100);
  assert.deepEqual(line.glance.votes, [{ voter: "b2", granted: true }]);
  assert.deepEqual(collector.takeLine(WATCHED_VIEW).messages, [], "message counts are reset for each line");
});
