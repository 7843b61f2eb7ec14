// The losses that the sheet lists. It tells a follower from the leader, and folds the rows that add little.

import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { commitLatencyMs, firstVoterIn, type Loss, quorumOf } from "../losses.ts";
import type { LatencyRange } from "../tolerance_table.ts";
import {
  type ClientRow,
  clientTable,
  failoverPauseMs,
  followerOutages,
  type Service,
  servicesOf,
} from "./client_view.ts";
import type { Description } from "./description.ts";

export type SheetLoss =
  | Loss
  | { readonly kind: "follower" | "leader" | "any-link" | "any-site+member" }
  | { readonly kind: "voters"; readonly count: number };

export interface SheetRow {
  readonly loss: SheetLoss;
  /** For each of the sheet's columns; null if writes stop. */
  readonly clients: readonly Service[] | null;
  readonly pauseMs: LatencyRange | null;
}

/** @param columns the sites whose clients are shown. */
export function sheetRowsOf(description: Description, columns: readonly number[]): SheetRow[] {
  const { placement, leader } = description;
  const table = clientTable(description);
  const tolerated = voterCountOf(placement) - quorumOf(placement);
  const shown = (clients: readonly Service[]) => columns.map((site) => clients[site]!);
  const rowsOf = (kind: Loss["kind"]) =>
    table.filter(({ loss }) => loss.kind === kind).map(({ loss, writes, clients, pauseMs }: ClientRow) => (
      { loss, clients: writes ? shown(clients) : null, pauseMs }
    ));

  const withoutLeader = { down: [firstVoterIn(placement, leader)], cut: null };
  const successors = [...placement.sites.keys()].filter((site) =>
    commitLatencyMs(placement, withoutLeader, site) !== null
  );
  const withoutFollower = followerOutages(description).map((outage) => ({ outage, leaders: [leader] }));
  const oneMember: SheetRow[] = [
    { loss: { kind: "follower" }, clients: shown(servicesOf(description, withoutFollower)), pauseMs: null },
    {
      loss: { kind: "leader" },
      clients: shown(servicesOf(description, [{ outage: withoutLeader, leaders: successors }])),
      pauseMs: failoverPauseMs(description),
    },
  ];
  const [healthy] = rowsOf("none") as [SheetRow];
  const links = rowsOf("link").filter(({ clients }) =>
    JSON.stringify(clients) !== JSON.stringify(healthy.clients)
  );
  const siteAndMember = merged({ kind: "any-site+member" }, rowsOf("site+member"));
  return [
    healthy,
    ...(tolerated >= 1 ? oneMember : []),
    ...(tolerated >= 2 ? rowsOf("two-members") : []),
    ...rowsOf("site"),
    ...(links.length > 1 ? [merged({ kind: "any-link" }, rowsOf("link"))] : links),
    ...(siteAndMember.clients === null ? [] : [siteAndMember]),
    { loss: { kind: "voters", count: tolerated + 1 }, clients: null, pauseMs: null },
  ];
}

/** One row that covers all of these. A site's clients count only where the site itself is up. */
function merged(loss: SheetLoss, rows: readonly SheetRow[]): SheetRow {
  const tables = rows.flatMap(({ clients }) => clients === null ? [] : [clients]);
  if (tables.length < rows.length) return { loss, clients: null, pauseMs: null };
  const clients = tables[0]!.map((_, column): Service => {
    const services = tables.map((row) => row[column]!).filter((service) => service !== "down");
    const ranges = services.filter((service) => typeof service !== "string");
    return ranges.length < services.length ? "depends" : spanOf(ranges);
  });
  const pauses = rows.map(({ pauseMs }) => pauseMs ?? { min: 0, max: 0 });
  return { loss, clients, pauseMs: spanOf(pauses).max > 0 ? spanOf(pauses) : null };
}

function spanOf(ranges: readonly LatencyRange[]): LatencyRange {
  return { min: Math.min(...ranges.map(({ min }) => min)), max: Math.max(...ranges.map(({ max }) => max)) };
}
