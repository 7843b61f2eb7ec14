// Tests when a leader sends appends immediately, and when it batches them.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { message } from "#core/member/raft/mod.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { AppendPace } from "#workers/deno/peer/append_pace.ts";

const [LEADER, FOLLOWER] = [memberIdOf(1), memberIdOf(2)];

/** A leader's link to a follower that has entries 1 and 2, which were written in the same millisecond. */
function steadyLink() {
  const sent = [];
  let onSent = () => {};
  const link = {
    nowMs: 0,
    /** Entries after `index`. */
    append(index, count, commit, { term = 1, bytes = 1 } = {}) {
      const entries = Array.from(
        { length: count },
        (_, i) => ({ index: index + 1 + i, term, kind: "normal", data: new Uint8Array(bytes) }),
      );
      pace.add(message({ kind: "append", from: LEADER, to: FOLLOWER, term, index, entries, commit }));
    },
    hear: (fields) =>
      pace.onFrame(encodeMessage(message({ from: FOLLOWER, to: LEADER, term: 1, ...fields }))),
    /** "after 2: 3 4, commit 3" for each append since the last call. */
    take: () => sent.splice(0),
    async takeInTime() {
      link.nowMs += 10;
      await new Promise((resolve) => onSent = resolve);
      return link.take();
    },
    [Symbol.dispose]: () => pace.clear(),
  };
  const pace = new AppendPace(({ index, entries, commit }) => {
    sent.push(`after ${index}:${entries.map(({ index }) => ` ${index}`).join("")}, commit ${commit}`);
    onSent();
  }, () => link.nowMs);
  link.append(0, 1, 0);
  link.append(1, 1, 0);
  assert.equal(link.take().length, 2);
  return link;
}

Deno.test("a follower in the quorum gets entries immediately, and the commit index with the next append or soon after", async () => {
  using link = steadyLink();
  link.hear({ kind: "appendReply", index: 2 });
  link.append(2, 0, 2);
  link.append(2, 1, 2);
  link.hear({ kind: "appendReply", index: 3 });
  link.append(3, 0, 3);

  assert.deepEqual(link.take(), ["after 2: 3, commit 2"]);
  assert.deepEqual(await link.takeInTime(), ["after 3:, commit 3"]);
});

Deno.test("appends to a follower outside the fastest quorum are batched, until a commit has to wait for it", async () => {
  using link = steadyLink();
  link.append(2, 0, 2);
  link.append(2, 1, 2);
  link.append(3, 0, 3);
  link.nowMs += 4;
  link.append(3, 1, 3);
  assert.deepEqual(link.take(), []);
  assert.deepEqual(await link.takeInTime(), ["after 2: 3 4, commit 3"]);

  link.hear({ kind: "appendReply", index: 4 });
  link.append(4, 1, 4);
  link.append(5, 1, 4);
  assert.deepEqual(link.take(), ["after 4: 5, commit 4", "after 5: 6, commit 4"]);
});

Deno.test("appends are not merged across terms or gaps, or when they are large", () => {
  for (const [index, how] of [[3, { term: 2 }], [7, {}], [3, { bytes: 20_000 }]]) {
    using link = steadyLink();
    link.append(2, 1, 2);
    link.append(index, 1, 2, how);

    assert.equal(link.take()[0], "after 2: 3, commit 2");
  }
});

Deno.test("appends are not delayed for a follower that has clients or has rejected entries", () => {
  for (const frame of [{ kind: "readIndex" }, { kind: "appendReply", reject: true }]) {
    using link = steadyLink();
    link.append(2, 1, 2);
    link.hear(frame);
    link.append(3, 0, 3);

    assert.deepEqual(link.take(), ["after 2: 3, commit 2", "after 3:, commit 3"]);
  }
});

Deno.test("a single write and its commit index are sent immediately", () => {
  using link = steadyLink();
  link.nowMs += 10;
  link.append(2, 1, 2);
  link.append(3, 0, 3);

  assert.deepEqual(link.take(), ["after 2: 3, commit 2", "after 3:, commit 3"]);
});

Deno.test("a write that follows a commit at once is steady load, however long that commit took", () => {
  using link = steadyLink();
  link.nowMs += 30;
  link.append(2, 0, 2);
  link.append(2, 1, 2);

  assert.deepEqual(link.take(), []);
});
