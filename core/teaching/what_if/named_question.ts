// Parses what-if questions as users write them: `{ lost: 13 }` in the console, or `lost 13` in a terminal.

import type { SimRun } from "../../cluster/timeline/run.ts";
import { captureMoment } from "./moment.ts";
import type { Question } from "./question.ts";
import { MEMBER_QUESTIONS, type MemberQuestion, questionAbout } from "./member_questions.ts";

/** Exactly one question is set. For a question about a member, the value is the member's name. */
export interface NamedQuestion extends Readonly<Partial<Record<MemberQuestion, string>>> {
  /** The index of an entry: the leader's, or else the one of the highest term. */
  readonly lost?: number;
  /** With `lost`: the entry of this term. */
  readonly term?: number;
}

export const QUESTION_FORMS = "lost INDEX [term TERM], lead MEMBER, stop MEMBER or read MEMBER";

/** `lost 13`, `lead infra5` …; null for other words. */
export function questionFromWords(words: string): NamedQuestion | null {
  const [, index, term] = /^lost\s+(\d+)\s+(?:of\s+)?term[\s=]+(\d+)$/i.exec(words.trim()) ?? [];
  if (term !== undefined) return { lost: Number(index), term: Number(term) };
  const [kind = "", what = "", ...others] = words.trim().split(/\s+/);
  if (what === "" || others.length > 0) return null;
  if (kind.toLowerCase() === "lost") return /^\d+$/.test(what) ? { lost: Number(what) } : null;
  const known = MEMBER_QUESTIONS.find((one) => one === kind.toLowerCase());
  return known === undefined ? null : { [known]: what };
}

/** @throws RangeError with a sentence when the run has no such entry or member. */
export function resolveQuestion(run: SimRun, named: NamedQuestion): Question {
  const member = (name: string) => {
    const id = run.sim.ids.find((id) => run.sim.member(id).info.name === name);
    if (id === undefined) throw new RangeError(`there is no member ${name}`);
    return id;
  };
  const kind = MEMBER_QUESTIONS.find((one) => named[one] !== undefined);
  if (kind !== undefined) return questionAbout(kind, member(named[kind]!));
  const { lost, term } = named;
  if (lost === undefined) throw new RangeError(`a question is one of ${QUESTION_FORMS}`);
  return entryQuestion(run, lost, term);
}

function entryQuestion(run: SimRun, index: number, wanted: number | undefined): Question {
  const { logs, leader } = captureMoment(run);
  const terms = [...new Set(logs.flatMap((log) => log.termAt(index) ?? []))].sort((a, b) => b - a);
  if (wanted !== undefined && terms.length > 0 && !terms.includes(wanted)) {
    throw new RangeError(
      `no member has an entry ${index} of term ${wanted}, only of term ${terms.join(", ")}`,
    );
  }
  const term = wanted ?? logs.find(({ id }) => id === leader?.id)?.termAt(index) ?? terms[0];
  if (terms.length > 0) {
    return { kind: "lost", index, term: term!, ...(terms.length > 1 && { hasRival: true }) };
  }
  const isInSnapshot = index >= 1 && logs.some(({ snapshotIndex }) => index <= snapshotIndex);
  if (!isInSnapshot) throw new RangeError(`no member has an entry ${index}`);
  return { kind: "lost", index, term: 0 };
}
