// Cooperative multitasking: long computations are generators that yield between small steps.

/** Work that pauses after each step, and its result. */
export type Steps<T> = Generator<undefined, T>;

/** Wraps a finished result as `Steps`. */
export function* withoutSteps<T>(value: T): Steps<T> {
  yield* [];
  return value;
}

/** Takes all steps at once. */
export function runToEnd<T, Step>(steps: Iterator<Step, T>, onStep?: (step: Step) => void): T {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    onStep?.(step.value);
  }
}

/** Maps the value that each step yields. */
export function* mapSteps<T, From, To>(steps: Iterator<From, T>, map: (step: From) => To): Generator<To, T> {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    yield map(step.value);
  }
}

/**
 * A work budget per step. Consecutive and nested loops share one, so that all steps are about the same size.
 */
export class Pace {
  readonly #stepWork: number;
  #left: number;

  /** @param stepWork what one step may do, in any unit. */
  constructor(stepWork: number) {
    this.#stepWork = stepWork;
    this.#left = stepWork;
  }

  /** What is left to do in this step; 0 or less when it is over. */
  get left(): number {
    return this.#left;
  }

  /**
   * Counts work.
   * @returns whether the step is over: then call `rest`.
   */
  spend(work: number): boolean {
    this.#left -= work;
    return this.#left <= 0;
  }

  /** Pauses if the step is over, and begins the next one. */
  *rest(): Steps<void> {
    if (this.#left > 0) return;
    yield;
    this.#left = this.#stepWork;
  }
}

/** Items that one step compares: a few milliseconds. */
const SORT_STEP_COUNT = 4_096;

/** Sorts as `Array.sort` does, by merging sorted parts. */
export function* sortInSteps<T>(items: readonly T[], compare: (a: T, b: T) => number): Steps<T[]> {
  let parts: T[][] = [];
  for (let at = 0; at < items.length; at += SORT_STEP_COUNT) {
    parts.push(items.slice(at, at + SORT_STEP_COUNT).sort(compare));
    yield;
  }
  while (parts.length > 1) {
    const merged: T[][] = [];
    for (let i = 0; i < parts.length; i += 2) {
      merged.push(yield* mergeInSteps(parts[i]!, parts[i + 1] ?? [], compare));
    }
    parts = merged;
  }
  return parts[0] ?? [];
}

function* mergeInSteps<T>(
  first: readonly T[],
  second: readonly T[],
  compare: (a: T, b: T) => number,
): Steps<T[]> {
  const merged: T[] = [];
  let a = 0, b = 0;
  // Engines optimize a loop far better outside a generator.
  const mergeUpTo = (count: number) => {
    while (merged.length < count) {
      const takesFirst = b === second.length || (a < first.length && compare(first[a]!, second[b]!) <= 0);
      merged.push(takesFirst ? first[a++]! : second[b++]!);
    }
  };
  const totalCount = first.length + second.length;
  for (let count = SORT_STEP_COUNT; count <= totalCount; count += SORT_STEP_COUNT) {
    mergeUpTo(count);
    yield;
  }
  mergeUpTo(totalCount);
  return merged;
}
