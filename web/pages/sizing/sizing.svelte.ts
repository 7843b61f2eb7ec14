// The Sizing page's state: what the visitor has said about a cluster, and the result that follows from it.

import { createContext } from "svelte";
import { SvelteSet } from "svelte/reactivity";
import { type Distance, type Site, siteLetter } from "#core/cluster/sites/placement.ts";
import {
  distanceIn,
  namesOnlySites,
  parsePlacement,
  parseSiteNames,
  printPlacement,
} from "#core/cluster/sites/placement_text.ts";
import type { Part } from "#core/teaching/sizing/answers/summary.ts";
import {
  describe,
  type Description,
  type Fields,
  usualCluster,
} from "#core/teaching/sizing/model/description.ts";
import { resultOf } from "#core/teaching/sizing/model/result.ts";
import { Edits } from "#web/kit/edits.svelte.ts";
import { linkIn } from "./address_form.ts";
import { ignoredIn, queryOf, statedIn } from "./link.ts";
import { NameCorrections } from "./name_corrections.ts";
import { isRoundTripField, type PlacementField, withoutEdit, withRoundTrip } from "./refusals.ts";
import { comparedWith, type Said, saidOf, statedOf } from "./said.ts";

/** The sections that fold beneath the sheet. */
export const FOLDS = ["survive", "fast", "fit", "assumptions"] as const;
export type Fold = (typeof FOLDS)[number];

const FIRST = usualCluster();
/** "2+2+1" or "3+1L" */
const COUNTS_ALONE = /^[\P{L}l]*$/iu;

export class Sizing {
  /** The table for 1 to 9 members greets a visitor who brings no placement. */
  said: Said = $state.raw({ ...saidOf(FIRST.stated), compared: null, showsSizes: true });
  /** The two placements as they were typed. */
  readonly placementTexts = $state({ sites: printPlacement(FIRST.placement), vs: "" });
  isComparing = $state(false);
  readonly unfolded = new SvelteSet<Fold>();
  /** The key of the row that the visitor has selected. */
  selected: string | null = $state(null);
  /** The part of the description whose editor is open. */
  edited: Part | "limits" | null = $state(null);
  /** The settings of the opened link that have no effect. */
  ignored: readonly string[] = $state.raw([]);
  /** In a narrow window, the form is a dialog. */
  showsForm = $state(false);
  /** Typed text that the fields refuse. `said` holds what they read last. */
  readonly edits = new Edits<Said>(() => this.said);
  /** The page begins with three zones, and bare counts stay in zones. No other assumed distance outlasts its text. */
  #distanceOfCounts: Distance | null = "zones";
  readonly #corrections = new NameCorrections();

  /** The placement as typed, or the sites to choose among. */
  readonly asked = $derived(describe(statedOf(this.said)));
  readonly result = $derived(resultOf(this.asked));
  readonly description = $derived(this.result.description);
  readonly compared = $derived(this.said.compared && comparedWith(this.asked, this.said.compared));
  /** The refusal for which all answers are withdrawn. A second placement withdraws only its own. */
  readonly refusal = $derived(this.edits.refusals.find(({ field, stands }) => stands && field !== "vs"));
  /** Also before a refusal stands, the description may rest on the beginning of that text. */
  readonly isUnfinished = $derived(this.edits.refusals.some(({ field }) => field !== "vs"));
  /** Empty until the visitor has said something. Refused edits are left out. */
  readonly query = $derived.by(() => {
    const said = this.edits.refusals.reduce(withoutEdit, this.said);
    const query = queryOf(statedOf(said), said.compared);
    if (!said.showsSizes) return query;
    return `${query}` === `${queryOf(FIRST.stated, null)}`
      ? new URLSearchParams()
      : new URLSearchParams([...query, ["table", "open"]]);
  });

  open(query: URLSearchParams): void {
    const { placementText, values } = linkIn(query);
    const texts = { sites: placementText, vs: values.vs ?? "" };
    for (const { field } of this.edits.refusals) this.discard(field);
    const comparedSites = sitesIn(texts.vs);
    const { stated, isRead } = statedIn(query);
    this.said = {
      ...saidOf(stated, comparedSites ?? []),
      compared: comparedSites && { sites: comparedSites, text: texts.vs },
      showsSizes: texts.sites === null || values.table === "open",
    };
    this.#distanceOfCounts = this.said.distance === "zones" ? "zones" : null;
    this.isComparing = texts.vs !== "";
    this.ignored = ignoredIn(query);
    this.#showTexts();
    if (!isRead) this.typePlacement("sites", texts.sites!);
    if (comparedSites === null) this.typePlacement("vs", texts.vs);
    this.edits.end();
  }

  /** A typed placement's sheet replaces the table. The second placement may be empty. */
  typePlacement(field: PlacementField, text: string): void {
    const choosesCounts = field === "sites" && namesOnlySites(text);
    const sites = sitesIn(text, choosesCounts);
    const isRead = sites !== null || (field === "vs" && text.trim() === "");
    this.edits.type(field, { text, isRead });
    if (isRead) this.placementTexts[field] = text;
    if (field === "vs") {
      if (isRead) this.change({ compared: sites && { sites, text } });
      return;
    }
    this.change({ showsSizes: false });
    if (sites === null) return;
    // The order of names must not make one of them far.
    const areNamed = choosesCounts || sites.some(({ name }, index) => name !== siteLetter(index));
    const distance = COUNTS_ALONE.test(text) && !choosesCounts
      ? this.#distanceOfCounts
      : distanceIn(text) ?? (areNamed ? "zones" : null);
    const roundTrips = this.#corrections.roundTripsFor(sites, this.said);
    this.change({ sites, choosesCounts, distance, roundTrips, guesses: new Map() });
    // The choice depends on the distances, so their fields open by themselves.
    if (choosesCounts && sites.length > 1) this.edited ??= "roundTrips";
  }

  change(part: Partial<Said>): void {
    this.said = { ...this.said, ...part };
  }

  setSites(sites: readonly Site[], choosesCounts = false): void {
    this.edits.forget("sites");
    this.change({ sites, choosesCounts });
    this.#showTexts();
  }

  /** Takes another placement, with its own round trips. */
  use({ stated }: Description): void {
    const { sites, distance, roundTrips, guesses } = saidOf(stated);
    this.change({ distance, guesses, roundTrips: new Map([...this.said.roundTrips, ...roundTrips]) });
    this.compareWith(null);
    this.setSites(sites);
  }

  /** Null ends the comparison. */
  compareWith(sites: readonly Site[] | null): void {
    this.edits.forget("vs");
    this.isComparing = sites !== null;
    this.placementTexts.vs = sites === null ? "" : printPlacement({ sites });
    this.change({ compared: sites && { sites, text: this.placementTexts.vs } });
  }

  /** Sets fields from another control than their own inputs. Null makes a field assumed again. */
  set(fields: Fields): void {
    for (const name of Object.keys(fields)) this.edits.forget(name);
    this.change({ fields: { ...this.said.fields, ...fields } });
  }

  setRoundTrip(key: string, ms: number | null): void {
    this.change({ roundTrips: withRoundTrip(this.said.roundTrips, key, ms) });
  }

  /** Sets the round trip between all sites. */
  setDistance(ms: number): void {
    for (const { field } of this.edits.refusals) if (isRoundTripField(field)) this.discard(field);
    const local = [...this.said.roundTrips].filter(([key]) => key === "local");
    this.change({ roundTrips: new Map([["all", ms], ...local]) });
  }

  /** Returns a refused field to what it held before the edit. */
  discard(field: string): void {
    this.said = withoutEdit(this.said, this.edits.refusalIn(field)!);
    this.edits.forget(field);
    if (field === "sites" || field === "vs") this.#showTexts();
  }

  #showTexts(): void {
    const { sites, choosesCounts, compared } = this.said;
    this.placementTexts.sites = choosesCounts
      ? sites.map(({ name }) => name).join(", ")
      : printPlacement({ sites });
    this.placementTexts.vs = compared === null
      ? ""
      : distanceIn(compared.text)
      ? compared.text
      : printPlacement(compared);
  }
}

function sitesIn(text: string, areNames = false): readonly Site[] | null {
  const parsed = areNames ? parseSiteNames(text) : parsePlacement(text);
  return parsed.ok ? parsed.placement.sites : null;
}

export const [getSizing, setSizing] = createContext<Sizing>();
