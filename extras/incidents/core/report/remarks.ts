// Finds the side effects of a drill for its report: avoidable data loss, outages caused by commands, and
// risky leftover configuration. "Solved" only means that requests succeed again.

import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import type { Tally } from "../clients.ts";
import { isReadOnly } from "../command_kinds.ts";
import type { ClusterHealth } from "../cluster_view.ts";
import { isActive, type ServiceMachine } from "../machines/service.ts";
import { commandText, type NoCommand, type UnitCommand } from "../machines/unit.ts";

/** `command` is an index into the report's commands. */
export type Remark =
  /** Acknowledged writes were lost, although `source` had them when the drill began. */
  | {
    readonly kind: "dropped";
    readonly count: number;
    readonly source: string;
    readonly command: number | null;
  }
  /** Requests stopped succeeding after the command. */
  | {
    readonly kind: "standstill";
    readonly of: "reads" | "writes" | "all";
    readonly ms: number;
    readonly command: number;
  }
  | { readonly kind: "forceLeft" | "forcedWithoutCopy" | "notApplied" | "oddPort"; readonly machine: string }
  /** One more failure would cost the quorum. */
  | { readonly kind: "fragile"; readonly voters: number; readonly running: number };

interface Command {
  readonly atMs: number;
  readonly endedAtMs: number | null;
  readonly line: string;
  readonly status: number | null;
}

interface Timeline {
  readonly fromMs: number;
  readonly openedAtMs: number;
  readonly solvedAtMs: number | null;
  readonly tallies: readonly Tally[];
  readonly health: readonly ClusterHealth[];
  readonly commands: readonly Command[];
}

const SECOND_MS = 1_000;
/** The shortest outage that is reported. It is longer than an election. */
const STANDSTILL_SECONDS = 4;
/**
 * An outage that starts this soon after a command is blamed on it. Requests count for the second in which
 * they were sent.
 */
const EFFECT_MS = 4_000;
const PEER_PORT = 2380;
const COPIES = /\b(?:cp|tar|rsync|scp)\s[^;&|]*\bdata\b|\bsnapshot save\b/;

/** Remarks derived from the machines' systemd units. */
export function remarksOfMachines(
  machines: readonly ServiceMachine[],
  { commands, openedAtMs }: Pick<Timeline, "commands" | "openedAtMs">,
): readonly Remark[] {
  return machines.filter(({ isOn }) => isOn).flatMap(({ name: machine, services }) =>
    [...services.values()].flatMap((service): readonly Remark[] => {
      const { unit } = service;
      const onDisk = unit.command("disk"), running = unit.starts.at(-1)?.command;
      const forced = unit.starts.find(({ atMs, command }) => atMs >= openedAtMs && isForced(command));
      const isCopied = commands.some(({ atMs, line }) => atMs <= (forced?.atMs ?? 0) && COPIES.test(line));
      const found = {
        forceLeft: isForced(onDisk) || isForced(unit.command()),
        forcedWithoutCopy: forced !== undefined && !isCopied,
        // Removing --force-new-cluster needs no restart.
        notApplied: isActive(service) && running !== undefined && !isForced(running) &&
          commandText(running) !== commandText(onDisk),
        oddPort: isActive(service) &&
          configOf(onDisk)?.listenPeerUrls.every(({ port }) => port !== PEER_PORT) === true,
      };
      return (Object.keys(found) as (keyof typeof found)[]).filter((kind) => found[kind])
        .map((kind) => ({ kind, machine }));
    })
  );
}

function configOf(command: UnitCommand | NoCommand) {
  const config = command.kind === "command" ? parseCommandLine(command.argv, command.variables) : null;
  return config?.kind === "config" ? config : null;
}

function isForced(command: UnitCommand | NoCommand): boolean {
  return configOf(command)?.start.forceNewCluster === true;
}

/** @param copies the keys that each copy of the data had when the drill began, by where it was. */
export function remarksOfLoss(
  gone: readonly string[],
  copies: ReadonlyMap<string, ReadonlySet<string>>,
  commands: readonly Command[],
): readonly Remark[] {
  const [best] = [...copies].toSorted(([, a], [, b]) => b.size - a.size);
  const count = best === undefined ? 0 : gone.filter((key) => best[1].has(key)).length;
  if (best === undefined || count === 0) return [];
  // The data that runs in the end comes from the file that was restored last.
  const files = commands.map(({ line, status }) =>
    status === 0 && /\bsnapshot restore\b/.test(line)
      ? /restore\b.*?([^\s/]*\bdb)\b/.exec(line)?.[1] ?? ""
      : null
  );
  const last = files.findLast((file) => file !== null);
  return [{
    kind: "dropped",
    count,
    source: best[0],
    command: last === undefined ? null : files.indexOf(last),
  }];
}

/** Remarks derived from the timeline, which older report formats also contain. */
export function remarksOfTimeline(timeline: Timeline): readonly Remark[] {
  const last = timeline.health.at(-1);
  const isFragile = timeline.solvedAtMs !== null && last !== undefined &&
    2 * (last.running - 1) <= last.voters;
  return [
    ...standstills(timeline),
    ...(isFragile ? [{ kind: "fragile", voters: last.voters, running: last.running } as const] : []),
  ];
}

function standstills({ tallies, fromMs, openedAtMs, commands }: Timeline): readonly Remark[] {
  const found = new Map<number, Extract<Remark, { kind: "standstill" }>>();
  for (const requests of ["writes", "reads"] as const) {
    const isDead = tallies.map((tally) => tally[`${requests}Answered`] === 0 && tally[`${requests}Lost`] > 0);
    const gaps = gapsOf(isDead).map(({ at, seconds }) => ({
      atMs: fromMs + at * SECOND_MS,
      ms: seconds * SECOND_MS,
    }));
    // If service was already intermittent before the operator began, no gap can be blamed on a command.
    if (gaps.filter(({ atMs }) => atMs < openedAtMs).length > 1) continue;
    for (const { atMs, ms } of gaps.filter((gap) => gap.atMs > openedAtMs)) {
      const command = commands.findLastIndex((one) =>
        !isReadOnly(one.line) && one.atMs <= atMs + SECOND_MS &&
        atMs <= (one.endedAtMs ?? Infinity) + EFFECT_MS
      );
      const other = found.get(command);
      const both = other !== undefined && other.of !== requests
        ? { of: "all", ms: Math.min(ms, other.ms) } as const
        : {};
      if (command >= 0) found.set(command, { kind: "standstill", of: requests, ms, command, ...both });
    }
  }
  return [...found.values()].toSorted((a, b) => a.command - b.command);
}

function gapsOf(isDead: readonly boolean[]): readonly { readonly at: number; readonly seconds: number }[] {
  const gaps: { at: number; seconds: number }[] = [];
  for (const [at, dead] of isDead.entries()) {
    if (dead && isDead[at - 1] === true) gaps.at(-1)!.seconds += 1;
    else if (dead) gaps.push({ at, seconds: 1 });
  }
  return gaps.filter(({ seconds }) => seconds >= STANDSTILL_SECONDS);
}
