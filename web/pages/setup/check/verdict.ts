// Phrases a check: the verdict, and the reason under the box.

import { visible } from "#core/etcd/flags/stray_characters.ts";
import { type Check, type CheckedMember, serves } from "#core/teaching/setup/check.ts";
import type { CheckStrings } from "./en.ts";

const VALUE_LENGTH_MAX = 120;

export function verdictOf(
  { outcome, members, missing, doubt }: Check,
  { verdict, doubts, list }: CheckStrings,
): string {
  const names = (test: (member: CheckedMember) => boolean) =>
    members.filter(test).map(({ view }) => quotable(view.name));
  const exiting = names(({ view }) => view.state === "refused"),
    waiting = names(({ view }) => view.state === "waiting");
  const failures = [
    ...exiting.length > 0 ? [verdict.exit(list(exiting), exiting.length)] : [],
    ...waiting.length > 0 ? [verdict.wait(list(waiting), waiting.length)] : [],
  ];
  switch (outcome) {
    case "forms":
      return verdict.forms(members.length, quotable(members[0]!.view.name));
    case "partly":
      return verdict.partly(list(names(serves)), names(serves).length, failures);
    case "split":
      return verdict.split(members.filter(({ view }) => view.state === "leader").length);
    case "none":
      return verdict.none(failures);
    case "unknown":
      if (doubt!.kind === "nothing") return doubts.nothing("");
      return verdict.unknown(
        doubts[doubt!.kind](
          doubt!.kind === "missing" ? list(missing.map(quotable)) : quotable(doubt!.subject),
        ),
      );
  }
}

/** Empty without a fault. */
export function reasonOf({ culprits: [first] }: Check, { faults, lookalike }: CheckStrings): string {
  if (first === undefined) return "";
  const { kind, flag, value, other } = first.fault!;
  const facts = {
    name: quotable(first.view.name),
    flag: quotable(flag),
    value: quotable(value),
    other: quotable(other),
  };
  const stray = /[“”‘’–—，：＝\u00a0\u3000\u200b]/.exec(
    [flag, value, other, first.pasted.list].map((text) => text.replace(/#.*/, "")).join(),
  )?.[0];
  return faults[kind](facts) + (stray === undefined ? "" : lookalike(visible(stray)));
}

/** Backticks mark code in a sentence, so a pasted one must not end it. */
function quotable(text: string): string {
  const shown = visible(text.replaceAll("\uffff", "")).replaceAll("`", "ˋ");
  return shown.length > VALUE_LENGTH_MAX ? `${shown.slice(0, VALUE_LENGTH_MAX)}…` : shown;
}
