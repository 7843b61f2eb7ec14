// Changes a setting in the paste, in the syntax in which it is written there.

import { envNameOf } from "../../etcd/flags/flag_table.ts";
import { ADVERTISE_PEER, type PastedMember } from "./member.ts";
import type { Span } from "./paste/traced.ts";

export interface Edit extends Span {
  readonly text: string;
}

/** Null if the edits overlap. Members that share a line ask for the same edit, which is applied once. */
export function edited(text: string, edits: readonly Edit[]): string | null {
  const distinct = [...new Map(edits.map((edit) => [JSON.stringify(edit), edit])).values()];
  let result = "", end = 0;
  for (const edit of distinct.sort((a, b) => a.from - b.from)) {
    if (edit.from < end || edit.to < edit.from) return null;
    result += text.slice(end, edit.from) + edit.text;
    end = edit.to;
  }
  return result + text.slice(end);
}

/** No format needs quotes around these characters. Any other value is left for the reader to write. */
const PLAIN = /^[\w.,:/=@+-]+$/;

/**
 * @param isInPlace rewrites the setting itself. Otherwise only the part that differs changes, where that is
 * written, which may be in a variable.
 */
export function setting(
  text: string,
  member: PastedMember,
  change: { flag: string; value: string; isInPlace: boolean },
): Edit[] {
  const { flag, value, isInPlace } = change, given = member.settings.get(flag);
  if (given?.value.text === value || !PLAIN.test(value)) return [];
  if (given === undefined) return addition(text, member, flag, value);
  if (isInPlace) {
    if (given.whole) {
      const separator = /^["']?--?[\w-]+ /.test(text.slice(given.whole.from, given.whole.to)) ? " " : "=";
      return [{ ...given.whole, text: `--${flag}${separator}${value}` }];
    }
    return given.value.written ? [{ ...given.value.written, text: value }] : [];
  }
  const { text: old, at } = given.value;
  let from = 0, kept = 0;
  while (from < old.length - 1 && old[from] === value[from]) from++;
  while (kept < Math.min(old.length - 1, value.length) - from && old.at(-1 - kept) === value.at(-1 - kept)) {
    kept++;
  }
  const offsets = at.slice(from, old.length - kept), first = offsets[0] ?? -1;
  const isContiguous = first >= 0 && offsets.every((offset, index) => offset === first + index);
  return isContiguous
    ? [{ from: first, to: first + offsets.length, text: value.slice(from, value.length - kept) }]
    : [];
}

/** Writes a new setting before a neighbour, in that one's style. */
function addition(text: string, { settings }: PastedMember, flag: string, value: string): Edit[] {
  const neighbour = settings.get(ADVERTISE_PEER) ?? settings.get("name");
  if (neighbour === undefined) return [];
  const { at, source } = neighbour,
    lineStart = text.lastIndexOf("\n", at) + 1,
    before = text.slice(lineStart, at);
  const insert = (offset: number, added: string) => [{ from: offset, to: offset, text: added }];
  if (source === "file") return insert(lineStart, `${before}${flag}: ${value}\n`);
  if (source === "flag") {
    if (/^\s*- $/.test(before)) return insert(lineStart, `${before}--${flag}=${value}\n`);
    return insert(
      at,
      /\[|["'],\s*$/.test(before) && /^["']/.test(text[at]!)
        ? `"--${flag}=${value}", `
        : `--${flag} ${value} `,
    );
  }
  const name = envNameOf(flag), quote = /["']$/.exec(before)?.[0] ?? "";
  if (/(?:-e|--env)[ =]["']?$/.test(before)) return insert(at, `${name}=${value}${quote} -e ${quote}`);
  if (!/^\s*(?:- |export |Environment=)?["']?$/.test(before)) return insert(at, `${name}=${value} `);
  const [line = ""] = text.slice(at).split("\n", 1), separator = /^\w+:/.test(line) ? ": " : "=";
  return insert(
    lineStart,
    `${before}${name}${separator}${value}${quote}${line.endsWith(" \\") ? " \\" : ""}\n`,
  );
}

/** Removes a flag, and its line if nothing else is on it. */
export function removal(text: string, { from, to }: Span): Edit {
  const lineStart = text.lastIndexOf("\n", from) + 1, before = text.slice(lineStart, from);
  const rest = /^[ \t]*(\\*)\r?(?:\n|$)/.exec(text.slice(to));
  if (rest && (/^\s*- $/.test(before) || (before.trim() === "" && rest[1]))) {
    return { from: lineStart, to: to + rest[0].length, text: "" };
  }
  const gap = /(?:[ \t]|\\+\r?\n)*$/.exec(text.slice(Math.max(0, from - 200), from))![0];
  return { from: from - gap.length, to, text: "" };
}
