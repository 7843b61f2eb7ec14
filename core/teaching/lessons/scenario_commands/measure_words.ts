// Measurements: years of failures (`years`), and the cost of a run of writes (`stress`). Both use the runs of
// the sizing lab, so that a lesson and the lab always agree.

import { LINK_PLANS, type LinkName, UNITS_PER_MS } from "../../sizing/links.ts";
import { backlogUnderLoad, keepsUp, SLOW_LINK_MBIT } from "../../sizing/measured/heavy_load.ts";
import { tryWrites, WRITES_PER_BLOCK } from "../../sizing/measured/writes.ts";
import { usualCluster, withSites } from "../../sizing/model/description.ts";
import { failurePlanOf, spreadOver } from "../../sizing/model/sizes_compared.ts";
import { HOURS_PER_YEAR, simulateYears, YEARS_PER_BLOCK, yearsFigures } from "../../sizing/monte_carlo.ts";
import { finish } from "../../sizing/progress.ts";
import { independentPlan, sharedFigures } from "../../sizing/shared_failures.ts";
import type { Arguments } from "./arguments.ts";
import type { LessonEvent } from "../lesson_events.ts";

export const MEASURE_USAGES = {
  years: "years <size> up=<share> [zones] [years=100] [seed=1]",
  stress:
    "stress <size> [links=lan|zones|regions|straggler] [writes=100 | rate=<writes a second> [mbit=10]] [seed=1]",
} as const;

export type MeasureVerb = keyof typeof MEASURE_USAGES;

const YEARS_MAX = 100_000;
const WRITES_MAX = 1_000;
const RATE_MAX = 2_000;
const LINK_MBIT_MAX = 100_000;

export function runMeasureCommand(
  verb: MeasureVerb,
  args: Arguments,
  onMeasured: (event: LessonEvent) => void,
): string {
  if (verb === "years") return years(args, onMeasured);
  const rate = args.named("rate");
  return rate === null ? stress(args, onMeasured) : load(args, args.number(rate, "rate="), onMeasured);
}

function years(args: Arguments, onMeasured: (event: LessonEvent) => void): string {
  const upPerMille = args.namedPerMille("up") ?? args.fail("expected up= such as up=99%");
  const requestedCount = args.namedNumber("years", 100);
  const seed = args.namedNumber("seed", 1);
  const size = parseSize(args);
  const hasZones = args.flag("zones");
  args.end();
  if (requestedCount < 1 || requestedCount > YEARS_MAX) args.fail(`expected years= of 1 to ${YEARS_MAX}`);
  const memberAvailability = upPerMille / 1000;
  const plan = hasZones
    ? failurePlanOf(withSites(usualCluster({ up: `${upPerMille / 10}` }), spreadOver(["A", "B", "C"], size)))
    : independentPlan(size, memberAvailability);
  const formula = sharedFigures(plan);
  if (formula.kind !== "figures") return args.fail("these members cannot be computed with");
  const blockCount = Math.ceil(requestedCount / YEARS_PER_BLOCK);
  const measured = yearsFigures(plan, finish(simulateYears(plan, { seed, from: 0, to: blockCount })));
  onMeasured({
    kind: "years",
    size,
    memberAvailability,
    hours: measured.years * HOURS_PER_YEAR,
    measuredDown: measured.unavailability,
    formulaDown: formula.unavailability,
  });
  const minutes = (value: number) => value.toFixed(value < 10 ? 1 : 0);
  return `${size} members up ${upPerMille / 10} % each${
    hasZones ? ", in three zones" : ""
  }, ${measured.years} years: ${measured.outageCount} outages, ` +
    `down ${minutes(measured.downMinutesPerYear)} minutes a year; formula ${
      minutes(formula.downMinutesPerYear)
    }`;
}

function stress(args: Arguments, onMeasured: (event: LessonEvent) => void): string {
  const links = LINK_PLANS[args.namedChoice("links", Object.keys(LINK_PLANS) as LinkName[], "straggler")];
  const requestedCount = args.namedNumber("writes", 100);
  const seed = args.namedNumber("seed", 1);
  const size = parseSize(args);
  args.end();
  if (requestedCount < 1 || requestedCount > WRITES_MAX) args.fail(`expected writes= of 1 to ${WRITES_MAX}`);
  const blockCount = Math.ceil(requestedCount / WRITES_PER_BLOCK);
  const blocks = finish(tryWrites({ size, seed, links, from: 0, to: blockCount }));
  const latencies = blocks.flatMap((block) => block.latencies).sort((a, b) => a - b);
  const messages = blocks.reduce((sum, { counts }) => sum + counts.appends + counts.acknowledgements, 0);
  const writeCount = latencies.length;
  const messagesPerWrite = messages / writeCount;
  const medianMs = latencies[Math.floor(writeCount / 2)]! / UNITS_PER_MS;
  onMeasured({ kind: "stress", size, writeCount, messagesPerWrite, medianMs });
  return `${size} members, ${writeCount} writes: ${messagesPerWrite.toFixed(1)} messages a write, ` +
    `half of them answered within ${medianMs.toFixed(2)} ms`;
}

function load(args: Arguments, writesPerSecond: number, onMeasured: (event: LessonEvent) => void): string {
  const linkMbit = args.namedNumber("mbit", SLOW_LINK_MBIT);
  const seed = args.namedNumber("seed", 1);
  const size = parseSize(args);
  args.end();
  if (writesPerSecond < 1 || writesPerSecond > RATE_MAX) args.fail(`expected rate= of 1 to ${RATE_MAX}`);
  if (linkMbit < SLOW_LINK_MBIT || linkMbit > LINK_MBIT_MAX) {
    args.fail(`expected mbit= of ${SLOW_LINK_MBIT} to ${LINK_MBIT_MAX}`);
  }
  const backlog = backlogUnderLoad({ size, writesPerSecond, seed, linkMbit });
  const isKeepingUp = keepsUp(backlog, writesPerSecond);
  onMeasured({ kind: "load", size, backlog, isKeepingUp });
  return `${size} members, ${writesPerSecond} writes/s of 1 KiB, leader's link ${linkMbit} Mbit/s: ` +
    `${isKeepingUp ? "keeps up" : "falls behind"}, ${backlog.at(-1)} writes waiting`;
}

function parseSize(args: Arguments): number {
  const size = args.number(args.word("a size"), "the size");
  return size >= 1 && size <= 9 ? size : args.fail("expected a size of 1 to 9");
}
