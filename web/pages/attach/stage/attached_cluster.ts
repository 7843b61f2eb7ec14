// An attached cluster as a source for Watch. Its past is the frames that the page has drawn. Pausing holds only
// the picture, and faults work only through `cluster start` or `cluster view`.

import { Failure } from "#core/base/reason.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import { type ClusterEvent, eventsUntil } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { Cluster, PastSpan } from "#workers/browser/cluster.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { ShownCluster } from "#web/watch/player/shown_cluster.ts";
import { FrameRecord } from "./frame_record.ts";
import { ObservedArchive } from "./observed_archive.ts";
import type { EventEntry } from "./observed_events.ts";

export interface RealControls {
  act(command: ClusterCommand, frame: ClusterFrame): Promise<void> | undefined;
  readonly request: Cluster["request"];
}

export class AttachedCluster extends ShownCluster {
  frame!: ClusterFrame;
  readonly #observed = new ObservedArchive();
  readonly #record = new FrameRecord();
  #newest!: ClusterFrame;
  #pausedAtMs: number | null = null;

  constructor(first: ClusterFrame, controls: RealControls) {
    super();
    this.act = (command) => controls.act(command, this.#newest) ?? Promise.reject(this.refusal());
    this.request = controls.request;
    this.show(first, []);
  }

  /** @param entries the newest events, with or without those of earlier calls. */
  show(frame: ClusterFrame, entries: readonly EventEntry[]): void {
    const hasEvents = this.#observed.take(entries, frame.members), { former, events } = this.#observed;
    const recent = hasEvents ? eventsUntil(events, Infinity) : this.#newest?.events ?? [];
    this.#newest = { ...frame, former, events: recent };
    // The frame that shows an event is dated by it, so that its chapter opens on that frame.
    if (events.length > 0) {
      this.#record.add(hasEvents ? this.#observed.newsSinceMs : Date.now(), this.#newest, hasEvents);
    }
    if (this.#pausedAtMs === null) this.#draw(this.#newest);
  }

  now(): number {
    return this.#pausedAtMs ?? Date.now();
  }

  override get archive(): readonly ClusterEvent[] {
    return this.#observed.events;
  }

  get settledMs(): number {
    return this.#pausedAtMs ?? Infinity;
  }

  override get span(): PastSpan | null {
    const { fromMs } = this.#record;
    return fromMs === null ? null : { fromMs, toMs: this.now() };
  }

  override frameAt(atMs: number): Promise<ClusterFrame> {
    return Promise.resolve({
      ...stopped(this.#record.at(atMs) ?? this.frame, atMs),
      past: { atMs, agrees: true },
    });
  }

  override pauseClock(): void {
    if (this.#pausedAtMs === null) this.#draw(stopped(this.#newest, this.#pausedAtMs = Date.now()));
  }

  override resumeClock(): void {
    this.#pausedAtMs = null;
    this.#draw(this.#newest);
  }

  protected refusal(): Error {
    return new Failure(TAB_REASONS.needsSimulator());
  }

  #draw(frame: ClusterFrame): void {
    this.frame = frame;
    this.notify();
  }
}

function stopped(frame: ClusterFrame, virtualOriginMs: number): ClusterFrame {
  return { ...frame, clock: { ...frame.clock, virtualOriginMs, paused: true } };
}
