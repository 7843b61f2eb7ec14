// Picks the replies from which the page may speak of the leader: those that held at one and the same moment.
//
// Members are polled at different times, so during a failover their newest replies mix the old leadership with the
// new. Such a mix is real only if the members that differ repeat themselves when they are asked again.

import type { EndpointReading } from "./attached_nodes.ts";
import type { Status } from "./responses.ts";

export interface TimedReply extends EndpointReading {
  /** When the poll began that brought this status, or failed. */
  readonly askedAtMs: number;
  /** When a poll first brought this `positionOf`. */
  readonly changedAtMs: number;
}

/** A frozen member's poll takes seconds to time out. The others' replies wait for it only this long. */
const WAIT_MS_MAX = 400;

export class AgreedReplies {
  #waitsSinceMs: number | null = null;
  /** The newest status that has named a leader in an agreed set. */
  #led: Status | undefined;

  /**
   * @returns `outdated`, the members to ask again, and `agreed`: null while the last set should stay, or else all
   * replies. An outdated status is then marked as a request that is still under way.
   */
  take<Reply extends TimedReply>(
    replies: readonly Reply[],
    nowMs: number,
  ): { readonly outdated: readonly Reply[]; readonly agreed: readonly Reply[] | null } {
    const polled = replies.filter(({ answers, error }) => answers || error !== null);
    const [news] = polled.toSorted((a, b) => b.changedAtMs - a.changedAtMs);
    if (news === undefined) return { outdated: [], agreed: replies };
    const led = news.answers && news.status!.leader !== null ? news.status! : null;
    // A member that has named the same leader and term confirms the news.
    const outdated = polled.filter((reply) =>
      reply !== news && reply.askedAtMs < news.changedAtMs && !(led && positionOf(reply) === positionOf(news))
    );
    // etcd reports the term of the last entry that it has applied, so for a moment a new leader has the old term.
    const hasOldTerm = led !== null && led.term === this.#led?.term && led.leader !== this.#led.leader;
    const sinceMs = Math.min(this.#waitsSinceMs ?? nowMs, news.changedAtMs);
    if ((outdated.length > 0 || hasOldTerm) && Math.abs(nowMs - sinceMs) < WAIT_MS_MAX) {
      this.#waitsSinceMs = sinceMs;
      return { outdated, agreed: null };
    }
    this.#waitsSinceMs = null;
    this.#led = led ?? this.#led;
    return {
      outdated,
      agreed: replies.map((reply) => outdated.includes(reply) ? { ...reply, answers: false } : reply),
    };
  }
}

/** What a reply says of the leadership. Without a leader, the term does not matter. */
export function positionOf({ answers, status }: Pick<EndpointReading, "answers" | "status">): string {
  if (!answers) return "silent";
  return status!.leader === null ? "none" : `${status!.leader} ${status!.term}`;
}
