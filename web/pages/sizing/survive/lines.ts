// The lines of the page's table. They are the model's rows, with all "site and a member" rows folded into
// one.

import { lossName } from "#core/teaching/sizing/losses.ts";
import { type ClientRow, clientTable } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import type { LatencyRange } from "#core/teaching/sizing/tolerance_table.ts";
import { siteLetter } from "#core/cluster/sites/placement.ts";

export interface Line extends Pick<ClientRow, "clients" | "pauseMs"> {
  /** The same for the same loss in any placement: "site:A", "site+member". */
  readonly key: string;
  /** The row that is played. */
  readonly row: ClientRow;
  /** The sites for which writes continue after losing the site and one more member. */
  readonly exceptions: readonly string[];
}

export function linesOf(description: Description): Line[] {
  const { sites } = description.placement;
  const rows = clientTable(description);
  const folded = rows.filter(({ loss }) => loss.kind === "site+member");
  const lines = rows.filter((row) => !folded.includes(row))
    .map((row): Line => ({
      key: lossName(row.loss, siteLetter),
      row,
      clients: row.clients,
      pauseMs: row.pauseMs,
      exceptions: [],
    }));
  if (sites.length === 1) return lines;
  return [...lines, {
    key: "site+member",
    row: folded.find(({ writes }) => !writes) ?? folded[description.leader]!,
    clients: sites.map((_, site) => unionOf(folded.map(({ clients }) => clients[site]!)) ?? "not-served"),
    pauseMs: unionOf(folded.map(({ pauseMs }) => pauseMs)),
    exceptions: sites.filter((_, site) => folded[site]!.writes).map(({ name }) => name),
  }];
}

/**
 * The most telling line: a member of a single site, else a site that stops writes, else the leader's site.
 */
export function firstLine(lines: readonly Line[], { leader }: Description): Line {
  const bySite = lines.filter(({ row }) => row.loss.kind === "site");
  if (bySite.length === 1) return lines.find(({ key }) => key === "member")!;
  return bySite.find(({ row }) => !row.writes) ?? bySite[leader]!;
}

function unionOf(values: readonly (LatencyRange | string | null)[]): LatencyRange | null {
  const ends = values.flatMap((value) =>
    value === null || typeof value === "string" ? [] : [value.min, value.max]
  );
  return ends.length === 0 ? null : { min: Math.min(...ends), max: Math.max(...ends) };
}
