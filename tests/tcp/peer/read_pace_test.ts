// Which followers a leader asks to confirm a read, and when the others hear from it.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { message } from "#core/member/raft/mod.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";
import { ReadPace } from "#workers/deno/peer/read_pace.ts";

const contextOf = (read) => read === 0 ? new Uint8Array() : Uint8Array.of(read, 0, 0, 0, 0, 0, 0, 0);

/** Member 1 leads. The members after the voters are learners. */
function leaderOf(voterCount, memberCount = voterCount) {
  const ids = Array.from({ length: memberCount }, (_, at) => memberIdOf(at + 1)), sent = [];
  let onSent = () => {};
  const send = (to, frame) => {
    sent.push(`${decodeMessage(frame).context[0] ?? 0} to ${ids.indexOf(to) + 1}`);
    onSent();
  };
  const pace = new ReadPace({ send, close() {} }, () => ids.slice(0, voterCount), () => leader.nowMs);
  const leader = {
    nowMs: 0,
    /** Read 0 is a heartbeat without a read. */
    broadcast(read) {
      const context = contextOf(read);
      for (const to of ids.slice(1)) {
        pace.network.sendHeartbeat(message({ kind: "heartbeat", from: ids[0], to, term: 2, context }));
      }
      return sent.splice(0);
    },
    hear(read, ...numbers) {
      for (const number of numbers) {
        pace.onMessage({ kind: "heartbeatReply", from: memberIdOf(number), context: contextOf(read) });
      }
    },
    async sentLate() {
      leader.nowMs += 10;
      await new Promise((resolve) => onSent = resolve);
      return sent.splice(0);
    },
    [Symbol.dispose]: () => pace.network.close(),
  };
  return leader;
}

Deno.test("steady reads go to the faster follower, and to the other one if that stalls", async () => {
  using leader = leaderOf(3);
  assert.deepEqual(leader.broadcast(1), ["1 to 2", "1 to 3"]);
  leader.hear(1, 3, 2);

  assert.deepEqual([leader.broadcast(2), leader.broadcast(3)], [["2 to 3"], ["3 to 3"]]);
  assert.deepEqual(await leader.sentLate(), ["3 to 2"]);

  assert.deepEqual(leader.broadcast(4), ["4 to 2", "4 to 3"]);
  leader.hear(4, 2);
  assert.deepEqual(leader.broadcast(5), ["5 to 2"]);
});

Deno.test("learners, repeated replies and replies to older reads do not count towards the fastest quorum", () => {
  using leader = leaderOf(4, 5);
  leader.broadcast(2);
  leader.hear(1, 2);
  leader.hear(2, 5, 4, 4);
  assert.equal(leader.broadcast(3).length, 4);

  leader.hear(2, 3);

  assert.deepEqual(leader.broadcast(4), ["4 to 3", "4 to 4"]);
});

Deno.test("the slower follower gets periodic heartbeats, isolated reads, and ten steady reads a second", () => {
  using leader = leaderOf(3);
  const heardAtMs = [];

  for (; leader.nowMs < 210; leader.nowMs++) {
    if (leader.broadcast(leader.nowMs + 1).length === 2) heardAtMs.push(leader.nowMs);
    leader.hear(leader.nowMs + 1, 2);
  }

  assert.deepEqual(heardAtMs, [0, 100, 200]);
  assert.deepEqual(leader.broadcast(0), ["0 to 2", "0 to 3"]);
  assert.deepEqual(leader.broadcast(210), ["210 to 2", "210 to 3"]);
  leader.hear(210, 2);
  leader.nowMs += 10;
  assert.deepEqual(leader.broadcast(211), ["211 to 2", "211 to 3"]);
});
