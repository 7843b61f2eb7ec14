// Parses `lesson.txt`, the language-independent structure of a lesson.

import { LIST_CHANGES } from "../../puzzles/lists.ts";
import { HISTORIES } from "../../puzzles/points.ts";
import { GUIDES } from "../moves/guides.ts";
import { MOVE_KINDS, type MoveRules } from "../moves/moves.ts";
import { suggestion } from "../scenario_error.ts";
import { conditionError } from "../conditions/condition_table.ts";
import {
  type Board,
  DROPPED_RULES,
  isValidAnswer,
  type Layers,
  type LessonCondition,
  type Prediction,
  type PredictionAnswer,
  type PredictionKind,
} from "./lesson.ts";
import type { Problem } from "./lesson_prose.ts";
import { linesOf } from "./lesson_sections.ts";

/** Parts of the course, in order. */
export const PARTS = ["agreement", "how-many", "breaking", "running", "real", "challenges"] as const;

const KINDS: readonly string[] = ["choice", "ticks", "order", "number"] satisfies PredictionKind[];

/** More rows of entries do not fit on a phone. */
const SHOWN_ENTRIES_MAX = 4;

const LINE_WORDS = [
  "part:",
  "minutes:",
  "after:",
  "guide:",
  "sizes:",
  "step",
  "predict",
  "done",
  "show",
  "board",
  "moves",
  "optional",
];

export interface PlannedStep {
  readonly id: string;
  readonly predictions: Prediction[];
  readonly conditions: LessonCondition[];
  board: Board | null;
  moves: MoveRules | null;
  shows: Layers;
  optional: boolean;
  showsBallot: boolean;
  showsVersion: boolean;
  showsTimes: boolean;
  showsServers: boolean;
}

export interface Plan {
  part: string;
  minutes: number;
  after: number | null;
  guide: string | null;
  sizes: readonly number[];
  readonly steps: PlannedStep[];
}

/** A prediction's reference to the condition that decides it. */
interface Decider {
  readonly line: number;
  readonly step: PlannedStep;
  readonly id: string;
}

export function readPlan(text: string, problems: Problem[]): Plan {
  const plan: Plan = {
    part: "",
    minutes: 0,
    after: null,
    guide: null,
    sizes: [],
    steps: [],
  };
  const deciders: Decider[] = [];
  for (const { line, text: raw } of linesOf(text)) {
    const fail = (message: string) => problems.push({ line, message });
    const [word = "", ...rest] = raw.trim().split(/\s+/);
    const step = plan.steps.at(-1);
    if (word === "" || word.startsWith("#")) continue;
    if (word === "part:") {
      plan.part = rest.join(" ");
      if (!PARTS.some((part) => part === plan.part)) fail(`expected part: one of ${PARTS.join(", ")}`);
    } else if (word === "minutes:") {
      plan.minutes = Number(rest[0]);
      if (!(Number.isInteger(plan.minutes) && plan.minutes > 0)) fail("expected minutes: as a whole number");
    } else if (word === "after:") {
      plan.after = Number(rest[0]);
      if (!(Number.isInteger(plan.after) && plan.after > 0)) fail("expected after: with a lesson's number");
    } else if (word === "guide:") plan.guide = rest.join(" ");
    else if (word === "sizes:") {
      plan.sizes = rest.map(Number);
      if (!/^[3-5]( [3-5]){1,2}$/.test(rest.join(" "))) {
        fail("expected sizes: with two or three of 3, 4 and 5");
      }
    } else if (word === "step") {
      const [id = ""] = rest;
      if (!/^[a-z][a-z0-9-]*$/.test(id)) fail("expected step <id>, in small letters");
      if (plan.steps.some((other) => other.id === id)) fail(`there are two steps ${id}`);
      plan.steps.push(emptyStep(id));
    } else if (!step) fail(`"${word}" before the first step`);
    else if (word === "predict") {
      const prediction = readPrediction(rest, fail);
      if (!prediction) continue;
      if (prediction.decidedBy) deciders.push({ line, step, id: prediction.decidedBy });
      step.predictions.push(prediction);
    } else if (word === "done") {
      const [id = "", ...words] = rest;
      if (!/^[a-z][a-z0-9-]*:$/.test(id)) fail("expected done <id>: <condition>");
      const impossible = words[0] === "impossible" && words.shift() !== undefined;
      const error = conditionError(words);
      if (error !== null) fail(error);
      step.conditions.push({ id: id.slice(0, -1), words, impossible });
    } else readStepSetting(step, [word, ...rest], fail);
  }
  checkPlan(plan, deciders, problems);
  return plan;
}

function emptyStep(id: string): PlannedStep {
  return {
    id,
    predictions: [],
    conditions: [],
    board: null,
    moves: null,
    shows: { clients: null, hasPrograms: false, logs: null, keys: [], gauge: null, without: null },
    optional: false,
    showsBallot: false,
    showsVersion: false,
    showsTimes: false,
    showsServers: false,
  };
}

function readStepSetting(
  step: PlannedStep,
  [word = "", ...rest]: readonly string[],
  fail: (message: string) => void,
): void {
  if (word === "board") step.board = readBoard(rest, fail);
  else if (word === "moves") step.moves = readMoves(rest, fail);
  else if (word === "optional") step.optional = true;
  else if (word !== "show") fail(`"${word}" is not understood${suggestion(word, LINE_WORDS)}`);
  else if (rest.join() === "ballot") step.showsBallot = true;
  else if (rest.join() === "version") step.showsVersion = true;
  else if (rest.join() === "times") step.showsTimes = true;
  else if (rest.join() === "servers") step.showsServers = true;
  else step.shows = { ...step.shows, ...readLayer(rest, fail) };
}

/** Reports missing fields and unknown condition ids. */
function checkPlan(plan: Plan, deciders: readonly Decider[], problems: Problem[]): void {
  if (plan.part === "") problems.push({ line: 1, message: "expected part:" });
  if (plan.minutes === 0) problems.push({ line: 1, message: "expected minutes:" });
  if (plan.steps.length === 0) problems.push({ line: 1, message: "expected at least one step" });
  for (const { line, step, id } of deciders) {
    if (!step.conditions.some((condition) => condition.id === id)) {
      problems.push({ line, message: `no condition of this step is called ${id}` });
    }
  }
  for (const step of plan.steps) {
    const message = step.moves && freeStepError(step);
    if (message) problems.push({ line: 1, message: `step ${step.id} has moves, so ${message}` });
  }
}

function freeStepError({ predictions, conditions }: PlannedStep): string | null {
  if (predictions.length > 0) return "it cannot ask for a prediction";
  const isGuided = conditions.length === 1 && Object.hasOwn(GUIDES, conditions[0]!.words[0]!);
  return isGuided ? null : `it needs exactly one of these conditions: ${Object.keys(GUIDES).join(", ")}`;
}

/** `fail cut then-write one-failure` */
function readMoves(words: readonly string[], fail: (message: string) => void): MoveRules {
  const known = [...MOVE_KINDS, "then-write", "one-failure", "from-start"];
  for (const word of words.filter((word) => !known.includes(word))) {
    fail(`there is no move "${word}"${suggestion(word, known)}`);
  }
  const kinds = MOVE_KINDS.filter((kind) => words.includes(kind));
  if (kinds.length === 0) fail(`expected moves with some of ${MOVE_KINDS.join(", ")}`);
  return {
    kinds,
    writesAfterMove: words.includes("then-write"),
    isOneFailure: words.includes("one-failure"),
    isFromStart: words.includes("from-start"),
  };
}

/** `half choice A B C = C by cut` */
function readPrediction(words: readonly string[], fail: (message: string) => void): Prediction | null {
  const [id = "", kind = "", ...rest] = words;
  const equals = rest.indexOf("=");
  const by = rest.indexOf("by");
  if (!KINDS.includes(kind) || equals < 0) {
    fail(`expected predict <id> ${KINDS.join("|")} [<option>…] = <right>… [by <condition>]`);
    return null;
  }
  const options = rest.slice(0, equals).filter((word) => word !== "<");
  const rightWords = rest.slice(equals + 1, by < 0 ? rest.length : by);
  const isNumber = kind === "number";
  const right: PredictionAnswer = isNumber ? rightWords.map(Number) : rightWords;
  const prediction: Prediction = {
    id,
    kind: kind as PredictionKind,
    options,
    isScale: rest.includes("<"),
    right,
    decidedBy: by < 0 ? null : rest[by + 1] ?? "",
  };
  if (!isNumber && options.length < 2) fail("a question needs at least two options");
  if (!isValidAnswer(prediction, right)) fail(`"${rightWords.join(" ")}" is no answer to this question`);
  return prediction;
}

function readBoard([kind, name = ""]: readonly string[], fail: (message: string) => void): Board | null {
  if (kind === "history" && name !== "") return { kind, name };
  const names = Object.keys(kind === "points" ? HISTORIES : LIST_CHANGES);
  const isPuzzle = kind === "points" || kind === "lists";
  if (isPuzzle && names.includes(name)) return { kind, name };
  fail(`expected board points|lists <name> or board history <key>${suggestion(name, names)}`);
  return null;
}

function readLayer([name, ...words]: readonly string[], fail: (message: string) => void): Partial<Layers> {
  if (name === "database" || name === "lease" || name === "revisions") return { gauge: name };
  if (name === "clients" && words.every((word) => /^n\d$/.test(word))) return { clients: words };
  if (name === "programs" && words.length === 0) return { clients: [], hasPrograms: true };
  if (name === "store" && words.length > 0) return { keys: words };
  const without = DROPPED_RULES.find((rule) => rule === words.join());
  if (name === "without" && without) return { without };
  const logs = name === "logs" || name === "writes" ? readLogRange(words.join(" ")) : null;
  if (logs) return { logs };
  fail(
    "expected show ballot, version, servers, database, lease, revisions, programs, clients [<member>…], store <key>…, " +
      `without ${
        DROPPED_RULES.join("|")
      }, or logs [<first>-[<last>]] with at most ${SHOWN_ENTRIES_MAX} entries`,
  );
  return {};
}

/** "13-15", "13-" or nothing. */
function readLogRange(text: string): Layers["logs"] {
  if (text === "") return { from: null, to: null };
  const range = /^(?<from>[1-9]\d*)-(?<to>\d*)$/.exec(text)?.groups;
  if (range === undefined) return null;
  const from = Number(range["from"]);
  if (range["to"] === "") return { from, to: null };
  const to = Number(range["to"]);
  return from <= to && to - from < SHOWN_ENTRIES_MAX ? { from, to } : null;
}
