// Suggests related challenges and pages at the end of a lesson.

import { type Lesson } from "#core/teaching/lessons/mod.ts";
import { hashOf, PAGE_NAMES } from "#web/addresses/place.ts";
import { crashesHash, TWO_RANGES_QUERY } from "#web/addresses/crashes.ts";
import { lessonHash } from "../../addresses/lessons.ts";
import { setupHash } from "../setup/sections.ts";

const CHALLENGES = ["longest-outage", "no-leader"] as const;

/** By lesson number; 0 is for unnumbered lessons. Lessons that are not listed get a default. */
const SUGGESTIONS: Readonly<Record<number, readonly string[]>> = {
  1: ["play", "playground", "write"],
  2: ["crashes", "play", "gallery", "write"],
  3: ["play", "write"],
  4: ["no-leader", "playground"],
  8: ["play", "longest-outage", "gallery", "write"],
  9: ["no-leader", "gallery"],
  10: ["setup", "will-it-start", "attach"],
  11: ["setup", "attach"],
  12: ["incidents", "playground", "setup"],
  13: ["attach", "playground"],
  14: ["incidents", "playground", "attach", "gallery", "write"],
  15: ["play", "gallery"],
  16: ["play", "possible", "gallery"],
  17: ["playground", "gallery"],
  18: ["gallery", "incidents"],
  19: ["write", "playground"],
  20: ["lab", "incidents"],
  21: ["lab", "playground"],
  22: ["no-leader", "lab", "incidents", "setup"],
  0: [...CHALLENGES, "gallery", "incidents", "playground", "write"],
};

export interface NextPage {
  /** Its text is in the page's strings under this name. */
  readonly name: string;
  readonly hash: string;
}

export function nextPages(
  lesson: Lesson,
  lessons: readonly Lesson[],
): readonly NextPage[] {
  return (SUGGESTIONS[lesson.number ?? 0] ?? ["no-leader", "lab", "playground"]).flatMap((name) => {
    if (name === "crashes") return [{ name, hash: crashesHash(TWO_RANGES_QUERY) }];
    if (name === "setup") return [{ name, hash: setupHash("machines") }];
    const challenge = lessons.find(({ slug }) => slug === `challenges/${name}`);
    if (challenge === lesson) return [];
    if (challenge !== undefined) return [{ name, hash: lessonHash(challenge) }];
    return PAGE_NAMES.filter((pageName) => pageName === name).map((pageName) => ({
      name,
      hash: hashOf(pageName),
    }));
  });
}
