// The cost table's state: its settings, its measurements, and everything derived from the two. Moving a
// slider discards no measurement: sets of failures and cuts do not depend on it, writes are stored by kind of
// links, and years by the way members fail.

import { createContext } from "svelte";
import {
  Findings,
  independentPlan,
  refusalOfPlan,
  type SharedFigures,
  sharedFigures,
  SIZES,
  type SizeTable,
  sizeTable,
  type SizingProgress,
  type SizingRefusal,
  type SizingResult,
  type SizingTask,
  tableTasks,
  writeTasks,
  type YearsFigures,
  yearsFigures,
  yearsTask,
} from "#core/teaching/sizing/mod.ts";
import { type Outcome, SizingPool } from "./pool.ts";
import { type CostSettings, failurePlanOf, linksName, linksOf } from "./settings.ts";

/** The state of the simulation. `error` selects the message to show. */
export type Measuring =
  | { readonly kind: "idle" }
  | { readonly kind: "running"; readonly progress: SizingProgress }
  | { readonly kind: "cancelled" }
  | { readonly kind: "done" }
  | { readonly kind: "error"; readonly error: "noWorkers" | "failed" };

/**
 * The settings must be unchanged for this long before a measurement starts, so that a moving slider does not
 * start one at each stop.
 */
const SETTLE_MS = 400;
/** Failures and repairs to simulate, of all members together: one or two seconds of work for two threads. */
const EVENTS_MAX = 6_000_000;
const YEARS_MAX = 20_000;

/** Sets of failures, cuts and everything else that depends only on the seed. */
const TABLE = "table";

export class Costs {
  settings: CostSettings = $state.raw(undefined!);
  measuring: Measuring = $state.raw({ kind: "idle" });
  /**
   * Results by the name of the settings they are valid for. A range that a cancelled run had measured already
   * is replaced by an equal result.
   */
  readonly #allResults = new Map<string, readonly SizingResult[]>();
  /** The part of `#held` that is on the screen. */
  #results: ReadonlyMap<string, readonly SizingResult[]> = $state.raw(new Map());
  /** Names with complete measurements. */
  #complete: ReadonlySet<string> = $state.raw(new Set<string>());
  /**
   * Measuring was requested: after a change of settings, missing figures are measured without another
   * request.
   */
  #wanted = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #pool: SizingPool;

  constructor(settings: CostSettings, newWorker: () => Worker, threadCount: number) {
    this.settings = settings;
    this.#pool = new SizingPool(newWorker, threadCount);
  }

  // --- settings

  set(change: Partial<CostSettings>): void {
    this.settings = { ...this.settings, ...change };
    if (!this.#wanted || this.#missingMeasurements().length === 0) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.measure(), SETTLE_MS);
  }

  // --- derived values

  readonly #links = $derived.by(() => linksOf(this.settings));
  readonly #yearsName = $derived.by(() => yearsNameOf(this.settings));

  readonly findings: Findings = $derived.by(() => {
    const findings = new Findings();
    for (const name of [this.#tableName, this.#writesName, this.#yearsName]) {
      for (const result of this.#results.get(name) ?? []) findings.add(result);
    }
    return findings;
  });

  readonly table: SizeTable | SizingRefusal = $derived.by(() =>
    sizeTable({ availability: this.settings.availability, links: this.#links, findings: this.findings })
  );

  /**
   * Exact shares under the chosen causes, by size; a refusal when racks or zones are worse than their
   * members.
   */
  readonly exact: readonly SharedFigures[] | SizingRefusal = $derived.by(() => {
    const figures: SharedFigures[] = [];
    for (const size of SIZES) {
      const one = sharedFigures(failurePlanOf(size, this.settings));
      if (one.kind === "refused") return one;
      figures.push(one);
    }
    return figures;
  });

  /** Shares measured over simulated years, by size; null where there is no measurement. */
  readonly years: readonly (YearsFigures | null)[] = $derived.by(() =>
    SIZES.map((size) => {
      const blocks = this.findings.years(size);
      return blocks.length === 0 ? null : yearsFigures(failurePlanOf(size, this.settings), blocks);
    })
  );

  /** Every measurement that these settings need is complete. */
  readonly complete: boolean = $derived.by(() =>
    this.#namesWanted().every((name) => this.#complete.has(name))
  );

  // --- measuring

  /** Measures what is missing. When nothing is missing, everything is measured again with the next seed. */
  async measure(): Promise<void> {
    clearTimeout(this.#timer);
    if (this.measuring.kind === "running") return;
    this.#wanted = true;
    if (this.complete) this.settings = { ...this.settings, seed: (this.settings.seed + 1) % 0x1_0000_0000 };
    let outcome: Outcome = "finished";
    // Settings that change during a round are measured in the next one, so that no round starts twice.
    for (
      let missing = this.#missingMeasurements();
      missing.length > 0;
      missing = this.#missingMeasurements()
    ) {
      outcome = await this.#pool.run(missing.flatMap(({ tasks }) => tasks), {
        onResult: (result) => {
          const { name } = missing.find(({ tasks }) => tasks.some(({ kind }) => kind === result.task.kind))!;
          this.#allResults.set(name, [...(this.#allResults.get(name) ?? []), result]);
          this.#show();
        },
        onProgress: (progress) => (this.measuring = { kind: "running", progress }),
      });
      if (outcome !== "finished") break;
      this.#complete = new Set([...this.#complete, ...missing.map(({ name }) => name)]);
    }
    this.#results = new Map(this.#allResults);
    this.measuring = measuringAfter(outcome);
  }

  /** Ends all threads when the visitor cancels or leaves the page. Finished measurements are kept. */
  cancel(): void {
    clearTimeout(this.#timer);
    this.#wanted = false;
    this.#pool.cancel();
  }

  readonly #tableName = $derived.by(() => `${TABLE} ${this.settings.seed}`);
  readonly #writesName = $derived.by(() => `writes ${this.settings.seed} ${linksName(this.settings)}`);

  #namesWanted(): readonly string[] {
    return [this.#tableName, this.#writesName, ...(this.#plannable ? [this.#yearsName] : [])];
  }

  get #plannable(): boolean {
    return refusalOfPlan(failurePlanOf(1, this.settings)) === null;
  }

  #missingMeasurements(): readonly { readonly name: string; readonly tasks: readonly SizingTask[] }[] {
    const { seed } = this.settings;
    const tasksOf = (name: string): readonly SizingTask[] => {
      if (name === this.#tableName) return tableTasks(seed);
      if (name === this.#writesName) return writeTasks({ links: this.#links, seed });
      return SIZES.flatMap((size) => {
        const plan = failurePlanOf(size, this.settings);
        const task = yearsTask({ plan, seed, years: yearsFor(this.settings.availability) });
        return task.kind === "refused" ? [] : [task];
      });
    };
    return this.#namesWanted()
      .filter((name) => !this.#complete.has(name))
      .map((name) => ({ name, tasks: tasksOf(name) }));
  }

  #frame = 0;
  /** Updates the figures on the screen at most once for each frame, however many results arrive. */
  #show(): void {
    if (this.#frame !== 0) return;
    this.#frame = requestAnimationFrame(() => {
      this.#frame = 0;
      this.#results = new Map(this.#allResults);
    });
  }
}

/**
 * Years to simulate: as many as the time allows. Members that are often down need fewer years for a good
 * figure.
 */
export function yearsFor(availability: number): number {
  const { repairHours } = independentPlan(1, availability);
  const eventsPerYear = (2 * 8_760 * (1 - availability)) / repairHours.member;
  const memberCount = SIZES.reduce((sum, size) => sum + size, 0);
  return Math.min(YEARS_MAX, Math.max(100, Math.floor(EVENTS_MAX / (eventsPerYear * memberCount + 1))));
}

function yearsNameOf(
  { seed, availability, shared, sharedCount, sharedAvailability }: CostSettings,
): string {
  const cause = shared === "none" ? "alone" : `${shared} ${sharedCount} ${sharedAvailability}`;
  return `years ${seed} ${availability} ${cause}`;
}

function measuringAfter(outcome: Outcome): Measuring {
  if (outcome === "noWorkers" || outcome === "failed") return { kind: "error", error: outcome };
  return { kind: outcome === "finished" ? "done" : "cancelled" };
}

export const [getCosts, setCosts] = createContext<Costs>();
