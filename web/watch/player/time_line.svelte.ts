// The data of the time bar. Frames carry only the newest events; this class keeps those that get a mark, and
// the leader of each period.

import type { MemberId } from "#core/base/ids.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame.ts";
import type { LeaderSpan, TrackEvent } from "./time_track.ts";
import { workingLeader } from "#core/cluster/reading.ts";
import { markOf } from "./time_events.ts";

const EVENTS_MAX = 2_000;
const SPANS_MAX = 400;

export class TimeLine {
  events: readonly TrackEvent[] = $state.raw([]);
  spans: readonly LeaderSpan[] = $state.raw([]);
  /** Virtual time of the first frame, where the time bar begins. */
  startMs = $state(0);

  #lastNumber = 0;
  #started = false;

  take(frame: ClusterFrame, nowMs: number): void {
    if (!this.#started) {
      this.#started = true;
      this.startMs = frame.events[0]?.atMs ?? nowMs;
    }
    const fresh: TrackEvent[] = [];
    const last = this.#lastNumber;
    for (const event of frame.events) {
      if (event.number <= last) continue;
      this.#lastNumber = Math.max(this.#lastNumber, event.number);
      const mark = markOf(event, this.#leads(frame, event.member));
      if (mark !== null) fresh.push({ number: event.number, atMs: event.atMs, mark });
    }
    if (fresh.length > 0) {
      this.events = [...this.events, ...fresh].sort((a, b) => a.atMs - b.atMs).slice(-EVENTS_MAX);
    }
    this.#trackLeader(frame, nowMs);
  }

  /**
   * Reads the past of a run that comes on the stage: its marks, and its leaders as far as the members' events
   * show them.
   */
  read(archive: readonly ClusterEvent[], nowMs: number): void {
    const marks: TrackEvent[] = [];
    const spans: LeaderSpan[] = [];
    let leader: MemberId | null = null;
    const close = (atMs: number): void => {
      const last = spans[spans.length - 1];
      if (last !== undefined && last.toMs === null) spans[spans.length - 1] = { ...last, toMs: atMs };
      leader = null;
    };
    for (const event of archive) {
      const { atMs, member, event: change } = event;
      this.#lastNumber = Math.max(this.#lastNumber, event.number);
      const mark = markOf(event, member === leader);
      if (mark !== null) marks.push({ number: event.number, atMs, mark });
      if (change.kind === "role" && change.role === "leader") {
        close(atMs);
        spans.push({ fromMs: atMs, toMs: null, term: change.term });
        leader = member;
      } else if (
        member === leader &&
        (change.kind === "role" || change.kind === "stopped" || change.kind === "recovered")
      ) {
        close(atMs);
      }
    }
    this.events = marks.slice(-EVENTS_MAX);
    this.spans = spans.slice(-SPANS_MAX);
    this.startMs = archive[0]?.atMs ?? nowMs;
    this.#started = true;
  }

  #leads(frame: ClusterFrame, member: string | null): boolean {
    return frame.members.some((one) => one.id === member && one.view?.role === "leader");
  }

  #trackLeader(frame: ClusterFrame, nowMs: number): void {
    const leader = workingLeader(frame);
    const term = leader?.view?.term ?? null;
    const last = this.spans[this.spans.length - 1];
    const open = last !== undefined && last.toMs === null ? last : null;
    if ((open?.term ?? null) === term) return;
    const spans = open === null ? [...this.spans] : [...this.spans.slice(0, -1), { ...open, toMs: nowMs }];
    if (leader !== null && term !== null) {
      const began = frame.events.findLast(({ member, event }) =>
        member === leader.id && event.kind === "role" && event.role === "leader" && event.term === term
      );
      // The leader may have lost its quorum and regained it since, so a span never begins before the end of
      // the previous one.
      const earliest = open === null ? last?.toMs ?? Number.NEGATIVE_INFINITY : nowMs;
      spans.push({ fromMs: Math.max(began?.atMs ?? nowMs, earliest), toMs: null, term });
    }
    this.spans = spans.slice(-SPANS_MAX);
  }
}
