// Tests how entries are batched for a member that paces its responses.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { memberIdOf } from "#core/base/ids.ts";
import { decodeMessage, encodeMessage } from "#core/member/wire/peer_codec.ts";
import { EntryPace } from "#workers/deno/peer/entry_pace.ts";
import { TestCluster } from "../../core/member/raft/cluster.ts";

const SLOW = memberIdOf(3);

Deno.test("a leader batches entries for a member whose responses are paced", async () => {
  const cluster = new TestCluster({ size: 3 });
  const leader = cluster.elect(1);
  const frames = [];
  let released = Promise.withResolvers();
  const pace = new EntryPace(1, (frame) => {
    if (frames.push(frame) === 2) released.resolve();
  });
  /** The number of entries in each append for the paced member. */
  let appends = [];
  const isHeld = (message) => {
    if (message.to === SLOW && message.kind === "append") appends.push(message.entries.length);
    return message.from === SLOW && pace.hold(encodeMessage(message));
  };
  const put = (count) => {
    for (let i = 0; i < count; i++) {
      leader.propose([utf8(`${i}`)]);
      cluster.settle(isHeld);
    }
  };
  const deliverAnswers = async () => {
    await released.promise;
    released = Promise.withResolvers();
    const answers = frames.splice(0).map(decodeMessage);
    appends = [];
    answers.forEach((answer) => cluster.deliver(answer));
    cluster.settle(isHeld);
  };
  put(1);
  await deliverAnswers();

  put(20);

  const withEntries = () => appends.filter((count) => count > 0);
  assert.deepEqual(withEntries(), [1], "the leader waits for the answer to its last message");
  await deliverAnswers();
  assert.equal(withEntries()[0], 19);
  assert(appends.length <= 3, `${appends}`);
  assert.equal(cluster.raft(3).lastIndex, leader.lastIndex);
});

Deno.test("answers to large messages are sent at once, since more entries are waiting", () => {
  const pace = new EntryPace(1, () => assert.fail("nothing was held"));
  pace.onFrame(new Uint8Array(300_000));
  const answer = Uint8Array.of(0x08, 4, 0x10, 1);

  assert.equal(pace.hold(answer), false);
});
