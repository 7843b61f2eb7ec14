// Generates the final exam from a seed: random clusters, and what-if questions that core/teaching/what_if
// answers.

import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { ask } from "../../what_if/ask.ts";
import { findAnchor, hasEntry, type VoterLog, winners } from "../../what_if/logs.ts";
import type { Because, Question } from "../../what_if/question.ts";
import { type ExamQuestion, pictureDraw, type PictureSize, shuffled } from "../../possible/exam.ts";
import type { Picture } from "../../possible/picture.ts";
import { storyRun } from "../../possible/story_run.ts";
import type { Act } from "../../possible/story.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { drawCases, type ExamCase, isYes } from "./cases.ts";
import { type SizingItem, sizingItems } from "./sizing_items.ts";
import { type Topic, TOPICS } from "./topics.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";

/** The lesson that teaches what an item asks, by its folder. */
export type TaughtIn =
  | "02-election"
  | "03-commit"
  | "04-tolerance"
  | "08-stale-leader"
  | "15-shared-member"
  | SizingItem["lesson"]
  | (typeof TOPICS)[Topic];

export type ExamItem =
  | SizingItem
  /** A yes/no question from cases.ts. */
  | {
    readonly kind: "case";
    readonly lesson: TaughtIn;
    readonly asked: ExamCase;
    readonly answer: "yes" | "no";
  }
  /** Can these logs exist at the same moment? */
  | ({ readonly kind: "picture"; readonly lesson: TaughtIn } & ExamQuestion)
  /** A question about the cluster with these logs; no member leads. */
  | {
    readonly kind: "future";
    readonly lesson: TaughtIn;
    readonly picture: Picture;
    readonly acts: readonly Act[];
    readonly question: Question;
    readonly answer: "yes" | "no";
    readonly because: Because;
    /** The members' ids, in the order of the picture. */
    readonly members: readonly MemberId[];
  };

/** Ten items about logs in random order, then one for each other topic, then three on sizing. */
export function closingExam(seed: number): readonly ExamItem[] {
  const prng = new Prng(seed);
  const five: PictureSize = { members: 5, terms: 4, entriesMax: 5 };
  const pictures = pictureDraw(prng, five);
  const clusters = pictureDraw(prng, five);
  const rules = prng.below(2) === 0 ? SAFETY : [...SAFETY].reverse();
  const items: ExamItem[] = [
    pictureItem(pictures(({ kind }) => kind === "possible")),
    pictureItem(pictures((verdict) => verdict.kind === "impossible" && verdict.because.kind === rules[0])),
    prng.below(2) === 0 ? pictureItem(pictures(({ kind }) => kind === "possible")) : pictureItem(
      pictures((verdict) => verdict.kind === "impossible" && verdict.because.kind === rules[1]),
    ),
    lostItem(clusters, "16-figure-8"),
    lostItem(clusters, "15-shared-member"),
    lostItem(clusters, prng.below(2) === 0 ? "03-commit" : "15-shared-member"),
    leadItem(clusters, prng, "yes"),
    leadItem(clusters, prng, "no"),
    stopItem(prng),
    readItem(clusters, prng),
  ];
  return [
    ...shuffled(items, prng),
    ...drawCases(prng).map((asked): ExamItem => ({
      kind: "case",
      lesson: TOPICS[asked.topic],
      asked,
      answer: isYes(asked) ? "yes" : "no",
    })),
    ...sizingItems(prng),
  ];
}

const SAFETY = ["electionSafety", "electionRestriction"] as const;

type Draw = ReturnType<typeof pictureDraw>;

function pictureItem(question: ExamQuestion): ExamItem {
  const { verdict } = question;
  const lesson = verdict.kind === "possible"
    ? "16-figure-8"
    : verdict.because.kind === "electionRestriction"
    ? "15-shared-member"
    : "02-election";
  return { kind: "picture", lesson, ...question };
}

/** Builds a simulated cluster with these logs. All links work, and no election timeout has fired. */
export function clusterOf(picture: Picture, acts: readonly Act[]): SimRun {
  const { run, endsMs } = storyRun(picture, acts);
  run.advanceTo(endsMs);
  const now = run.branch();
  now.act({ kind: "heal" });
  return now;
}

/**
 * Asks whether an entry can be lost. Depending on the lesson, it is on a majority but unsafe, on a minority,
 * or safe.
 */
function lostItem(draw: Draw, lesson: TaughtIn): ExamItem {
  const wanted = lesson === "15-shared-member" ? "no" : "yes";
  const fits = (logs: readonly VoterLog[], entry: LogPosition): boolean => {
    const holderCount = logs.filter((log) => hasEntry(log, entry)).length;
    const isOnMajority = holderCount >= majorityOf(logs.length);
    const canBeLost = winners(logs).some(({ candidate }) => !hasEntry(candidate, entry));
    if (wanted === "no") return holderCount < logs.length && !canBeLost && findAnchor(logs, entry) !== null;
    return canBeLost && isOnMajority === (lesson === "16-figure-8");
  };
  return futureItem(draw, {
    lesson,
    wanted,
    questionFor: (logs) => {
      const entries = logs.flatMap((log) =>
        Array.from({ length: log.lastIndex }, (_, at) => ({ index: at + 1, term: log.termAt(at + 1)! }))
      );
      const entry = entries.findLast((one) => fits(logs, one));
      return entry === undefined ? null : { kind: "lost", ...entry };
    },
  });
}

function leadItem(draw: Draw, prng: Prng, wanted: "yes" | "no"): ExamItem {
  return futureItem(draw, {
    lesson: wanted === "yes" ? "02-election" : "15-shared-member",
    wanted,
    questionFor: (logs) => {
      const electable = winners(logs);
      const fitting = logs.filter((log) =>
        log.lastIndex > 0 && electable.some(({ candidate }) => candidate === log) === (wanted === "yes")
      );
      // Pick the electable member with the shortest log, since the point is that a shorter log can win.
      const chosen = wanted === "yes"
        ? fitting.toSorted((a, b) => a.lastIndex - b.lastIndex)[0]
        : fitting[prng.below(Math.max(1, fitting.length))];
      return chosen === undefined ? null : { kind: "lead", member: chosen.id };
    },
  });
}

/** Three to five members, of which some have stopped already. */
function stopItem(prng: Prng): ExamItem {
  const members = prng.between(3, 5);
  const stoppedCount = members === 5 ? prng.between(1, 2) : prng.between(0, 1);
  const draw = pictureDraw(prng, { members, terms: 2, entriesMax: 3 });
  const places = shuffled(Array.from({ length: members }, (_, place) => place), prng);
  return futureItem(draw, {
    lesson: "04-tolerance",
    wanted: null,
    stopped: places.slice(1, stoppedCount + 1).toSorted(),
    questionFor: (logs) => ({ kind: "stop", member: logs[places[0]!]!.id }),
  });
}

function readItem(draw: Draw, prng: Prng): ExamItem {
  const [place, serializable] = [prng.below(5), prng.below(2) === 0];
  return futureItem(draw, {
    lesson: "08-stale-leader",
    wanted: null,
    questionFor: (logs) => ({ kind: "read", member: logs[place]!.id, serializable }),
  });
}

interface QuestionSpec {
  readonly lesson: TaughtIn;
  /** The answer that the question must have; null for "yes" or "no". */
  readonly wanted: "yes" | "no" | null;
  readonly stopped?: readonly number[];
  /** Null when nothing fits in this cluster. */
  questionFor(logs: readonly VoterLog[]): Question | null;
}

/** Generates random clusters until one yields a question with the wanted answer. */
function futureItem(draw: Draw, { lesson, wanted, stopped = [], questionFor }: QuestionSpec): ExamItem {
  for (;;) {
    const { picture: { logs }, verdict } = draw((verdict, picture) =>
      verdict.kind === "possible" && questionFor(voterLogs(picture)) !== null
    );
    if (verdict.kind !== "possible") continue;
    const picture: Picture = { logs, leads: [], stopped };
    const run = clusterOf(picture, verdict.acts);
    const members = logs.map((_, place) => run.sim.idOf(`infra${place + 1}`));
    const question = questionFor(voterLogs(picture, members));
    if (question === null) continue;
    const { answer, because } = ask(run, question);
    if (answer === "undecided" || (wanted !== null && answer !== wanted)) continue;
    return { kind: "future", lesson, picture, acts: verdict.acts, question, answer, because, members };
  }
}

/** The logs of a picture as elections see them. */
function voterLogs({ logs }: Picture, members?: readonly MemberId[]): readonly VoterLog[] {
  return logs.map((terms, place) => ({
    id: members?.[place] ?? `${place}` as MemberId,
    lastIndex: terms.length,
    lastTerm: terms.at(-1) ?? 0,
    durableIndex: terms.length,
    snapshotIndex: 0,
    termAt: (index) => terms[index - 1] ?? null,
  }));
}
