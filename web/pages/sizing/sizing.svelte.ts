// The Sizing page's state: what the visitor has said about a cluster, and the description that follows from
// it.

import { createContext } from "svelte";
import { printPlacement, type StatedRoundTrips } from "#core/cluster/sites/placement_text.ts";
import type { Part } from "#core/teaching/sizing/answers/summary.ts";
import { describe, type Fields, usualCluster, withSites } from "#core/teaching/sizing/model/description.ts";
import {
  isAssumed,
  roundTripsAfterTyping,
  roundTripsMeant,
} from "#core/teaching/sizing/model/round_trips.ts";
import { TypedSites } from "./typed_sites.svelte.ts";
import {
  fieldsIn,
  ignoredIn,
  placementTextIn,
  queryOf,
  requirementsIn,
  roundTripsIn,
  withTableSettings,
} from "./link.ts";

const FIRST = usualCluster();
/** For a link that has fields, but no placement. */
const UNSTATED_SITES = "3";

export class Sizing {
  readonly sites = new TypedSites(printPlacement(FIRST.placement));
  readonly comparedSites = new TypedSites("");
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

  readonly description = $derived.by(() =>
    describe({
      sites: this.sites.sites!,
      roundTrips: this.roundTrips,
      fields: this.fields,
    })
  );
  readonly compared = $derived.by(() => {
    const { sites } = this.comparedSites;
    return this.isComparing && sites ? withSites(this.description, sites) : null;
  });
  /** Empty until the visitor has said something. */
  readonly query = $derived.by(() => {
    const query = queryOf(this.description.stated, this.compared?.placement.sites ?? null);
    return this.showsSizes && `${query}` === `${queryOf(FIRST.stated, null)}` ? new URLSearchParams() : query;
  });

  /** @param isTable the link is a released one to the table, with settings of its own. */
  open(link: URLSearchParams, isTable: boolean): void {
    const query = isTable ? withTableSettings(link) : link;
    const placement = placementTextIn(query);
    this.sites.open(placement ?? UNSTATED_SITES);
    this.comparedSites.open(query.get("vs") ?? "");
    this.roundTrips = roundTripsMeant(
      placement ?? "",
      roundTripsIn(query, this.sites.sites!, this.comparedSites.sites?.length),
    );
    this.fields = fieldsIn(query);
    this.requirements = requirementsIn(query);
    this.showsSizes = placement === null;
    this.isComparing = this.comparedSites.text !== "";
    this.ignored = ignoredIn(link, { sites: this.sites.sites!, isTable });
  }

  /** A placement was typed, so its answers replace the table. */
  leaveTable(): void {
    const { text, sites } = this.sites;
    this.showsSizes = false;
    this.roundTrips = roundTripsAfterTyping({ text, sites: sites! }, this.roundTrips);
  }

  /** Null makes a field assumed again. */
  set(fields: Fields): void {
    this.fields = { ...this.fields, ...fields };
  }

  setRoundTrip(key: string, ms: number | null): void {
    // The other pairs must not come to count as stated.
    const stated = isAssumed(this.roundTrips) ? [] : [...this.roundTrips];
    const others = stated.filter(([other]) => other !== key);
    this.roundTrips = new Map(ms === null ? others : [...others, [key, ms]]);
  }
}

export const [getSizing, setSizing] = createContext<Sizing>();
