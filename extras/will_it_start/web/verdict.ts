// Turns the result of "Will it start?" into sentences: the verdict, each member's result, and the reason for the
// first fault. `text` holds the page's strings in the user's language.

import { visible } from "#core/etcd/flags/stray_characters.ts";
import type { Doubt } from "../core/cannot_tell.ts";
import { type Check, type CheckedMember, exits, repeatsName, serves } from "../core/check.ts";
import { type Correction, isComplete } from "../core/correction/correction.ts";
import { lacksName } from "../core/member/judge_member.ts";
import type { CheckStrings } from "./en.ts";
import { labelOf, nameOf, quotable } from "./names.ts";

export function verdictOf(check: Check, text: CheckStrings): string {
  const { verdict, list } = text;
  const { members } = check;
  const namesOf = (isIncluded: (member: CheckedMember) => boolean) =>
    members.filter(isIncluded).map((member) => nameOf(member, check, text));
  const serving = namesOf(serves);
  const exiting = namesOf((member) => exits(member) && !joinsEarly(member));
  const early = namesOf(joinsEarly);
  const waiting = namesOf(({ fate }) => fate?.state === "waits");
  const failures: string[] = [];
  if (exiting.length > 0) failures.push(verdict.exit(list(exiting), exiting.length));
  if (early.length > 0) failures.push(verdict.exitIfEarly(list(early), early.length));
  if (waiting.length > 0) failures.push(verdict.wait(list(waiting), waiting.length));
  switch (check.outcome) {
    case "forms":
      return verdict.forms(members.length, serving[0]!);
    case "partly":
      return verdict.partly(list(serving), serving.length, failures);
    case "split": {
      const clusters = members.flatMap(({ fate }) => fate?.state === "serves" ? [fate.cluster] : []);
      return verdict.split(new Set(clusters).size);
    }
    case "none":
      return members.every(({ fault }) => fault?.kind === "noCluster")
        ? verdict.onlyRestart
        : verdict.none(failures);
    case "unknown":
      return withoutVerdict(check, text);
  }
}

function joinsEarly({ fate }: CheckedMember): boolean {
  return fate?.fault?.kind === "joinsEarly";
}

function withoutVerdict({ doubt, members, missing }: Check, text: CheckStrings): string {
  if (doubt!.kind === "nothing") return text.doubts.nothing("");
  if (doubt!.kind !== "missing") return text.verdict.unknown(doubtText(doubt!, text));
  const why = text.doubts.missing(text.list(missing.map(quotable)));
  const areSound = members.every(({ fault }) => fault === null);
  return areSound ? text.verdict.soundSoFar(members.length, why) : text.verdict.unknown(why);
}

function doubtText({ kind, subject }: Doubt, { doubts }: CheckStrings): string {
  return doubts[kind](quotable(subject));
}

export interface MemberResult {
  readonly kind: "sound" | "flawed" | "exits" | "unknown";
  readonly sentence: string;
}

export function resultOf(member: CheckedMember, check: Check, text: CheckStrings): MemberResult {
  const { fault, doubt } = member;
  const { results, summaries } = text;
  if (joinsEarly(member)) return { kind: "flawed", sentence: results.exitsIfEarly };
  if (exits(member)) {
    const summary = repeatsName(member, check.members) ? results.repeatsName : summaries[fault!.kind];
    return { kind: "exits", sentence: results.exits(summary) };
  }
  if (fault !== null) {
    const isKnownToStart = check.doubt === null || check.doubt.kind === "missing";
    const phrase = isKnownToStart ? results.flawed : results.warned;
    return {
      kind: "flawed",
      sentence: (doubt?.kind === "data" ? results.ifEmpty : phrase)(summaries[fault.kind]),
    };
  }
  if (doubt !== null) {
    // The verdict has explained this doubt already, so the member's line does not repeat it.
    const isInVerdict = doubt.kind === check.doubt?.kind && doubt.subject === check.doubt.subject;
    return {
      kind: "unknown",
      sentence: isInVerdict ? results.unknown : text.verdict.unknown(doubtText(doubt, text)),
    };
  }
  return { kind: "sound", sentence: results.sound };
}

/** Characters that look like ASCII, or like nothing: typographic quotes and dashes, full-width signs, odd spaces. */
const LOOKALIKE = /[“”‘’–—，：＝\u00a0\u3000\u200b]/;

/** Explains the fault that stops the start earliest. Returns an empty string if there is none. */
export function reasonOf(check: Check, text: CheckStrings): string {
  const [first] = check.culprits;
  if (first === undefined) return "";
  if (repeatsName(first, check.members)) return text.repeatedName(quotable(first.name));
  const { kind, flag, value, other } = first.fault!;
  const name = nameOf(first, check, text);
  const reason = text.faults[kind]({
    name,
    flag: quotable(flag),
    value: quotable(value),
    other: kind === "portInUse" && other === first.name ? name : quotable(other),
  });
  // A description such as "the second member" needs a capital at the start of a sentence. A real name must not get one.
  const beginsWithDescription = name !== labelOf(first, text) && reason.startsWith(name);
  const sentence = beginsWithDescription ? reason[0]!.toUpperCase() + reason.slice(1) : reason;
  if (lacksName(first.launch) && (flag === "name" || kind === "defaultList")) {
    return sentence + text.unitMayName;
  }
  if (kind === "spacedBackslash") return sentence;
  const withoutComments = [flag, value, other, first.list].map((part) => part.split("#")[0]);
  const lookalike = LOOKALIKE.exec(withoutComments.join())?.[0];
  return lookalike === undefined ? sentence : sentence + text.lookalike(visible(lookalike));
}

/** What the page says once a correction is applied. `check` is of the corrected text. */
export function afterCorrection(
  correction: Correction,
  check: Check,
  text: CheckStrings,
): { done: string; remains: string } {
  if (isComplete(correction, check)) return { done: text.corrected, remains: "" };
  const done = text.changed(lineRanges(correction.newLines), correction.newLines.length);
  return { done, remains: text.remains[remainderOf(check)] };
}

function remainderOf({ outcome, culprits, doubt, clue }: Check): keyof CheckStrings["remains"] {
  if (culprits.length > 0) return isWarning({ outcome, culprits }) ? "warning" : "fault";
  if (doubt?.kind === "missing") return "missing";
  return outcome === "forms" && clue === null ? "name" : "doubt";
}

/** Whether the first fault may leave every member serving. */
export function isWarning({ outcome, culprits }: Pick<Check, "outcome" | "culprits">): boolean {
  return outcome === "forms" || (outcome === "unknown" && !culprits.some(exits));
}

/** Such as "3, 7–9". */
export function lineRanges(lines: readonly number[]): string {
  const ranges: number[][] = [];
  for (const line of lines.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last?.at(-1) === line - 1) last.push(line);
    else ranges.push([line]);
  }
  return ranges.map((range) => range.length === 1 ? `${range[0]}` : `${range[0]}–${range.at(-1)}`).join(", ");
}
