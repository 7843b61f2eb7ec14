import assert from "node:assert/strict";
import { type MemberId, memberIdOf } from "#core/base/ids.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import { EarlyProposals } from "#workers/deno/peer/early_proposals.ts";

const [LEADER, FLOTILLA, ETCD] = [1, 2, 3].map(memberIdOf);
const inputOf = (from: MemberId, kind: Message["kind"], reject = false) =>
  ({ kind: "receive", message: message({ kind, from, to: LEADER, term: 2, reject }) }) as const;
const etcdPeers = { isEtcd: (peer: MemberId) => peer === ETCD };

Deno.test("a proposal of an etcd that joins waits until it has accepted entries or a snapshot", () => {
  const early = new EarlyProposals({ leads: true }, etcdPeers);
  const [proposal, ours] = [inputOf(ETCD, "propose"), inputOf(FLOTILLA, "propose")];
  const [rejection, acceptance] = [inputOf(ETCD, "appendReply", true), inputOf(ETCD, "appendReply")];

  assert.deepEqual(early.reorder([proposal, ours, rejection]), [ours, rejection]);
  assert.deepEqual(early.reorder([acceptance]), [acceptance, proposal]);
  assert.deepEqual(early.reorder([proposal]), [proposal]);
});

Deno.test("a follower holds no proposal back", () => {
  const inputs = [inputOf(ETCD, "propose")];

  assert.deepEqual(new EarlyProposals({ leads: false }, etcdPeers).reorder(inputs), inputs);
});
