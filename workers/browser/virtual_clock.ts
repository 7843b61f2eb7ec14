// One clock for a cluster in a tab. The page leads: it owns a `ClockRecord` and sends every change to the
// workers. A worker follows: it computes virtual time from the record and the real time that both can read,
// `performance.timeOrigin + performance.now()`.
//
// The page grants time in short leases, which it renews with its animation frames. At the end of the lease
// virtual time stops, for the page and the workers, without a message. So the members do not run on unseen in
// a hidden tab, on a sleeping laptop, or while the page is stopped in a debugger. Missed time is never caught
// up. When the page runs again, it begins a new record where the lease ended.
//
// Virtual time also stops at the horizon, which keeps it close to the slowest worker (`live/clock_pacer.ts`).

import { assert } from "#core/base/assert.ts";
import type { ClockRecord } from "#core/cluster/frame/frame.ts";

/** Length of a lease. An animation frame that comes later than this pauses the clock. */
export const LEASE_MS = 500;
/** A lease is renewed when less than this is left. So a worker gets about five notices a second. */
const RENEW_BELOW_MS = 300;
/** Virtual seconds per real second: from a thousandth to real time. */
export const SCALE_MIN = 1 / 1000;
export const SCALE_MAX = 1;
/** A run is simulated in the page, without workers that must keep pace. */
export const RUN_SCALE_MAX = 20;
/**
 * The real times of a page and its workers differ by much less than this, unless the machine's clock was set
 * in between.
 */
const SKEW_MS_MIN = 1000;

/** A message from the page's clock to the workers. */
export interface ClockNotice {
  readonly record: ClockRecord;
  /** Real time, on the page's clock, at which virtual time stops. */
  readonly leaseUntilMs: number;
  /** Virtual time at which the clock stops, even within the lease. */
  readonly horizonMs: number;
  /** Real time, on the page's clock, at which this was sent. */
  readonly sentAtMs: number;
}

/**
 * Milliseconds since 1970. They never go back while a context exists, and a page and its workers can compare
 * them.
 */
export function realNow(): number {
  return performance.timeOrigin + performance.now();
}

/** Virtual time at a real time. It passes neither the end of the lease nor the horizon. */
function virtualAt({ record, leaseUntilMs, horizonMs }: ClockNotice, realMs: number): number {
  if (record.paused) return record.virtualOriginMs;
  const elapsedMs = (Math.min(realMs, leaseUntilMs) - record.realOriginMs) * record.scale;
  const untilHorizonMs = horizonMs - record.virtualOriginMs;
  if (elapsedMs >= untilHorizonMs) return Math.max(horizonMs, record.virtualOriginMs);
  return record.virtualOriginMs + Math.max(0, elapsedMs);
}

/**
 * The page's side: makes records. Each method returns the notice for the workers, or null when nothing
 * changed.
 */
export class LeadingClock {
  #record: ClockRecord;
  #leaseUntilMs: number;
  #horizonMs = Infinity;
  readonly #realNow: () => number;

  /**
   * Starts the clock.
   * @param virtualOriginMs where virtual time begins.
   */
  constructor(scale: number, readReal: () => number = realNow, virtualOriginMs = 0) {
    this.#realNow = readReal;
    const realOriginMs = readReal();
    this.#record = { virtualOriginMs, realOriginMs, scale, paused: false, pausedBecause: null };
    this.#leaseUntilMs = realOriginMs + LEASE_MS;
  }

  get record(): ClockRecord {
    return this.#record;
  }

  get horizonMs(): number {
    return this.#horizonMs;
  }

  now(): number {
    const notice = this.notice();
    return virtualAt(notice, notice.sentAtMs);
  }

  notice(): ClockNotice {
    return {
      record: this.#record,
      leaseUntilMs: this.#leaseUntilMs,
      horizonMs: this.#horizonMs,
      sentAtMs: this.#realNow(),
    };
  }

  /** Lets the clock run up to this time. If it has stopped at the previous horizon, it continues from there. */
  setHorizon(horizonMs: number): ClockNotice | null {
    const { paused } = this.#record;
    // After the end of the lease, only an animation frame starts the clock again.
    if (!paused && this.#realNow() > this.#leaseUntilMs) return null;
    const nowMs = this.now();
    if (!paused && nowMs >= this.#horizonMs) this.#begin({});
    this.#horizonMs = Math.max(horizonMs, nowMs);
    return this.notice();
  }

  /** @param scale virtual seconds per real second, limited to SCALE_MIN to `scaleMax`. */
  setScale(scale: number, scaleMax = SCALE_MAX): ClockNotice | null {
    assert(Number.isFinite(scale), () => `a clock scale of ${scale}`);
    const kept = Math.min(scaleMax, Math.max(SCALE_MIN, scale));
    return kept === this.#record.scale ? null : this.#begin({ scale: kept });
  }

  /** @param because null for a pause by the user, which no other pause replaces. */
  pause(because: ClockRecord["pausedBecause"]): ClockNotice | null {
    const { paused, pausedBecause } = this.#record;
    if (paused && (pausedBecause === null || because !== null)) return null;
    return this.#begin({ paused: true, pausedBecause: because });
  }

  pauseAt(virtualOriginMs: number): void {
    this.#begin({ virtualOriginMs, paused: true, pausedBecause: null });
  }

  /** Moves a paused clock forward. */
  skipTo(virtualOriginMs: number): ClockNotice | null {
    return this.#record.paused && virtualOriginMs > this.now() ? this.#begin({ virtualOriginMs }) : null;
  }

  resume(): ClockNotice | null {
    return this.#record.paused ? this.#begin({ paused: false, pausedBecause: null }) : null;
  }

  /**
   * Must be called in an animation frame, after `restMs` at the latest.
   * It renews the lease. When the lease has already ended, the
   * frame is late: the clock continues from where it stopped, and `late` is true.
   */
  frame(): { readonly notice: ClockNotice | null; readonly late: boolean } {
    if (this.#record.paused) return { notice: null, late: false };
    const realMs = this.#realNow();
    if (realMs > this.#leaseUntilMs) return { notice: this.#begin({}), late: true };
    if (this.#leaseUntilMs - realMs >= RENEW_BELOW_MS) return { notice: null, late: false };
    this.#leaseUntilMs = realMs + LEASE_MS;
    return { notice: this.notice(), late: false };
  }

  /** Real time until the lease is due for renewal or one of these virtual times comes; null while paused. */
  restMs(virtualTimesMs: readonly number[]): number | null {
    if (this.#record.paused) return null;
    const firstMs = virtualTimesMs.reduce((a, b) => Math.min(a, b), Infinity);
    return Math.min(
      this.#leaseUntilMs - RENEW_BELOW_MS - this.#realNow(),
      (firstMs - this.now()) / this.#record.scale,
    );
  }

  /** Every change begins a new record at the current time. */
  #begin(change: Partial<ClockRecord>): ClockNotice {
    const virtualOriginMs = this.now();
    const realOriginMs = this.#realNow();
    this.#record = { ...this.#record, virtualOriginMs, realOriginMs, ...change };
    this.#leaseUntilMs = realOriginMs + LEASE_MS;
    return this.notice();
  }
}

/**
 * A worker's side: computes virtual time from the newest notice. It never goes back, even when a new record
 * would.
 */
export class FollowingClock {
  #notice: ClockNotice;
  /** How far this context's real time is ahead of the page's. */
  #skewMs = 0;
  #latestMs = 0;
  readonly #realNow: () => number;

  constructor(first: ClockNotice, readReal: () => number = realNow) {
    this.#notice = first;
    this.#realNow = readReal;
    this.#skewMs = this.#skewSeenBy(first);
  }

  apply(notice: ClockNotice): void {
    // Read the time with the old notice first, so that virtual time does not go back behind it.
    this.now();
    this.#notice = notice;
    this.#skewMs = this.#skewSeenBy(notice);
  }

  now(): number {
    this.#latestMs = Math.max(this.#latestMs, this.pageNow());
    return this.#latestMs;
  }

  get isPaused(): boolean {
    return this.#notice.record.paused;
  }

  /** Keeps `now` from being earlier than an event that the page already has. */
  advanceTo(ms: number): void {
    this.#latestMs = Math.max(this.#latestMs, ms);
  }

  /**
   * The time that the page shows. It is behind `now` after a busy worker has learned late of a pause or a
   * slower clock. Timers go by it, so that a message does not arrive while the page still draws it in flight.
   */
  pageNow(): number {
    return virtualAt(this.#notice, this.#realNow() - this.#skewMs);
  }

  /**
   * Real milliseconds until the page's time reaches `virtualMs`; 0 when it already has. Null when the clock
   * is paused or will stop before. The caller must then ask again after the next notice.
   */
  realMsUntil(virtualMs: number): number | null {
    if (this.pageNow() >= virtualMs) return 0;
    const { record, leaseUntilMs, horizonMs } = this.#notice;
    if (record.paused || virtualMs > horizonMs) return null;
    const atMs = record.realOriginMs + (virtualMs - record.virtualOriginMs) / record.scale;
    return atMs > leaseUntilMs ? null : Math.max(0, atMs - (this.#realNow() - this.#skewMs));
  }

  /**
   * How far this context's real time differs from the page's. A context that began after the machine's clock
   * was set, or after a sleep, reads another real time than the page. The notice's sending time shows the
   * difference. The time that a notice waited for a busy worker also counts, but it is nearly always below
   * the limit. When it is not, the next notice corrects the value a moment later.
   */
  #skewSeenBy(notice: ClockNotice): number {
    const apartMs = this.#realNow() - notice.sentAtMs;
    return Math.abs(apartMs) >= SKEW_MS_MIN ? apartMs : 0;
  }
}
