// The types of exercises and of verdicts on a student's code: plain data shared by the page, CLI and workers.

import type { InvariantName } from "#core/cluster/violation.ts";
import type { CodeFailure, CodeFailureReason, CodeHint, CodePlace, PlainValue } from "./host/sandbox.ts";
import type { DecisionKey } from "#core/cluster/student_code.ts";
import type { Language } from "#core/base/language.ts";

/** One argument of the function. */
export interface ExerciseArgument {
  readonly name: string;
  /** Short, as in a signature: `member | null`, `number`, `{ term, index }`. */
  readonly type: string;
  /** A value from a real run. */
  readonly example: PlainValue;
  readonly description: Readonly<Record<Language, string>>;
}

export interface ExerciseText {
  readonly title: string;
  /** Two sentences: what the function decides and when it is called. */
  readonly task: string;
}

/** One function to write. `extras/write_raft/content` has them as folders. */
export interface Exercise {
  readonly key: string;
  /** From 1. */
  readonly number: number;
  readonly functionName: string;
  /** In the order of the call. */
  readonly arguments: readonly ExerciseArgument[];
  readonly returns: "boolean" | "number";
  /** What the correct rule returns for the example. */
  readonly exampleReturns: PlainValue;
  /** The code to begin with. It runs and is wrong. */
  readonly start: string;
  /** The built-in rule that the function replaces. */
  readonly decision: DecisionKey;
  /** The invariants that a wrong answer breaks. */
  readonly invariants: readonly InvariantName[];
  readonly texts: Readonly<Record<Language, ExerciseText>>;
}

/** A mistake that many people make; `MistakeTexts` explains it. */
export type MistakeKey = string;
export type MistakeTexts = Readonly<Record<MistakeKey, Readonly<Record<Language, string>>>>;

export interface CheckProgress {
  readonly runs: number;
  readonly events: number;
  /** The fraction of the search that is done, from 0 to 1. */
  readonly share: number;
  /** For a whole algorithm: the keys of the tests that passed so far. */
  readonly tests?: readonly string[];
}

/** The call that decided wrongly. */
export interface DecidingCall extends CodePlace {
  readonly functionName: string;
  /** The member that called it, and when, in virtual milliseconds of the run; null when no run did. */
  readonly member: string | null;
  readonly atMs: number | null;
  /** In the order of the call. */
  readonly arguments: readonly { readonly name: string; readonly value: PlainValue }[];
  readonly returned: PlainValue;
  /** What the correct rule returns for these arguments. */
  readonly expected: PlainValue;
}

export interface ViolationVerdict {
  readonly kind: "breaks";
  readonly promise: InvariantName;
  /** What happened, with members and terms, in English. */
  readonly message: string;
  /** The shortest failing run that was found, as `readRunText` reads it. It contains the code. */
  readonly run: string;
  /** The violation, in virtual milliseconds of the run. */
  readonly atMs: number;
  /** Null when no single call decided it. */
  readonly call: DecidingCall | null;
  readonly mistake: MistakeKey | null;
  readonly runs: number;
  readonly events: number;
}

export interface PassVerdict {
  readonly kind: "held";
  readonly runs: number;
  readonly events: number;
  readonly virtualMs: number;
  /** By the fault's name: how often it happened. */
  readonly faults: Readonly<Record<string, number>>;
  /** The exhaustive model check, if one was completed. */
  readonly complete: CompleteSearch | null;
  /** A call whose result differs from the built-in rule's but caused no violation. */
  readonly differs: DecidingCall | null;
  /** The time limit ended the search before its last random run. */
  readonly isCutShort?: true;
}

/** Every order of events in a small cluster. */
export interface CompleteSearch {
  readonly members: number;
  readonly terms: number;
  /** Writes of clients, and crashes of members. */
  readonly writes: number;
  readonly crashes: number;
  readonly states: number;
}

export interface ErrorVerdict {
  readonly kind: "fails";
  readonly reason: CodeFailureReason;
  /** From 1; null when the failure has no place. */
  readonly line: number | null;
  readonly column: number | null;
  /** The engine's own words, in English. */
  readonly message: string;
  readonly hint: CodeHint | null;
  /** What the function should have returned: "boolean", "number". Null unless a value was wrong. */
  readonly expected: string | null;
  /** The call that failed; null when the code could not be loaded. */
  readonly call: Pick<DecidingCall, "functionName" | "arguments"> | null;
}

export type SolutionVerdict = ViolationVerdict | PassVerdict | ErrorVerdict;

/** The verdict for code that failed to load or to return a valid value. */
export function failsWith(
  { reason, place, message, hint = null }:
    & Pick<CodeFailure, "reason" | "place" | "message">
    & Partial<ErrorVerdict>,
  details: Partial<Pick<ErrorVerdict, "call" | "expected">> = {},
): ErrorVerdict {
  const { line = null, column = null } = place ?? {};
  return { kind: "fails", reason, line, column, message, hint, expected: null, call: null, ...details };
}

/** Merges the verdicts of several searches that passed. */
export function mergePassed(parts: readonly PassVerdict[]): PassVerdict {
  const faults: Record<string, number> = {};
  for (const part of parts) {
    for (const [name, count] of Object.entries(part.faults)) faults[name] = (faults[name] ?? 0) + count;
  }
  return {
    kind: "held",
    runs: parts.reduce((all, { runs }) => all + runs, 0),
    events: parts.reduce((all, { events }) => all + events, 0),
    virtualMs: parts.reduce((all, { virtualMs }) => all + virtualMs, 0),
    faults,
    complete: parts.find(({ complete }) => complete !== null)?.complete ?? null,
    differs: parts.find(({ differs }) => differs !== null)?.differs ?? null,
    ...parts.some(({ isCutShort }) => isCutShort) && { isCutShort: true },
  };
}

/** What may be wrong with code that cannot be read, in words. Null when there is no hint. */
export function hintText(
  hint: CodeHint | null | undefined,
  mistakes: MistakeTexts,
  language: Language,
): string | null {
  const text = mistakes[hint?.key ?? ""]?.[language];
  return text?.replaceAll("{found}", () => hint!.found).replaceAll("{wanted}", () => hint!.wanted) ?? null;
}

/** These functions' tasks specify every result, so a different one does not solve them even if it is safe. */
const FULLY_SPECIFIED = ["mayVote"];

export function isSolved(verdict: SolutionVerdict): boolean {
  return verdict.kind === "held" && !FULLY_SPECIFIED.includes(verdict.differs?.functionName ?? "");
}
