// Plays scenario commands on a lesson's cluster while the page's clock runs, so that they can be watched.

import { type ParsedCommand, ScenarioError, type Wait } from "#core/teaching/lessons/mod.ts";
import type { LessonStage } from "./lesson_stage.ts";

export interface CommandResult {
  readonly answer: string;
  readonly isError: boolean;
}

export class CommandPlayer {
  readonly #stage: LessonStage;
  /** Incremented to cancel playback, which then ends at its next wait. */
  #generation = 0;
  #isHurried = false;

  constructor(stage: LessonStage) {
    this.#stage = stage;
  }

  /** @returns the result of the last command, or of the first that failed; null when the play was stopped. */
  async play(commands: readonly ParsedCommand[], isHurried: boolean): Promise<CommandResult | null> {
    this.stop();
    const [stage, play] = [this.#stage, this.#generation];
    this.#isHurried = isHurried;
    let answer = "";
    try {
      for (const command of commands) {
        const steps = stage.runner.steps(command);
        let step = stage.scripted(() => steps.next());
        while (!step.done) {
          const isMet = await this.#wait(step.value);
          if (play !== this.#generation) return null;
          step = stage.scripted(() => steps.next(isMet));
        }
        answer = step.value;
        stage.present();
      }
    } catch (error) {
      return {
        answer: error instanceof ScenarioError ? error.reason : (error as Error).message,
        isError: true,
      };
    }
    return { answer, isError: false };
  }

  /** Finishes the commands without animation. The run is the same. */
  hurry(): void {
    this.#isHurried = true;
    this.#stage.cluster?.endWait();
  }

  stop(): void {
    this.#generation += 1;
    this.#stage.cluster?.endWait();
  }

  async #wait({ done, limitMs }: Wait): Promise<boolean> {
    const [cluster, { run, sim }, play] = [
      this.#stage.cluster!,
      this.#stage.runner.cluster!,
      this.#generation,
    ];
    const untilMs = sim.nowMs + limitMs;
    if (!this.#isHurried) {
      cluster.caughtUp();
      cluster.resumeClock();
      const isMet = await cluster.waitFor(done, limitMs);
      if (isMet || !this.#isHurried || play !== this.#generation) return isMet;
    }
    return run.runUntil(done ?? (() => sim.nowMs >= untilMs), untilMs - sim.nowMs);
  }
}
