// The state of one exam: its questions, the reader's answers, and the lessons to review.

import { EXAM_SEED_MAX } from "#web/addresses/exam.ts";
import { type ExamItem, type TaughtIn } from "#core/teaching/lessons/exam/closing_exam.ts";
import { isAborted, JobWorker } from "#workers/jobs/job_worker.ts";
import type { ExamJobs } from "#workers/jobs/lessons/exam_worker.ts";
import { EXAM_SLUG } from "#web/addresses/exam.ts";
import { storedList, storeList } from "#web/base/tab_storage.ts";
import { FIRST_EXAM_COUNT } from "../released_progress.ts";
import type { CourseProgress } from "../progress.svelte.ts";

const startWorker = () =>
  new Worker(new URL("../../../../workers/jobs/lessons/exam_worker.ts", import.meta.url), {
    type: "module",
    name: "flotilla-exam",
  });

/** "yes", "no", or an option of a question on sizing. */
export type ExamAnswer = string;

export class Exam {
  seed = $state(0);
  /** Null while the exam is being generated. */
  items: readonly ExamItem[] | null = $state.raw(null);
  /** The worker that generates the exam failed or could not be loaded. */
  hasFailed = $state(false);
  readonly #progress: CourseProgress;
  readonly #worker = new JobWorker<ExamJobs>(startWorker);

  constructor(progress: CourseProgress) {
    this.#progress = progress;
  }

  get answers(): readonly ExamAnswer[] {
    const stored = this.#progress.records.get(this.#slug)?.progress.said["answers"] ?? [];
    return stored.slice(0, this.items?.length ?? 0).map(String);
  }

  /** The exam that was answered last, unless it is finished. */
  get unfinishedSeed(): number | null {
    const exams = [...this.#progress.records.values()].map(({ progress }) => progress)
      .filter(({ slug }) => slug.startsWith(`${EXAM_SLUG}/`));
    const [last] = exams.sort((a, b) => Number(b.said["atMs"]) - Number(a.said["atMs"]));
    return last === undefined || last.revealed ? null : Number(last.slug.split("/")[1]);
  }

  /** Generates the exam for this seed. Does nothing if it is already open, unless generating it failed. */
  open(seed: number): void {
    if (seed === this.seed && !this.hasFailed) return;
    this.seed = seed;
    this.hasFailed = false;
    this.items = null;
    this.#worker.close();
    this.#worker.run((jobs) => jobs.closingExam(seed)).then(
      (items) => {
        this.items = items;
        this.#adoptTabAnswers();
        this.#worker.close();
      },
      (error) => (this.hasFailed ||= !isAborted(error)),
    );
  }

  answer(answer: ExamAnswer): void {
    const answers = [...this.answers, answer];
    // An answer from another tab was there first.
    this.#save((stored) => [...stored, ...answers.slice(stored.length)]);
    if (!this.isDone) return;
    const { rightCount } = this, count = answers.length;
    this.#progress.saveAnswers(EXAM_SLUG, (best) => {
      const bestShare = best.step / Number(best.said["count"]?.[0] ?? FIRST_EXAM_COUNT);
      return best.done && bestShare > rightCount / count
        ? {}
        : { step: rightCount, said: { count: [count] }, done: true };
    });
  }

  /** Takes the last answer back. */
  back(): void {
    const { length } = this.answers;
    this.#save((stored) => stored.length === length ? stored.slice(0, -1) : stored);
  }

  /** Asks the same questions again. The best result stays. */
  startOver(): void {
    this.#save(() => []);
  }

  #save(change: (stored: readonly ExamAnswer[]) => readonly ExamAnswer[]): void {
    const count = this.items!.length, nowMs = Date.now();
    this.#progress.saveAnswers(this.#slug, ({ said }) => {
      const answers = change((said["answers"] ?? []).map(String));
      return { revealed: answers.length >= count, said: { answers, atMs: [nowMs] } };
    });
  }

  /** Older releases kept the answers with the tab. */
  #adoptTabAnswers(): void {
    const key = `flotilla.exam.${this.seed}`, answers = storedList(key).map(String);
    if (answers.length === 0) return;
    this.#save((stored) => stored.length > 0 ? stored : answers);
    storeList(key, []);
  }

  get #slug(): string {
    return `${EXAM_SLUG}/${this.seed}`;
  }

  isRight(at: number): boolean {
    return this.answers[at] === rightAnswer(this.items![at]!);
  }

  get isDone(): boolean {
    return this.items !== null && this.answers.length === this.items.length;
  }

  get rightCount(): number {
    return this.answers.filter((_, at) => this.isRight(at)).length;
  }

  /** Lessons with the number of wrong answers about what they teach, most first. */
  get lessonsToReview(): readonly (readonly [lesson: TaughtIn, count: number])[] {
    const counts = new Map<TaughtIn, number>();
    for (const [at, { lesson }] of (this.items ?? []).entries()) {
      if (at < this.answers.length && !this.isRight(at)) counts.set(lesson, (counts.get(lesson) ?? 0) + 1);
    }
    return [...counts].sort(([, a], [, b]) => b - a);
  }
}

export function rightAnswer(item: ExamItem): ExamAnswer {
  return item.kind !== "picture" ? item.answer : item.verdict.kind === "possible" ? "yes" : "no";
}

/** A random seed that differs from the current one. */
export function otherSeed(present: number): number {
  const [word] = crypto.getRandomValues(new Uint32Array(1));
  return 1 + (present + (word! % (EXAM_SEED_MAX - 1))) % EXAM_SEED_MAX;
}
