// An embedded page's address: what it shows, and the same on the site itself.

import {
  type AddressForm,
  anyText,
  type Mistake,
  mistakeIn,
  oneOf,
  valuesIn,
} from "../addresses/address_form.ts";
import { parameterIn, parseHash, type Place } from "../addresses/place.ts";

/** These say how to show the subject. They may stand before or after the `#`. */
const OPTIONS = ["embed", "play", "theme"];
const OPTION_PARSERS = { theme: oneOf(["light", "dark", "auto"]), play: oneOf(["0", "1"]) };

export function optionsIn(embedded: URL) {
  return valuesIn(optionQuery(embedded), OPTION_PARSERS);
}

/** The place of the subject, without the options. */
export function subjectPlace(embedded: URL): Place {
  return parseHash(new URL(siteAddress(embedded)).hash);
}

/** The same run on the site itself. */
export function siteAddress(embedded: URL): string {
  const site = new URL(embedded);
  for (const name of OPTIONS) {
    site.searchParams.delete(name);
    site.hash = site.hash.replace(new RegExp(`([?&])${name}=[^&]*(&|$)`), "$1").replace(/[?&]$/, "");
  }
  return site.href;
}

/** A mistake that leaves no doubt about the subject. A run's own fields are checked when it is read. */
export function sideMistakeIn(embedded: URL): Mistake | null {
  const place = subjectPlace(embedded);
  const isRun = place.pageName === "run";
  const form: AddressForm = {
    partCountMax: isRun ? 0 : place.pageName === "learn" ? 2 : 1,
    parameters: OPTION_PARSERS,
    unlisted: { g: anyText },
  };
  const own = isRun && !place.query.has("g") ? [] : place.query;
  return mistakeIn({ ...place, query: new URLSearchParams([...optionQuery(embedded), ...own]) }, form);
}

function optionQuery(embedded: URL): URLSearchParams {
  return new URLSearchParams(OPTIONS.flatMap((name) => {
    const value = parameterIn(embedded, name);
    return value === null ? [] : [[name, value]];
  }));
}
