// Reads the parameters of `#/lab`. A placement that cannot be read opens in its field, which withholds the answer.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { placementOf, ROUND_TRIP_MS_MAX, type Site } from "#core/cluster/sites/placement.ts";
import { parsePlacement, parseSiteNames, readRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { FIELD_NAMES, type FieldName, statedValue } from "#core/teaching/sizing/model/description.ts";
import { parseMs } from "#core/teaching/sizing/model/quantities.ts";
import { ALL_PAIRS, DISTANCES } from "#core/teaching/sizing/model/round_trips.ts";
import {
  type AddressForm,
  anyText,
  inRange,
  oneOf,
  type Parser,
  type Parsers,
  Refusal,
  valuesIn,
} from "#web/addresses/address_form.ts";
import type { Place } from "#web/addresses/place.ts";
import { allSitesOf, siteNamesOf } from "./said.ts";

export type Link = ReturnType<typeof linkIn>;
type Placed = ReturnType<typeof placedIn>;

const count = inRange(1, MEMBER_COUNT_MAX);
const PLACEMENT_PARSERS = { sites: anyText, choose: anyText, vs: anyText, size: count };
/** For a link that has fields, but no placement. */
const UNSTATED_SITES = placementOf([3]).sites;
/** "release rtt A-B" */
const ASSUMED = /^((release|rtt|[A-Z]-[A-Z])( |$))+$/;

export function addressForm({ query }: Place): AddressForm {
  const { parameters, unlisted } = parsersFor(query, placedIn(query));
  return { partCountMax: 1, parameters: unlessEmpty(parameters), unlisted: unlessEmpty(unlisted) };
}

export function linkIn(query: URLSearchParams) {
  const placed = placedIn(query);
  const { parameters, unlisted } = parsersFor(query, placed);
  return { ...placed, values: valuesIn(query, { ...parameters, ...unlisted }) };
}

/** One round trip, which may have a decimal comma. "1,500" could be either, so it is rejected. */
export function roundTripIn(text: string): number | null {
  const plain = text.normalize("NFKC");
  const ms = /[1-9],\d{3}/.test(plain) ? null : parseMs(plain.replace(",", "."));
  return ms !== null && ms <= ROUND_TRIP_MS_MAX ? Math.round(ms * 1e3) / 1e3 : null;
}

export function everySite(sites: readonly Site[], compared: readonly Site[] = []): Partial<Site>[] {
  return siteNamesOf(sites, compared).map((name) => ({ name, voters: 1 }));
}

/** `size=5` is five members in one site, and round trips alone are for 3+2. */
function placedIn(query: URLSearchParams) {
  const values = valuesIn(query, PLACEMENT_PARSERS);
  const placedBy = (["sites", "choose", "size"] as const).find((name) => name in values);
  const implied = query.has("rtt") || query.has("vs") ? "3+2" : null;
  const placementText = placedBy ? `${values[placedBy]}` : implied;
  const choosesCounts = placedBy === "choose";
  const parsed = placementText === null
    ? null
    : (choosesCounts ? parseSiteNames : parsePlacement)(placementText);
  const sites = parsed?.ok ? parsed.placement.sites : UNSTATED_SITES;
  const compared = parsePlacement(values.vs ?? "");
  const allSites = allSitesOf(sites, compared.ok ? compared.placement.sites : []);
  return { placedBy, placementText, choosesCounts, isRead: parsed?.ok ?? true, sites, allSites };
}

function parsersFor(query: URLSearchParams, { sites, allSites, isRead }: Placed) {
  // A field keeps its text, for the form to show. Names of sites can be refused only beside a placement.
  const field = (name: FieldName): Parser<string> => (text) =>
    statedValue({ sites, roundTrips: new Map(), fields: { [name]: text } }, name) !== null ||
      (name === "leader" && !isRead)
      ? text
      : new Refusal({
        kind: "explained",
        sentences: { en: ANSWER_EN.invalid[name], zh: ANSWER_ZH.invalid[name] },
      });
  const fields = Object.fromEntries(FIELD_NAMES.map((name) => [name, field(name)]));
  const parameters = {
    ...PLACEMENT_PARSERS,
    rtt: (text: string) => {
      // Beside `choose`, a single number is for all pairs, as it is in a terminal.
      const allMs = query.has("choose") && !query.has("links") ? roundTripIn(text) : null;
      const roundTrips = allMs === null ? listedRoundTrips(text, allSites) : new Map([["all", allMs]]);
      if (roundTrips instanceof Refusal) return isRead ? roundTrips : undefined;
      return { roundTrips, distance: DISTANCES.find((name) => name === text) };
    },
    ...fields as Record<FieldName, Parser<string>>,
    local: (text: string) => roundTripIn(text) ?? new Refusal({ kind: "notLike", example: "0.5" }),
    table: oneOf(["open"]),
    assumed: (text: string) =>
      ASSUMED.test(text) ? text.split(" ") : new Refusal({ kind: "notLike", example: "release" }),
  };
  // Released links have these. Where one has no effect today, the sheet lists it as ignored.
  const unlisted = {
    links: anyText,
    shared: anyText,
    seed: anyText,
    failures: anyText,
    zone: anyText,
    groups: (text: string) => count(text) instanceof Refusal ? undefined : count(text),
    zones: count,
    groupUp: field("zoneUp"),
    target: field("availability"),
    within: field("latency"),
  };
  return { parameters, unlisted };
}

/** "zones", "A-B=5,A-C=40", or the same by position: "5-40". So a single number is for A–B alone. */
function listedRoundTrips(text: string, sites: readonly Site[]): ReadonlyMap<string, number> | Refusal {
  const times = text.split("-", ALL_PAIRS.length).map(roundTripIn);
  if (!times.includes(null)) return new Map(times.map((ms, i) => [ALL_PAIRS[i]!.join("-"), ms!]));
  const read = readRoundTrips(text, placementOf(everySite(sites)));
  if (!read.ok) return new Refusal({ kind: "refused", why: read.error });
  const isNamed = text.includes("=") || DISTANCES.some((name) => name === text);
  return isNamed && read.stated.size > 0
    ? read.stated
    : new Refusal({ kind: "notLike", example: "A-B=2,A-C=30" });
}

/** An empty value states nothing, like an empty field of the form. */
function unlessEmpty(parsers: Parsers): Parsers {
  return Object.fromEntries(
    Object.entries(parsers).map((
      [name, parse],
    ) => [name, (text: string) => text === "" ? text : parse(text)]),
  );
}
