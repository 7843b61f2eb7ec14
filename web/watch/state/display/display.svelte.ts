// The moment that is on screen. It changes only at a redraw, so all parts show the same one. Commands read the
// player instead, which may be further on.

import { untrack } from "svelte";
import type { ClockRecord, ClusterFrame } from "#core/cluster/frame/frame.ts";
import { leaderOf, timingOf } from "#core/cluster/frame/reading.ts";
import { keepEqual } from "#workers/browser/keep_equal.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { Ticker } from "#web/kit/ticker.ts";
import { type Caption, captionOf } from "#web/watch/model/caption.ts";
import { isCrowded } from "#web/watch/model/message_sampling.ts";
import type { Moment } from "#web/watch/model/moment.ts";
import { latestChanges } from "#web/watch/model/steps.ts";
import { type Topology, topologyOf } from "#web/watch/model/topology.ts";
import type { Recorders } from "../clients/recorders.svelte.ts";
import type { Player } from "../player/player.svelte.ts";
import { NoCluster } from "../runs/shown_cluster.ts";
import { RedrawThrottle } from "./redraw_throttle.ts";

/** Above this speed messages are too fast to follow, so links become thicker instead. */
const FLIGHT_SCALE_MAX = 1 / 9;
/** Real milliseconds between two redraws while messages are too fast to follow, or too many. */
const FAST_INTERVAL_MS = 100;
const CROWDED_INTERVAL_MS = 200;
/** How deep two frames are compared: a member's view is replaced as a whole, or kept. */
const MEMBER_DEPTH = 3;
/** Number of one-pixel steps of a timer's hand in an election timeout, which is half a turn. */
const HAND_STEPS = 135;

interface Deps {
  readonly page: Pick<Page, "reducedMotion">;
  readonly player: Readonly<Player>;
  readonly recorders: Pick<Recorders, "clientRequests">;
}

export class Display {
  moment: Moment;
  /**
   * Parts of the frame that change seldom. They are states, not derived: Svelte checks all that depends on a
   * derived value at each frame, even if it stays equal.
   */
  topology: Topology;
  clock: ClockRecord;
  /** More messages are in flight than a viewer can follow. */
  isCrowded = $state(false);
  /** Moves messages and timers between redraws. */
  readonly ticker: Ticker;

  readonly #deps: Deps;
  readonly #throttle = new RedrawThrottle(() => this.#redraw());
  #lastFrame: ClusterFrame | null = null;

  /** Neither a run nor the visitor's own cluster is on the stage. */
  readonly isVacant = $derived.by(() => this.#deps.player.lane.cluster instanceof NoCluster);
  /** The cluster runs elsewhere. */
  readonly isReal = $derived.by(() => this.frame.reported !== undefined);
  /** It also takes no actions. */
  readonly isOnlyWatched = $derived.by(() => this.isReal && !this.frame.reported!.actions);
  /** Real members and students' code keep their own timers. */
  readonly canSetTiming = $derived.by(() => !this.isReal && this.frame.plan.learner === undefined);
  readonly members = $derived.by(() => this.frame.members);
  readonly leader = $derived.by(() => leaderOf(this.frame));
  readonly connectivity = $derived.by(() => this.topology.connectivity);
  readonly requests = $derived.by(() => this.moment.requests);
  readonly pastMs = $derived.by(() => this.moment.pastMs);
  readonly tooFast = $derived.by(() => isTooFast(this.clock));
  /** Messages are drawn at rest: the visitor prefers reduced motion, or the clock is paused. */
  readonly still = $derived.by(() => this.#deps.page.reducedMotion || this.clock.paused);

  /** The step at the playhead, while the visitor steps or looks at the past. */
  readonly caption: Caption | null = $derived.by(() => {
    const { frame, lane } = this.moment;
    const isStepping = frame.clock.paused && this.#deps.player.lastStep === "change";
    // A real cluster is only sampled, so its steps are not known.
    if (this.isReal || (frame.past === undefined && !isStepping)) return null;
    return captionOf(latestChanges(lane.cluster, frame.past?.atMs ?? Infinity), frame);
  });
  /** That step while the clock stands still. It is the headline then. */
  readonly step = $derived.by(() => this.clock.paused ? this.caption : null);

  constructor(deps: Deps) {
    const { player } = deps;
    this.#deps = deps;
    this.moment = $state.raw(this.#capture(player.frame));
    this.topology = $state.raw(topologyOf(player.frame));
    this.clock = $state.raw(player.frame.clock);
    this.ticker = new Ticker(() => player.now(), {
      calm: () => this.still,
      idle: () => this.isCrowded || this.frame.flights.every(({ kind }) => kind.startsWith("heartbeat")),
      paused: () => this.clock.paused,
      scale: () => this.clock.scale,
      creepMs: () => {
        const { electionTicks, tickMs } = timingOf(this.frame);
        return electionTicks * tickMs / HAND_STEPS;
      },
    });
  }

  get frame(): ClusterFrame {
    return this.moment.frame;
  }

  /** @param showsCharts a chart, like the countdown at a fixed speed, changes even if only time has passed. */
  handleFrame(frame: ClusterFrame, showsCharts: boolean): void {
    const hasOnlyAged = frame === this.#lastFrame && !frame.clock.paused;
    this.#lastFrame = frame;
    if (!hasOnlyAged || showsCharts || !this.#deps.player.isAutoSpeed) this.invalidate();
  }

  /** Asks for a redraw. Another run, other members, and a clock that stops or starts are drawn at once. */
  invalidate(): void {
    untrack(() => {
      const { lane, frame: { clock, members } } = this.#deps.player;
      const isOtherCluster = lane !== this.moment.lane || members.length !== this.frame.members.length;
      if (isOtherCluster || clock.paused || this.clock.paused) this.#throttle.flush();
      else if (this.isCrowded) this.#throttle.request(CROWDED_INTERVAL_MS);
      else this.#throttle.request(isTooFast(clock) ? FAST_INTERVAL_MS : 0);
    });
  }

  #redraw(): void {
    const newest = this.#deps.player.frame;
    // Members and links that did not change keep their objects, so they are not drawn again. The many events
    // keep theirs anyway.
    const frame = keepEqual({ ...this.frame, events: newest.events }, newest, MEMBER_DEPTH);
    this.moment = this.#capture(frame);
    this.isCrowded = isCrowded(frame, this.isCrowded);
    this.topology = keepEqual(this.topology, topologyOf(frame));
    this.clock = frame.clock;
    this.ticker.touch();
  }

  #capture(frame: ClusterFrame): Moment {
    const { player, recorders } = this.#deps;
    const { lane, span, framePastMs: pastMs } = player;
    return {
      lane,
      frame,
      nowMs: pastMs ?? lane.cluster.now(),
      pastMs,
      span,
      requests: recorders.clientRequests.operations,
    };
  }
}

function isTooFast(clock: ClockRecord): boolean {
  return clock.scale > FLIGHT_SCALE_MAX && !clock.paused;
}
