// Tables as CSV (RFC 4180): commas, CRLF, and quotes where a field needs them.

import { csvField } from "../../base/plain_text.ts";
import type { Cell } from "./agreement.ts";
import type { YearsFigures } from "./monte_carlo.ts";
import type { SizeRow } from "./size_table.ts";
import type { Findings } from "./findings.ts";
import { placesIn } from "./subsets.ts";

/** A field. Null gives an empty one. */
export type Field = string | number | boolean | null;

export interface PlainTable {
  readonly header: readonly string[];
  readonly rows: readonly (readonly Field[])[];
}

export function csvOf({ header, rows }: PlainTable): string {
  return [header, ...rows].map((row) => row.map(csvField).join(",") + "\r\n").join("");
}

/** Each figure has three columns: formula, measurement, and whether they agree. */
export function sizeTableFields(rows: readonly SizeRow[]): PlainTable {
  const cells = [
    "quorum",
    "toleratedFailures",
    "availability",
    "downMinutesPerYear",
    "cleanCuts",
    "messagesPerWrite",
    "p50Ms",
    "p99Ms",
  ] as const;
  return {
    header: [
      "members",
      "cutCount",
      "commitUpdatesPerWrite",
      ...cells.flatMap((name) => [name, `${name} measured`, `${name} agrees`]),
    ],
    rows: rows.map((row) => [
      row.size,
      row.cutCount,
      row.commitUpdatesPerWrite,
      ...cells.flatMap((name) => fieldsOf(row[name])),
    ]),
  };
}

/** Every set of failures of one size: the members that were down, and whether a write still committed. */
export function failureFields(findings: Findings, size: number): PlainTable {
  return {
    header: ["members", "down", "downCount", "works", "afterMs"],
    rows: findings.failures(size).map(({ down, works, afterMs }) => {
      const places = placesIn(down, size).map((place) => place + 1);
      return [size, places.join(" "), places.length, works, afterMs];
    }),
  };
}

/** The simulated years, one row for each size. */
export function yearsFields(
  rows: readonly { readonly size: number; readonly figures: YearsFigures }[],
): PlainTable {
  return {
    header: [
      "members",
      "years",
      "outages",
      "availability",
      "downMinutesPerYear",
      "unavailability low",
      "unavailability high",
      "confidencePercent",
    ],
    rows: rows.map(({ size, figures }) => [
      size,
      figures.years,
      figures.outageCount,
      figures.availability,
      figures.downMinutesPerYear,
      figures.interval.low,
      figures.interval.high,
      figures.confidencePercent,
    ]),
  };
}

function fieldsOf({ formula, measured, agrees }: Cell): readonly Field[] {
  return [formula, measured, agrees];
}
