// Reads a Flotilla member's trace stream. Each periodic line (a "beat") carries the member's current state,
// its message counts per link, and its votes.

import type {
  MessageCount,
  RareEvent,
  TraceLine,
  TraceStamp,
  ViewSummary,
} from "#core/member/view/trace_line.ts";
import type { ClientLine } from "#core/cluster/clients/member_clients.ts";
import { ACTIVITIES, type ClientReport } from "#core/member/view/client_report.ts";
import type { Gateway } from "./gateway.ts";
import type { Rate } from "./link_rates.ts";
import { readLines } from "./json_lines.ts";
import { type MemberTimes, parseStamp } from "./member_times.ts";
import type { HexId } from "./responses.ts";

/** Message rates are averaged over this time: short enough to show changes, long enough to be steady. */
const RATE_SPAN_MS = 2_000;
/** How long votes stay on the page. An election takes only a few milliseconds. */
const VOTES_STAY_MS = 6_000;

export interface Ballot {
  readonly voter: HexId;
  readonly candidate: HexId;
  readonly term: number;
  readonly granted: boolean;
  readonly atMs: number;
  /** On a candidate's own vote: the leader that has told it to campaign. */
  readonly askedBy?: HexId | undefined;
}

/** @param clients null if the member reports none. */
type OnBeat = (beat: TraceLine, ballots: readonly Ballot[], clients: ClientLine | null) => void;

export class TraceWatch {
  /** The member's newest state; null before the first beat. */
  glance: ViewSummary | null = $state.raw(null);
  rates: readonly Rate[] = $state.raw([]);
  ballots: readonly Ballot[] = $state.raw([]);
  /** The injected faults that the member applies. */
  faults: TraceStamp["faults"] = $state.raw(undefined);
  readonly #times: MemberTimes;
  #counts: { readonly atMs: number; readonly messages: readonly MessageCount[] }[] = [];
  #beganAtMs = 0;
  readonly #onBeat: OnBeat;

  /**
   * @param signal ends the stream.
   * @param onEnd called once when the stream is over, with whether any beat arrived.
   */
  constructor(
    gateway: Gateway,
    path: string,
    options: {
      readonly signal: AbortSignal;
      readonly times: MemberTimes;
      readonly onBeat: OnBeat;
      readonly onEnd: (hasBegun: boolean) => void;
    },
  ) {
    this.#times = options.times;
    this.#onBeat = options.onBeat;
    void this.#read(gateway, path, options.signal).then(() => options.onEnd(this.glance !== null));
  }

  async #read(gateway: Gateway, path: string, signal: AbortSignal): Promise<void> {
    const opened = await gateway.open(path, { method: "GET" }, signal);
    if (opened.kind !== "ok") return;
    this.#beganAtMs = performance.now();
    await readLines(opened.value, (line) => {
      const beat = parseBeat(line["beat"]);
      if (beat === null || signal.aborted) return false;
      const stamp = parseStamp(line["stamp"]);
      if (stamp !== null) this.#times.take(stamp, Date.now());
      if (JSON.stringify(stamp?.faults) !== JSON.stringify(this.faults)) this.faults = stamp?.faults;
      const clients = isClientReport(beat.clients) ? beat.clients : null;
      const followsGap = this.glance === null || Boolean(line["missed"]);
      const ballots = this.#applyBeat(beat, performance.now());
      this.#onBeat(
        beat,
        ballots,
        clients && { glance: beat.glance, clients, sentAtMs: stamp?.atMs ?? 0, followsGap },
      );
      return true;
    });
  }

  /** @returns the new votes. */
  #applyBeat(beat: TraceLine, nowMs: number): readonly Ballot[] {
    this.glance = beat.glance;
    this.#counts.push({ atMs: nowMs, messages: beat.messages });
    while (this.#counts[0]!.atMs < nowMs - RATE_SPAN_MS) this.#counts.shift();
    this.rates = ratesOf(
      this.#counts.flatMap(({ messages }) => messages),
      Math.min(RATE_SPAN_MS, nowMs - this.#beganAtMs),
    );
    const fresh = beat.events.flatMap((event) => ballotOf(event, beat, Date.now()));
    if (fresh.length > 0 || this.ballots.some(({ atMs }) => atMs < Date.now() - VOTES_STAY_MS)) {
      this.ballots = [...this.ballots, ...fresh].filter(({ atMs }) => atMs >= Date.now() - VOTES_STAY_MS);
    }
    return fresh;
  }
}

function ratesOf(messages: readonly MessageCount[], spanMs: number): readonly Rate[] {
  const sums = new Map<string, { count: MessageCount; sum: number }>();
  for (const count of messages) {
    const key = `${count.from}/${count.to}/${count.kind}`;
    sums.set(key, { count, sum: (sums.get(key)?.sum ?? 0) + count.count });
  }
  const seconds = Math.max(spanMs, 500) / 1000;
  return [...sums.values()].map(({ count: { from, to, kind }, sum }) => ({
    from,
    to,
    kind,
    perSecond: sum / seconds,
  }));
}

/**
 * The votes in an event, without pre-votes: a pre-vote only asks whether a vote would be granted. A candidate
 * votes for itself at the moment it becomes one. (Raft §5.2)
 */
function ballotOf(
  event: RareEvent,
  { glance: { id: reporter }, messages }: TraceLine,
  atMs: number,
): readonly Ballot[] {
  if (event.kind === "role" && event.role === "candidate") {
    // The campaign begins in the step that receives this message, so one beat has both. (Thesis §3.10)
    const askedBy = messages.find(({ kind, to }) => kind === "timeoutNow" && to === reporter)?.from;
    return [{ voter: reporter, candidate: reporter, term: event.term, granted: true, atMs, askedBy }];
  }
  if (event.kind === "role" && event.role === "leader") {
    // The winner's trace also has the votes of members that the page cannot read.
    return messages.filter(({ kind, to, reject }) => kind === "voteReply" && to === reporter && !reject)
      .map(({ from }) => ({ voter: from, candidate: reporter, term: event.term, granted: true, atMs }));
  }
  if (event.kind !== "vote" || event.pre) return [];
  return [{ voter: reporter, candidate: event.for, term: event.term, granted: event.granted, atMs }];
}

/** The line is outside input: the checks are sufficient that nothing drawn from it can throw. */
function parseBeat(value: unknown): TraceLine | null {
  const beat = value as Partial<TraceLine> | null;
  const glance = beat?.glance as Partial<ViewSummary> | undefined;
  const isValid = typeof glance?.id === "string" && typeof glance.term === "number" &&
    typeof glance.timer === "object" && glance.timer !== null &&
    [glance.log, glance.votes, glance.heard, beat?.messages, beat?.events].every(Array.isArray);
  return isValid ? value as TraceLine : null;
}

function isClientReport(value: Partial<ClientReport> | undefined): value is ClientReport {
  const { leases, watches, endedWatches, endedLeases, changes, requests } = value ?? {};
  return [leases, watches, endedWatches, endedLeases, changes].every(Array.isArray) &&
    ACTIVITIES.every((activity) => typeof requests?.[activity]?.served === "number");
}
