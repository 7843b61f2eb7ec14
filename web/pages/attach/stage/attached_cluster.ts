// An attached cluster as a source for Watch. Its past is the frames that the page has drawn. Pausing holds only
// the picture, and faults work only through `cluster start` or `cluster view`.

import type { Language } from "#core/base/language.ts";
import { Failure } from "#core/base/reason.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import { type ClusterEvent, eventsUntil } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { LINK_ACTIONS } from "#core/cluster/local_status.ts";
import type { Cluster, PastSpan } from "#workers/browser/cluster.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { ShownCluster } from "#web/watch/state/runs/shown_cluster.ts";
import { FrameRecord } from "./frame_record.ts";
import { ObservedArchive } from "../events/observed_archive.ts";
import type { EventEntry } from "../events/observed_events.ts";

export interface RealControls {
  act(commands: readonly ClusterCommand[], frame: ClusterFrame): Promise<void> | undefined;
  readonly request: Cluster["request"];
  language(): Language;
}

/** One moment in each language, because a frame holds translated text. */
type Frames = Readonly<Record<Language, ClusterFrame>>;

export class AttachedCluster extends ShownCluster {
  frame!: ClusterFrame;
  readonly #observed = new ObservedArchive();
  readonly #record = new FrameRecord<Frames>();
  readonly #language: () => Language;
  #newest!: Frames;
  /** The newest frames, or those at the pause. */
  #held!: Frames;
  #pausedAtMs: number | null = null;
  /** The cuts of one action are sent together, or a poll between them would report two faults. */
  #unsent: { readonly pressId?: number; readonly commands: readonly ClusterCommand[] } = { commands: [] };

  constructor(first: Frames, controls: RealControls) {
    super();
    this.#language = controls.language;
    this.act = (command, press) => {
      const earlier = this.#unsent.pressId === press?.id ? this.#unsent.commands : [];
      const commands = [...earlier, command],
        waits = press?.isLast === false && LINK_ACTIONS.includes(command.kind);
      this.#unsent = { pressId: press?.id, commands: waits ? commands : [] };
      if (waits) return Promise.resolve();
      return controls.act(commands, this.#newest.en) ?? Promise.reject(this.refusal());
    };
    this.request = controls.request;
    this.show(first, []);
  }

  /** @param entries the newest events, with or without those of earlier calls. */
  show({ en, zh }: Frames, entries: readonly EventEntry[]): void {
    const hasEvents = this.#observed.take(entries, en.members, this.#pausedAtMs ?? 0);
    const { former, events, changedAtMs } = this.#observed;
    const recent = hasEvents ? eventsUntil(events, Infinity) : this.#newest?.en.events ?? [];
    const completed = (frame: ClusterFrame) => ({
      ...frame,
      former,
      events: recent,
      reported: { ...frame.reported!, changedAtMs },
    });
    this.#newest = { en: completed(en), zh: completed(zh) };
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
      ...stopped((this.#record.at(atMs) ?? this.#held)[this.#language()], atMs),
      past: { atMs, agrees: true },
    });
  }

  override pauseClock(): void {
    if (this.#pausedAtMs !== null) return;
    this.#pausedAtMs = Date.now();
    this.#draw(this.#newest);
  }

  override resumeClock(): void {
    this.#pausedAtMs = null;
    this.#draw(this.#newest);
  }

  /** Draws the same moment in the page's language. */
  translate(): void {
    this.#draw(this.#held);
  }

  protected refusal(): Error {
    return new Failure(TAB_REASONS.needsSimulator());
  }

  #draw(frames: Frames): void {
    const frame = (this.#held = frames)[this.#language()];
    this.frame = this.#pausedAtMs === null ? frame : stopped(frame, this.#pausedAtMs);
    this.notify();
  }
}

function stopped(frame: ClusterFrame, virtualOriginMs: number): ClusterFrame {
  return { ...frame, clock: { ...frame.clock, virtualOriginMs, paused: true } };
}
