// When evidence is enough to name a cause.

const CASE_COUNT_MIN = 3;
const SHARE_MIN = 2 / 3;

/**
 * The kind that most cases have; null if they are too few, or mixed.
 * @param caseCount includes the cases of no known kind.
 */
export function prevailingKind<Kind extends string>(
  countsByKind: Readonly<Partial<Record<Kind, number>>>,
  caseCount: number,
): Kind | null {
  const neededCount = Math.max(CASE_COUNT_MIN, SHARE_MIN * caseCount);
  const kinds = Object.keys(countsByKind) as Kind[];
  return kinds.find((kind) => countsByKind[kind]! >= neededCount) ?? null;
}
