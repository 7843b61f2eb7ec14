// Tests that network faults have the same effect on live and simulated clusters.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import { HEALTHY_LINKS, type LinkAction, linksAfter } from "#core/cluster/actions/link_changes.ts";
import { qualityOf, settingsOf as linkSettings } from "#core/cluster/network/links.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";

Deno.test("a live cluster has the same links as a simulated one after the same actions", () => {
  const prng = new Prng(11);
  const members = initialMembers(5).map(({ id }) => id);
  for (let run = 0; run < 40; run++) {
    const sim = new Simulator(settingsOf({ size: 5, profile: "etcd", rules: "etcd", seed: run }));
    const { base } = sim.network;
    let links = HEALTHY_LINKS;

    for (let count = 0; count < 12; count++) {
      const action = drawAction(prng, members, base);
      sim.act(action);
      links = linksAfter(links, action, { members, base });
    }

    const cuts = links.cuts.map(({ from, to }) => `${from} ${to}`).sort();
    assert.deepEqual(cuts, sim.network.cuts().map(([from, to]) => `${from} ${to}`).sort());
    for (const [from, to, own] of sim.network.settings()) {
      const { delayMs, lossPerMille } = qualityOf(own, base);
      const fault = links.troubles.find((one) => one.from === from && one.to === to);
      assert.deepEqual([fault?.delayMs ?? 0, fault?.lossPerMille ?? 0], [delayMs, lossPerMille]);
    }
  }
});

function drawAction(
  prng: Prng,
  members: readonly MemberId[],
  base: Simulator["network"]["base"],
): LinkAction {
  const from = prng.pick(members);
  const to = prng.pick(members.filter((id) => id !== from));
  const quality = { delayMs: prng.below(100), lossPerMille: prng.below(2) * 300, duplicatePerMille: 0 };
  return prng.pick<LinkAction>([
    { kind: "cut", from, to },
    { kind: "mend", from, to },
    { kind: "cutBoth", a: from, b: to },
    { kind: "mendBoth", a: from, b: to },
    { kind: "partition", groups: [[from, to], members.filter((id) => id !== from && id !== to)] },
    { kind: "partition", groups: [[from]] },
    { kind: "link", from, to, settings: linkSettings(quality, base) },
    prng.chance(200) ? { kind: "heal" } : { kind: "cut", from, to },
  ]);
}
