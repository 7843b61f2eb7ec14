// The round trips of a local cluster's sites.

import assert from "node:assert/strict";
import { roundTripMs } from "#core/cluster/sites/sites.ts";
import { RelayNetwork } from "#workers/tools/local_cluster/processes/relay_network.ts";

Deno.test("a site that was empty at the start has its round trips once it gets a member", () => {
  const sites = [{ name: "A", members: ["infra1"] }];
  const network = new RelayNetwork({ sites, roundTrips: [{ a: "A", b: "B", ms: 2 }] });
  assert.deepEqual(network.layout.roundTrips, []);

  network.layout = { ...network.layout, sites: [...sites, { name: "B", members: ["infra2"] }] };

  assert.equal(roundTripMs(network.layout, "A", "B"), 2);
});
