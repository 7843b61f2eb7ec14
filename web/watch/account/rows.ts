// Folds a long series of requests, such as a load generator's, into one row.

import type { Section } from "#core/cluster/account/lines.ts";

export type Row = Section | { readonly id: string; readonly foldedCount: number };

/** The newest requests of a series that stay visible. */
const SHOWN_COUNT = 8;

export function foldRequests(sections: readonly Section[]): readonly Row[] {
  const groups: Section[][] = [];
  for (const section of sections) {
    const isRoutine = section.heading.kind === "request" && section.lines.every(({ request }) => request);
    if (!isRoutine || groups.length === 0) groups.push([]);
    groups.at(-1)!.push(section);
  }
  return groups.flatMap((group): readonly Row[] => {
    const foldedCount = group.length - 1 - SHOWN_COUNT;
    if (foldedCount < 2) return group;
    return [group[0]!, { id: `after ${group[0]!.id}`, foldedCount }, ...group.slice(-SHOWN_COUNT)];
  });
}
