// Tells from a peer's heartbeats whether it leads, even if the history gate keeps them from the member.

/** The first bytes of a raftpb.Message: its type. */
const TYPE_FIELD = 0x08, HEARTBEAT = 8;
/** A leader without a majority steps down within two election timeouts. */
const TIMEOUT_COUNT = 3;
/** After a longer silence, a new leadership may have begun. */
const GAP_MS_MAX = 2_000;

export class PeerLeadership {
  #firstAtMs = 0;
  #lastAtMs = -Infinity;

  onFrame(frame: Uint8Array, nowMs: number): void {
    if (frame[0] !== TYPE_FIELD || frame[1] !== HEARTBEAT) return;
    if (nowMs - this.#lastAtMs > GAP_MS_MAX) this.#firstAtMs = nowMs;
    this.#lastAtMs = nowMs;
  }

  hasLasted(electionMs: number, nowMs: number): boolean {
    return nowMs - this.#lastAtMs < electionMs &&
      this.#lastAtMs - this.#firstAtMs > TIMEOUT_COUNT * electionMs;
  }
}
