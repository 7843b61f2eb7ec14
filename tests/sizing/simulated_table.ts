// Compares the fault tolerance table of a placement with what simulated members do.

import assert from "node:assert/strict";
import { placedMembers, type Placement, placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import {
  lossName,
  type Outage,
  outagesOf,
  withMoreDown,
  writesContinue,
} from "#core/teaching/sizing/losses.ts";
import { OutageRun, PATIENCE_TIMEOUTS, settledRun } from "#core/teaching/sizing/measured/outage_run.ts";
import { toleranceTable } from "#core/teaching/sizing/tolerance_table.ts";

/** All different, so that a latency shows which site a write waited for. */
const ROUND_TRIPS_MS = [[2, 7, 30], [7, 2, 44], [30, 44, 2]];
const LONGEST_WRITE_MS = 100;

export function withDistinctRoundTrips(sites: Parameters<typeof placementOf>[0]): Placement {
  return placementOf(sites, (a, b) => ROUND_TRIPS_MS[a]![b]!);
}

/**
 * Checks writes, tolerance and latency in every row.
 * @returns the number of simulated outages.
 */
export function assertTableAgrees(placement: Placement, seed: number): number {
  const simulator = new TableSimulator(placement, seed);
  for (const row of toleranceTable(placement)) {
    const where = `${printPlacement(placement)}, ${lossName(row.loss, (site) => "ABC"[site]!)}, seed ${seed}`;
    const outages = outagesOf(placement, row.loss);
    assert.equal(outages.every((outage) => simulator.commits(outage)), row.writes, `writes: ${where}`);
    if (row.tolerates === null) continue;

    const withMore = (count: number) => outages.flatMap((outage) => withMoreDown(placement, outage, count));
    assert.ok(
      withMore(row.tolerates).every((outage) => simulator.commits(outage)),
      `tolerates fewer: ${where}`,
    );
    const fatal = withMore(row.tolerates + 1).find((outage) => !writesContinue(placement, outage))!;
    assert.ok(!simulator.commits(fatal), `tolerates more: ${where}`);

    const latencies = placement.sites.map((_, site) => {
      const measured = outages.map((outage) => simulator.latencyMs(outage, site)).filter((ms) => ms !== null);
      return measured.length === 0 ? null : { min: Math.min(...measured), max: Math.max(...measured) };
    });
    assert.deepEqual(latencies, row.latencyMs, `latency: ${where}`);
  }
  return simulator.outageCount;
}

export class TableSimulator {
  outageCount = 0;
  readonly #settled = new Map<number, SimRun>();
  readonly #commits = new Map<string, boolean>();
  readonly placement: Placement;
  readonly seed: number;

  constructor(placement: Placement, seed: number) {
    this.placement = placement;
    this.seed = seed;
  }

  /** Whether a write commits again, with the leader among the lost and the worst timing. */
  commits(outage: Outage): boolean {
    const key = `${outage.down.toSorted()} ${outage.cut}`;
    if (!this.#commits.has(key)) this.#commits.set(key, this.commitsAfter(outage, "lagging"));
    return this.#commits.get(key)!;
  }

  /**
   * With a cut link, the members of the third site reach everyone, so one of them could lead. The table does
   * not count on that. "lagging" shows why: the lost leader's last entry reached everyone but them.
   */
  commitsAfter(outage: Outage, thirdSite: "lagging" | "up to date"): boolean {
    const bridge = placedMembers(this.placement)
      .flatMap(({ site, isLearner }, index) =>
        outage.cut?.includes(site) === false && !isLearner ? [index] : []
      );
    const leader = worstLeader(this.placement, outage);
    const played = this.#ledBy(leader);
    if (bridge.length > 0 && outage.down.includes(leader) && thirdSite === "lagging") {
      for (const index of bridge.filter((index) => !outage.down.includes(index))) {
        played.run.act({ kind: "cut", from: played.ids[leader]!, to: played.ids[index]! });
      }
      played.write(LONGEST_WRITE_MS);
    }
    played.fail(outage);
    for (let round = 0; round < 2 * PATIENCE_TIMEOUTS; round++) {
      if (played.write(played.electionTimeoutMs / 2).latencyMs !== null) return true;
    }
    return false;
  }

  /** With a surviving voter of this site as the leader. */
  latencyMs(outage: Outage, site: number): number | null {
    const leader = placedMembers(this.placement)
      .findLastIndex((member, index) =>
        member.site === site && !member.isLearner && !outage.down.includes(index)
      );
    if (leader < 0) return null;
    const played = this.#ledBy(leader);
    played.fail(outage);
    return played.write(LONGEST_WRITE_MS).latencyMs;
  }

  #ledBy(leader: number): OutageRun {
    this.outageCount += 1;
    if (!this.#settled.has(leader)) this.#settled.set(leader, settledRun(this.placement, leader, this.seed));
    return new OutageRun(this.placement, this.#settled.get(leader)!);
  }
}

/**
 * The leader that an outage hurts most: a lost voter, else one at the smaller end of the cut link, else the
 * first.
 */
function worstLeader(placement: Placement, { down, cut }: Outage): number {
  const voters = placedMembers(placement).flatMap(({ site, isLearner }, index) =>
    isLearner ? [] : [{ site, index }]
  );
  const smaller = cut && cut[placement.sites[cut[0]]!.voters < placement.sites[cut[1]]!.voters ? 0 : 1];
  const lost = voters.find(({ index }) => down.includes(index));
  return (lost ?? voters.find(({ site }) => site === smaller) ?? voters[0]!).index;
}
