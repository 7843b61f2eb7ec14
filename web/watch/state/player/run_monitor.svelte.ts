// Follows the present of the run on the stage, and pauses it at a violated invariant or at "Stop at".

import type { ShownInvariant } from "#core/cluster/verification/view_invariants.ts";
import { FrameInvariants } from "#core/cluster/verification/frame_invariants.ts";
import type { MemberId } from "#core/base/ids.ts";
import { type ClusterEvent, lastNumberAt } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { isCorrectRaft } from "#core/cluster/plan.ts";
import { EventDescriber, isNotable } from "#core/cluster/sentences/event_describer.ts";
import type { Description } from "#core/cluster/sentences/sentences.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { Failure, type Reason } from "#core/base/reason.ts";
import { isDamage } from "#core/cluster/violation.ts";
import type { Player } from "./player.svelte.ts";
import { Emitter } from "../emitter.ts";
import type { Caption } from "#web/watch/model/caption.ts";

export const STOP_NAMES = [
  "never",
  "candidate",
  "leader",
  "commit",
  "overwritten",
  "snapshot",
  "stopped",
  "violation",
] as const;
export type StopName = typeof STOP_NAMES[number];

/** The results of the invariant checks, for `InvariantStrip`. */
export interface InvariantStatus {
  readonly checkCount: number;
  readonly broken: {
    readonly invariant: ShownInvariant | "assertion" | string;
    readonly members: readonly MemberId[];
    readonly index: number | null;
    readonly message: string;
    readonly reason?: Reason;
    readonly eventNumber: number;
    readonly atMs: number;
  } | null;
}

export class RunMonitor {
  stopAt: StopName = $state("never");
  invariants: InvariantStatus = $state.raw({ checkCount: 0, broken: null });
  lastEventNumber = $state(0);
  /** An action has taken effect. */
  readonly acted = new Emitter();

  readonly #player: Readonly<Player>;
  readonly #page: Page;
  readonly #checkers = new WeakMap<Lane, FrameInvariants>();
  #describer = new EventDescriber();

  constructor(player: Readonly<Player>, page: Page) {
    this.#player = player;
    this.#page = page;
  }

  /** Takes every frame of the present. */
  handleFrame(frame: ClusterFrame): void {
    const fresh = frame.events.filter(({ number }) => number > this.lastEventNumber);
    const notable = fresh.map((event) => this.#describer.describe(event, frame)).filter(isNotable);
    if (isDamage(frame.violation)) this.#page.report(new Failure(frame.violation!.reason!));
    else this.#checkInvariants(frame);
    if (this.#hitsBreakpoint(fresh, notable)) {
      const { stopAt } = this;
      const page = this.#page;
      this.#player.pause();
      page.inform(() => page.text.runs.stoppedAt(page.text.runs.stops[stopAt]));
    }
    for (const { number } of fresh) this.lastEventNumber = Math.max(this.lastEventNumber, number);
    if (notable.some(({ key }) => key === "action")) this.acted.emit();
  }

  /** The number of the newest event before a frame. */
  eventNumberAt(
    { frame, caption }: { readonly frame: ClusterFrame; readonly caption: Caption | null },
  ): number {
    return frame.run?.eventNumber ?? (frame.past && caption?.event.number) ?? this.lastEventNumber;
  }

  setStopAt(name: StopName): void {
    this.stopAt = name;
  }

  enter({ cluster }: Lane): void {
    this.lastEventNumber = lastNumberAt(cluster.archive, Infinity);
    this.#describer = new EventDescriber(cluster.frame);
    this.invariants = { checkCount: 0, broken: null };
  }

  #hitsBreakpoint(fresh: readonly ClusterEvent[], notable: readonly Description[]): boolean {
    const has = (isMeant: (event: ClusterEvent["event"]) => boolean) =>
      fresh.some(({ event }) => isMeant(event));
    switch (this.stopAt) {
      case "never":
      // A violation always pauses the clock, in `#checkInvariants`.
      case "violation":
        return false;
      case "candidate":
        return has((event) =>
          event.kind === "role" && (event.role === "candidate" || event.role === "preCandidate")
        );
      case "leader":
        return has((event) => event.kind === "role" && event.role === "leader");
      case "commit":
        return notable.some(({ key }) => key === "write.committed");
      case "overwritten":
      case "snapshot":
        return has((event) => event.kind === this.stopAt);
      case "stopped":
        return has((event) =>
          event.kind === "stopped" || (event.kind === "operator" && event.verb === "crash")
        );
    }
  }

  #checkInvariants(frame: ClusterFrame): void {
    const { lane } = this.#player;
    let checker = this.#checkers.get(lane);
    if (checker === undefined) this.#checkers.set(lane, checker = new FrameInvariants());
    checker.takeFrame(frame);
    // With a rule removed from the core, these checks do not apply: the invariant that the rule protects and
    // the simulator's own checkers find the violation. A forced restart ends all checks.
    const seen = isCorrectRaft(frame.plan) && !frame.forced && !frame.hasLostDisk ? checker.violation : null;
    const reported = frame.violation ?? null;
    const checkCount = frame.checkCount ?? checker.checkCount;
    const eventNumber = this.invariants.broken?.eventNumber ??
      frame.events[frame.events.length - 1]?.number ?? 0;
    const broken = reported !== null
      ? { ...reported, index: null }
      : seen !== null
      ? { ...seen, eventNumber, atMs: this.invariants.broken?.atMs ?? lane.cluster.now() }
      : null;
    if (
      checkCount === this.invariants.checkCount && (broken === null) === (this.invariants.broken === null)
    ) return;
    if (broken !== null && this.invariants.broken === null) this.#player.pause();
    this.invariants = { checkCount, broken };
  }
}
