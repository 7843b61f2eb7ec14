// Holds the open what-if question (such as "Can this entry be lost?"), its answer, and the branch that
// demonstrates it.

import type { MemberId } from "#core/base/ids.ts";
import type { NamedQuestion } from "#core/teaching/what_if/named_question.ts";
import type { Majority, Question, WhatIfAnswer } from "#core/teaching/what_if/question.ts";
import type { AnswerSentences } from "#core/teaching/what_if/sentences.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { reportPageAction } from "#web/app/page_actions.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { abortable } from "#web/base/abortable.ts";
import type { FirstRun } from "../first_run.svelte.ts";

interface Deps {
  readonly page: Pick<Page, "language">;
  readonly player: Readonly<Player>;
  readonly firstRun: Pick<FirstRun, "leave">;
}

/** The clock of a simulated run is up to this much ahead of its members. */
const SAME_MOMENT_MS = 1;

export interface OpenQuestion {
  readonly question: Question;
  /** Null while the search for an answer is running. */
  readonly answer: WhatIfAnswer | null;
  /** The run and the moment that the question is about. */
  readonly lane: Lane;
  readonly atMs: number;
  /** The moment was in the past of its run. */
  readonly isPast: boolean;
}

/** The answer as the console gives it. */
export interface ConsoleAnswer {
  readonly answer: WhatIfAnswer["answer"];
  readonly because: string;
  readonly steps: readonly string[];
}

export class Questions {
  asked: OpenQuestion | null = $state.raw(null);
  /** The branch on which the answer's future plays; null while it is not shown. */
  shownOn: Lane | null = $state.raw(null);
  /** The majority that is drawn on the ring. */
  majority: Majority | null = $state.raw(null);
  /** The URL of the exam that posed the question, or null for a visitor's own question. */
  exam: string | null = $state(null);
  readonly #deps: Deps;
  /** The branch is entering the stage, or leaving it. */
  #isMoving = false;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Returns a member's display name. */
  readonly nameOf = (id: MemberId): string => memberNameOf(this.#deps.player.frame, id);

  /** Stops the clock: the answer holds for this moment only. */
  async ask(question: Question): Promise<void> {
    const { player } = this.#deps;
    this.exam = null;
    if (this.shownOn !== null) this.back();
    // The large stage of a first visit has no place for an answer.
    this.#deps.firstRun.leave();
    this.#deps.player.pause();
    const [lane, atMs] = [player.lane, player.now()];
    const asked: OpenQuestion = { question, answer: null, lane, atMs, isPast: player.pastMs !== null };
    this.asked = asked;
    this.majority = null;
    let answer: WhatIfAnswer;
    try {
      const [{ ask }, run] = await Promise.all([import("./answerer.ts"), player.branchAt(atMs)]);
      // Let the card paint before the search blocks the main thread.
      await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
      if (this.asked !== asked) return;
      answer = ask(run, question);
    } catch (error) {
      if (this.asked === asked) this.close();
      throw error;
    }
    this.asked = { ...asked, answer };
    if (answer.because.kind === "everyMajorityHasIt") this.majority = answer.because.majorities[0] ?? null;
    reportPageAction(["ask", question.kind, answer.answer]);
  }

  /** Asks a question in the console's format, and shows the answer on the stage. */
  async askNamed(named: NamedQuestion): Promise<void> {
    const { player } = this.#deps;
    const [{ resolveQuestion: questionOf }, run] = await abortable(
      Promise.all([import("./answerer.ts"), player.branchAt(player.now())]),
      player.runs.signal,
    );
    await this.ask(questionOf(run, named));
  }

  /** For the console: nothing on the page changes. */
  async answer(named: NamedQuestion): Promise<ConsoleAnswer> {
    const { player } = this.#deps;
    const [{ ask, resolveQuestion: questionOf, ANSWERS_EN, ANSWERS_ZH }, run] = await Promise.all([
      import("./answerer.ts"),
      player.branchAt(player.now()),
    ]);
    const question = questionOf(run, named);
    const answer = ask(run, question);
    const words: AnswerSentences = this.#deps.page.language === "zh" ? ANSWERS_ZH : ANSWERS_EN;
    const because = [words.short(answer, question, this.nameOf), words.reason(answer, question, this.nameOf)];
    return {
      answer: answer.answer,
      because: because.filter((sentence) => sentence !== "").join(" "),
      steps: answer.future?.steps.map(({ step }) => words.step(step, this.nameOf)) ?? [],
    };
  }

  /** Plays the answer's future as a branch. */
  async show(): Promise<void> {
    const future = this.asked?.answer?.future;
    if (!future) return;
    const { player } = this.#deps;
    this.#isMoving = true;
    try {
      await player.runs.openFuture(future.run, player.frame);
      this.shownOn = player.lane;
    } finally {
      this.#isMoving = false;
    }
    this.#deps.player.resume();
  }

  /** Returns to the run and the moment of the question. */
  back(): void {
    const { asked, shownOn } = this;
    if (asked === null || shownOn === null) return;
    const { player } = this.#deps;
    this.shownOn = null;
    this.#isMoving = true;
    player.show(asked.lane);
    player.runs.drop(shownOn);
    if (asked.isPast) player.seek(asked.atMs).catch(() => this.close());
    this.#isMoving = false;
  }

  showMajority(majority: Majority): void {
    this.majority = majority;
  }

  linkToExam(url: string): void {
    this.exam = url;
  }

  close(): void {
    this.asked = null;
    this.majority = null;
    this.shownOn = null;
  }

  /**
   * Called with every frame, past ones included. Closes the answer once time has moved on, and pauses a
   * demonstration after its last step.
   */
  handleFrame({ clock }: ClusterFrame, nowMs: number): void {
    const { asked, shownOn } = this;
    if (asked === null || this.#isMoving) return;
    const { lane } = this.#deps.player;
    if (shownOn !== null) {
      if (lane !== shownOn) return this.close();
      const endMs = asked.answer?.future?.steps.at(-1)?.atMs ?? 0;
      if (!clock.paused && nowMs >= endMs) this.#deps.player.pause();
    } else {
      const isOver = !clock.paused || Math.abs(nowMs - asked.atMs) > SAME_MOMENT_MS;
      if (lane !== asked.lane || (isOver && asked.answer !== null)) this.close();
    }
  }
}
