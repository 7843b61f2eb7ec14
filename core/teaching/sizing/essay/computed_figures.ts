// The figures of the essay that come from the model of the fault tolerance table.

import {
  defaultRoundTripMs,
  type Placement,
  placementOf,
  siteLetter,
} from "#core/cluster/sites/placement.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { commitLatencyMs, writesContinue } from "../losses.ts";
import { usualCluster } from "../model/description.ts";
import { rounded, timeUnitOf } from "../model/quantities.ts";
import { availabilityOf, everySize } from "../model/sizes_compared.ts";
import { toleranceRow } from "../tolerance_table.ts";
import {
  type Cell,
  type Figure,
  type Film,
  type Pip,
  type Row,
  tableFilm,
  type Translate,
} from "./figure.ts";

export const COMPUTED_FIGURES = {
  overlap: { values: [2, 3, 4], first: 3, play: overlap },
  uptime: { values: [90, 95, 99, 99.5, 99.9], first: 99, play: downtime },
  race: { values: [0, 1, 2], first: 0, play: race },
  splits: { values: [5, 6, 7, 8, 9], first: 5, play: splits },
  far: { values: [2, 10, 20, 30, 50, 70, 100], first: 30, play: farSite },
  kinds: { values: [0, 1, 2], first: 0, play: tieBreakers },
  replace: { values: [0, 1], first: 0, play: replace },
} satisfies Record<string, Figure>;

/** Shows two groups out of five members, with the smallest possible overlap. */
function overlap(size: number, translate: Translate): Film {
  const [hasWrite, votes] = [(at: number) => at < size, (at: number) => at >= 5 - size];
  const row = (key: string, isIn: (at: number) => boolean): Row => ({
    label: translate(key),
    cells: [{ pips: pipsOf(5, (at) => isIn(at) ? "up" : "spare") }],
  });
  const both = row("both", (at) => hasWrite(at) && votes(at));
  const rows = [row("write", hasWrite), row("vote", votes), { ...both, look: "chosen" } as const];
  return tableFilm([], rows, translate(size >= majorityOf(5) ? "caption" : "apart", size));
}

function downtime(percent: number, translate: Translate): Film {
  const sized = everySize(usualCluster({ up: `${percent}` }));
  const minutesOf = (size: number) => availabilityOf(sized[size - 1]!).downMinutesPerYear;
  const rows = [3, 4, 5, 6].map((size): Row => {
    const minutes = minutesOf(size);
    const [unit, seconds] = timeUnitOf(minutes * 60);
    const text = translate(unit, rounded(minutes * 60 / seconds));
    return { label: translate("size", size), cells: [{ share: minutes / minutesOf(4), text }] };
  });
  return tableFilm([], rows, translate("caption", (minutesOf(4) / minutesOf(3)).toFixed(1)));
}

/** Five members, of which the fastest followers are down. */
function race(downCount: number, translate: Translate): Film {
  const roundTripsMs = [0, 2, 4, 6, 40];
  const placement = placementOf([1, 1, 1, 1, 1], (from, to) => roundTripsMs[Math.max(from, to)]!);
  const down = [1, 2].slice(0, downCount);
  const commitMs = commitLatencyMs(placement, { down, cut: null }, 0)!;
  const rows = roundTripsMs.map((ms, at): Row => {
    const bar = {
      share: ms / Math.max(...roundTripsMs),
      text: translate(ms === commitMs ? "commits" : "ms", ms),
    };
    const look = ms === commitMs ? "chosen" : ms > commitMs ? "muted" : undefined;
    return {
      label: translate(at === 0 ? "leader" : "follower"),
      cells: [down.includes(at) ? translate("down") : bar],
      look,
    };
  });
  return tableFilm([], rows, translate("caption", commitMs));
}

function splits(size: number, translate: Translate): Film {
  const evenly = (count: number) => Array.from({ length: count }, (_, at) => Math.ceil((size - at) / count));
  const rows = [[size - 1, 1], evenly(2), [2, size - 2], evenly(3)].map((sites): Row => ({
    label: sites.join("+"),
    cells: [0, 1, 2].map((site) => site < sites.length ? afterLoss(placementOf(sites), site, translate) : ""),
    ...(sites.length === 3 && { look: "chosen" }),
  }));
  const head = [translate("placement"), ...[0, 1, 2].map((site) => translate("fails", siteLetter(site)))];
  return tableFilm(head, rows, translate("caption", size));
}

function farSite(farMs: number, translate: Translate): Film {
  const placement = placementOf([2, 2, 1], (a, b) => a !== b && a + b > 1 ? farMs : defaultRoundTripMs(a, b));
  // The leader is in site B.
  const rows = Object.entries({ none: [], far: [4], member: [0], near: [0, 1] }).map(([key, down]): Row => {
    const ms = commitLatencyMs(placement, { down, cut: null }, 1)!;
    const share = ms / Math.max(...COMPUTED_FIGURES.far.values);
    return { label: translate(key), cells: [{ share, text: translate("ms", ms) }] };
  });
  return tableFilm([], rows, translate("caption", farMs));
}

function tieBreakers(site: number, translate: Translate): Film {
  const [yes, no] = [translate("yes"), translate("no")];
  const withLearner = placementOf([2, 2, { voters: 0, learners: 1 }]);
  const withVoter = afterLoss(placementOf([2, 2, 1]), site, translate);
  const rows = [
    { label: translate("full"), cells: [yes, yes, withVoter] },
    { label: translate("learner"), cells: [no, yes, afterLoss(withLearner, site, translate)] },
    { label: translate("witness"), cells: [yes, no, withVoter] },
  ];
  const head = [
    translate("fifth"),
    translate("votes"),
    translate("data"),
    translate("fails", siteLetter(site)),
  ];
  return tableFilm(head, rows, translate(site === 2 ? "spared" : "caption"));
}

function replace(starts: number, translate: Translate): Film {
  const added: Pip = starts ? "up" : "spare";
  const steps: Record<string, Pip[]> = {
    dead: ["up", "up", "down"],
    removed: ["up", "up"],
    replaced: ["up", "up", added],
    added: ["up", "up", "down", added],
  };
  const rows = Object.entries(steps).map(([key, pips]): Row => {
    const down = pips.flatMap((pip, at) => pip === "up" ? [] : [at]);
    const writes = writesContinue(placementOf([pips.length]), { down, cut: null });
    const count = `${pips.length - down.length} / ${majorityOf(pips.length)}`;
    return { label: translate(key), cells: [{ pips }, count, outcome(writes, translate)] };
  });
  return tableFilm(["", "", translate("count"), ""], rows, translate(starts ? "started" : "caption"));
}

function pipsOf(length: number, pipAt: (at: number) => Pip): Pip[] {
  return Array.from({ length }, (_, at) => pipAt(at));
}

function afterLoss(placement: Placement, site: number, translate: Translate): Cell {
  return outcome(toleranceRow(placement, { kind: "site", site }).writes, translate);
}

function outcome(writes: boolean, translate: Translate): Cell {
  return writes ? translate("continue") : { text: translate("stop"), look: "stop" };
}
