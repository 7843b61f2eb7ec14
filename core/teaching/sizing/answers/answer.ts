// The parts of an answer, which the page and the terminal lay out in their own ways.

import { printMs, rounded } from "../model/quantities.ts";
import type { LatencyRange } from "../tolerance_table.ts";

export interface Fact {
  /** A verdict in one sentence. */
  readonly title: string;
  readonly text: string;
  /** etcd's flags, one in each line. */
  readonly flags?: readonly string[];
}

/** A fact with a line to copy. */
export interface Section extends Fact {
  readonly code: string;
}

export interface SizingAnswer extends Fact {
  /** A few words to show beside the question. */
  readonly short: string;
  readonly isBad: boolean;
}

/** "3 ms", "3–61 ms" */
export function msRange({ min, max }: LatencyRange): string {
  return `${[...new Set([min, max].map(printMs))].join("–")} ms`;
}

/** "0.9–3.1 s" */
export function secondsRange({ min, max }: LatencyRange): string {
  return `${rounded(min / 1e3)}–${rounded(max / 1e3)} s`;
}
