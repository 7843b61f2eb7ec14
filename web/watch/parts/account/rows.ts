// What a long list of chapters leaves out at first: a series of requests, such as a script's, repeated
// outcomes, and the lesser lines of earlier chapters.

import type { Chapter } from "#core/cluster/account/chapters.ts";
import type { Line, Section } from "#core/cluster/account/lines.ts";
import { isLoss } from "#core/cluster/clients/client_facts.ts";

export type Row<C> = C | { readonly id: string; readonly foldedCount: number };

/** The newest requests of a series that stay visible. */
const SHOWN_COUNT = 8;

/** @param keptIds chapters that are never folded away. */
export function foldRequests<C extends Chapter>(
  chapters: readonly C[],
  ...keptIds: (number | undefined)[]
): readonly Row<C>[] {
  const groups: C[][] = [];
  for (const chapter of chapters) {
    const isRoutine = chapter.sections.every(({ heading, lines }) =>
      heading.kind === "request" && lines.every(({ request }) => request)
    );
    if (!isRoutine || groups.length === 0) groups.push([]);
    groups.at(-1)!.push(chapter);
  }
  return groups.flatMap((group): readonly Row<C>[] => {
    const folded = group.slice(1, -SHOWN_COUNT);
    if (folded.length < 2) return group;
    const kept = folded.filter(({ id }) => keptIds.includes(id));
    const more = { id: `after ${group[0]!.id}`, foldedCount: folded.length - kept.length };
    return [group[0]!, more, ...kept, ...group.slice(-SHOWN_COUNT)];
  });
}

/**
 * Groups the outcomes in a row that would read the same, apart from the written value and the time taken.
 * @param phrase a line's sentence.
 */
export function seriesOf(
  lines: readonly Line[],
  phrase: (line: Line) => string,
): readonly (readonly Line[])[] {
  const groups: Line[][] = [];
  let previous: string | null = null;
  for (const line of lines) {
    const gist = line.request ? phrase(gistOf(line)) : null;
    if (gist === null || gist !== previous) groups.push([]);
    groups.at(-1)!.push(line);
    previous = gist;
  }
  return groups;
}

function gistOf(line: Line): Line {
  const request = line.request!;
  const summary = request.summary.kind === "put"
    ? { ...request.summary, key: "", value: "" }
    : request.summary;
  return { ...line, fromMs: line.atMs, isApart: true, request: { ...request, summary } };
}

/** The lines for which a storm's line stands. Before that line appeared, they stood for themselves. */
export function coveredLineIds(sections: readonly Section[], shownMs: number): ReadonlySet<number> {
  const covers = sections.flatMap(({ lines }) => lines).flatMap(({ outcome }) =>
    "covers" in outcome && outcome.covers.sinceMs <= shownMs ? outcome.covers.lineIds : []
  );
  return new Set(covers);
}

/** The lines that stand for an earlier chapter: storms, clients' losses, the last won election, and open lines. */
export function mainLines({ sections }: Chapter): readonly Line[] {
  const lines = sections.flatMap((one) => one.lines);
  const won = lines.findLast(({ outcome }) =>
    outcome.kind === "leads" || (outcome.kind === "election" && outcome.result.kind === "won")
  );
  const isMain = ({ outcome }: Line) =>
    "covers" in outcome || (outcome.kind === "clients" && isLoss(outcome.fact));
  return lines.filter((line) => line === won || line.isOpen || isMain(line));
}
