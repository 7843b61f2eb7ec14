// Builds the report of a drill: its timeline, its commands, and which of them made things worse. A command's
// damage is measured by replaying the drill without it and comparing the clients' losses.

import type { AlertSeries } from "../alerts.ts";
import type { Clients, Tally } from "../clients.ts";
import type { ClusterHealth } from "../cluster_view.ts";
import { isReadOnly } from "../command_kinds.ts";
import { type Drill, type DrillCommand, replay } from "../drill.ts";
import { type Remark, remarksOfLoss, remarksOfMachines } from "./remarks.ts";

export interface Losses {
  readonly writes: number;
  readonly reads: number;
  /** Acknowledged writes that were lost. */
  readonly gone: number;
}

/**
 * A drill as plain data. The page draws it from this alone, whether the drill was in a tab or on real
 * processes (report_file.ts). All times are in milliseconds since the drill's own beginning.
 */
export interface DrillReport {
  /** The folder of the incident, by which its texts are found. */
  readonly incident: string;
  /** The time of the day at 0 ms, in milliseconds. */
  readonly clockMs: number;
  /** The beginning and the end of the time line. Both lists have one row for each second between them. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly tallies: readonly Tally[];
  readonly health: readonly ClusterHealth[];
  readonly troubleAtMs: number | null;
  /** The end of the preparation. */
  readonly openedAtMs: number;
  /** Null if the operator gave up. */
  readonly solvedAtMs: number | null;
  readonly lost: Losses;
  readonly commands: readonly ReportedCommand[];
  readonly help: DrillHelp;
  /** The commands that made it worse, the worst first; null when it was not measured. */
  readonly harm: readonly Damage[] | null;
  /** Excludes the remarks that are derived from the timeline. */
  readonly remarks: readonly Remark[];
  /** It ran on real processes, whose machines have other addresses than the texts name. */
  readonly isOnLoopback: boolean;
  readonly alert: AlertSeries | null;
}

/** `endedAtMs` is null if the command was still running when the drill ended. */
export interface ReportedCommand extends Omit<DrillCommand, "input" | "lineId"> {
  /** The beginning of what it has printed; null when that is not known. */
  readonly output: string | null;
}

/** The help that was used. */
export interface DrillHelp {
  readonly hints: number;
  readonly ring: boolean;
  readonly solution: boolean;
}

/** Characters of a command's output in the report. */
const OUTPUT_MAX = 600;

/** A smaller difference is noise, such as requests at the boundary of a second. */
const DAMAGE_MIN = 12;

/** A drill without the command may be solved a little later. */
const GRACE_MS = 30_000;

export function buildReport(drill: Drill, incident: string, help: DrillHelp): DrillReport {
  const { clients, health, troubleAtMs, openedAtMs, solvedAtMs, commands, nowMs } = drill;
  return {
    incident,
    clockMs: drill.incident.clockMs,
    fromMs: clients.beganMs,
    toMs: nowMs,
    tallies: clients.tallies,
    health,
    troubleAtMs,
    openedAtMs,
    solvedAtMs,
    lost: countLosses(clients),
    commands: commands.map(({ atMs, machine, line, endedAtMs, status, lineId }, place) => ({
      atMs,
      machine,
      line,
      endedAtMs,
      status,
      output: outputOf(drill, lineId, commands[place + 1]?.lineId ?? Infinity),
    })),
    help,
    harm: null,
    remarks: [
      ...remarksOfLoss(clients.gone(), drill.copiesAtOpening, commands),
      ...remarksOfMachines(drill.site.machines, drill),
    ],
    isOnLoopback: false,
    alert: drill.alert,
  };
}

/** What the terminal has between two typed lines. The oldest lines are dropped from a long drill. */
function outputOf({ lines }: Drill, fromId: number, toId: number): string | null {
  if (lines.length > 0 && lines[0]!.id > fromId) return null;
  const printed = lines.filter(({ id, kind }) => id > fromId && id < toId && kind !== "typed");
  return printed.map(({ text }) => text).join("\n").slice(0, OUTPUT_MAX);
}

export function countLosses(clients: Clients): Losses {
  const sum = (of: (tally: Tally) => number) =>
    clients.tallies.reduce((total, tally) => total + of(tally), 0);
  return {
    writes: sum(({ writesLost }) => writesLost),
    reads: sum(({ readsLost }) => readsLost),
    gone: clients.gone().length,
  };
}

export interface Damage {
  /** The command's index in the report. */
  readonly command: number;
  /** What clients lost because of it. */
  readonly lost: Losses;
}

/**
 * The commands that made it worse, the worst first. Each step of the generator runs the drill once more.
 */
export function* findDamage(drill: Drill): Generator<{ done: number; of: number }, readonly Damage[]> {
  const suspects = drill.commands.flatMap(({ line }, place) => isReadOnly(line) ? [] : [place]);
  const lost = countLosses(drill.clients);
  const found: Damage[] = [];
  for (const [done, place] of suspects.entries()) {
    yield { done, of: suspects.length };
    const without = replay(drill, {
      untilMs: drill.nowMs,
      without: drill.commands[place]!.input,
      endsWhenSolved: true,
    });
    const less = countLosses(without.clients);
    const harm = {
      writes: Math.max(0, lost.writes - less.writes),
      reads: Math.max(0, lost.reads - less.reads),
      gone: Math.max(0, lost.gone - less.gone),
    };
    // Losing an acknowledged write is no better than rejecting one, so the two never offset each other.
    const answersLost = lost.writes + lost.reads - less.writes - less.reads;
    if (answersLost < DAMAGE_MIN && harm.gone < DAMAGE_MIN) continue;
    // Do not blame a costly command if the incident stays unsolved without it.
    if (drill.solvedAtMs !== null) without.runFor(GRACE_MS);
    if (drill.solvedAtMs === null || without.solvedAtMs !== null) found.push({ command: place, lost: harm });
  }
  return found.sort((a, b) => sumOf(b.lost) - sumOf(a.lost));
}

function sumOf({ writes, reads, gone }: Losses): number {
  return writes + reads + gone;
}
