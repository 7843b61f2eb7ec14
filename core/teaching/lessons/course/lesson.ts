// A lesson as plain data: its questions, the conditions that must become true on the cluster, and the texts
// in each language. `readLesson` makes it from a folder of text files; `LessonRun` runs it.

import type { MoveRules } from "../moves/moves.ts";
import type { ParsedCommand } from "../parse.ts";
import type { Language } from "#core/base/language.ts";

/**
 * A piece of text with at most one mark. `term` is the id of a glossary entry, which the page can explain.
 */
export type Inline =
  | string
  | { readonly kind: "strong" | "code"; readonly text: string }
  /** To another view of the page, such as `#/learn/membership`. */
  | { readonly kind: "link"; readonly address: string; readonly text: string }
  | { readonly kind: "term"; readonly term: string; readonly text: string };

export type Block =
  | { readonly kind: "paragraph"; readonly text: readonly Inline[] }
  | { readonly kind: "list"; readonly items: readonly (readonly Inline[])[] }
  | { readonly kind: "code"; readonly text: string }
  /** The first row is the head. */
  | { readonly kind: "table"; readonly rows: readonly (readonly (readonly Inline[])[])[] };

/**
 * The form of a prediction, and of its right answer:
 *   choice  the option's key
 *   ticks   the keys of all options that hold, in the order of the options
 *   order   the keys of all options, first to last
 *   number  a whole number
 */
export type PredictionKind = "choice" | "ticks" | "order" | "number";

export interface Prediction {
  readonly id: string;
  readonly kind: PredictionKind;
  /** Keys of the options, which the page shuffles; empty for a number. */
  readonly options: readonly string[];
  /** The options are quantities, and keep their order. */
  readonly isScale: boolean;
  readonly right: PredictionAnswer;
  /**
   * The condition that decides the prediction when it becomes true; null when only the text can decide it.
   */
  readonly decidedBy: string | null;
}

/** The answer that a reader has given: one key or number for choice and number, a list for the others. */
export type PredictionAnswer = readonly (string | number)[];

export interface LessonCondition {
  readonly id: string;
  /** The predicate's words, as `openCondition` reads them. */
  readonly words: readonly string[];
  /**
   * Watched like any other, but nothing makes it true while the rules hold. The lesson uses it to show this.
   */
  readonly impossible: boolean;
}

/**
 * An interactive exercise. `points` and `lists` replace the cluster view with the named puzzle from
 * core/teaching/puzzles. `history` appears after the answer, and shows the reader's own requests for the key
 * `name`.
 */
export interface Board {
  readonly kind: "points" | "lists" | "history";
  readonly name: string;
}

/** One button of a step. Its first command is the reader's action; the others let the result unfold. */
export interface Goal {
  readonly id: string;
  readonly commands: readonly ParsedCommand[];
}

/** The entries that the picture shows under each member. */
export interface ShownLogs {
  /** Null: the first entry after those that set up the cluster. */
  readonly from: number | null;
  /** Null: the ends of the logs, which are folded if they are long. */
  readonly to: number | null;
}

/** What etcd has, and a step can do without. */
export const DROPPED_RULES = ["checkQuorum", "preVote", "noOp", "oneChangeAtATime", "timers"] as const;

/** What a step's picture draws around the members. */
export interface Layers {
  /**
   * The members, such as `n1`, at which new clients are ready. Without any, the clients of the run's earlier
   * requests are drawn. Null draws no clients.
   */
  readonly clients: readonly string[] | null;
  /** The clients are drawn as a service, which holds a lease, and a gateway, which watches. */
  readonly hasPrograms: boolean;
  readonly logs: ShownLogs | null;
  /** The keys whose values are drawn in each member's store. */
  readonly keys: readonly string[];
  /** One more fact about each member. */
  readonly gauge: "database" | "lease" | "revisions" | null;
  /** The rule whose absence changes the step's outcome. */
  readonly without: typeof DROPPED_RULES[number] | null;
}

export interface LessonStep {
  readonly id: string;
  readonly board: Board | null;
  readonly predictions: readonly Prediction[];
  readonly conditions: readonly LessonCondition[];
  /** Empty in a step with free moves. */
  readonly goals: readonly Goal[];
  /** The reader meets the step's one condition with these moves; null in a scripted step. */
  readonly moves: MoveRules | null;
  readonly shows: Layers;
  /** The lesson can be finished without this step. */
  readonly optional: boolean;
  /** The picture shows each member's vote. */
  readonly showsBallot: boolean;
  /** The caption of a read says how often the key has been written. */
  readonly showsVersion: boolean;
  /** Shows a write's latency. Set-ups differ in network and disk, so times in other steps would mislead. */
  readonly showsTimes: boolean;
  /** The picture shows plain servers and their data, for a reader who knows no roles or terms yet. */
  readonly showsServers: boolean;
  /** Scenario text that sets the stage for this step; empty to continue from the end of the step before. */
  readonly setUp: string;
  /** The scenario text of all goals. It makes every condition true that can become true. */
  readonly solution: string;
  readonly texts: Readonly<Record<Language, StepText>>;
}

export interface StepText {
  readonly title: string;
  /** Before the prediction. */
  readonly before: readonly Block[];
  readonly predictions: Readonly<Record<string, PredictionText>>;
  /** Folded under the story. */
  readonly background: readonly Block[];
  /** Events of the set-up, for the timeline. */
  readonly earlier: readonly string[];
  /** The label of each goal's button. */
  readonly goals: Readonly<Record<string, string>>;
  /** What has just happened, by the goal that caused it. Shown until the next goal ends. */
  readonly meanwhile: Readonly<Record<string, string>>;
  /** Where finding the action is the exercise, the buttons wait behind this hint. Otherwise empty. */
  readonly hint: readonly Inline[];
  /** With free moves: a hint for each move that can be the next one, and for "concede". */
  readonly moveHints: Readonly<Record<string, string>>;
  /** Labels on the final picture, by what they point at: `n1,n2`, `leader`, a site, or `all`. */
  readonly evidence: Readonly<Record<string, string>>;
  /** In a lesson with `sizes`: the heading of the row that a goal adds to the table. */
  readonly table: Readonly<Record<string, string>>;
  /** One sentence, which replaces the title once the answer is known. */
  readonly takeaway: string;
  /** The explanation. All but its first paragraph is folded. */
  readonly after: readonly Block[];
}

export interface PredictionText {
  readonly ask: readonly Inline[];
  readonly options: Readonly<Record<string, readonly Inline[]>>;
  /** Feedback texts, by the keys that `gradePrediction` returns. */
  readonly answers: Readonly<Record<string, readonly Inline[]>>;
}

export interface Lesson {
  /** `04-tolerance`: names its folder and its URL. */
  readonly slug: string;
  /** Starts at 1; null for a challenge. Published links contain it, so it never changes. */
  readonly number: number | null;
  /** In the course it comes after the lesson with this number; null: in the order of the numbers. */
  readonly after: number | null;
  readonly part: string;
  readonly minutes: number;
  /** The sizes of the clusters that stand side by side; empty for a lesson with one cluster. */
  readonly sizes: readonly number[];
  /** The anchor of its section in the sizing guide. */
  readonly guide: string | null;
  readonly steps: readonly LessonStep[];
  /** The title and the question, and a description of the random events that the set-up has fixed. */
  readonly texts: Readonly<Record<Language, LessonText>>;
}

/**
 * `COURSE_PATH` comes first. The others are sorted by number, where `after` stands in for a lesson's own, and
 * unnumbered lessons come last.
 */
export function inCourseOrder<T extends Pick<Lesson, "slug" | "number" | "after">>(
  lessons: readonly T[],
): readonly T[] {
  const place = ({ slug, number, after }: T) =>
    COURSE_PATH.includes(slug) ? COURSE_PATH.indexOf(slug) - COURSE_PATH.length : after ?? number ?? Infinity;
  return lessons.toSorted((a, b) =>
    place(a) - place(b) || Number(a.after !== null) - Number(b.after !== null)
  );
}

/** "Your turn" comes after this lesson, the last that it builds on. */
export const BEFORE_YOUR_TURN = "20-two-sites";
/** The lesson that runs the reader's design from "Your turn". */
export const OWN_CLUSTER = "27-your-cluster";

/** The lesson that ends the path. */
export const OWN_SERVICE = "29-service-discovery";

/**
 * The lessons that come first: failover, elections, replication, partitions, size, sites, a real cluster, and a
 * service that uses it.
 */
export const COURSE_PATH: readonly string[] = [
  "01-meet-the-crew",
  "02-election",
  "03-commit",
  "08-stale-leader",
  "04-tolerance",
  BEFORE_YOUR_TURN,
  OWN_CLUSTER,
  OWN_SERVICE,
];

export interface LessonText {
  /** The topic in plain words. */
  readonly title: string;
  readonly question: string;
  /** The answer to the question, which leads the lesson's conclusion; empty for a challenge. */
  readonly answer: string;
  /** The random events that the set-up has fixed, as a text for the page; empty when there are none. */
  readonly rigged: string;
}

export interface GlossaryTerm {
  readonly id: string;
  /** The term in each language; the first form is the one that is shown. */
  readonly forms: Readonly<Record<Language, readonly string[]>>;
  readonly means: Readonly<Record<Language, string>>;
}

export interface PredictionGrade {
  readonly right: boolean;
  /** Keys of the answer texts to show; the right answer's key when nothing is wrong. */
  readonly answers: readonly string[];
}

/**
 * Compares an answer with the right one. A wrong answer gets no score, but a text for each mistake:
 *   choice  the key that was chosen
 *   ticks   every key ticked wrongly, and every one wrongly left out
 *   order   the first key that is in the place of another
 *   number  the number itself if it has a text of its own, else "below" or "above"
 * @param known the keys that have a text; only numbers use it.
 */
export function gradePrediction(
  { kind, options, right }: Prediction,
  answer: PredictionAnswer,
  known: readonly string[],
): PredictionGrade {
  switch (kind) {
    case "choice":
      return { right: answer[0] === right[0], answers: [`${answer[0]}`] };
    case "ticks": {
      const wrong = options.filter((option) => answer.includes(option) !== right.includes(option));
      return verdict(wrong);
    }
    case "order": {
      const place = right.findIndex((key, i) => answer[i] !== key);
      return verdict(place < 0 ? [] : [`${answer[place] ?? right[place]}`]);
    }
    case "number": {
      const [number] = answer;
      if (number === right[0]) return verdict([]);
      if (known.includes(`${number}`)) return verdict([`${number}`]);
      return verdict([Number(number) < Number(right[0]) ? "below" : "above"]);
    }
  }
}

/** The keys for which a prediction must have an answer text. */
export function answerKeys({ kind, options }: Prediction): readonly string[] {
  return {
    choice: options,
    ticks: ["right", ...options],
    order: ["right", ...options],
    number: ["right", "below", "above"],
  }[kind];
}

/**
 * Whether an answer has a valid form. A page must check this before it allows a prediction to be committed.
 */
export function isValidAnswer({ kind, options }: Prediction, answer: PredictionAnswer): boolean {
  const isKey = (key: string | number) => typeof key === "string" && options.includes(key);
  const isWhole = (number: string | number) => Number.isInteger(number) && Number(number) >= 0;
  switch (kind) {
    case "choice":
      return answer.length === 1 && answer.every(isKey);
    case "ticks":
      return answer.every(isKey) && new Set(answer).size === answer.length;
    case "order":
      return answer.length === options.length && answer.every(isKey) &&
        new Set(answer).size === answer.length;
    case "number":
      return answer.length === 1 && answer.every(isWhole);
  }
}

function verdict(wrong: readonly string[]): PredictionGrade {
  return wrong.length === 0 ? { right: true, answers: ["right"] } : { right: false, answers: wrong };
}
