// Selects the puzzle boards' texts, and explains why a history is not linearizable.

import { abbreviate } from "#core/base/abbreviate.ts";
import type { Language } from "#core/base/language.ts";
import type { Conflict, KeyHistory } from "#core/teaching/puzzles/points.ts";
import { boardsEn, type BoardStrings } from "./en.ts";
import { boardsZh } from "./zh.ts";

export function boardStrings(language: Language): BoardStrings {
  return language === "zh" ? boardsZh : boardsEn;
}

/** `x=1` */
export function stateText({ key }: KeyHistory, value: string | null, text: BoardStrings["points"]): string {
  return text.state(abbreviate(key, 8), value === null ? null : abbreviate(value, 8));
}

export function conflictText(history: KeyHistory, conflict: Conflict, text: BoardStrings["points"]): string {
  const state = ({ value }: { readonly value: string | null }) => stateText(history, value, text);
  switch (conflict.kind) {
    case "oneRead": {
      const { reads: [read], missed } = conflict;
      return missed === null
        ? text.unwritten(read.client, state(read))
        : text.missed(read.client, state(read), state(missed));
    }
    case "goesBack": {
      const [first, second] = conflict.reads;
      return text.goesBack(first.client, state(first), second.client, state(second));
    }
    case "several":
      return text.several;
  }
}
