// The figures of the essay that play a fault on simulated members.

import { assert } from "#core/base/assert.ts";
import type { MemberId } from "#core/base/ids.ts";
import { defaultRoundTripMs, siteLetter, sitePairs } from "#core/cluster/sites/placement.ts";
import type { Link } from "../losses.ts";
import type { Cell, Figure, Film, Group, GroupLink, Picture, Row, Translate } from "./figure.ts";
import { STEP_MS, Trial } from "./trial.ts";

const STEPS_BEFORE = 4;
/** Three election timeouts: the longest timer, and an election. */
const STEPS_AFTER = 30;
const WRITES = [1, 2, 3, 4, 5];

export const SIMULATED_FIGURES = {
  zones: { values: [0, 1, 2, 3], first: 1, play: loseZone },
  two: { values: [0, 1], first: 0, play: loseOneOfTwo },
  split: { values: [1, 2, 3, 4], first: 2, play: partition },
  logs32: { values: [0, 1, 2, 3, 4], first: 2, play: loseLargerSite },
  logs22: { values: [0, 1], first: 0, play: loseHalf },
  brain: { values: [0, 1], first: 0, play: forceBehindCut },
  lead: { values: [0, 1, 2], first: 2, play: moveLeader },
  link: { values: [0, 1, 2, 3], first: 1, play: cutLink },
} satisfies Record<string, Figure>;

/** @param zone from 1; 0 for none. */
function loseZone(zone: number, translate: Translate): Film {
  const trial = new Trial([1, 1, 1]);
  // Two zones keep their quorum, so writes only wait for an election.
  const translateElecting: Translate = (key, ...values) =>
    translate(key === "stop" ? "electing" : key, ...values);
  const pictures = drawAroundFault(
    () => trial.crash(trial.sites[zone - 1] ?? []),
    () => drawSites(trial, translateElecting),
  );
  return { pictures, caption: translate(zone === 0 ? "none" : zone === 1 ? "caption" : "spared") };
}

function loseOneOfTwo(restarts: number, translate: Translate): Film {
  const trials = [new Trial([2]), new Trial([3])];
  const crash = () => trials.forEach((trial) => trial.crash([trial.ids[0]!]));
  const restart = () => trials.forEach(({ run, ids }) => run.act({ kind: "restart", member: ids[0]! }));
  const draw = () => cluster(trials.flatMap((trial) => trial.step(trial.sites, translate)), "none");
  const crashed = drawAroundFault(crash, draw);
  return {
    pictures: restarts ? drawAroundFault(restart, draw) : crashed,
    caption: translate(restarts ? "back" : "caption"),
  };
}

function partition(leftCount: number, translate: Translate): Film {
  const trial = new Trial([5]);
  const [left, right] = [trial.ids.slice(0, leftCount), trial.ids.slice(leftCount)];
  const draw = (isCut: boolean) => cluster(trial.step([left, right], translate), isCut ? "cut" : "up");
  const caption = translate(left.length > right.length ? "stays" : "caption", left.length, right.length);
  return { pictures: drawAroundFault(() => trial.cut(left, right), draw), caption };
}

function loseLargerSite(lag: number, translate: Translate): Film {
  const trial = new Trial([3, 2]);
  for (const value of WRITES) {
    if (value === WRITES.length - lag + 1) trial.cut(trial.sites[0]!, trial.sites[1]!);
    acknowledge(trial, value);
    trial.wait(STEP_MS);
  }
  return forcedRestart(trial, trial.sites[1]![0]!, translate);
}

function loseHalf(survivor: number, translate: Translate): Film {
  const trial = new Trial([2, 2]);
  for (const value of WRITES) {
    trial.wait(STEP_MS);
    // The second member of site B misses the last two writes.
    if (value === WRITES.length - 1) trial.cut(trial.sites[0]!, trial.sites[1]!.slice(1));
    acknowledge(trial, value);
  }
  return forcedRestart(trial, trial.sites[1]![survivor]!, translate);
}

function forceBehindCut(isFenced: number, translate: Translate): Film {
  const trial = new Trial([3, 2]);
  const [main, [forced, other]] = trial.sites as [MemberId[], [MemberId, MemberId]];
  trial.cut(main, [forced, other]);
  const pictures = drawAroundFault(() => {
    trial.crash(isFenced ? [...main, other] : [other]);
    trial.run.act({ kind: "force", member: forced });
  }, () => {
    const { groups } = drawSites(trial, translate);
    const diverges = groups.every(({ writes }) => writes === "continue");
    return cluster(groups.map((group): Group => diverges ? { ...group, writes: "diverge" } : group), "cut");
  });
  return { pictures, caption: translate(isFenced ? "fenced" : "caption") };
}

function moveLeader(site: number, translate: Translate): Film {
  const trial = new Trial([2, 2, 1]);
  trial.run.act({ kind: "transfer", to: trial.sites[site]![0]! });
  trial.wait(STEPS_BEFORE * STEP_MS);
  const { groups, links } = drawSites(trial, translate);
  const timed = groups.map((group) => ({ ...group, outcome: translate("ms", group.latencyMs!) }));
  const labelled = links.map((link, at) => ({
    ...link,
    label: translate("ms", defaultRoundTripMs(...LINKS[at]!)),
  }));
  return {
    pictures: [{ kind: "cluster", groups: timed, links: labelled }],
    caption: translate("caption", siteLetter(site), groups[site]!.latencyMs!),
  };
}

/** @param choice a pair of sites, from 1; 0 for none. */
function cutLink(choice: number, translate: Translate): Film {
  const trial = new Trial([2, 2, 1]);
  const pair = sitePairs(3)[choice - 1];
  const pictures = drawAroundFault(
    () => pair && trial.cut(trial.sites[pair[0]]!, trial.sites[pair[1]]!),
    (isCut) => drawSites(trial, translate, isCut ? pair : undefined),
  );
  const stranded = pictures.at(-1)!.groups.findIndex(({ writes }) => writes === "stop");
  return { pictures, caption: translate(stranded < 0 ? "reached" : "caption", siteLetter(stranded)) };
}

/** Draws a few steps, injects the fault, and draws the following seconds. */
function drawAroundFault<P extends Picture>(fault: () => void, draw: (isAfter: boolean) => P): P[] {
  const before = Array.from({ length: STEPS_BEFORE }, () => draw(false));
  fault();
  return [...before, ...Array.from({ length: STEPS_AFTER }, () => draw(true))];
}

function cluster(groups: readonly Group[], state: GroupLink["state"]): Picture {
  return { kind: "cluster", groups, links: [{ state, label: "" }] };
}

/** In the order of a picture's links. */
const LINKS: readonly Link[] = [[0, 1], [1, 2], [0, 2]];

function drawSites(trial: Trial, translate: Translate, cut?: Link) {
  const groups = trial.step(trial.sites, translate)
    .map((group, site) => ({ ...group, name: translate("site", siteLetter(site)) }));
  const links = LINKS.map(([a, b]): GroupLink => ({
    state: cut?.[0] === a && cut[1] === b ? "cut" : "up",
    label: "",
  }));
  return { kind: "cluster" as const, groups, links };
}

/** Writes through the leader, and stops the clock at the acknowledgement. */
function acknowledge(trial: Trial, value: number): void {
  const write = trial.send(trial.ids[0]!, value);
  for (let ms = 0; write.latencyMs === null; ms++) {
    assert(ms < STEP_MS, `x=${value} was not acknowledged`);
    trial.wait(1);
  }
}

/**
 * Site A is lost. The picture has the logs of that moment, and the log of the survivor after its forced
 * restart.
 */
function forcedRestart(trial: Trial, survivor: MemberId, translate: Translate): Film {
  const cellsOf = (id: MemberId, missing: Cell): Cell[] =>
    WRITES.map((value) => {
      const { log, commit } = trial.view(id);
      const entry = log.find(({ label }) => label === `x=${value}`);
      return entry
        ? { text: entry.label, look: entry.index <= commit ? "committed" : "uncommitted" }
        : missing;
    });
  const rows = trial.sites.flatMap((ids, site) =>
    ids.map((id): Row => ({
      label: `${siteLetter(site)} · ${trial.view(id).name}`,
      cells: cellsOf(id, ""),
      ...(site === 0 && { look: "muted" }),
    }))
  );
  trial.cut(trial.sites[0]!, trial.sites[1]!);
  trial.crash(trial.ids.filter((id) => id !== survivor));
  trial.run.act({ kind: "force", member: survivor });
  trial.wait(STEPS_AFTER * STEP_MS);
  const lost: Cell = { text: translate("lost"), look: "lost" };
  const cells = cellsOf(survivor, lost);
  const lostCount = cells.filter((cell) => cell === lost).length;
  return {
    pictures: [{
      kind: "table",
      head: [],
      rows: [...rows, { label: translate("forced"), cells, look: "chosen" }],
    }],
    caption: translate(
      lostCount === 0 ? "kept" : "caption",
      trial.view(survivor).name,
      lostCount,
      WRITES.length,
    ),
  };
}
