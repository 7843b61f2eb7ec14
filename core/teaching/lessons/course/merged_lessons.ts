// Released lessons and steps that are now part of another lesson. Their addresses and stored progress lead there.

export interface MergedLesson {
  readonly slug: string;
  /** Null for a challenge. */
  readonly number: number | null;
  /** Its name in addresses. */
  readonly name: string;
  readonly into: { readonly slug: string; readonly name: string; readonly step: string };
}

const intoTolerance = (number: number, name: string, step: string): MergedLesson => ({
  slug: `0${number}-${name}`,
  number,
  name,
  into: { slug: "04-tolerance", name: "tolerance", step },
});

export const MERGED_LESSONS: readonly MergedLesson[] = [
  intoTolerance(5, "odd-sizes", "four"),
  intoTolerance(6, "clean-cut", "half"),
  intoTolerance(7, "cost-of-size", "messages"),
  {
    slug: "challenges/committed-gone",
    number: null,
    name: "committed-gone",
    into: { slug: "03-commit", name: "commit", step: "keep" },
  },
];

export interface MovedStep {
  /** The folder of the lesson that had it. */
  readonly from: string;
  /** Its number in released addresses; null for a step that had none. */
  readonly number: number | null;
  /** The step of that lesson with which a reader who had stopped at it continues. */
  readonly next: string;
  readonly into: MergedLesson["into"];
}

const nameOf = (slug: string) => slug.replace(/^\d+-/, "");

function moved(
  { from, into, next }: Readonly<Record<"from" | "into" | "next", string>>,
  numbers: Readonly<Record<string, number | null>>,
): readonly MovedStep[] {
  return Object.entries(numbers).map(([step, number]) => (
    { from, number, next, into: { slug: into, name: nameOf(into), step } }
  ));
}

export const MOVED_STEPS: readonly MovedStep[] = [
  ...moved({ from: "04-tolerance", into: "09-crash", next: "half" }, { revive: 2 }),
  ...moved({ from: "02-election", into: "28-prevote", next: "retry" }, { prevote: 3, trial: null }),
  ...moved({ from: "03-commit", into: "25-log-repair", next: "lose" }, { paused: null, repair: 3 }),
  ...moved({ from: "20-two-sites", into: "26-forced-recovery", next: "three" }, {
    force: 2,
    even: 3,
    split: 4,
  }),
];

/** Where a lesson or a step is now; null if it has not moved. Each word is a name or a number in an address. */
export function mergedInto(
  [lesson = "", step = ""]: readonly (string | undefined)[],
): MergedLesson["into"] | null {
  const found =
    MOVED_STEPS.find(({ from, number, into }) =>
      [nameOf(from), `${parseInt(from)}`].includes(lesson) && [into.step, number?.toString()].includes(step)
    ) ?? MERGED_LESSONS.find(({ name, number }) => lesson === name || lesson === number?.toString());
  return found?.into ?? null;
}
