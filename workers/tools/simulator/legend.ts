// Summarizes a fuzzing run in a few lines: its statistics, then its faults by second, one letter each.

import type { HuntPlan, HuntResult } from "#core/cluster/verification/hunt.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import { initialMembers } from "#core/cluster/identity.ts";

type ActionKind = OperatorAction["kind"];

const LETTERS: Readonly<Record<ActionKind, string>> = {
  crash: "c",
  restart: "r",
  pause: "p",
  resume: "u",
  frame: ">",
  restoreDisk: "R",
  wipe: "W",
  slowDisk: "s",
  slowNetwork: "N",
  fillDisk: "F",
  tightenDisk: "D",
  freeDisk: "f",
  corruptDisk: "X",
  clock: "k",
  leap: "l",
  join: "J",
  elect: "e",
  transfer: "t",
  cut: "/",
  mend: "+",
  cutBoth: "%",
  mendBoth: "*",
  partition: "|",
  heal: "h",
  link: "~",
  timing: "K",
  pin: "!",
  request: "m",
  force: "O",
  restoreSnapshot: "@",
  move: "M",
  roundTrip: "T",
};

/** One line that explains the letters. */
export const LEGEND = Object.entries(LETTERS).map(([kind, letter]) => `${letter} ${kind}`).join("  ");

export function describeRun(plan: HuntPlan, result: HuntResult): string {
  const names = new Map(initialMembers(plan.cluster.size).map(({ id }, i) => [id as string, String(i + 1)]));
  const bySecond = new Map<number, string[]>();
  for (const { atMs, action } of result.actions) {
    const second = Math.floor(atMs / 1000);
    const whom = "member" in action
      ? names.get(action.member) ?? "x"
      : "from" in action
      ? `${names.get(action.from) ?? "x"}${names.get(action.to) ?? "x"}`
      : "";
    bySecond.getOrInsert(second, []).push(LETTERS[action.kind] + whom);
  }
  return [
    headOf(plan, result),
    ...[...bySecond].map(([second, marks]) => `${String(second).padStart(3)} s  ${marks.join(" ")}`),
    ...(result.failure ? [`      ${result.failure.message}`] : []),
  ].join("\n");
}

function headOf({ cluster, faults }: HuntPlan, result: HuntResult): string {
  const { seed, eventCount, virtualMs, checkCount, answeredCount, unknownCount, traceHash } = result;
  return [
    `seed ${seed}: ${cluster.size} members${cluster.broken ? ` without ${cluster.broken}` : ""}, ${
      faults.kinds.join(" ")
    }`,
    `${eventCount} events in ${virtualMs} ms of virtual time, ${checkCount} checks, ` +
    `${answeredCount} requests answered, ${unknownCount} with unknown outcome, trace ${traceHash}`,
  ].join("\n");
}
