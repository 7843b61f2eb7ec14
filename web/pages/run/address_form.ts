// The parameters of `#/run`. `readRunQuery` parses a run's own fields, as it does in a terminal.

import { type AddressForm, anyText, oneOf } from "#web/addresses/address_form.ts";
import { examSeed as exam } from "#web/addresses/exam.ts";
import type { Place } from "#web/addresses/place.ts";
import { RUN_LINK_FIELDS } from "#workers/share/run_link.ts";
import { MOMENT_GROUPS } from "../classic_scenarios/groups.ts";

export default function addressForm({ query }: Place): AddressForm {
  // The gallery and "Can this happen?" name a mistake in theirs.
  if (query.has("g")) return { parameters: { g: anyText } };
  if (query.has("logs")) return { parameters: { logs: anyText, exam } };
  const fields = Object.fromEntries(RUN_LINK_FIELDS.map((name) => [name, anyText]));
  return { parameters: { ...fields, m: oneOf(MOMENT_GROUPS.flatMap(({ slugs }) => slugs)), exam } };
}
