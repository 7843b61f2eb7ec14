// The losses that the sheet lists. It tells a follower from the leader, and folds the rows that add little.

import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { commitLatencyMs, firstVoterIn, type Loss, quorumOf } from "../losses.ts";
import type { LatencyRange } from "../tolerance_table.ts";
import { applicationOf } from "./application.ts";
import {
  type Case,
  casesOf,
  clientTable,
  failoverPauseMs,
  followerOutages,
  type Service,
  servicesOf,
} from "./client_view.ts";
import type { Description } from "./description.ts";
import { combined, type Effect, effectOf, hasDetour } from "./effects.ts";

export type SheetLoss =
  | Loss
  | { readonly kind: "follower" | "leader" | "any-link" | "any-site+member" }
  | { readonly kind: "voters"; readonly count: number };

/** "rerouted": the site's own members cannot serve it, but its clients find one in another site that can. */
export type SheetService = Service | "rerouted";

export interface SheetRow {
  readonly loss: SheetLoss;
  /** For each of the sheet's columns; null if writes stop. */
  readonly clients: readonly SheetService[] | null;
  readonly pauseMs: LatencyRange | null;
  /** Null if the application is unknown. */
  readonly effect: Effect | null;
}

/** @param columns the sites whose clients are shown. */
export function sheetRowsOf(description: Description, columns: readonly number[]): SheetRow[] {
  const { placement } = description;
  const all = everyRowOf(description, columns);
  const rowsOf = (...kinds: SheetLoss["kind"][]) => all.filter(({ loss }) => kinds.includes(loss.kind));
  const tolerated = voterCountOf(placement) - quorumOf(placement);
  const [healthy] = rowsOf("none") as [SheetRow];
  const outcomeOf = ({ clients, effect }: SheetRow) => JSON.stringify([clients, effect]);
  const links = rowsOf("link").filter((row) => outcomeOf(row) !== outcomeOf(healthy));
  const siteAndMember = merged({ kind: "any-site+member" }, rowsOf("site+member"));
  return [
    healthy,
    ...rowsOf("follower", "leader"),
    ...(tolerated >= 2 ? rowsOf("two-members") : []),
    ...rowsOf("site"),
    ...(links.length > 1 ? [merged({ kind: "any-link" }, rowsOf("link"))] : links),
    ...(siteAndMember.clients === null ? [] : [siteAndMember]),
    stopped({ kind: "voters", count: tolerated + 1 }, healthy.effect !== null),
  ];
}

/** Before any are folded. A follower and the leader have rows only if the cluster survives them. */
export function everyRowOf(description: Description, columns: readonly number[]): SheetRow[] {
  const { placement, leader, workload } = description;
  const application = applicationOf(workload);
  const rowOf = (loss: SheetLoss, cases: readonly Case[], pauseMs: LatencyRange | null): SheetRow => {
    const services = servicesOf(description, cases);
    const sites = columns.filter((site) => !("site" in loss) || loss.site !== site);
    const isRerouted = (site: number) =>
      application !== null &&
      cases.every(({ outage, leaders }) =>
        leaders.every((leader) => hasDetour(description, application, { outage, leader, site }))
      );
    const clients = columns.map((site): SheetService => {
      if (!sites.includes(site)) return "down";
      return typeof services[site] === "string" && isRerouted(site) ? "rerouted" : services[site]!;
    });
    const effect = application &&
      effectOf(description, application, { cases, sites, pauseMs: pauseMs?.max ?? 0 });
    return { loss, clients, pauseMs, effect };
  };
  const withoutLeader = { down: [firstVoterIn(placement, leader)], cut: null };
  const successors = [...placement.sites.keys()].filter((site) =>
    commitLatencyMs(placement, withoutLeader, site) !== null
  );
  const withoutFollower = followerOutages(description).map((outage) => ({ outage, leaders: [leader] }));
  return clientTable(description).flatMap(({ loss, writes, pauseMs }) => {
    if (!writes) return [stopped(loss, application !== null)];
    if (loss.kind !== "member") return [rowOf(loss, casesOf(description, loss), pauseMs)];
    return [
      rowOf({ kind: "follower" }, withoutFollower, null),
      rowOf(
        { kind: "leader" },
        [{ outage: withoutLeader, leaders: successors }],
        failoverPauseMs(description),
      ),
    ];
  });
}

function stopped(loss: SheetLoss, hasApplication: boolean): SheetRow {
  return { loss, clients: null, pauseMs: null, effect: hasApplication ? { kind: "stop" } : null };
}

/** One row that covers all of these. A site's clients count only where the site itself is up. */
function merged(loss: SheetLoss, rows: readonly SheetRow[]): SheetRow {
  const effects = rows.flatMap(({ effect }) => effect ?? []);
  const tables = rows.flatMap(({ clients }) => clients === null ? [] : [clients]);
  if (tables.length < rows.length) return stopped(loss, effects.length > 0);
  const clients = tables[0]!.map((_, column): SheetService => {
    const services = tables.map((row) => row[column]!).filter((service) => service !== "down");
    const ranges = services.filter((service) => typeof service !== "string");
    if (services.includes("not-served") || services.includes("depends")) return "depends";
    return services.includes("rerouted") ? "rerouted" : spanOf(ranges);
  });
  const pauses = rows.map(({ pauseMs }) => pauseMs ?? { min: 0, max: 0 });
  const pauseMs = spanOf(pauses).max > 0 ? spanOf(pauses) : null;
  return { loss, clients, pauseMs, effect: effects.length > 0 ? combined(effects) : null };
}

function spanOf(ranges: readonly LatencyRange[]): LatencyRange {
  return { min: Math.min(...ranges.map(({ min }) => min)), max: Math.max(...ranges.map(({ max }) => max)) };
}
