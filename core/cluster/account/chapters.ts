// The chapters of a run: one for each action in its account, unless a scenario groups its actions into acts.

import type { Section } from "./lines.ts";

export interface Chapter {
  /** That of its first section. */
  readonly id: number;
  readonly atMs: number;
  readonly sections: readonly Section[];
  /** The index of the scenario's act that it is. */
  readonly act: number | null;
}

/** @param actStartsMs the times at which a scenario's acts begin. The visitor's own actions belong to no act. */
export function chaptersOf(sections: readonly Section[], actStartsMs: readonly number[] = []): Chapter[] {
  const chapters: (Chapter & { readonly sections: Section[] })[] = [];
  for (const section of sections) {
    const { id, atMs, isScripted } = section, last = chapters.at(-1);
    const act = isScripted ? actStartsMs.findLastIndex((ms) => ms <= atMs) : -1;
    if (act >= 0 && last?.act === act) last.sections.push(section);
    else if (act < 0 && section.continues && last) last.sections.push(section);
    // What a scenario does before its first act is part of its start.
    else if (act < 0 && isScripted && actStartsMs.length > 0 && last) last.sections.push(section);
    else chapters.push({ id, atMs, sections: [section], act: act < 0 ? null : act });
  }
  return chapters;
}

/**
 * The index of the chapter that a moment belongs to.
 * @param chosenId of several chapters that begin at this very moment, the one that was asked for.
 */
export function chapterAt(
  chapters: readonly Pick<Chapter, "id" | "atMs">[],
  ms: number,
  chosenId: number | null = null,
): number {
  const latest = Math.max(chapters.findLastIndex(({ atMs }) => atMs <= ms), 0);
  const chosen = chapters.findIndex(({ id, atMs }) => id === chosenId && Math.ceil(atMs) === Math.floor(ms));
  return chosen < 0 ? latest : chosen;
}
