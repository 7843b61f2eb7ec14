// A press takes between a millisecond and many seconds of virtual time, so no one speed suits it. It is run at once,
// and its scenes are recorded as a film. The film is timed in beats: a message takes about one to arrive, and so
// does a fault, a request, a response, or a whole wait for a timeout.

import type { Flight } from "#core/cluster/frame/frame.ts";
import type { Simulator } from "#core/cluster/sim/simulator.ts";
import type { MessageKind } from "#core/member/raft/message.ts";
import type { LessonEvent } from "../lesson_events.ts";
import type { Scene } from "./scene.ts";

/** A scene, and the virtual time during which only its messages move. */
export interface Shot {
  readonly scene: Scene;
  readonly fromMs: number;
  readonly toMs: number;
  readonly beats: number;
}

interface Take {
  readonly scene: Scene;
  readonly atMs: number;
  /** The film rests on it, because a client or the operator has just done or received something. */
  readonly isHeld: boolean;
  /** A read has just been sent, so the heartbeats that confirm it are worth watching. */
  readonly isReading: boolean;
}

/** About one round trip. */
const READING_MS = 30;
/** During a wait, timers and leases are sampled at this interval or, in a long one, this share of the time so far. */
const [SAMPLE_MS, SAMPLE_SHARE] = [20, 1 / 10];
const [WAIT_BEAT_MS, WAIT_BEATS_MIN, WAIT_BEATS_MAX] = [120, 0.2, 2];
/** A longer film skips to its end. */
const TAKE_COUNT_MAX = 1_000;

export class FilmRecorder {
  readonly #sim: Simulator;
  readonly #readScene: () => Scene;
  readonly #takes: Take[] = [];
  #state = "";
  #changedAtMs = 0;
  #readAtMs = -Infinity;
  #isHeld = false;

  constructor(sim: Simulator, readScene: () => Scene) {
    this.#sim = sim;
    this.#readScene = readScene;
  }

  observe(event: LessonEvent): void {
    if (event.kind === "asked" && event.operation.request.kind === "range") this.#readAtMs = this.#sim.nowMs;
    if (event.kind === "answered") this.#readAtMs = -Infinity;
    const isClockLeap = event.kind === "act" && event.action.kind === "leap";
    this.#isHeld ||= event.kind !== "trace" && !isClockLeap;
  }

  /** Records the scene if it has changed. Call it between any two milliseconds of the run. */
  look(): void {
    const atMs = this.#sim.nowMs;
    const isReading = atMs - this.#readAtMs < READING_MS;
    const state = this.#describeState(isReading);
    const hasChanged = this.#isHeld || state !== this.#state;
    if (hasChanged) this.#changedAtMs = atMs;
    const sampleMs = Math.max(SAMPLE_MS, (atMs - this.#changedAtMs) * SAMPLE_SHARE);
    const isDue = hasChanged || atMs - this.#takes.at(-1)!.atMs >= sampleMs;
    if (!isDue || this.#takes.length >= TAKE_COUNT_MAX) return;
    this.#takes.push({ scene: this.#readScene(), atMs, isHeld: this.#isHeld, isReading });
    this.#state = state;
    this.#isHeld = false;
  }

  /** Much cheaper than a scene, and changes whenever one is worth recording. */
  #describeState(isReading: boolean): string {
    const sim = this.#sim;
    const members = sim.ids.map((id) => sim.member(id).member);
    const progress = members.map((one) =>
      one && [one.term, one.leader, one.lastIndex, one.commit, one.applied]
    );
    const messages = sim.planned().filter(({ event }) =>
      event.kind === "frame" && (isReading || !isRoutine(event.frame.read().kind))
    );
    return `${progress} | ${messages.map(({ order }) => order)}`;
  }

  finish(): readonly Shot[] {
    this.look();
    const shots: Shot[] = [];
    let wait: Omit<Shot, "beats">[] = [];
    for (const [at, take] of this.#takes.entries()) {
      const shot = {
        scene: take.scene,
        fromMs: take.atMs,
        toMs: this.#takes[at + 1]?.atMs ?? this.#sim.nowMs,
      };
      const beatsPerMs = beatsPerMsOf(take);
      if (take.isHeld || beatsPerMs > 0) {
        shots.push(...timedWait(wait));
        wait = [];
      }
      if (take.isHeld) shots.push({ ...shot, toMs: shot.fromMs, beats: 1 });
      if (shot.toMs === shot.fromMs) continue;
      if (beatsPerMs > 0) shots.push({ ...shot, beats: (shot.toMs - shot.fromMs) * beatsPerMs });
      else wait.push(shot);
    }
    // Nothing is left to see after the last change.
    return [...shots, ...timedWait(wait.filter(({ fromMs }) => fromMs <= this.#changedAtMs))];
  }
}

/** These repeat for as long as the cluster runs, or lacks a quorum. */
function isRoutine(kind: MessageKind | "malformed"): boolean {
  return kind.startsWith("heartbeat") || kind.startsWith("preVote");
}

/** Slow enough for the fastest message; 0 if none is worth watching. */
function beatsPerMsOf({ scene, isReading }: Take): number {
  const watched = scene.frame.flights.filter(({ kind, dropped }) =>
    !dropped && (isReading || !isRoutine(kind))
  );
  const paces = watched.map((flight) => beatsOf(flight) / Math.max(1, flight.deliverAtMs - flight.sentAtMs));
  return Math.max(0, ...paces);
}

function beatsOf({ kind, summary }: Flight): number {
  const hasEntries = typeof summary !== "string" && summary.entryCount > 0;
  return hasEntries || kind === "snapshot" || kind.startsWith("vote") ? 1.5 : 0.6;
}

function timedWait(shots: readonly Omit<Shot, "beats">[]): readonly Shot[] {
  if (shots.length === 0) return [];
  const waitMs = shots.at(-1)!.toMs - shots[0]!.fromMs;
  const beats = Math.min(WAIT_BEATS_MIN + waitMs / WAIT_BEAT_MS, WAIT_BEATS_MAX);
  return shots.map((shot) => ({ ...shot, beats: beats * (shot.toMs - shot.fromMs) / waitMs }));
}
