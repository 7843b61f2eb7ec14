// Judges a member whose command has a blank after a backslash. The backslash then escapes that blank instead of the
// line break, so the command ends there, usually with the blank as its last word.

import { doubt } from "../cannot_tell.ts";
import { fault } from "../fault.ts";
import type { Judgement } from "./judgement.ts";
import type { Member } from "./member.ts";

/** The shell's word: the escaped character, and those after it that separate no words. */
const ESCAPED_WORD = /^.[^ \t]*/;

/** @param judgement is of the command as it was meant. */
export function blameSpacedBackslash(judgement: Judgement, { launch, settings }: Member): Judgement {
  const spaced = launch.spacedBackslashes ?? [];
  if (spaced[0] === undefined) return judgement;
  const { at, rest, refusedBy } = spaced[0];
  const value = rest.includes("#") ? "#" : rest[0]!;
  const found = fault("spacedBackslash", { value, places: spaced.map((one) => one.at) });
  // A flag that waits for its value takes the blank as that.
  const isValue = [...settings.values()].some(({ whole }) => whole && whole.from < at && at < whole.to);
  if (refusedBy === null || isValue || launch.isFlotilla) {
    return { exit: null, warning: found, doubts: [doubt("spacedBackslash", "", at), ...judgement.doubts] };
  }
  // Docker and systemd have their own errors, and another fault may stop etcd before it reaches the word.
  const isLogKnown = refusedBy === "etcd" && launch.form !== "unit" && launch.starter === undefined &&
    judgement.exit === null && judgement.doubts.length === 0;
  const log = isLogKnown ? `'${ESCAPED_WORD.exec(rest)![0]}' is not a valid flag` : "";
  return { ...judgement, exit: { ...found, log } };
}
