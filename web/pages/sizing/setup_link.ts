// The address of Set up for a description: its machines, the flags that the answers advise, and the
// description itself, for the way back.

import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { advisedWorkload } from "#core/teaching/sizing/model/advice.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { tuningOf } from "#core/teaching/sizing/model/workload.ts";
import { timeoutsOf } from "#core/teaching/sizing/timeouts.ts";
import { tuningQuery } from "../../addresses/setup.ts";
import { hashOf } from "#web/addresses/place.ts";
import { queryOf } from "./link.ts";

export function setupHash(description: Description): string {
  const { placement, stated } = description;
  const { heartbeatMs, electionMs, areDefaults } = timeoutsOf(placement);
  const timeouts = areDefaults ? null : { heartbeatMs, electionMs };
  const query = new URLSearchParams([
    ["sites", printPlacement(placement).replaceAll("+", " ")],
    ...tuningQuery({ ...tuningOf(advisedWorkload(description)), timeouts }),
    ["sizing", `${queryOf(stated, null)}`],
  ]);
  return hashOf("setup", query);
}
