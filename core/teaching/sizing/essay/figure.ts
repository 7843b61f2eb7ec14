// Types for the sizing guide's interactive figures. Each has one control, and each value yields a series of
// pictures.

import { assert } from "#core/base/assert.ts";
import type { Disc } from "#core/cluster/frame/reading.ts";

/** A figure's words from lessons/essay, by key. `{0}` stands for the first value. */
export type Words = Readonly<Record<string, string>>;
export type Translate = (key: string, ...values: readonly (string | number)[]) => string;

export interface Figure {
  /** The values that the control offers. */
  readonly values: readonly number[];
  /** The initial value, which illustrates the surrounding text. */
  readonly first: number;
  play(value: number, translate: Translate): Film;
}

/** The last picture is the outcome, which the caption describes. */
export interface Film {
  readonly caption: string;
  readonly pictures: readonly Picture[];
}

export type Picture =
  /** Links join each group to the next. A third one joins the first group to the last. */
  | { readonly kind: "cluster"; readonly groups: readonly Group[]; readonly links: readonly GroupLink[] }
  | { readonly kind: "table"; readonly head: readonly string[]; readonly rows: readonly Row[] };

export interface Group {
  /** Empty for a group that is not a site. */
  readonly name: string;
  /** `timeLeft` is the share of the election timeout that remains. */
  readonly members: readonly { readonly disc: Disc; readonly label: string; readonly timeLeft: number }[];
  readonly writes: "continue" | "stop" | "diverge";
  readonly outcome: string;
}

export interface GroupLink {
  readonly state: "up" | "cut" | "none";
  readonly label: string;
}

export interface Row {
  readonly label: string;
  readonly cells: readonly Cell[];
  readonly look?: "chosen" | "muted";
}

export type Pip = "up" | "spare" | "down";
export type Cell =
  | string
  | { readonly text: string; readonly look: "stop" | "committed" | "uncommitted" | "lost" }
  /** A bar, with its share of the full width. */
  | { readonly text: string; readonly share: number }
  | { readonly pips: readonly Pip[] };

export function tableFilm(head: readonly string[], rows: readonly Row[], caption: string): Film {
  return { pictures: [{ kind: "table", head, rows }], caption };
}

export function translator(words: Words): Translate {
  return (key, ...values) => {
    assert(key in words, `the essay has no words for "${key}"`);
    return words[key]!.replace(/\{(\d)\}/g, (_, place) => `${values[Number(place)]}`);
  };
}
