// Keeps etcd from applying an entry whose password it would misread (core/member/wire/password_entry.ts). A leader
// drops such an append, and sends a snapshot once it has applied the entry: a snapshot holds the hash where etcd
// expects it. To Raft, the append was lost, and the peer then acknowledges a later index.

import type { LogIndex, MemberId } from "#core/base/ids.ts";
import { hasEntriesOf35 } from "#core/base/versions.ts";
import type { Input } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { Timing } from "#core/member/options.ts";
import type { Network } from "#core/member/ports.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import { isQuorum } from "#core/member/raft/quorum.ts";
import type { Entry } from "#core/member/raft/types.ts";
import { snapshotOf } from "#core/member/replication/state_snapshot.ts";
import { passwordFormOf, withPlaceholder } from "#core/member/wire/password_entry.ts";
import { placeholderPassword } from "../credentials/stored_password.ts";
import type { EtcdPeers } from "./etcd_peers.ts";

interface Parts {
  readonly member: Pick<Member, "id" | "machine" | "config" | "commit" | "termAt">;
  readonly network: Network & Required<Pick<Network, "sendAppend" | "sendSnapshot" | "connectedPeers">>;
  readonly etcdPeers: Pick<EtcdPeers, "isEtcd" | "isEtcd34" | "hasEtcd34" | "hasAnswered">;
  readonly timing: Pick<Timing, "tickMs" | "requestTimeoutTicks">;
  readonly nowMs: () => number;
  /** A peer of etcd 3.4 gets this entry without its password. */
  readonly onPasswordLost: (peer: MemberId, index: LogIndex) => void;
}

interface Transfer {
  /** Of the snapshot. */
  readonly index: LogIndex;
  /** From then on, it counts as lost. */
  readonly repeatAtMs: number;
}

interface Stall {
  readonly commit: LogIndex;
  readonly sinceMs: number;
  isReported: boolean;
}

export class PasswordGuard {
  /** The network for the member's driver. */
  readonly network: Network;
  readonly #parts: Parts;
  /** The time for which a client waits. */
  readonly #patienceMs: number;
  readonly #transfers = new Map<MemberId, Transfer>();
  readonly #stalls = new Map<MemberId, Stall>();

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#patienceMs = parts.timing.tickMs * parts.timing.requestTimeoutTicks;
    this.network = { ...parts.network, sendAppend: (append) => this.#sendAppend(append) };
  }

  /**
   * Corrects the proposals that other members forward: an earlier release of Flotilla puts the hash into the wrong
   * field, and etcd 3.5 leaves 3.4 with an empty password. If the quorum needs an etcd 3.4, such an entry could not
   * be committed. It is then dropped, and its client times out.
   */
  admit(inputs: readonly Input[]): readonly Input[] {
    if (!inputs.some(proposesHash)) return inputs;
    const needsEtcd34 = this.#needsEtcd34();
    return inputs.flatMap((input): Input[] => {
      if (input.kind !== "receive" || !proposesHash(input)) return [input];
      const proposed = input.message.entries;
      const entries = needsEtcd34
        ? proposed.filter((entry) => !lacksPlainPassword(entry))
        : proposed.map(corrected);
      return entries.length === 0 ? [] : [{ ...input, message: { ...input.message, entries } }];
    });
  }

  onSnapshotSent(peer: MemberId, ok: boolean): void {
    const transfer = this.#transfers.get(peer);
    if (transfer === undefined) return;
    // etcd answers the transfer before it installs the snapshot, so Raft may repeat the append meanwhile.
    if (ok) this.#transfers.set(peer, { ...transfer, repeatAtMs: this.#parts.nowMs() + this.#patienceMs });
    else this.#transfers.delete(peer);
  }

  #needsEtcd34(): boolean {
    const { member, network, etcdPeers } = this.#parts, { voters } = member.config;
    if (!etcdPeers.hasEtcd34) return false;
    const others = [member.id, ...network.connectedPeers()]
      .filter((id) => voters.includes(id) && !etcdPeers.isEtcd34(id));
    return !isQuorum(others.length, voters.length);
  }

  #sendAppend(append: Message): void {
    const { member, network, etcdPeers } = this.#parts, { to, entries } = append;
    // It answers the next heartbeat, and so tells what it is.
    if (!etcdPeers.hasAnswered(to)) {
      return entries.some(lacksPlainPassword) ? undefined : network.sendAppend(append);
    }
    if (!etcdPeers.isEtcd(to)) return network.sendAppend(append);

    if (this.#startsLogOfNewerEtcd(append)) return this.#sendSnapshot(append, 1);
    const withheld = entries.find((entry) => this.#isWithheld(entry, to));
    if (withheld === undefined) return network.sendAppend(append);
    if (withheld.index <= member.machine.applied) return this.#sendSnapshot(append, withheld.index);
    // A snapshot cannot carry an entry that is not committed, and the quorum may need this peer.
    if (etcdPeers.isEtcd34(to) && !this.#hasStalled(to, withheld.index)) return;
    network.sendAppend({ ...append, entries: entries.map(corrected) });
  }

  /**
   * While etcd 3.4 can still join, a newer etcd must not hold the log from its first entry. As a leader, it would
   * send all of it to that member, with passwords that 3.4 cannot read. Without the first entry, it sends a snapshot.
   */
  #startsLogOfNewerEtcd({ to, entries }: Message): boolean {
    return entries[0]?.index === 1 && this.#admitsEtcd34 && !this.#parts.etcdPeers.isEtcd34(to);
  }

  get #admitsEtcd34(): boolean {
    const { clusterVersion } = this.#parts.member.machine;
    return clusterVersion !== null && !hasEntriesOf35(clusterVersion);
  }

  #isWithheld(entry: Entry, etcd: MemberId): boolean {
    const form = entry.kind === "normal" ? passwordFormOf(entry.data) : null;
    return form === "hashAsPassword" || (form === "hashOnly" && this.#parts.etcdPeers.isEtcd34(etcd));
  }

  /** @param index of the entry that the snapshot must include. */
  #sendSnapshot({ from, to, term }: Message, index: LogIndex): void {
    const { member, network, nowMs } = this.#parts, { machine } = member;
    const transfer = this.#transfers.get(to);
    const isUnderWay = transfer !== undefined && nowMs() < transfer.repeatAtMs &&
      (transfer.index >= index || transfer.repeatAtMs === Infinity);
    const appliedTerm = member.termAt(machine.applied);
    // Raft repeats the append after the peer's next heartbeat.
    if (isUnderWay || appliedTerm === null || machine.kv.isCompacting) return;
    if (!network.connectedPeers().includes(to)) return;
    const snapshot = snapshotOf(machine, {
      index: machine.applied,
      term: appliedTerm,
      confState: member.config,
    });
    this.#transfers.set(to, { index: machine.applied, repeatAtMs: Infinity });
    network.sendSnapshot(message({ kind: "snapshot", from, to, term, snapshot }));
  }

  /**
   * Whether the other members have failed to commit this entry, although the peer is there. Holding it back any
   * longer would stop all writes:
   *
   * 1. A and B are Flotilla, and C is an etcd 3.4 that has never answered. A proposes a password as a hash.
   * 2. B fails before it has the entry. C starts, and elects A.
   * 3. Only C can complete a quorum for that entry, and so for any later one.
   */
  #hasStalled(peer: MemberId, index: LogIndex): boolean {
    const { member: { commit }, network, nowMs, onPasswordLost } = this.#parts;
    if (index <= commit || !this.#needsEtcd34() || !network.connectedPeers().includes(peer)) {
      this.#stalls.delete(peer);
      return false;
    }
    if (this.#stalls.get(peer)?.commit !== commit) {
      this.#stalls.set(peer, { commit, sinceMs: nowMs(), isReported: false });
    }
    const stall = this.#stalls.get(peer)!;
    if (nowMs() - stall.sinceMs < this.#patienceMs) return false;
    if (!stall.isReported) onPasswordLost(peer, index);
    stall.isReported = true;
    return true;
  }
}

function proposesHash(input: Input): boolean {
  return input.kind === "receive" && input.message.kind === "propose" &&
    input.message.entries.some(lacksPlainPassword);
}

function lacksPlainPassword({ kind, data }: Entry): boolean {
  const form = kind === "normal" ? passwordFormOf(data) : null;
  return form === "hashOnly" || form === "hashAsPassword";
}

function corrected(entry: Entry): Entry {
  return lacksPlainPassword(entry)
    ? { ...entry, data: withPlaceholder(entry.data, placeholderPassword()) }
    : entry;
}
