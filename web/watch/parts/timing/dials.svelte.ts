// The values on the Timing panel's dials. They follow the hand at once, and become one action when it lets go.

import { changeInTicks, type TimingInMs, timingInMs } from "#core/cluster/actions/timing_changes.ts";
import { TIMING } from "#core/cluster/plan.ts";
import type { Session } from "#web/watch/state/session.ts";
import { differenceFrom } from "#core/cluster/timing.ts";

/** Presses of a key or a button that follow each other sooner are one change. */
const PAUSE_MS = 800;

export class Dials {
  readonly #session: Pick<Session, "display" | "player" | "operator">;
  /** Not sent to the cluster yet. */
  #draft: Partial<TimingInMs> = $state.raw({});
  /** Sent, but the cluster may first have to be copied into the simulator. */
  #sent: Partial<TimingInMs> = $state.raw({});
  #applying: Promise<void> = Promise.resolve();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** The frame on screen can be older than the action, and the handle would jump back for a moment. */
  readonly frame = $derived.by(() => {
    void [this.#session.display.moment, this.#sent];
    return this.#session.player.frame;
  });
  readonly hasSites = $derived((this.frame.layout?.sites.length ?? 1) > 1);
  readonly tickMs = $derived(TIMING[this.frame.plan.profile].tickMs);
  readonly #timing = $derived(this.frame.timing);
  /** What the cluster has, or is about to have. */
  readonly settled: TimingInMs = $derived({ ...timingInMs(this.#timing, this.tickMs), ...this.#sent });
  readonly shown: TimingInMs = $derived({ ...this.settled, ...this.#draft });

  constructor(session: Pick<Session, "display" | "player" | "operator">) {
    this.#session = session;
  }

  move(change: Partial<TimingInMs>): void {
    clearTimeout(this.#timer);
    this.#draft = { ...this.#draft, ...change };
  }

  applyAfterPause(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.apply(), PAUSE_MS);
  }

  /** @returns when the cluster has every change so far. A refusal is shown as the page's notice. */
  apply(change: Partial<TimingInMs> = {}): Promise<void> {
    this.move(change);
    const { tickMs } = this, draft = this.#draft;
    const before = { ...this.#timing, ...changeInTicks(this.#sent, tickMs) };
    const settings = differenceFrom(before, changeInTicks(draft, tickMs));
    this.#draft = {};
    if (settings === undefined) return this.#applying;
    const sent = this.#sent = { ...this.#sent, ...draft };
    this.#applying = this.#session.operator.act({ kind: "timing", settings }).catch(() => {}).then(() => {
      if (this.#sent === sent) this.#sent = {};
    });
    return this.#applying;
  }
}
