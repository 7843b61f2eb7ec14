// Polls one endpoint, and holds its last answer and the time since which it has been silent. The interval
// grows while the endpoint does not answer, and is the normal one again from its first answer on.

import type { Endpoint } from "./endpoints.ts";
import { Gateway, type Json, type NoResponse, type Refused, type RequestResult } from "./gateway.ts";
import { type MemberMetrics, parseMetrics } from "./member_figures.ts";
import type { Login } from "./login.ts";
import { MemberTimes } from "./member_times.ts";
import { Backoff, pause } from "./pause.ts";
import { type HexId, readStatus, type Status } from "./responses.ts";
import { type Ballot, TraceWatch } from "./trace_watch.svelte.ts";
import type { TraceLine, ViewSummary } from "#core/member/view/trace_line.ts";
import type { ClientLine } from "#core/cluster/clients/member_clients.ts";
import { discardedEntries, type EntryRange } from "./discarded_entries.ts";
import { positionOf } from "./agreed_replies.ts";

/** Polling interval of a member that answers. */
export const POLL_INTERVAL_MS = 500;
const SILENT_MS_MAX = 4_000;
/** Metrics are polled rarely, because each response is a few hundred kilobytes. */
const METRICS_INTERVAL_MS = 10_000;
const STATUS_MS_MAX = 2_500;

/** The answer to GET /version. */
export interface Release {
  readonly etcd: string;
  /** Flotilla's own version; null for a real etcd. */
  readonly flotilla: string | null;
  /** Path of the member's trace stream; null where there is none. */
  readonly trace: string | null;
  /** A person has started it, and no service manager. */
  readonly isByHand: boolean;
  /** The ID of a Flotilla member's data, which outlasts a restart but not a deletion. */
  readonly data: { readonly member: HexId; readonly id: string } | null;
}

/** What a line of a member's trace adds to the events. */
export interface TraceNews {
  readonly member: HexId;
  readonly ballots: readonly Ballot[];
  readonly discarded: readonly EntryRange[];
  readonly clients: ClientLine | null;
}

export class EndpointWatch {
  readonly endpoint: Endpoint;
  readonly gateway: Gateway;
  /** Named by the visitor, not learned from the cluster. */
  readonly isNamed: boolean;
  /** The last status, kept while the endpoint is silent. */
  status: Status | null = $state.raw(null);
  release: Release | null = $state.raw(null);
  /** The trace stream of a Flotilla member that has one. */
  trace: TraceWatch | null = $state.raw(null);
  /** Quota and disk, from the member's metrics; null where it shows none. */
  figures: MemberMetrics | null = $state.raw(null);
  /** Consecutive responses came from different members, so the endpoint is a load balancer. */
  isBalanced = $state(false);
  /** How long the last answer took. */
  answerMs: number | null = $state(null);
  /** Why the endpoint does not answer; null while it does, and before the first request. */
  error: NoResponse | Refused | null = $state.raw(null);
  /** Set while requests fail for a missing or wrong login. */
  loginError: Refused | null = $state.raw(null);
  /** Milliseconds since the epoch. */
  answeredAtMs: number | null = $state(null);
  silentSinceMs: number | null = $state(null);
  /** When the last poll ended, and when a poll or the trace last brought anything. */
  polledAtMs = 0;
  heardAtMs = 0;
  /** They outlast the stream. */
  readonly times = new MemberTimes();
  #askedAtMs = 0;
  #changedAtMs = 0;
  readonly #end = new AbortController();
  /** Aborts when this watch is closed, or all of them. */
  readonly #signal: AbortSignal;
  readonly #onUpdate: () => void;
  readonly #onBeat: (news: TraceNews) => void;
  readonly #backoff = new Backoff(POLL_INTERVAL_MS, SILENT_MS_MAX);
  #wake = new AbortController();
  /** It outlasts the stream. */
  #lastGlance: ViewSummary | null = null;

  constructor(
    endpoint: Endpoint,
    options: {
      readonly isNamed: boolean;
      readonly login: Login | null;
      /** The URL that answers for the endpoint, if that is another one. */
      readonly base?: string | undefined;
      readonly signal: AbortSignal;
      readonly onUpdate: () => void;
      readonly onBeat: (news: TraceNews) => void;
    },
  ) {
    this.endpoint = endpoint;
    this.isNamed = options.isNamed;
    this.#signal = AbortSignal.any([options.signal, this.#end.signal]);
    this.#onUpdate = options.onUpdate;
    this.#onBeat = options.onBeat;
    this.gateway = new Gateway(endpoint, this.#signal, options.login, options.base);
    this.gateway.onAccess = (refusal) => this.loginError = refusal;
    void this.#pollStatus();
    void this.#pollMetrics();
  }

  get answers(): boolean {
    return this.error === null && this.status !== null;
  }

  /** The present state, as a value that later polls leave alone. */
  get reply() {
    const { endpoint, status, error, answers, figures, isBalanced, release } = this;
    const times = { askedAtMs: this.#askedAtMs, changedAtMs: this.#changedAtMs };
    return { endpoint, status, error, answers, figures, isBalanced, release, ...times };
  }

  /** Stops polling. */
  close(): void {
    this.#end.abort();
  }

  /** Polls at once instead of waiting for the next interval. */
  retry(): void {
    this.#backoff.reset();
    this.#wake.abort();
  }

  /** Drops all that is known of the member that was at this address, and polls at once. */
  reset(): void {
    this.status = null;
    this.figures = null;
    this.error = null;
    this.answeredAtMs = null;
    this.silentSinceMs = null;
    this.retry();
  }

  async #pollStatus(): Promise<void> {
    while (!this.#signal.aborted) {
      const beganMs = performance.now(), askedAtMs = Date.now();
      const result = await this.gateway.ask("/v3/maintenance/status", {}, STATUS_MS_MAX);
      this.answerMs = performance.now() - beganMs;
      if (this.#signal.aborted) return;
      const before = this.polledAtMs === 0 ? null : positionOf(this);
      this.#recordStatus(result);
      this.#askedAtMs = askedAtMs;
      if (positionOf(this) !== before) this.#changedAtMs = this.polledAtMs;
      if (this.answers) await this.#updateRelease();
      // The update may ask for the next poll at once.
      this.#wake = new AbortController();
      this.#onUpdate();
      const ms = this.answers ? POLL_INTERVAL_MS : this.#backoff.next();
      await pause(ms, AbortSignal.any([this.#signal, this.#wake.signal]));
    }
  }

  #recordStatus(result: RequestResult<Json>): void {
    const status = result.kind === "ok" ? readStatus(result.value) : null;
    const nowMs = Date.now();
    this.polledAtMs = nowMs;
    if (result.kind !== "silent") this.heardAtMs = nowMs;
    if (status === null) {
      this.error = result.kind === "ok" ? { kind: "silent", why: "foreign" } : result;
      this.silentSinceMs ??= this.heardAtMs || nowMs;
      // The member may come back at this address with another release.
      this.release = null;
      return;
    }
    this.#backoff.reset();
    const isConsecutive = this.answers && nowMs - this.answeredAtMs! < STATUS_MS_MAX;
    if (isConsecutive && this.status!.header.memberId !== status.header.memberId) this.isBalanced = true;
    this.status = status;
    this.error = null;
    this.answeredAtMs = nowMs;
    this.silentSinceMs = null;
  }

  async #updateRelease(): Promise<void> {
    const isFirst = this.release === null;
    // Only the end of a trace stream shows a restart between two polls, after which the data may be new.
    const mayBeOutdated = Boolean(this.release?.data) && this.trace === null;
    if (!isFirst && !mayBeOutdated) return;
    const result = await this.gateway.get("/version");
    if (result.kind !== "ok") return;
    const release = this.release = releaseOf(result.value, this.status);
    if (!isFirst || release.trace === null || this.trace !== null) return;
    this.trace = new TraceWatch(this.gateway, release.trace, {
      signal: this.#signal,
      times: this.times,
      onBeat: (beat, ballots, clients) => this.#takeBeat(beat, ballots, clients),
      // When a stream ends, /version is read again before another one is opened: the release may have
      // changed. A stream that was refused is not requested again until the member has been silent.
      onEnd: (hasBegun) => {
        this.trace = null;
        if (hasBegun) this.release = null;
      },
    });
  }

  #takeBeat(beat: TraceLine, ballots: readonly Ballot[], clients: ClientLine | null): void {
    const { glance } = beat;
    const before = this.#lastGlance;
    const hasResumed = !this.answers && Date.now() - this.heardAtMs > POLL_INTERVAL_MS;
    this.#lastGlance = glance;
    this.heardAtMs = Date.now();
    // The headline and the events come from the polls, and must not lag behind the picture.
    if (hasResumed || glance.leader !== before?.leader) this.retry();
    this.#onBeat({ member: glance.id, ballots, clients, discarded: discardedEntries(beat, before) });
  }

  /** Metrics, unlike /health, write nothing into the log. */
  async #pollMetrics(): Promise<void> {
    while (!this.#signal.aborted) {
      if (this.answers) {
        const text = await this.gateway.text("/metrics");
        this.figures = text === null ? null : parseMetrics(text, this.figures);
      }
      await pause(this.answers ? METRICS_INTERVAL_MS : POLL_INTERVAL_MS, this.#signal);
    }
  }
}

function releaseOf({ etcdserver, flotilla, trace, byHand, data }: Json, status: Status | null): Release {
  const { member, id } = Object(data);
  return {
    etcd: typeof etcdserver === "string" ? etcdserver : status?.version ?? "",
    flotilla: typeof flotilla === "string" ? flotilla : null,
    // Only a path on this same member is accepted, whatever the answer contains.
    trace: typeof trace === "string" && /^\/[a-z/]{1,60}$/.test(trace) && !trace.startsWith("//")
      ? trace
      : null,
    isByHand: byHand === true,
    data: typeof member === "string" && typeof id === "string" ? { member, id } : null,
  };
}
