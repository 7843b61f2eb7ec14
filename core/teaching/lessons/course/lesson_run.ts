// One reader's progress through one lesson: question, prediction, experiment, the two answers side by side,
// next step. It receives moments and does nothing by itself. The simulator, the tab's live cluster and tests
// use it alike.
//
//   asking ── commit, for each prediction ──▶ running ── goals reached, conditions met ──▶ revealed ── next ──▶ …

import { assert } from "#core/base/assert.ts";
import { type ConditionMonitor, openCondition } from "../conditions/condition_table.ts";
import type { LessonMoment } from "../lesson_events.ts";
import {
  type Goal,
  gradePrediction,
  isValidAnswer,
  type Lesson,
  type LessonStep,
  type PredictionAnswer,
  type PredictionGrade,
} from "./lesson.ts";
import { parseScenario } from "../parse.ts";
import { matchGoal } from "./goal_match.ts";
import { type LessonProgress, savedStepIndex } from "./saved_step.ts";
import { LANGUAGES } from "#core/base/language.ts";

export type LessonPhase = "asking" | "running" | "revealed" | "done";

export interface ChecklistItem {
  readonly id: string;
  readonly met: boolean;
  /** The event that decided it; null until it is met. */
  readonly decidedAt: number | null;
  /**
   * Its progress as a short text that needs no translation, such as "1/2"; empty when there is nothing to
   * show.
   */
  readonly note: string;
  readonly impossible: boolean;
}

export interface Reveal {
  readonly prediction: string;
  readonly said: PredictionAnswer;
  readonly right: PredictionAnswer;
  readonly judgement: PredictionGrade;
  /** The number of the deciding event; null where only the text can decide. */
  readonly decidedAt: number | null;
}

export class LessonRun {
  readonly lesson: Lesson;
  #step: number;
  #answers: Map<string, PredictionAnswer>;
  #decidedAt: Map<string, number>;
  #notes = new Map<string, string>();
  #monitors = new Map<string, ConditionMonitor>();
  #reachedCount = 0;
  #isGoalOpen = false;
  #hasStrayed = false;
  #revealed: boolean;
  /** The newest moment in any phase: an experiment begins with its state. */
  #newest: LessonMoment | null = null;

  /**
   * @param from progress of an earlier visit to the same lesson; parts that no longer fit the lesson are
   * dropped.
   */
  constructor(lesson: Lesson, from?: LessonProgress) {
    this.lesson = lesson;
    const index = from?.slug === lesson.slug ? savedStepIndex(lesson, from) : null;
    const kept = index === null ? null : from;
    this.#step = index ?? 0;
    const step = lesson.steps[this.#step];
    const knows = (id: string) => step?.conditions.some((condition) => condition.id === id) ?? false;
    this.#answers = new Map(
      Object.entries(kept?.said ?? {}).filter(([id, said]) =>
        step?.predictions.some((prediction) => prediction.id === id && isValidAnswer(prediction, said))
      ),
    );
    this.#decidedAt = new Map(Object.entries(kept?.decidedAt ?? {}).filter(([id]) => knows(id)));
    // The step may ask something else now than it did at that visit.
    this.#revealed = (kept?.revealed ?? false) &&
      (step?.predictions.every(({ id }) => this.#answers.has(id)) ?? false);
    this.#openConditions();
  }

  progress(): LessonProgress {
    return {
      slug: this.lesson.slug,
      step: this.#step,
      stepId: this.step?.id ?? "",
      revealed: this.#revealed,
      said: Object.fromEntries(this.#answers),
      decidedAt: Object.fromEntries(this.#decidedAt),
    };
  }

  get phase(): LessonPhase {
    const step = this.step;
    if (step === null) return "done";
    if (step.predictions.some(({ id }) => !this.#answers.has(id))) return "asking";
    return this.#revealed ? "revealed" : "running";
  }

  /** The current step; null when the lesson is done. */
  get step(): LessonStep | null {
    return this.lesson.steps[this.#step] ?? null;
  }

  /** The index of the current step, from 0. */
  get stepIndex(): number {
    return this.#step;
  }

  /** Goes to any step, forwards or back, and starts it again. */
  goTo(step: number): void {
    assert(step >= 0 && step <= this.lesson.steps.length, `step ${step} of ${this.lesson.steps.length}`);
    this.#step = step;
    this.#answers.clear();
    this.#decidedAt.clear();
    this.#notes.clear();
    this.#revealed = false;
    this.#openConditions();
    this.#checkInitialState();
  }

  /** Restarts the current step. It keeps the predictions and resets the conditions. */
  reset(): void {
    this.#decidedAt.clear();
    this.#notes.clear();
    this.#revealed = false;
    this.#openConditions();
    this.#checkInitialState();
  }

  /** @returns false when the answer has no valid form, or when the prediction was already committed. */
  commit(prediction: string, said: PredictionAnswer): boolean {
    const found = this.step?.predictions.find(({ id }) => id === prediction);
    if (!found || this.#answers.has(prediction) || !isValidAnswer(found, said)) return false;
    this.#answers.set(prediction, [...said]);
    this.#checkInitialState();
    this.#maybeReveal();
    return true;
  }

  /** Passes the moment to every condition once the predictions are made. Earlier moments do not count. */
  observe(moment: LessonMoment): void {
    this.#newest = moment;
    if (this.phase !== "running") return;
    this.#updateConditions(moment);
    this.#maybeReveal();
  }

  /**
   * Passes the current state to the conditions when an experiment begins. This is no event of the experiment.
   */
  #checkInitialState(): void {
    if (this.phase === "running" && this.#newest) {
      this.#updateConditions({ ...this.#newest, what: { kind: "look" } });
    }
  }

  /** How many of the step's goals the reader has reached. */
  get reachedCount(): number {
    return this.#reachedCount;
  }

  /** The goal whose button is shown; null outside the experiment. */
  get goal(): Goal | null {
    return this.phase === "running" ? this.step!.goals[this.#reachedCount] ?? null : null;
  }

  /** The reader has done something that the script does not, so the step's labels may not fit the cluster. */
  get hasStrayed(): boolean {
    return this.#hasStrayed;
  }

  stray(): void {
    this.#hasStrayed = true;
  }

  /**
   * Marks the goal's commands as running. The answer is revealed only after they end, because the labels
   * describe the final state.
   */
  beginGoal(): void {
    this.#isGoalOpen = true;
  }

  /** Offers the goal again after its commands were interrupted. */
  abandonGoal(): void {
    this.#hasStrayed ||= this.#isGoalOpen;
    this.#isGoalOpen = false;
  }

  endGoal(): void {
    this.#isGoalOpen = false;
    this.#reachedCount += 1;
    this.#maybeReveal();
    if (this.phase !== "running" || this.goal !== null) return;
    // The reader's own actions have spoilt the experiment. The last button stays, and repeats it properly.
    this.#reachedCount -= 1;
    this.#hasStrayed = true;
  }

  /** Ends a step with free moves. Its attempt decides when, because it may take several clusters. */
  conclude(): void {
    this.#revealed = true;
  }

  /**
   * Checks an event that no goal button caused. Call it before `observe`.
   * @returns whether the reader performed the current goal's action, which begins that goal.
   */
  recognise(moment: LessonMoment): boolean {
    const match = matchGoal(this.goal?.commands[0], moment);
    if (this.#isGoalOpen) {
      // A cut link is reported once for each direction, and a what-if question again by its card.
      this.#hasStrayed ||= match !== null && !(match === "same" && moment.what.kind !== "asked");
      return false;
    }
    this.#hasStrayed ||= match === "other" || match === "similar";
    if (match !== "same" && match !== "similar") return false;
    this.beginGoal();
    return true;
  }

  #updateConditions(moment: LessonMoment): void {
    for (const [id, watch] of this.#monitors) {
      const seen = watch.next(moment);
      if (seen.done) {
        this.#monitors.delete(id);
        this.#decidedAt.set(id, moment.number);
        this.#notes.delete(id);
      } else if (seen.value !== undefined) this.#notes.set(id, seen.value);
    }
  }

  checklist(): readonly ChecklistItem[] {
    return (this.step?.conditions ?? []).map(({ id, impossible }) => ({
      id,
      met: this.#decidedAt.has(id),
      decidedAt: this.#decidedAt.get(id) ?? null,
      note: this.#notes.get(id) ?? "",
      impossible,
    }));
  }

  /** "You said B. It was C.": the answers for each prediction of the step; empty before the verdict. */
  reveals(): readonly Reveal[] {
    const step = this.step;
    if (this.phase !== "revealed" || step === null) return [];
    return step.predictions.map((prediction) => {
      const { id, right, decidedBy } = prediction;
      const said = this.#answers.get(id)!;
      const known = LANGUAGES.flatMap((one) => Object.keys(step.texts[one].predictions[id]?.answers ?? {}));
      return {
        prediction: id,
        said,
        right,
        judgement: gradePrediction(prediction, said, known),
        decidedAt: decidedBy === null ? null : this.#decidedAt.get(decidedBy) ?? null,
      };
    });
  }

  /**
   * Goes from a revealed or optional step to the next one.
   * @returns false when the current step must come first.
   */
  next(): boolean {
    if (this.phase === "done" || (this.phase !== "revealed" && !this.step!.optional)) return false;
    this.goTo(this.#step + 1);
    return true;
  }

  #openConditions(): void {
    this.#reachedCount = 0;
    this.#isGoalOpen = false;
    this.#hasStrayed = false;
    this.#monitors = new Map();
    for (const { id, words } of this.step?.conditions ?? []) {
      if (!this.#decidedAt.has(id)) this.#monitors.set(id, openCondition(words));
    }
  }

  /** A reader who finds another way to meet the conditions need not reach the goals. */
  #maybeReveal(): void {
    if (this.phase !== "running" || this.#isGoalOpen || this.step!.moves !== null) return;
    const possible = this.step!.conditions.filter(({ impossible }) => !impossible);
    const isOver = this.goal === null || (this.#hasStrayed && possible.length > 0);
    this.#revealed = isOver && possible.every(({ id }) => this.#decidedAt.has(id));
  }
}

/**
 * The index of the step whose set-up created the cluster for the given step: this step itself if its set-up
 * creates one, otherwise the last earlier step that does (0 if none does). Playing all set-ups and solutions
 * from there leads to the beginning of the given step. A board needs none of them.
 *
 * @param index index of the step, from 0.
 */
export function clusterBeginsAt({ steps }: Lesson, index: number): number {
  const createsCluster = ({ setUp, board }: LessonStep) =>
    (board !== null && board.kind !== "history") ||
    parseScenario(setUp).some(({ command }) => command.name === "cluster");
  return Math.max(0, steps.slice(0, index + 1).findLastIndex(createsCluster));
}

/** Whether the step's set-up replaces the cluster of an earlier step. */
export function replacesCluster({ steps }: Lesson, index: number): boolean {
  return steps.filter(({ setUp }) => /^cluster\b/m.test(setUp)).indexOf(steps[index]!) > 0;
}
