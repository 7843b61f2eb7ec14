// Notes the deliveries of a simulated run. Keyframes include the notes, so a branch reports the same as a replay.

import type { TraceEvent } from "../../member/trace.ts";
import { DeliveryLog, type DeliveryNote, isVote } from "../network/deliveries.ts";
import type { PlannedEvent } from "../sim/event_queue.ts";
import type { SimFrame } from "../sim/frame.ts";
import type { Simulator } from "../sim/simulator.ts";

export interface RunDeliveriesState {
  readonly notes: readonly DeliveryNote[];
  /** When each vote in flight was sent, by its number in the queue. */
  readonly sentAtMs: ReadonlyMap<number, number>;
}

export class RunDeliveries {
  readonly #log: DeliveryLog;
  readonly #sentAtMs = new WeakMap<SimFrame, number>();
  readonly #restoredSentAtMs: RunDeliveriesState["sentAtMs"];

  constructor({ notes = [], sentAtMs = new Map() }: Partial<RunDeliveriesState>) {
    this.#log = new DeliveryLog(notes);
    this.#restoredSentAtMs = sentAtMs;
  }

  capture(sim: Simulator): RunDeliveriesState {
    const sentAtMs = new Map<number, number>();
    for (const planned of sim.planned()) {
      const atMs = this.#sentAtMsOf(planned);
      if (atMs !== null) sentAtMs.set(planned.order, atMs);
    }
    return { notes: this.#log.notes, sentAtMs };
  }

  send(frame: SimFrame, { atMs, isLost }: { readonly atMs: number; readonly isLost: boolean }): void {
    const message = frame.read();
    if (message.kind === "malformed") return;
    if (isLost) this.#log.lost(message, atMs);
    else if (isVote(message)) this.#sentAtMs.set(frame, atMs);
  }

  /** A frame's flight ends. A paused member gets it again when it resumes. */
  arrive(planned: PlannedEvent, sim: Simulator): void {
    const { event, atMs } = planned;
    if (event.kind !== "frame" || sim.network.isCut(event.from, event.to)) return;
    const receiver = sim.ids.includes(event.to) ? sim.member(event.to) : null;
    if (receiver?.state !== "running" || receiver.member!.isRemoved(event.from)) return;
    const message = event.frame.read();
    if (message.kind === "malformed") return;
    this.#log.arrived(message, { atMs, sentAtMs: this.#sentAtMsOf(planned) });
  }

  takeFor(event: TraceEvent): ReturnType<DeliveryLog["takeFor"]> {
    return this.#log.takeFor(event);
  }

  #sentAtMsOf({ event, order }: PlannedEvent): number | null {
    if (event.kind !== "frame") return null;
    return this.#sentAtMs.get(event.frame) ?? this.#restoredSentAtMs.get(order) ?? null;
  }
}
