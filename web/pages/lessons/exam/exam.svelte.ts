// The state of one exam: its questions, the reader's answers, and the lessons to review.

import { EXAM_SEED_MAX, type ExamItem, type TaughtIn } from "#core/teaching/lessons/exam/closing_exam.ts";
import { isAborted, JobWorker } from "#workers/jobs/job_worker.ts";
import type { ExamJobs } from "#workers/jobs/lessons/exam_worker.ts";
import { storedList, storeList } from "#web/base/tab_storage.ts";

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
  answers: readonly ExamAnswer[] = $state.raw([]);
  readonly #worker = new JobWorker<ExamJobs>(startWorker);

  /** Generates the exam for this seed. Does nothing if it is already open, unless generating it failed. */
  open(seed: number): void {
    if (seed === this.seed && !this.hasFailed) return;
    this.seed = seed;
    this.hasFailed = false;
    this.items = null;
    this.answers = [];
    this.#worker.close();
    this.#worker.run((jobs) => jobs.closingExam(seed)).then(
      (items) => {
        this.items = items;
        this.answers = storedList(this.#key).slice(0, items.length).map(String);
        this.#worker.close();
      },
      (error) => (this.hasFailed ||= !isAborted(error)),
    );
  }

  answer(answer: ExamAnswer): void {
    this.answers = [...this.answers, answer];
    storeList(this.#key, this.answers);
  }

  /** Takes the last answer back. */
  back(): void {
    this.answers = this.answers.slice(0, -1);
    storeList(this.#key, this.answers);
  }

  /** The answers are kept with the tab, so that they survive a reload. */
  get #key(): string {
    return `flotilla.exam.${this.seed}`;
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

/** The seed in an address; null when there is none. */
export function seedIn(query: URLSearchParams): number | null {
  const seed = Number(query.get("seed") ?? "");
  return Number.isInteger(seed) && seed >= 1 && seed <= EXAM_SEED_MAX ? seed : null;
}

/** A random seed that differs from the current one. */
export function otherSeed(present: number): number {
  const [word] = crypto.getRandomValues(new Uint32Array(1));
  return 1 + (present + (word! % (EXAM_SEED_MAX - 1))) % EXAM_SEED_MAX;
}
