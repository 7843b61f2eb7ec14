// Clients that keep a watch open on a simulated cluster. Each reads its events at once, records them, and
// does not reconnect when its stream ends.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS, isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId, Revision } from "#core/base/ids.ts";
import { prefixEnd } from "#core/member/kv/requests.ts";
import { AUTO_WATCH_ID } from "#core/member/kv/watch_hub.ts";
import type { ClientResponse } from "#core/member/io.ts";
import type { WatchNotice } from "./lesson_events.ts";
import type { ScriptRun } from "./script_run.ts";

export const ENDED_WITHOUT_LEADER = "ended: no leader";

export interface ClientStream {
  readonly name: string;
  readonly member: MemberId;
  readonly fromRevision: Revision;
  readonly key: string;
  readonly openedAtMs: number;
  readonly requireLeader: boolean;
  readonly received: string[];
  readonly events: WatchNotice["events"][number][];
  readonly onNotice: ((what: WatchNotice["what"], events: WatchNotice["events"]) => void) | null;
  state: "opening" | "open" | "closed" | "compacted" | "leaderless" | "broken";
}

export class ClientStreams {
  readonly #report: (notice: WatchNotice) => void;
  #run: ScriptRun | null = null;
  readonly #byRequest = new Map<number, ClientStream>();
  /** Events that a proxy's clients have received, by client name. */
  readonly #proxiedEvents = new Map<string, string[]>();

  constructor(report: (notice: WatchNotice) => void) {
    this.#report = report;
  }

  attach(run: ScriptRun): void {
    this.#run = run;
  }

  /** Opens a stream at a member with one watch on it. */
  open(
    { name, member, key, isPrefix, fromRevision, requireLeader = false, onNotice = null }: {
      readonly name: string;
      readonly member: MemberId;
      readonly key: string;
      readonly isPrefix: boolean;
      readonly fromRevision: Revision;
      /** The stream ends when its member has had no leader for a long time. */
      readonly requireLeader?: boolean;
      /** Receives this stream's events, in addition to the listener for all streams. */
      readonly onNotice?: ((what: WatchNotice["what"], events: WatchNotice["events"]) => void) | null;
    },
  ): void {
    const requestId = this.#run!.watch(member, {
      watchId: AUTO_WATCH_ID,
      key: utf8(key),
      rangeEnd: isPrefix ? prefixEnd(utf8(key)) : new Uint8Array(),
      startRevision: fromRevision,
      prevKv: false,
      noPut: false,
      noDelete: false,
      progressNotify: false,
      fragment: false,
    }, requireLeader);
    const openedAtMs = this.#run!.sim.nowMs;
    const settings = { name, member, key, fromRevision, openedAtMs, requireLeader, onNotice };
    this.#byRequest.set(requestId, { ...settings, received: [], events: [], state: "opening" });
  }

  /** In the order in which they were opened. */
  get all(): readonly Readonly<ClientStream>[] {
    return [...this.#byRequest.values()];
  }

  /**
   * Disconnects the clients of this name; no keys change.
   * @returns the number of watches that had the name.
   */
  close(name: string): number {
    const mine = [...this.#byRequest].filter(([, stream]) => stream.name === name && isLive(stream));
    for (const [requestId, stream] of mine) {
      stream.state = "closed";
      this.#run!.cancel(stream.member, requestId);
    }
    return mine.length;
  }

  /** Records events for a client of a proxy, which has no stream at a member. */
  note(name: string, events: WatchNotice["events"]): void {
    const received = this.#proxiedEvents.get(name) ?? [];
    this.#proxiedEvents.set(name, received);
    for (const event of events) received.push(formatEvent(event));
  }

  /** The events that the newest watch of that name has received, one line each; null when there was none. */
  received(name: string): { readonly state: string; readonly lines: readonly string[] } | null {
    const found = [...this.#byRequest.values()].findLast((stream) => stream.name === name);
    if (found) return { state: found.state, lines: found.received };
    const behind = this.#proxiedEvents.get(name);
    return behind === undefined ? null : { state: "open", lines: behind };
  }

  /** @returns false when the response belongs to no stream here. */
  take(requestId: number, response: ClientResponse, last: boolean): boolean {
    const stream = this.#byRequest.get(requestId);
    if (!stream) return false;
    if (!last) this.#run!.taken(stream.member, requestId);
    const notify = (what: WatchNotice["what"], events: WatchNotice["events"] = []) => {
      this.#report({ kind: "watch", name: stream.name, what, fromRevision: stream.fromRevision, events });
      stream.onNotice?.(what, events);
    };
    if (isEtcdError(response)) {
      if (isLive(stream)) {
        stream.state = response.message === ETCD_ERRORS.noLeader.message ? "leaderless" : "broken";
        if (stream.state === "leaderless") stream.received.push(ENDED_WITHOUT_LEADER);
        notify(stream.state);
      }
      return true;
    }
    const { result } = response;
    if (result.kind !== "watch") return true;
    if (result.created && stream.state === "opening") {
      stream.state = "open";
      notify("created");
    }
    if (result.events.length > 0) {
      const events = result.events.map(({ kind, kv }) => ({
        kind,
        key: fromUtf8(kv.key),
        value: fromUtf8(kv.value),
        revision: kv.modRevision,
      }));
      for (const event of events) stream.received.push(formatEvent(event));
      stream.events.push(...events);
      notify("events", events);
    }
    if (result.compactRevision > 0 && isLive(stream)) {
      stream.state = "compacted";
      stream.received.push(`ended: history before revision ${result.compactRevision} is gone`);
      notify("compacted");
    }
    return true;
  }
}

function formatEvent({ kind, key, value, revision }: WatchNotice["events"][number]): string {
  return `${revision}: ${kind === "put" ? `put ${key}=${value}` : `delete ${key}`}`;
}

function isLive({ state }: ClientStream): boolean {
  return state === "opening" || state === "open";
}
