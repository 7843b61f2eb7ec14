// Manages this tab's drills. One runs at a time. The inputs of the others are saved, even across reloads, and
// replayed when a drill is reopened.

import type { IncidentCase } from "../core/case.ts";
import { PageDrill, type SavedDrill } from "./page_drill.svelte.ts";
import { storedList, storeList } from "#web/base/tab_storage.ts";

const KEPT = "flotilla.incidents.drills";

class DrillManager {
  drill: PageDrill | null = $state.raw(null);
  /** By the folder of the incident. */
  readonly #kept: Map<string, SavedDrill> = new Map(
    storedList(KEPT).filter(isSavedDrill).map((one) => [one.slug, one]),
  );

  constructor() {
    addEventListener("pagehide", () => this.#save());
  }

  /** Whether this incident has begun and is not over. */
  isBegun(slug: string): boolean {
    if (this.drill?.incidentCase.slug === slug) return this.drill.report === null;
    return this.#kept.get(slug)?.isOver === false;
  }

  /** Goes on with this incident, or begins it. */
  open(incidentCase: IncidentCase): void {
    const { slug } = incidentCase;
    if (this.drill?.incidentCase.slug !== slug) {
      this.#keep();
      this.drill?.close();
      this.drill = new PageDrill(incidentCase, this.#kept.get(slug));
    }
    this.drill.hold("away", false);
  }

  leave(): void {
    this.drill?.hold("away", true);
  }

  again(incidentCase: IncidentCase): void {
    this.drill?.close();
    this.drill = new PageDrill(incidentCase);
  }

  /** Discards a finished drill and its report, so that the incident starts afresh. */
  clear(slug: string): void {
    if (this.isBegun(slug)) return;
    this.#kept.delete(slug);
    if (this.drill?.incidentCase.slug !== slug) return;
    this.drill.close();
    this.drill = null;
  }

  #keep(): void {
    const kept = this.drill?.kept ?? null;
    if (kept !== null) this.#kept.set(kept.slug, kept);
  }

  #save(): void {
    this.#keep();
    storeList(KEPT, [...this.#kept.values()]);
  }
}

function isSavedDrill(value: unknown): value is SavedDrill {
  const { slug, day, inputs, untilMs, help } = (value ?? {}) as Partial<SavedDrill>;
  return typeof slug === "string" && typeof day === "string" && Array.isArray(inputs) &&
    Number.isFinite(untilMs) && typeof help === "object";
}

export const drillManager = new DrillManager();
