// Released lessons that are now steps of another. Their addresses and stored progress lead to those steps.

export interface MergedLesson {
  readonly slug: string;
  readonly number: number;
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
];

/** @param word a lesson's name or number in an address. */
export function mergedInto(word: string): MergedLesson["into"] | null {
  return MERGED_LESSONS.find(({ name, number }) => word === name || word === `${number}`)?.into ?? null;
}
