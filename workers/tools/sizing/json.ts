// The output of `sizing --json`, a released format. docs/sizing-model.md defines its fields.

import { sitePairs, voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { majorityOf, toleratedFailures } from "#core/member/raft/quorum.ts";
import { changesOf } from "#core/teaching/sizing/answers/changes.ts";
import type { AnswerStrings } from "#core/teaching/sizing/answers/en.ts";
import { noticesFor } from "#core/teaching/sizing/answers/notices.ts";
import type { SheetText } from "#core/teaching/sizing/answers/sheet_en.ts";
import { lossName, quorumOf } from "#core/teaching/sizing/losses.ts";
import { adviceFor, peakRangeOf, releasesCovered } from "#core/teaching/sizing/model/advice.ts";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { clientTable } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { diskVerdict } from "#core/teaching/sizing/model/disk.ts";
import { footprintOf } from "#core/teaching/sizing/model/footprint.ts";
import { rounded } from "#core/teaching/sizing/model/quantities.ts";
import type { SizingResult } from "#core/teaching/sizing/model/result.ts";
import { storageFlags } from "#core/teaching/sizing/model/workload.ts";
import { nearestBetter } from "#core/teaching/sizing/nearest_better.ts";
import { SIZES } from "#core/teaching/sizing/sizes.ts";
import { timeoutsOf } from "#core/teaching/sizing/timeouts.ts";
import { verdictOf } from "#core/teaching/sizing/verdict.ts";

export function sizesJson() {
  return {
    sizes: SIZES.map((voters) => ({
      voters,
      quorum: majorityOf(voters),
      tolerates: toleratedFailures(voters),
    })),
  };
}

export function resultJson(result: SizingResult, { answers }: SheetText) {
  const { asked, description, needs } = result;
  const notices = [changesOf(asked, answers) ?? [], noticesFor(asked, answers)].flat();
  if (result.kind === "impossible") {
    return {
      placement: null,
      needs,
      unmet: result.unmet,
      closest: printPlacement(description.placement),
      notices,
    };
  }
  const { missed, smaller, flags, endpoints, risk, alert } = result;
  return {
    ...descriptionJson(description, answers),
    notices,
    needs,
    unmet: missed?.need ?? null,
    smaller: smaller &&
      { placement: printPlacement(smaller.description.placement), objection: smaller.objection },
    flags,
    endpoints,
    risk,
    alert,
  };
}

function descriptionJson(description: Description, text: AnswerStrings) {
  const { placement, fsyncMs, workload } = description;
  const { heartbeatMs, electionMs } = timeoutsOf(placement);
  const { liveBytes, peakBytes, secondsUntilQuota } = capacityOf(workload);
  const { sites, roundTripsMs } = placement;
  const nameOf = (site: number) => sites[site]!.name;
  const better = nearestBetter(placement);
  return {
    placement: printPlacement(placement),
    voters: voterCountOf(placement),
    quorum: quorumOf(placement),
    sites: sites.map((site, index) => ({ ...site, localRoundTripMs: roundTripsMs[index]![index] })),
    roundTrips: sitePairs(sites.length).map(([a, b]) => ({
      sites: [nameOf(a), nameOf(b)],
      ms: roundTripsMs[a]![b],
    })),
    verdict: verdictOf(placement, text.tolerance).headline,
    nearestBetter: better && printPlacement(better.placement),
    rows: clientTable(description).map((
      { loss, writes, tolerates, forcedRestart, latencyMs, clients, pauseMs },
    ) => ({
      loss: lossName(loss, nameOf),
      writes,
      tolerates,
      forcedRestart,
      latencyMs: bySiteName(description, latencyMs),
      clients: bySiteName(
        description,
        clients.map((service) => typeof service === "string" ? null : service),
      ),
      pauseMs,
    })),
    leader: nameOf(description.leader),
    timeouts: { heartbeatMs, electionMs },
    disk: { fsyncMs, verdict: diskVerdict(fsyncMs) },
    workload,
    capacity: {
      liveBytes,
      peakBytes,
      secondsUntilQuota: secondsUntilQuota && rounded(secondsUntilQuota, 4),
      ...footprintOf(workload),
      peakRangeBytes: peakRangeOf(description),
    },
    advice: adviceJson(description),
  };
}

function adviceJson(description: Description) {
  const { workload, capacity: { peakBytes }, needs } = adviceFor(description);
  const { retention, quotaBytes } = workload;
  return needs &&
    {
      releases: releasesCovered(description),
      retention,
      quotaBytes,
      flags: storageFlags(workload),
      peakBytes,
      ...needs,
    };
}

export function bySiteName<T>({ placement }: Description, values: readonly T[]): Record<string, T> {
  return Object.fromEntries(values.map((value, site) => [placement.sites[site]!.name, value]));
}
