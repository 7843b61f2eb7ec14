// A minimal gRPC proxy in front of a simulated cluster. It is stateless and not a member. It coalesces its
// clients' watches into one upstream watch per key, and fails over when its member goes down. Like etcd's
// grpc-proxy, it stays with a member that has only lost its leader.

import type { MemberId } from "../../base/ids.ts";
import type { ClientStreams } from "./client_streams.ts";
import type { LessonEvent, WatchNotice } from "./lesson_events.ts";

/** The name of the proxy's own streams, which no client of a scenario can have. */
export const PROXY_STREAM = "(proxy)";

interface CoalescedWatch {
  readonly key: string;
  readonly isPrefix: boolean;
  /** The clients that watch it, by name, with the number of their watches. */
  readonly watchers: Map<string, number>;
}

export class ScriptProxy {
  readonly #streams: ClientStreams;
  readonly #report: (event: LessonEvent) => void;
  /** Endpoints in the order in which they are tried. */
  readonly #endpoints: readonly MemberId[];
  readonly #isRunning: (member: MemberId) => boolean;
  #endpointIndex: number;
  #coalesced: CoalescedWatch[] = [];
  #isAlive = true;

  /** @param at index of the first endpoint to use. */
  constructor(
    streams: ClientStreams,
    endpoints: readonly MemberId[],
    at: number,
    host: {
      readonly runs: (member: MemberId) => boolean;
      readonly report: (event: LessonEvent) => void;
    },
  ) {
    this.#streams = streams;
    this.#endpoints = endpoints;
    this.#endpointIndex = at;
    this.#isRunning = host.runs;
    this.#report = host.report;
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** The member that it currently uses. */
  get member(): MemberId {
    return this.#endpoints[this.#endpointIndex]!;
  }

  /** The number of its clients' watches. */
  get watcherCount(): number {
    return this.#coalesced.reduce(
      (sum, { watchers }) => sum + [...watchers.values()].reduce((a, b) => a + b, 0),
      0,
    );
  }

  /** The number of its own watches at the cluster, which serve all clients. */
  get upstreamCount(): number {
    return this.#coalesced.length;
  }

  /** Adds this number of watches on a key for a client. */
  watch(name: string, key: string, isPrefix: boolean, times: number): void {
    let coalesced = this.#coalesced.find((one) => one.key === key && one.isPrefix === isPrefix);
    if (coalesced === undefined) {
      coalesced = { key, isPrefix, watchers: new Map() };
      this.#coalesced.push(coalesced);
      this.#open(coalesced);
    }
    coalesced.watchers.set(name, (coalesced.watchers.get(name) ?? 0) + times);
    this.#report(this.#proxyEvent("gathered"));
  }

  /** Ends the proxy's process; all of its clients lose their streams. */
  kill(): void {
    this.#isAlive = false;
    this.#streams.close(PROXY_STREAM);
    for (const { watchers } of this.#coalesced) {
      for (const name of watchers.keys()) this.#notifyClient(name, "broken", []);
    }
    this.#report(this.#proxyEvent("killed"));
    this.#coalesced = [];
  }

  #open(coalesced: CoalescedWatch): void {
    const { member } = this;
    this.#streams.open({
      name: PROXY_STREAM,
      member,
      key: coalesced.key,
      isPrefix: coalesced.isPrefix,
      fromRevision: 0,
      onNotice: (what, events) => {
        if (!this.#isAlive) return;
        if (what === "broken") return this.#failOver(coalesced, member);
        if (what !== "events") return;
        for (const name of coalesced.watchers.keys()) this.#notifyClient(name, what, events);
      },
    });
  }

  /** Reopens a watch. The first one to break moves the proxy to the next running member, and the rest follow. */
  #failOver(coalesced: CoalescedWatch, failed: MemberId): void {
    if (failed !== this.member) return this.#open(coalesced);
    const { length } = this.#endpoints;
    const next = Array.from({ length }, (_, step) => (this.#endpointIndex + 1 + step) % length)
      .find((place) => this.#isRunning(this.#endpoints[place]!));
    if (next === undefined) return;
    this.#endpointIndex = next;
    this.#open(coalesced);
    this.#report(this.#proxyEvent("turned"));
  }

  #notifyClient(name: string, what: WatchNotice["what"], events: WatchNotice["events"]): void {
    this.#report({ kind: "watch", name, what, fromRevision: 0, events });
    this.#streams.note(name, events);
  }

  #proxyEvent(what: "gathered" | "killed" | "turned"): LessonEvent {
    const { member, watcherCount, upstreamCount } = this;
    return { kind: "proxy", what, member, watcherCount, upstreamCount };
  }
}
