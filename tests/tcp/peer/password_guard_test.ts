// The orders of events that real members reach only by chance. tests/tcp/credentials runs the others with etcd.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { passwordFormOf, PLACEHOLDER_PREFIX } from "#core/member/wire/password_entry.ts";
import { decodeLogCommand, encodeLogCommand } from "#core/member/wire/request_codec.ts";
import { EtcdPeers } from "#workers/deno/peer/etcd_peers.ts";
import { PasswordGuard } from "#workers/deno/peer/password_guard.ts";

const [A, B, C] = [1, 2, 3].map(memberIdOf);
const HASH = `$2b$04$${"a".repeat(53)}`;
const PATIENCE_MS = 7_000;
const dataOf = (fields: object, clusterVersion: string) =>
  encodeLogCommand(
    "0000000000000001",
    { kind: "userChangePassword", name: "ann", passwordHash: HASH, ...fields },
    undefined,
    clusterVersion,
  );
const OF_OLD_RELEASE = dataOf({}, "3.4.0"), OF_ETCD_35 = dataOf({}, "3.5.0");
const PLAIN = dataOf({ passwordFor34: "secret" }, "3.4.0");

/** A leads, B is Flotilla, and C is etcd. Entry 5 sets a password. */
class Leader {
  readonly member = {
    id: A,
    machine: new StateMachine(),
    config: { voters: [A, B, C] },
    commit: 4,
    termAt: () => 2,
  };
  readonly sent: Message[] = [];
  readonly lost: number[] = [];
  readonly guard: PasswordGuard;
  connected = [B, C];
  nowMs = 0;

  /** @param version of C; null if it has not answered. */
  constructor(version: string | null) {
    const etcdPeers = new EtcdPeers({
      stored: null,
      lastStoredIndex: 0,
      peers: () => [B, C],
      save: () => true,
    });
    if (version !== null) etcdPeers.onAnswer(C, { kind: "etcd", version });
    const send = (sent: Message) => void this.sent.push(sent);
    this.member.machine.applied = 4;
    this.guard = new PasswordGuard({
      member: this.member,
      network: { sendAppend: send, sendSnapshot: send, connectedPeers: () => this.connected },
      etcdPeers,
      timing: { tickMs: 100, requestTimeoutTicks: PATIENCE_MS / 100 },
      nowMs: () => this.nowMs,
      onPasswordLost: (_peer, index) => this.lost.push(index),
    });
  }

  apply(): void {
    this.member.commit = this.member.machine.applied = 5;
  }

  /** What C gets for an append of entry 5. */
  append(data: Uint8Array): Message | undefined {
    const entries = [{ kind: "normal", index: 5, term: 2, data }] as const;
    this.guard.network.sendAppend!(message({ kind: "append", from: A, to: C, term: 2, index: 4, entries }));
    return this.sent.pop();
  }

  /** What Raft gets for a proposal that B forwards. */
  propose(data: Uint8Array): Uint8Array | undefined {
    const entries = [{ kind: "normal", index: 0, term: 0, data }] as const;
    const proposal = message({ kind: "propose", from: B, to: A, term: 0, entries });
    return this.guard.admit([{ kind: "receive", message: proposal }])[0]?.message.entries[0].data;
  }
}

/** Flotilla reads the same request, and etcd 3.4 a password that is neither the hash nor empty. */
function assertCorrected(data: Uint8Array): void {
  assert.deepEqual(decodeLogCommand(data), decodeLogCommand(OF_OLD_RELEASE));
  assert.equal(passwordFormOf(data), "hashOnly");
  assert(new TextDecoder().decode(data).includes(PLACEHOLDER_PREFIX));
}

Deno.test("a peer that has not said what it is gets no entry that an etcd could misread", () => {
  const leader = new Leader(null);

  assert.deepEqual([OF_OLD_RELEASE, OF_ETCD_35, PLAIN].map((data) => leader.append(data)?.kind), [
    undefined,
    undefined,
    "append",
  ]);
});

Deno.test("etcd 3.4 gets one snapshot once the entry is applied, and another only if that fails", () => {
  const leader = new Leader("3.4.23"), kindSent = () => leader.append(OF_ETCD_35)?.kind;
  assert.equal(kindSent(), undefined);
  leader.apply();

  assert.deepEqual([kindSent(), kindSent()], ["snapshot", undefined]);
  leader.guard.onSnapshotSent(C, false);
  assert.equal(kindSent(), "snapshot");
  leader.guard.onSnapshotSent(C, true);
  assert.equal(kindSent(), undefined);
  leader.nowMs += PATIENCE_MS;
  assert.equal(kindSent(), "snapshot");
});

Deno.test("etcd 3.5 gets an earlier release's entry corrected while it is not committed, and later a snapshot", () => {
  const leader = new Leader("3.5.16");

  assertCorrected(leader.append(OF_OLD_RELEASE)!.entries[0].data);
  leader.apply();
  assert.deepEqual(
    [leader.append(OF_OLD_RELEASE)?.kind, leader.append(OF_ETCD_35)?.kind],
    ["snapshot", "append"],
  );
});

Deno.test("an entry that only etcd 3.4 can commit does not stop the cluster, and gives it no usable password", () => {
  const leader = new Leader("3.4.23");
  const appendLater = () => (leader.nowMs += PATIENCE_MS, leader.append(OF_OLD_RELEASE));
  assert.deepEqual([appendLater(), appendLater()], [undefined, undefined]);

  leader.connected = [C];

  assert.equal(appendLater(), undefined);
  assertCorrected(appendLater()!.entries[0].data);
  appendLater();
  assert.deepEqual(leader.lost, [5]);
});

Deno.test("a forwarded password is corrected, or dropped if the quorum needs an etcd 3.4 that cannot read it", () => {
  const leader = new Leader("3.4.23");
  for (const data of [OF_OLD_RELEASE, OF_ETCD_35]) assertCorrected(leader.propose(data)!);

  leader.connected = [C];

  assert.deepEqual([OF_OLD_RELEASE, OF_ETCD_35, PLAIN].map((data) => leader.propose(data)), [
    undefined,
    undefined,
    PLAIN,
  ]);
});
