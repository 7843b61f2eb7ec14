// Under steady load, drops an acknowledgement that only repeats the last one. A follower with clients gets the
// commit index immediately, in an empty append, and Raft acknowledges that too. This carries no new information,
// and would wake the leader just as the client sends its next request.
//
// A probing leader does wait for such a reply. It probes after a broken connection, and again after each
// heartbeat, so the first acknowledgement after either is always sent.

import { equalBytes } from "#core/base/bytes.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";

/** Writes with shorter pauses between them count as steady load. */
const STEADY_MS = 10;
/** The first bytes of a raftpb.Message: its type. */
const TYPE_FIELD = 0x08, APPEND_REPLY = 4, HEARTBEAT_REPLY = 9;

export class RepeatedAcks {
  readonly #nowMs: () => number;
  /** The last acknowledgement, as long as its first repeat may be dropped. */
  #last: Uint8Array | null = null;
  #connection = 0;
  #sentAtMs = -Infinity;

  constructor(nowMs = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /**
   * Call this with each outgoing frame.
   * @param connection changes whenever a connection to the peer does.
   */
  isNeedless(frame: Uint8Array, connection: number): boolean {
    const type = frame[0] === TYPE_FIELD ? frame[1] : null;
    if (type === HEARTBEAT_REPLY || connection !== this.#connection) this.#last = null;
    this.#connection = connection;
    if (type !== APPEND_REPLY) return false;
    const nowMs = this.#nowMs(), isSteady = nowMs - this.#sentAtMs < STEADY_MS;
    if (isSteady && this.#last !== null && equalBytes(frame, this.#last) && isAcceptance(frame)) {
      this.#last = null;
      return true;
    }
    this.#last = isSteady ? frame : null;
    this.#sentAtMs = nowMs;
    return false;
  }
}

function isAcceptance(frame: Uint8Array): boolean {
  const reply = decodeMessage(frame);
  return reply.kind === "appendReply" && !reply.reject;
}
