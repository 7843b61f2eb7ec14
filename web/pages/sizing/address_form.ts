// The parameters of `#/lab`. A placement that cannot be read opens in its field, which withholds the answer.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { FIELD_NAMES, type FieldName, statedValue } from "#core/teaching/sizing/model/description.ts";
import { type AddressForm, anyText, type Check, inRange, like, oneOf } from "#web/addresses/address_form.ts";
import type { Place } from "#web/addresses/place.ts";
import { faultInRoundTrips, roundTripIn, statedIn } from "./link.ts";

/** Released links have these. Where one has no effect today, the sheet lists it as ignored. */
const RETIRED = ["links", "shared", "groups", "seed", "failures", "zone"];
/** "release rtt A-B" */
const ASSUMED = /^((release|rtt|[A-Z]-[A-Z])( |$))+$/;

export function addressForm({ query }: Place): AddressForm {
  const { stated, isRead } = statedIn(query);
  const field = (name: FieldName): Check => (text) =>
    statedValue({ ...stated, fields: { [name]: text } }, name) !== null
      ? null
      : { kind: "explained", sentences: { en: ANSWER_EN.invalid[name], zh: ANSWER_ZH.invalid[name] } };
  const checks: Readonly<Record<string, Check>> = {
    sites: anyText,
    choose: anyText,
    vs: anyText,
    // These two name sites, so they can be checked only beside a placement.
    rtt: isRead ? () => faultInRoundTrips(query, stated.sites) : anyText,
    ...Object.fromEntries(
      FIELD_NAMES.map((name) => [name, name === "leader" && !isRead ? anyText : field(name)]),
    ),
    local: (text) => roundTripIn(text) === null ? { kind: "notLike", example: "0.5" } : null,
    size: inRange(1, MEMBER_COUNT_MAX),
    table: oneOf(["open"]),
    assumed: like(ASSUMED, "release"),
  };
  const released = {
    ...Object.fromEntries(RETIRED.map((name) => [name, anyText])),
    zones: inRange(1, MEMBER_COUNT_MAX),
    groupUp: field("zoneUp"),
    target: field("availability"),
    within: field("latency"),
  };
  return { partCountMax: 1, parameters: unlessEmpty(checks), unlisted: unlessEmpty(released) };
}

/** An empty value states nothing, like an empty field of the form. */
function unlessEmpty(checks: Readonly<Record<string, Check>>): Record<string, Check> {
  return Object.fromEntries(
    Object.entries(checks).map(([name, check]) => [name, (text: string) => text === "" ? null : check(text)]),
  );
}
