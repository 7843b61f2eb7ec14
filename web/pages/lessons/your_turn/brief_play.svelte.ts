// The state of one brief's board: the design, and the play that tries it against each need in turn.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { type Advice, adviceFor, changed } from "#core/teaching/sizing/briefs/advice.ts";
import { type Brief, type Design, leastDesign, sizeOf } from "#core/teaching/sizing/briefs/brief.ts";
import { type Attempt, isAllowed, judge, type Judgement } from "#core/teaching/sizing/briefs/judge.ts";
import { recordTrial, type TrialRecording } from "#core/teaching/sizing/briefs/trial_recording.ts";
import type { Trial } from "#core/teaching/sizing/briefs/trials.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";

/** One moment of a trial. */
export interface Scene {
  readonly description: Description;
  readonly trial: Trial;
  readonly recording: TrialRecording;
  /** An index into the recording's steps. */
  readonly at: number;
}

interface PlaySettings {
  readonly brief: Brief;
  /** An earlier attempt, which opens with its verdict. */
  readonly saved: Attempt | null;
  readonly isStill: () => boolean;
  readonly onverdict: (attempt: Attempt, judgement: Judgement) => void;
}

const TRIAL_MS = 3_200;
/** A trial's last picture stays this long beside its mark, before the next trial begins. */
const REST_MS = 1_000;

export class BriefPlay {
  design: Design;
  /** Why the last press changed nothing. */
  refusal: "empty" | "clusterFull" | "home" | null = $state(null);
  scene: Scene | null = $state.raw(null);
  /** So many trials have got their mark. */
  markedCount = $state(0);
  /** Null until the play has ended. */
  verdict: Judgement | null = $state.raw(null);
  /** The designs before each change, oldest first. */
  #earlier: readonly Design[] = $state.raw([]);
  readonly #settings: PlaySettings;
  readonly #recordings = new WeakMap<Trial, TrialRecording>();
  #judgement: Judgement | null = $state.raw(null);
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(settings: PlaySettings) {
    const { brief, saved } = this.#settings = settings;
    this.design = $state.raw(saved === null || saved === "impossible" ? leastDesign(brief) : saved);
    if (saved === null) return;
    this.#judgement = judge(brief, saved);
    this.#showResult();
  }

  get trials(): readonly Trial[] {
    return this.#judgement !== null && "trials" in this.#judgement ? this.#judgement.trials : [];
  }

  get isPlaying(): boolean {
    return this.#judgement !== null && this.verdict === null;
  }

  get advice(): Advice {
    return adviceFor(this.#settings.brief, this.design);
  }

  get canUndo(): boolean {
    return this.#earlier.length > 0;
  }

  get canStartOver(): boolean {
    return this.#judgement !== null || `${this.design}` !== `${leastDesign(this.#settings.brief)}`;
  }

  /** Adds or removes a member. */
  change(site: number, step: 1 | -1): void {
    if (sizeOf(this.design) + step > MEMBER_COUNT_MAX) return void (this.refusal = "clusterFull");
    this.#changeTo(this.design.with(site, this.design[site]! + step));
  }

  undo(): void {
    if (!this.canUndo) return;
    this.design = this.#earlier.at(-1)!;
    this.#earlier = this.#earlier.slice(0, -1);
    this.#clear();
  }

  startOver(): void {
    if (this.canStartOver) this.#changeTo(leastDesign(this.#settings.brief));
  }

  followAdvice(): void {
    const { advice } = this;
    if (advice.kind === "concede") this.giveUp();
    else if (advice.kind !== "test") this.#changeTo(changed(this.design, advice));
    else if (this.isPlaying) this.skip();
    else this.tryToBreak();
  }

  tryToBreak(): void {
    const { brief, isStill } = this.#settings;
    this.#clear();
    if (!isAllowed(brief, this.design)) {
      return void (this.refusal = sizeOf(this.design) === 0 ? "empty" : "home");
    }
    this.#judgement = judge(brief, this.design);
    if (isStill()) this.skip();
    else this.#playFrom(0);
  }

  giveUp(): void {
    this.#clear();
    this.#judgement = this.verdict = judge(this.#settings.brief, "impossible");
    this.#settings.onverdict("impossible", this.verdict);
  }

  skip(): void {
    this.#showResult();
    this.#settings.onverdict(this.design, this.verdict!);
  }

  /** Plays a marked trial again. Before the verdict, the later ones follow. */
  replay(index: number): void {
    if (this.#settings.isStill()) this.#show(index, Infinity);
    else this.#playFrom(index);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #changeTo(design: Design): void {
    if (`${design}` !== `${this.design}`) this.#earlier = [...this.#earlier, this.design];
    this.design = design;
    this.#clear();
  }

  #clear(): void {
    this.stop();
    this.refusal =
      this.scene =
      this.verdict =
      this.#judgement =
        null;
    this.markedCount = 0;
  }

  #showResult(): void {
    this.markedCount = this.trials.length;
    this.verdict = this.#judgement;
    if (this.markedCount > 0) this.#show(this.markedCount - 1, Infinity);
  }

  #playFrom(index: number, at = 0): void {
    const { steps } = this.#show(index, at).recording;
    const next = (action: () => void, ms: number) => void (this.#timer = setTimeout(action, ms));
    if (at + 1 < steps.length) return next(() => this.#playFrom(index, at + 1), TRIAL_MS / steps.length);
    if (!this.isPlaying) return;
    this.markedCount = Math.max(this.markedCount, index + 1);
    if (index + 1 < this.trials.length) next(() => this.#playFrom(index + 1), REST_MS);
    else this.skip();
  }

  #show(index: number, at: number): Scene {
    this.stop();
    const { description } = this.#judgement as Extract<Judgement, { trials: unknown }>;
    const trial = this.trials[index]!;
    const recording = this.#recordings.get(trial) ?? recordTrial(description.placement, trial);
    this.#recordings.set(trial, recording);
    return this.scene = { description, trial, recording, at: Math.min(at, recording.steps.length - 1) };
  }
}
