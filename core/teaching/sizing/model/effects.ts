// What a loss means for the application that runs on the cluster.

import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { type Outage, reaches, runningVoters } from "../losses.ts";
import type { Application } from "./application.ts";
import { type Case, NO_OUTAGE, writeLatencyMs } from "./client_view.ts";
import type { Description } from "./description.ts";
import { isMuchSlower } from "./needs.ts";

/** From harmless to worst. A "pause" is one that the application rides out. */
const KINDS = ["none", "slower", "pause", "silence", "long-pause", "cut-off", "stop"] as const;

export type Effect =
  | { readonly kind: "none" | "slower" | "pause" | "silence" | "stop" }
  /** `neededMs`: the application rides it out if its own limit is raised to this. */
  | { readonly kind: "long-pause"; readonly neededMs: number }
  /** The clients in these sites reach no member that serves them. */
  | { readonly kind: "cut-off"; readonly sites: readonly number[] };

/** A loss after which writes continue. */
export interface Survived {
  readonly cases: readonly Case[];
  /** The longest failover; 0 if the leader stays. */
  readonly pauseMs: number;
  /** The sites whose clients count. */
  readonly sites: readonly number[];
}

export function effectOf(description: Description, application: Application, loss: Survived): Effect {
  const { cases, pauseMs, sites } = loss;
  const writes = cases.flatMap(({ outage, leaders }) =>
    leaders.flatMap((leader) => sites.map((site) => ({ outage, leader, site })))
  );
  const unserved = writes.filter((write) => writeLatencyMs(description, write) === null);
  const stranded = unserved.filter((write) => !hasDetour(description, application, write));
  if (stranded.length > 0) {
    return { kind: "cut-off", sites: sites.filter((site) => stranded.some((write) => write.site === site)) };
  }
  const neededMs = Math.max(
    ...cases.map(({ outage }) => limitNeededMs(description, application, { outage, pauseMs })),
  );
  if (neededMs > application.pauseMsMax) return { kind: "long-pause", neededMs };
  const silencesMember = cases.some(({ outage }) => outage.down.length > 0 || outage.cut !== null);
  if (silencesMember && application.failover === "waits") return { kind: "silence" };
  if (pauseMs > 0 || unserved.length > 0) return { kind: "pause" };
  const isSlower = application.mindsSlowWrites &&
    writes.some((write) =>
      isMuchSlower(
        writeLatencyMs(description, write)!,
        writeLatencyMs(description, { ...write, outage: NO_OUTAGE })!,
      )
    );
  return { kind: isSlower ? "slower" : "none" };
}

/** Whether a client that tries every member finds one in a third site that reaches the leader. */
export function hasDetour(
  { placement }: Description,
  { failover }: Application,
  { outage, leader, site }: { readonly outage: Outage; readonly leader: number; readonly site: number },
): boolean {
  return failover === "tries-all" &&
    runningVoters(placement, outage).some((count, via) =>
      count > 0 && reaches(outage, site, via) && reaches(outage, via, leader)
    );
}

/**
 * The limit that an application needs to ride out an election. A client that tries each member once may come to
 * the lost ones last. The election must then be over when it tries the last running one.
 */
export function limitNeededMs(
  { placement }: Description,
  { failover }: Application,
  { outage, pauseMs }: { readonly outage: Outage; readonly pauseMs: number },
): number {
  if (failover !== "tries-all") return pauseMs;
  const runningCount = runningVoters(placement, outage).reduce((sum, count) => sum + count);
  return pauseMs * voterCountOf(placement) / Math.max(1, runningCount - 1);
}

/** Whether the application itself suffers, and not only its speed. */
export function isHarmful({ kind }: Effect): boolean {
  return KINDS.indexOf(kind) > KINDS.indexOf("pause");
}

/** The first of the items with the worst effect. */
export function worstBy<T>(items: readonly T[], effectIn: (item: T) => Effect): T | undefined {
  const rankOf = (item: T) => KINDS.indexOf(effectIn(item).kind);
  const neededMsOf = (effect: Effect) => effect.kind === "long-pause" ? effect.neededMs : 0;
  return items.toSorted((a, b) =>
    rankOf(b) - rankOf(a) || neededMsOf(effectIn(b)) - neededMsOf(effectIn(a))
  )[0];
}

/** One effect that covers all of these. */
export function combined(effects: readonly Effect[]): Effect {
  const sites = new Set(effects.flatMap((effect) => effect.kind === "cut-off" ? effect.sites : []));
  const worst = worstBy(effects, (effect) => effect)!;
  return worst.kind === "cut-off" ? { kind: "cut-off", sites: [...sites].sort() } : worst;
}
