// The Sizing page's state: what the visitor has said about a cluster, and the description that follows from
// it.

import { createContext } from "svelte";
import type { Site } from "#core/cluster/sites/placement.ts";
import { parsePlacement, printPlacement, type StatedRoundTrips } from "#core/cluster/sites/placement_text.ts";
import type { Part } from "#core/teaching/sizing/answers/summary.ts";
import { describe, type Fields, usualCluster, withSites } from "#core/teaching/sizing/model/description.ts";
import { roundTripsAfterTyping, roundTripsMeant } from "#core/teaching/sizing/model/round_trips.ts";
import { Edits } from "#web/kit/edits.svelte.ts";
import { fieldsIn, ignoredIn, placementTextIn, queryOf, requirementsIn, roundTripsIn } from "./link.ts";
import { isRoundTripField, type PlacementField, type Said, withoutEdit } from "./refusals.ts";

const FIRST = usualCluster();
/** For a link that has fields, but no placement. */
const UNSTATED_SITES = "3";

export class Sizing {
  sites: readonly Site[] = $state.raw(FIRST.placement.sites);
  comparedSites: readonly Site[] | null = $state.raw(null);
  /** The two placements as they were typed. */
  readonly placementTexts = $state({ sites: printPlacement(FIRST.placement), vs: "" });
  roundTrips: StatedRoundTrips = $state.raw(FIRST.stated.roundTrips);
  fields: Fields = $state.raw({});
  requirements = $state.raw(requirementsIn(new URLSearchParams()));
  /** The table for 1 to 9 members greets a visitor who brings no placement. */
  showsSizes = $state(true);
  isComparing = $state(false);
  /** The key of the row that the visitor has selected. */
  selected: string | null = $state(null);
  /** The part of the description whose editor is open. */
  edited: Part | null = $state(null);
  /** The settings of the opened link that have no effect. */
  ignored: readonly string[] = $state.raw([]);
  dialog: "description" | "choose" | "verify" | null = $state(null);
  /** Typed text that the fields refuse. Everything above holds what they read last. */
  readonly edits = new Edits<Said>(() => this.#said);

  readonly description = $derived.by(() =>
    describe({ sites: this.sites, roundTrips: this.roundTrips, fields: this.fields })
  );
  readonly compared = $derived.by(() =>
    this.isComparing && this.comparedSites ? withSites(this.description, this.comparedSites) : null
  );
  /** The refusal for which all answers are withdrawn. A second placement withdraws only its own. */
  readonly refusal = $derived(this.edits.refusals.find(({ field, stands }) => stands && field !== "vs"));
  /** Also before a refusal stands, the description may rest on the beginning of that text. */
  readonly isUnfinished = $derived(this.edits.refusals.some(({ field }) => field !== "vs"));
  /** Empty until the visitor has said something. Refused edits are left out. */
  readonly query = $derived.by(() => {
    const said = this.edits.refusals.reduce(withoutEdit, this.#said);
    const query = queryOf(said, this.isComparing ? said.comparedSites : null);
    return said.showsSizes && `${query}` === `${queryOf(FIRST.stated, null)}` ? new URLSearchParams() : query;
  });

  get #said(): Said {
    const { sites, comparedSites, roundTrips, fields, showsSizes } = this;
    return { sites, comparedSites, roundTrips, fields, showsSizes };
  }

  open(query: URLSearchParams): void {
    const texts = { sites: placementTextIn(query), vs: query.get("vs") ?? "" };
    for (const { field } of this.edits.refusals) this.discard(field);
    const sites = sitesIn(texts.sites ?? UNSTATED_SITES);
    this.setSites(sites ?? this.sites);
    this.compareWith(sitesIn(texts.vs));
    this.roundTrips = roundTripsMeant(
      texts.sites ?? "",
      roundTripsIn(query, this.sites, this.comparedSites?.length),
    );
    this.fields = fieldsIn(query);
    this.requirements = requirementsIn(query);
    this.showsSizes = texts.sites === null;
    this.isComparing = texts.vs !== "";
    this.ignored = ignoredIn(query, this.sites);
    if (sites === null) this.typePlacement("sites", texts.sites!);
    if (this.comparedSites === null) this.typePlacement("vs", texts.vs);
    this.edits.end();
  }

  /** A typed placement's answers replace the table. The second placement may be empty. */
  typePlacement(field: PlacementField, text: string): void {
    const sites = sitesIn(text);
    const isRead = sites !== null || (field === "vs" && text.trim() === "");
    this.edits.type(field, { text, isRead });
    if (isRead) this.placementTexts[field] = text;
    if (field === "vs") {
      if (isRead) this.comparedSites = sites;
      return;
    }
    this.showsSizes = false;
    if (sites === null) return;
    this.sites = sites;
    this.roundTrips = roundTripsAfterTyping({ text, sites }, this.roundTrips);
  }

  setSites(sites: readonly Site[]): void {
    this.edits.forget("sites");
    this.sites = sites;
    this.placementTexts.sites = printPlacement({ sites });
  }

  compareWith(sites: readonly Site[] | null): void {
    this.edits.forget("vs");
    this.comparedSites = sites;
    this.placementTexts.vs = sites === null ? "" : printPlacement({ sites });
  }

  /** Sets fields from another control than their own inputs. Null makes a field assumed again. */
  set(fields: Fields): void {
    for (const name of Object.keys(fields)) this.edits.forget(name);
    this.fields = { ...this.fields, ...fields };
  }

  /** Sets the round trip between all sites. */
  setDistance(ms: number): void {
    for (const { field } of this.edits.refusals) if (isRoundTripField(field)) this.discard(field);
    this.roundTrips = new Map([["all", ms], ...[...this.roundTrips].filter(([key]) => key === "local")]);
  }

  /** Returns a refused field to what it held before the edit. */
  discard(field: string): void {
    const { sites, comparedSites, ...others } = withoutEdit(this.#said, this.edits.refusalIn(field)!);
    this.edits.forget(field);
    Object.assign(this, others);
    if (field === "sites") this.setSites(sites);
    if (field === "vs") this.compareWith(comparedSites);
  }
}

function sitesIn(text: string): readonly Site[] | null {
  const parsed = parsePlacement(text);
  return parsed.ok ? parsed.placement.sites : null;
}

export const [getSizing, setSizing] = createContext<Sizing>();
