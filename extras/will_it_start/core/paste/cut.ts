// The first stage of "Will it start?": cuts pasted text into one launch (arguments, environment and file) for each
// etcd member, and says what the other lines are.

import { attempt, CannotTell, checkLimit, type Doubt } from "../cannot_tell.ts";
import { readingsOf } from "./alternatives.ts";
import { outsideCommandOf, type OutsideLine, settingsIn } from "./outside_lines.ts";
import { blocksOf } from "./blocks.ts";
import { ExpansionBudget } from "./budget.ts";
import { withInheritanceDoubt } from "./inheritance.ts";
import { type Launch, valuesOf } from "./launch.ts";
import { commentedOutIn, isComment, linesOf } from "./lines.ts";
import { isLogLine, type Log, withoutLog } from "./logs.ts";
import { launchesOf } from "./pairing.ts";
import { readBlocks, type Reading } from "./reader.ts";
import { withoutSpacedBackslashes, withSpacedBackslashes } from "./spaced_backslashes.ts";
import { addedBy, type Surroundings, surroundingsOf } from "./surroundings.ts";
import { endOf, type Span, startOf, type Traced } from "./traced.ts";

export interface Cut {
  /** One for each member, in the order of the text. */
  readonly launches: readonly Launch[];
  /** The other lines that were read, such as a unit for all machines, or the variables of a script. */
  readonly shared: readonly Span[];
  /** The lines that no member uses, but that look like a setting or act on a cluster. */
  readonly outsideLines: readonly OutsideLine[];
  /** Hosts files, DNS records, `member add` commands and release numbers in the paste. */
  readonly surroundings: Surroundings;
  readonly log: Log;
  /** The doubts about text that belongs to no member. */
  readonly doubts: readonly Doubt[];
}

export function cutPaste(text: string): Cut {
  const cut = attempt(() => cutWithinLimits(text));
  return cut instanceof CannotTell ? { ...cutWithinLimits(""), doubts: [cut.doubt] } : cut;
}

/** Such as `cat > etcd.conf <<EOF`. */
const OPENS_DOCUMENT = String.raw`(?:sudo )?(?:cat|tee) .{0,200}<<.{0,200}`;
/** Such as `etcd --name db1 \` or `sudo docker run -d \`. */
const ENDS_IN_BACKSLASH = String.raw`(?:\S{1,80} ){0,3}\S{0,80}(?:etcd|docker run) .{0,2000}\\`;
/** One of these two commands after `# `, where the next line has no `#`. */
const CONTINUED_AFTER_HASH = new RegExp(
  String.raw`^[ \t]{0,40}# (?:${OPENS_DOCUMENT}|${ENDS_IN_BACKSLASH})\r?\n(?![ \t]*#)`,
  "m",
);

function cutWithinLimits(text: string): Cut {
  const { paste: written, log } = withoutLog(text);
  const { paste, spaced } = withoutSpacedBackslashes(written);
  const cut = cutWithPrompts(paste, log);
  return { ...cut, launches: cut.launches.map((launch) => withSpacedBackslashes(launch, spaced)) };
}

/**
 * A leading `#` may be a comment or root's prompt. It is read as a prompt if a command after it continues on a line
 * without one, or if the paste has no member otherwise.
 */
function cutWithPrompts(paste: Traced, log: Log): Cut {
  const budget = new ExpansionBudget();
  if (CONTINUED_AFTER_HASH.test(paste.text)) return cutOf(paste, { isHashPrompt: true, budget, log });
  const withComments = cutOf(paste, { isHashPrompt: false, budget, log });
  if (withComments.launches.length > 0) return withComments;
  return cutOf(paste, { isHashPrompt: true, budget, log });
}

function cutOf(
  paste: Traced,
  { isHashPrompt, budget, log }: { isHashPrompt: boolean; budget: ExpansionBudget; log: Log },
): Cut {
  // A guide may set the same variables once for each machine. The paste is then read once for each.
  const alternatives = readingsOf(blocksOf(paste, isHashPrompt));
  const readings = alternatives.map((blocks) => readBlocks(blocks, budget));
  const found = distinctLaunches(readings.map((reading) => launchesOf(reading, budget)));
  checkLimit("members", found.length);
  const lines = linesOf(paste);
  const launches = found
    .map((launch) => withInheritanceDoubt(launch, found))
    .map((launch) => withCommentedOut(launch, lines));
  // The readings differ only in variables, so any of them has the rest of the text.
  const reading = readings[0]!;
  const releaseHints = [...reading.releaseHints, ...log.releaseHints];
  const surroundings = surroundingsOf({ ...reading, releaseHints });

  const isInMember = (line: Traced) => launches.some(({ span }) => overlaps(span, line));
  const outside = lines.filter((line) => line.text !== "" && !isInMember(line));
  const isShared = sharedLineTest(launches, surroundings);
  const unread = outside.filter((line) => !isShared(line));
  return {
    launches,
    shared: outside.filter(isShared).map((line) => ({ from: startOf(line), to: endOf(line) })),
    outsideLines: outsideLinesOf(unread, reading),
    surroundings,
    log,
    doubts: reading.doubts,
  };
}

/** A member that does not depend on the alternatives is found by every reading, and counts once. */
function distinctLaunches(readings: readonly (readonly Launch[])[]): Launch[] {
  const keyOf = (launch: Launch) => JSON.stringify([launch.span, valuesOf(launch).map(({ text }) => text)]);
  const seen = new Set<string>();
  return readings.flatMap((launches) => {
    const fresh = launches.filter((launch) => !seen.has(keyOf(launch)));
    for (const launch of launches) seen.add(keyOf(launch));
    return fresh;
  });
}

function withCommentedOut(launch: Launch, lines: readonly Traced[]): Launch {
  const own = lines.filter((line) => overlaps(launch.span, line));
  return { ...launch, commentedOut: own.flatMap((line) => commentedOutIn(line) ?? []) };
}

function overlaps({ from, to }: Span, line: Traced): boolean {
  return from < endOf(line) && startOf(line) < to;
}

/** Returns a test for the lines that supply a member's value or its surroundings, or that start a member. */
function sharedLineTest(launches: readonly Launch[], { hosts, records, added }: Surroundings) {
  const valueOffsets = launches.flatMap(valuesOf).flatMap(({ at }) => at);
  const surroundingOffsets = [...hosts, ...records, ...added].map(({ at }) => at);
  const usedOffsets = new Set([...valueOffsets, ...surroundingOffsets]);
  const starterSpans = launches.flatMap(({ starter }) => starter ?? []);
  return (line: Traced) =>
    line.at.some((offset) => usedOffsets.has(offset)) || starterSpans.some((span) => overlaps(span, line));
}

function outsideLinesOf(
  unread: readonly Traced[],
  { commands, otherPrograms, inert }: Reading,
): OutsideLine[] {
  const lines = unread.filter(({ text }) => !isComment(text) && !isLogLine(text));
  const settings = lines.flatMap((line) => {
    const isInOtherProgram = otherPrograms.some((span) => overlaps(span, line));
    const found = settingsIn(line, isInOtherProgram);
    // A setting that starts no member, such as a proxy's flag, counts as a mention without a value.
    const isInert = inert.some((span) => overlaps(span, line));
    return isInert ? found.map((setting) => ({ ...setting, value: "" })) : found;
  });
  // A `member add` that could be read is part of the surroundings already.
  const otherCommands = commands.filter((words) => addedBy(words) === null);
  const outsideCommands = otherCommands.flatMap((words) => outsideCommandOf(words) ?? []);
  return [...settings, ...outsideCommands].sort((a, b) => a.at - b.at);
}
