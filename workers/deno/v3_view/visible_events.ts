// Takes the events of hidden keys out of one watch stream.

import { storedEventsOf } from "#core/member/clients/watch_results.ts";
import type { WatchMessage, WatchResult } from "#core/member/io.ts";
import type { WatchId } from "#core/member/kv/watch_hub.ts";
import { V2_PREFIX } from "./v2_layout.ts";
import { isHidden, reachesHidden } from "./hidden_range.ts";

interface Parts {
  /** Whether the store has hidden keys, or has had some. */
  readonly hasHiddenKeys: () => boolean;
  /** The interval of progress reports. */
  readonly progressMs: number;
  readonly nowMs: () => number;
}

export class VisibleEvents {
  readonly #parts: Parts;
  /** Whether any watch of the stream has included hidden keys. */
  #reachesHidden = false;
  /** For each watch that awaits its first response, oldest first: whether it needs a place in `#answeredAtMs`. */
  readonly #creating: boolean[] = [];
  /** The last response of each watch that includes hidden keys, and has asked for progress reports. */
  readonly #answeredAtMs = new Map<WatchId, number>();
  /** The watches whose client waits for a further fragment. */
  readonly #fragmented = new Set<WatchId>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  onMessage(message: WatchMessage): void {
    if (message.kind !== "create") return;
    const reaches = reachesHidden(message.create);
    this.#reachesHidden ||= reaches;
    this.#creating.push(reaches && message.create.progressNotify);
  }

  /** Null if nothing is left to send. */
  filter(result: WatchResult): WatchResult | null {
    const { watchId, created, cancelled } = result;
    if (created && this.#creating.shift()) this.#answeredAtMs.set(watchId, 0);
    if (!this.#reachesHidden) return result;
    const visible = this.#hasHiddenEvents(result)
      ? { ...result, events: result.events.filter(({ kv }) => !isHidden(kv.key)) }
      : result;
    if (visible !== result && visible.events.length === 0 && !this.#isOwed(result)) return null;
    if (visible.fragment) this.#fragmented.add(watchId);
    else this.#fragmented.delete(watchId);
    if (cancelled) this.#answeredAtMs.delete(watchId);
    else if (this.#answeredAtMs.has(watchId)) this.#answeredAtMs.set(watchId, this.#parts.nowMs());
    return visible;
  }

  #hasHiddenEvents(result: WatchResult): boolean {
    const stored = storedEventsOf(result);
    if (stored === null) return result.events.some(({ kv }) => isHidden(kv.key));
    if (!this.#parts.hasHiddenKeys()) return false;
    for (let index = 0; index < stored.count; index++) {
      if (stored.at(index).record.key.startsWith(V2_PREFIX)) return true;
    }
    return false;
  }

  /**
   * Whether the client needs this response even without events: it ends a series of fragments, or is a progress
   * report. The member sends no report to a watch that gets events, hidden or not.
   */
  #isOwed({ watchId, fragment }: WatchResult): boolean {
    const { nowMs, progressMs } = this.#parts;
    const quietMs = nowMs() - (this.#answeredAtMs.get(watchId) ?? Infinity);
    return !fragment && (this.#fragmented.has(watchId) || quietMs >= progressMs);
  }
}
