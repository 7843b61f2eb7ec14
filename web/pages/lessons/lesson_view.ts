// The state that a lesson shows: plain data, created anew after each change.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { AttemptState } from "#core/teaching/lessons/course/attempt.ts";
import type {
  Goal,
  LessonPhase,
  LessonStep,
  Outcome,
  PredictionAnswer,
  Reveal,
} from "#core/teaching/lessons/mod.ts";

export interface LessonView {
  readonly phase: LessonPhase;
  /** Null at the end of the lesson. */
  readonly step: LessonStep | null;
  readonly stepIndex: number;
  readonly said: Readonly<Record<string, PredictionAnswer>>;
  readonly reveals: readonly Reveal[];
  /** The next button, and how many came before it. */
  readonly goal: Goal | null;
  readonly reachedCount: number;
  /** In a step with free moves: where they have led. */
  readonly attempt: AttemptState | null;
  /** What a client saw at the end of each goal that was reached, and since the most recent action. */
  readonly outcomes: readonly (Outcome | null)[];
  readonly latest: Outcome | null;
  /** The run is no longer the one that the step's labels describe. */
  readonly hasStrayed: boolean;
  /** The point of the run that this view belongs to. The picture may still be a frame behind it. */
  readonly run: ClusterFrame["run"];
  readonly hasCluster: boolean;
  /** The step has replaced the previous step's cluster, and nothing has happened to the new one yet. */
  readonly isNewCluster: boolean;
  /** The virtual time at which the step's set-up ended. */
  readonly startMs: number;
}
