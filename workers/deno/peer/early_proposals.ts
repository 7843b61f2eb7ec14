// Makes the proposals of an etcd peer wait at the leader until that peer has accepted entries or a snapshot. etcd
// learns the outcome of a proposal only by applying its entry:
//
// 1. etcd C joins, and at once proposes to publish its name. Leader A commits that.
// 2. A sends C a snapshot, which includes the entry.
// 3. C serves no client until its proposal has timed out, after seven seconds, and it has proposed again.

import type { MemberId } from "#core/base/ids.ts";
import type { Input } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { EtcdPeers } from "./etcd_peers.ts";

/** For each peer. Further proposals do not wait. */
const HELD_COUNT_MAX = 16;

export class EarlyProposals {
  readonly #member: Pick<Member, "leads">;
  readonly #etcdPeers: Pick<EtcdPeers, "isEtcd">;
  /** The etcd peers that have accepted something from this member. */
  readonly #following = new Set<MemberId>();
  readonly #held = new Map<MemberId, Input[]>();

  constructor(member: Pick<Member, "leads">, etcdPeers: Pick<EtcdPeers, "isEtcd">) {
    this.#member = member;
    this.#etcdPeers = etcdPeers;
  }

  /** The inputs of a step, without the proposals that must wait, and with those that need not any more. */
  reorder(inputs: readonly Input[]): readonly Input[] {
    if (!this.#member.leads) {
      // Their clients have given up by the time that this member leads again.
      this.#held.clear();
      return inputs;
    }
    return inputs.some(this.#isFromNewcomer) ? inputs.flatMap((input) => this.#inPlaceOf(input)) : inputs;
  }

  readonly #isFromNewcomer = (input: Input): boolean =>
    input.kind === "receive" && this.#etcdPeers.isEtcd(input.message.from) &&
    !this.#following.has(input.message.from);

  #inPlaceOf(input: Input): Input[] {
    if (input.kind !== "receive" || !this.#isFromNewcomer(input)) return [input];
    const { kind, from, reject } = input.message, held = this.#held.get(from) ?? [];
    if (kind === "propose" && held.length < HELD_COUNT_MAX) {
      this.#held.set(from, [...held, input]);
      return [];
    }
    if (kind !== "appendReply" || reject) return [input];
    this.#following.add(from);
    this.#held.delete(from);
    return [input, ...held];
  }
}
