// Generates "can these logs exist?" exam questions, half of them possible. The same seed gives the same
// sheet.

import { violated } from "../../base/assert.ts";
import { Prng } from "../../base/prng.ts";
import { contradictionIn } from "./contradictions.ts";
import { type Picture, pictureOf, pictureText, type Terms } from "./picture.ts";
import { checkPicture, type ReachabilityVerdict, type Reason } from "./verdict.ts";

export const DIFFICULTIES = ["easy", "medium", "hard"] as const;
export type Difficulty = typeof DIFFICULTIES[number];

export const QUESTIONS_MAX = 50;

export interface ExamQuestion {
  readonly picture: Picture;
  readonly verdict: Exclude<ReachabilityVerdict, { kind: "undecided" }>;
}

export interface ExamPlan {
  readonly seed: number;
  readonly count: number;
  readonly difficulty: Difficulty;
}

/** How large the pictures of a sheet are. */
export interface PictureSize {
  readonly members: number;
  readonly terms: number;
  readonly entriesMax: number;
}

interface Level extends PictureSize {
  /** The rules that exclude the impossible pictures, in turn. */
  readonly rules: readonly Reason["kind"][];
}

const LEVELS: Readonly<Record<Difficulty, Level>> = {
  easy: { members: 3, terms: 3, entriesMax: 5, rules: ["logMatching", "termFalls", "logMatching"] },
  medium: { members: 5, terms: 4, entriesMax: 7, rules: ["logMatching", "electionSafety"] },
  hard: {
    members: 5,
    terms: 5,
    entriesMax: 7,
    rules: ["electionRestriction", "electionSafety", "electionRestriction"],
  },
};

/** Far more than any sheet needs. */
const DRAWS_MAX = 500_000;

export function generateExam({ seed, count, difficulty }: ExamPlan): readonly ExamQuestion[] {
  const level = LEVELS[difficulty];
  const prng = new Prng(seed);
  const draw = pictureDraw(prng, level);
  const possible = Array.from(
    { length: Math.ceil(count / 2) },
    () => draw((verdict) => verdict.kind === "possible" && verdict.acts.length >= Math.min(3, level.terms)),
  );
  const impossible = Array.from({ length: Math.floor(count / 2) }, (_, at) => {
    const rule = level.rules[at % level.rules.length]!;
    return draw((verdict) => verdict.kind === "impossible" && verdict.because.kind === rule);
  });
  return shuffled([...possible, ...impossible], prng);
}

/** Returns a function that generates random, previously unused pictures until `fits` accepts one. */
export function pictureDraw(
  prng: Prng,
  size: PictureSize,
): (fits: (verdict: ReachabilityVerdict, picture: Picture) => boolean) => ExamQuestion {
  const seen = new Set<string>();
  return (fits) => {
    for (let tries = 0; tries < DRAWS_MAX; tries++) {
      const picture = drawPicture(prng, size);
      const text = pictureText(picture);
      if (seen.has(text) || !isWorthAsking(picture)) continue;
      const verdict = checkPicture(picture, () => true);
      if (verdict.kind === "undecided" || !fits(verdict, picture)) continue;
      seen.add(text);
      return { picture, verdict };
    }
    violated(`no question of this kind in ${DRAWS_MAX} draws`);
  };
}

/** Generates logs from one random tree of entries, and half of the time changes one entry's term. */
function drawPicture(prng: Prng, { members, terms, entriesMax }: PictureSize): Picture {
  const known: Terms[] = [[]];
  for (let term = 1; term <= terms; term++) {
    let log = known[prng.below(known.length)]!;
    for (let count = prng.between(1, 2); count > 0 && log.length < entriesMax; count--) {
      log = [...log, term];
      known.push(log);
    }
  }
  const logs = Array.from({ length: members }, () => known[prng.below(known.length)]!);
  if (prng.below(2) === 0) return pictureOf(logs);
  const member = prng.below(members);
  const log = logs[member]!;
  if (log.length === 0) return pictureOf(logs);
  const changed = log.toSpliced(prng.below(log.length), 1, prng.between(1, terms));
  return pictureOf(logs.toSpliced(member, 1, changed));
}

/**
 * Rejects trivial pictures: those with too many equal or empty logs, or several logs with decreasing terms.
 */
function isWorthAsking({ logs }: Picture): boolean {
  const different = new Set(logs.map((log) => log.join(" ")));
  if (different.size < Math.min(4, logs.length)) return false;
  if (logs.filter((log) => log.length === 0).length > 1) return false;
  const falling = logs.filter((log) => contradictionIn(pictureOf([log]))?.kind === "termFalls");
  return falling.length <= 1;
}

export function shuffled<T>(items: readonly T[], prng: Prng): readonly T[] {
  const list = [...items];
  for (let last = list.length - 1; last > 0; last--) {
    const at = prng.below(last + 1);
    [list[last], list[at]] = [list[at]!, list[last]!];
  }
  return list;
}
