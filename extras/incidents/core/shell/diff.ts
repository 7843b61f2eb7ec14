// `diff`, plain and with -u or -q, and `cmp`.

import { structuredPatch, type StructuredPatchHunk } from "diff";
import { print, printLines, type ProgramCall, type ProgramRun, readInput, readOptions } from "./program.ts";

/** Beyond this many changed lines, the search takes too long, and the files are only said to differ. */
const CHANGED_LINES_MAX = 2_000;
const CONTEXT_LINES = 3;

export function* diff(call: ProgramCall): ProgramRun {
  const { has, value, rest: [first = "", second = ""] } = readOptions(call.args, "U");
  const a = yield* readInput(call, "diff", [first]), b = yield* readInput(call, "diff", [second]);
  if (a === null || b === null) return 2;
  if (a === b) return 0;
  const isBrief = has("q", "brief"),
    isBinary = `${a}${b}`.includes("\0"),
    isUnified = has("u", "U", "unified");
  const context = isUnified ? Math.abs(parseInt(value("U") ?? `${CONTEXT_LINES}`) || 0) : 0;
  const options = { context, maxEditLength: CHANGED_LINES_MAX };
  const patch = isBrief || isBinary ? undefined : structuredPatch(first, second, a, b, "", "", options);
  if (patch === undefined) {
    yield* print(`${isBinary && !isBrief ? "Binary files" : "Files"} ${first} and ${second} differ`);
  } else if (isUnified) yield* printLines([`--- ${first}`, `+++ ${second}`, ...patch.hunks.flatMap(unified)]);
  else yield* printLines(patch.hunks.flatMap(plain));
  return 1;
}

export function* cmp(call: ProgramCall): ProgramRun {
  const { has, rest: [first = "", second = ""] } = readOptions(call.args);
  const a = yield* readInput(call, "cmp", [first]), b = yield* readInput(call, "cmp", [second]);
  if (a === null || b === null) return 2;
  if (a !== b && !has("s", "silent", "quiet")) yield* print(`${first} ${second} differ`);
  return Number(a !== b);
}

/** For example "5c5,6", then the old lines and the new ones. */
function plain({ oldStart, oldLines, newStart, newLines, lines }: StructuredPatchHunk): readonly string[] {
  const place = (start: number, count: number) =>
    count > 1 ? `${start},${start + count - 1}` : `${start + count - 1}`;
  const verb = oldLines === 0 ? "a" : newLines === 0 ? "d" : "c";
  const marked = lines.map((line) => line.replace(/^-/, "< ").replace(/^\+/, "> "));
  if (verb === "c") marked.splice(lines.findIndex((line) => line.startsWith("+")), 0, "---");
  return [place(oldStart, oldLines) + verb + place(newStart, newLines), ...marked];
}

function unified({ oldStart, oldLines, newStart, newLines, lines }: StructuredPatchHunk): readonly string[] {
  // An empty range is named by the line before it.
  const place = (start: number, count: number) =>
    count === 1 ? `${start}` : `${count === 0 ? start - 1 : start},${count}`;
  return [`@@ -${place(oldStart, oldLines)} +${place(newStart, newLines)} @@`, ...lines];
}
