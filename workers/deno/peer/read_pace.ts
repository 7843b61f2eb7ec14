// Under steady load, sends the heartbeat that confirms a read only to the fastest quorum. With three members, that
// halves the messages of a read. The others get it late, or get a newer one instead, which Raft tolerates: a
// heartbeat confirms all earlier reads too, and Raft still counts the replies itself.
//
// The leader's periodic heartbeats still go to all followers. If a fast follower stalls, reads are delayed once, by
// `WAIT_MS`. An isolated read is never delayed.

import { EMPTY_BYTES, equalBytes } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { Message } from "#core/member/raft/message.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import type { Network } from "#core/member/ports.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";

/** How long a heartbeat waits for a newer one. Reads that are closer together count as steady load. */
const WAIT_MS = 10;
/** After this long, a round goes to all followers, to find the fastest again. */
const RANKING_MS = 100;

export class ReadPace {
  /** Heartbeats that this process has delayed. The storm checks that its load causes some. */
  static delayedCount = 0;
  /** The network for the member's driver. */
  readonly network: Network;
  readonly #voters: () => readonly MemberId[];
  readonly #nowMs: () => number;
  /** The newest round of heartbeats. Its messages share one context object. */
  #round: { readonly context: Uint8Array; readonly atMs: number } = { context: EMPTY_BYTES, atMs: -Infinity };
  /** The last round that went to all followers. */
  #fullRound = this.#round;
  /** The first voters that replied to it. */
  readonly #fastest = new Set<MemberId>();
  #hasQuorum = false;
  readonly #held = new Map<MemberId, Message>();
  /** Not cancelled when a heartbeat is replaced, which is cheaper than one timer per read. */
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(network: Network, voters: () => readonly MemberId[], nowMs = () => performance.now()) {
    this.#voters = voters;
    this.#nowMs = nowMs;
    this.network = {
      ...network,
      sendHeartbeat: (heartbeat) => this.#add(heartbeat),
      close: () => {
        if (this.#timer !== null) clearTimeout(this.#timer);
        network.close();
      },
    };
  }

  #add(heartbeat: Message): void {
    const { context, to } = heartbeat, confirmsRead = context.length > 0;
    if (confirmsRead && context !== this.#round.context) this.#beginRound(context);
    if (confirmsRead && this.#hasQuorum && !this.#fastest.has(to)) {
      this.#held.set(to, heartbeat);
      ReadPace.delayedCount += 1;
      this.#timer ??= setTimeout(this.#onTime, WAIT_MS);
    } else {
      this.#held.delete(to);
      this.network.send(heartbeat.to, encodeMessage(heartbeat));
    }
  }

  /** Call this with each message that arrives. */
  onMessage({ kind, from, context }: Message): void {
    if (this.#hasQuorum || kind !== "heartbeatReply" || !equalBytes(context, this.#fullRound.context)) return;
    const voters = this.#voters();
    if (voters.includes(from)) this.#fastest.add(from);
    this.#hasQuorum = this.#fastest.size + 1 >= majorityOf(voters.length);
  }

  #beginRound(context: Uint8Array): void {
    const last = this.#round, atMs = this.#nowMs();
    this.#round = { context, atMs };
    // A periodic heartbeat repeats the context of a waiting read.
    const isSteady = atMs - last.atMs < WAIT_MS && !equalBytes(context, last.context);
    if (isSteady && atMs - this.#fullRound.atMs < RANKING_MS) return;
    this.#fullRound = this.#round;
    this.#fastest.clear();
    this.#hasQuorum = false;
  }

  readonly #onTime = (): void => {
    const leftMs = this.#round.atMs + WAIT_MS - this.#nowMs();
    // A timer may fire a little early.
    this.#timer = this.#held.size > 0 && leftMs >= 0.5 ? setTimeout(this.#onTime, leftMs) : null;
    if (this.#timer !== null) return;
    for (const heartbeat of this.#held.values()) this.network.send(heartbeat.to, encodeMessage(heartbeat));
    if (this.#held.size > 0) this.#round = { ...this.#round, atMs: -Infinity };
    this.#held.clear();
  };
}
