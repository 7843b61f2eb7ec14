// Classifies how well a simulated value agrees with its formula.

import type { Cell } from "#core/teaching/sizing/mod.ts";

export type Agreement = "unmeasured" | "same" | "near" | "outside" | "different";

/**
 * How a figure was measured:
 * - `counted`: every case was tried.
 * - `sampled`: so many samples that chance alone causes a disagreement once in thousands of tables.
 * - `lived`: simulated for some years. One figure in twenty is expected to lie outside its 95 % interval.
 */
export type Measure = "counted" | "sampled" | "lived";

export function agreementOf({ measured, agrees }: Cell, measure: Measure): Agreement {
  if (measured === null || agrees === null) return "unmeasured";
  if (agrees) return measure === "counted" ? "same" : "near";
  return measure === "lived" ? "outside" : "different";
}

/** An exact share of time beside the one measured over simulated years. */
export function simulatedCell(exact: number, simulated: number | null, inside: boolean): Cell {
  return { formula: exact, measured: simulated, agrees: simulated === null ? null : inside };
}

export const AGREEMENT_SIGNS: Readonly<Record<Agreement, string>> = {
  unmeasured: "",
  same: "=",
  near: "≈",
  outside: "~",
  different: "≠",
};
