// The address of Set up for a description: its machines, the flags that the answers advise, and the
// description itself, for the way back.

import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { advisedTuning } from "#core/teaching/sizing/model/deployment.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { tuningQuery } from "../../addresses/setup.ts";
import { hashOf } from "#web/addresses/place.ts";
import { queryOf } from "./link.ts";

export function setupHash(description: Description): string {
  const { placement, stated } = description;
  const query = new URLSearchParams([
    ["sites", printPlacement(placement).replaceAll("+", " ")],
    ...tuningQuery(advisedTuning(description)),
    ["sizing", `${queryOf(stated, null)}`],
  ]);
  return hashOf("setup", query);
}
