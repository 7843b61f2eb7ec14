// Tries to break a design with every failure that its brief names, and finds the cheapest design that holds.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { placedMembers } from "#core/cluster/sites/placement.ts";
import { type Loss, lossesOf, type Outage, outagesOf, writesContinue } from "../losses.ts";
import { type ClientRow, clientRow, NO_OUTAGE, writeLatencyMs } from "../model/client_view.ts";
import type { Description } from "../model/description.ts";
import { type Brief, describeDesign, type Design, leastDesign, type Need, sizeOf } from "./brief.ts";

export type Attempt = Design | "impossible";

export type Judgement =
  /** `trial` is the smallest failure that breaks the design or, if it holds, the hardest test that it passes. */
  | {
    readonly kind: "stops" | "slow" | "wasteful" | "cheapest";
    readonly description: Description;
    readonly trial: Trial;
  }
  | { readonly kind: "impossible"; readonly obstacle: "sites" | "machines" | "latency" }
  /** The reader said that it cannot be done, but it can. */
  | { readonly kind: "possible" };

export interface Trial {
  readonly loss: Loss;
  readonly outage: Outage;
  readonly result: "holds" | "stops" | "slow";
  /** Null if the brief sets no limit for this failure. */
  readonly writeMs: number | null;
}

/** A need also covers each of its parts, which makes a smaller counterexample. */
const PARTS: Readonly<Record<Need, readonly Loss["kind"][]>> = {
  "member": ["member"],
  "site": ["site"],
  "two-members": ["member", "two-members"],
  "site+member": ["member", "site", "site+member"],
};

/** @param attempt a design must pass `isAllowed`. */
export function judge(brief: Brief, attempt: Attempt): Judgement {
  if (attempt === "impossible") {
    return cheapestDesign(brief) === null
      ? { kind: "impossible", obstacle: obstacleOf(brief) }
      : { kind: "possible" };
  }
  const description = describeDesign(brief, attempt);
  const trials = trialsOf(brief, description);
  for (const trial of trials) if (trial.result !== "holds") return { kind: trial.result, description, trial };
  const kind = sizeOf(attempt) > sizeOf(cheapestDesign(brief)!) ? "wasteful" : "cheapest";
  // The limit does not cover failures, whose slow writes would look like a breach.
  return { kind, description, trial: trials.toSorted((a, b) => (a.writeMs ?? 0) - (b.writeMs ?? 0)).at(-1)! };
}

export const isSolved = ({ kind }: Judgement): boolean => kind === "cheapest" || kind === "impossible";

export function isAllowed(brief: Brief, design: Design): boolean {
  const least = leastDesign(brief);
  return design.length === least.length && sizeOf(design) >= 1 && sizeOf(design) <= MEMBER_COUNT_MAX &&
    design.every((count, site) =>
      Number.isInteger(count) && count >= least[site]! && count <= brief.machines[site]!
    );
}

const solutions = new WeakMap<Brief, Design | null>();

/** One of the designs with the fewest members; null if none holds. */
export function cheapestDesign(brief: Brief): Design | null {
  if (!solutions.has(brief)) {
    const holds = (design: Design) =>
      trialsOf(brief, describeDesign(brief, design)).every(({ result }) => result === "holds");
    const designs = designsWithin(brief.machines).filter((design) => isAllowed(brief, design));
    solutions.set(brief, designs.sort((a, b) => sizeOf(a) - sizeOf(b)).find(holds) ?? null);
  }
  return solutions.get(brief)!;
}

/** The trial as a row of Sizing's table, which its player and its commands take. */
export function rowOf(description: Description, { loss, outage }: Trial): ClientRow {
  return { ...clientRow(description, loss), outage };
}

/** Those with the fewest members down come first. */
function trialsOf(brief: Brief, description: Description): Trial[] {
  const { placement } = description;
  const kinds = ["none", ...brief.needs.flatMap((need) => PARTS[need])];
  const failures = lossesOf(placement.sites.length).filter(({ kind }) => kinds.includes(kind)).map(
    (loss): Trial => {
      // The quorum depends only on how many members are down, so one outage stands for all.
      const outage = outagesOf(placement, loss)[0]!;
      return { loss, outage, result: writesContinue(placement, outage) ? "holds" : "stops", writeMs: null };
    },
  );
  return [...failures, ...timedTrials(brief, description)].sort((a, b) =>
    a.outage.down.length - b.outage.down.length
  );
}

function timedTrials({ latency }: Brief, description: Description): Trial[] {
  if (latency === null) return [];
  const { placement, leader } = description;
  const members = placedMembers(placement);
  const followers = [...members.keys()].filter((index) =>
    index !== members.findIndex(({ site }) => site === leader)
  );
  const upgrades = latency.coversUpgrades ? followers.map((index) => ({ down: [index], cut: null })) : [];
  return [NO_OUTAGE, ...upgrades].map((outage) => {
    const writeMs = writeLatencyMs(description, { outage, leader, site: leader });
    const result = writeMs === null ? "stops" : writeMs > latency.writeMsMax ? "slow" : "holds";
    return { loss: { kind: outage === NO_OUTAGE ? "none" : "member" }, outage, result, writeMs };
  });
}

function designsWithin([first, ...rest]: readonly number[]): Design[] {
  if (first === undefined) return [[]];
  return designsWithin(rest).flatMap((others) =>
    Array.from({ length: first + 1 }, (_, count) => [count, ...others])
  );
}

function obstacleOf(brief: Brief) {
  if (brief.machines.length < 3 && brief.needs.some((need) => PARTS[need].includes("site"))) return "sites";
  return cheapestDesign({ ...brief, latency: null }) === null ? "machines" : "latency";
}
