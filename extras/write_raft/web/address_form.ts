// The addresses under `#/write`. The list names an unknown exercise, and the editor a link whose code is broken.

import { type AddressForm, anyText, oneOf, refused } from "#web/addresses/address_form.ts";
import type { Place } from "#web/addresses/place.ts";
import { MILESTONES } from "../core/whole_algorithm/milestones/mod.ts";
import { OWN_CLUSTER, WHOLE } from "./addresses.ts";

export function addressForm({ path: [name], query }: Place): AddressForm {
  if (name === undefined || name === OWN_CLUSTER) return { partCountMax: 1 };
  const besideCode = query.has("c") ? anyText : refused({ kind: "needs", other: "c" });
  const milestones = name === WHOLE ? [oneOf(MILESTONES.map(({ number }) => `${number}`))] : [];
  return { parts: [anyText, ...milestones], parameters: { v: besideCode, n: besideCode, c: anyText } };
}
