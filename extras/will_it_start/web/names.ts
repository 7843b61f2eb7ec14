// What the "Will it start?" page calls each member: in a sentence, and as the label of its band, which is the range
// of pasted lines that the member was read from.

import { visible } from "#core/etcd/flags/stray_characters.ts";
import { type Check, type CheckedMember, hasNamesake } from "../core/check.ts";
import { type Band, bandsOf } from "../core/marks.ts";
import { withoutUnresolvedMarks } from "../core/paste/traced.ts";
import type { CheckStrings } from "./en.ts";

export interface LabelledBand extends Band {
  readonly label: string;
}

const VALUE_LENGTH_MAX = 120;
/** systemd keeps a comment as a part of the name. */
const COMMENT_AFTER_NAME = /(?<=.)#.*/;

export function labelledBands(paste: string, check: Check, text: CheckStrings): LabelledBand[] {
  return bandsOf(paste, check).map((band) => {
    const labels = band.members.map((index) => labelOf(check.members[index]!, text));
    if (labels.length > 1) return { ...band, label: text.bands.several(labels.length) };
    return { ...band, label: labels[0] ?? text.bands.shared };
  });
}

export function labelOf({ name, settings, launch }: CheckedMember, { bands }: CheckStrings): string {
  // If the boundary between two files is unclear, the name may belong to the other file.
  if (launch.doubt?.kind === "boundary") return bands.unclear;
  if (settings.has("name")) return quotable(name.replace(COMMENT_AFTER_NAME, ""));
  return launch.doubt === undefined ? bands.unnamed : bands.unclear;
}

/** Its name or, if that does not identify it, its place, such as "the second member". */
export function nameOf(member: CheckedMember, { members }: Check, text: CheckStrings): string {
  if (member.settings.has("name") && member.name !== "" && !hasNamesake(member, members)) {
    return labelOf(member, text);
  }
  return text.unnamed(members.indexOf(member) + 1, members.length);
}

/** Prepares pasted text for a sentence. Backticks mark code there, so a pasted one is replaced by a lookalike. */
export function quotable(text: string): string {
  const shown = visible(withoutUnresolvedMarks(text)).replaceAll("`", "ˋ");
  return shown.length > VALUE_LENGTH_MAX ? `${shown.slice(0, VALUE_LENGTH_MAX)}…` : shown;
}
