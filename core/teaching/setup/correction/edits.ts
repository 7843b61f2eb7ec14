// Changes a setting in the paste, in the syntax in which it is written there.

import { envNameOf } from "#core/etcd/flags/flag_table.ts";
import { ADVERTISE_PEER, type Member } from "../member/member.ts";
import type { Setting } from "../member/settings.ts";
import type { Span } from "../paste/traced.ts";

export interface Edit extends Span {
  readonly text: string;
}

/** Null if the edits overlap. Members that share a line ask for the same edit, which is applied once. */
export function edited(text: string, edits: readonly Edit[]): string | null {
  const distinct = [...new Map(edits.map((edit) => [JSON.stringify(edit), edit])).values()];
  let result = "";
  let end = 0;
  for (const edit of distinct.sort((a, b) => a.from - b.from)) {
    if (edit.from < end || edit.to < edit.from) return null;
    result += text.slice(end, edit.from) + edit.text;
    end = edit.to;
  }
  return result + text.slice(end);
}

export function insertion(at: number, text: string): Edit {
  return { from: at, to: at, text };
}

export interface Change {
  readonly flag: string;
  readonly value: string;
  /** Rewrites the setting itself. Otherwise only the part that differs changes, which may be in a variable. */
  readonly isInPlace: boolean;
}

/** No format needs quotes around these characters. Any other value is left for the reader to write. */
const PLAIN = /^[\w.,:/=@+-]+$/;

export function settingEdits(text: string, member: Member, change: Change): Edit[] {
  const given = member.settings.get(change.flag);
  if (given?.value.text === change.value || !PLAIN.test(change.value)) return [];
  if (given === undefined) return restoration(member, change) ?? addition(text, member, change);
  return change.isInPlace ? rewriting(text, given, change) : narrowEdit(given, change.value);
}

/** Removes the `#` from a line that already has the value. */
function restoration({ launch }: Member, change: Change): Edit[] | undefined {
  const comment = launch.commentedOut?.find(({ flag, value }) =>
    flag === change.flag && value === change.value
  );
  return comment && [{ ...comment.hash, text: "" }];
}

/** `--name db1`, as opposed to `--name=db1`. */
const FLAG_AND_SPACE = /^["']?--?[\w-]+ /;

function rewriting(text: string, { whole, value: old }: Setting, { flag, value }: Change): Edit[] {
  if (whole === undefined) return old.written ? [{ ...old.written, text: value }] : [];
  const separator = FLAG_AND_SPACE.test(text.slice(whole.from, whole.to)) ? " " : "=";
  return [{ ...whole, text: `--${flag}${separator}${value}` }];
}

/** Keeps the start and the end that both values have. One old character always goes, to give the edit a place. */
function narrowEdit({ value: old }: Setting, value: string): Edit[] {
  const keptMax = Math.min(old.text.length - 1, value.length);
  let startLength = 0;
  while (startLength < keptMax && old.text[startLength] === value[startLength]) startLength++;
  let endLength = 0;
  while (startLength + endLength < keptMax && old.text.at(-1 - endLength) === value.at(-1 - endLength)) {
    endLength++;
  }
  const offsets = old.at.slice(startLength, old.text.length - endLength);
  const from = offsets[0] ?? -1;
  const isContiguous = from >= 0 && offsets.every((offset, index) => offset === from + index);
  if (!isContiguous) return [];
  return [{ from, to: from + offsets.length, text: value.slice(startLength, value.length - endLength) }];
}

/** A setting, with the text of its line before and after its start. */
interface Neighbour {
  readonly at: number;
  readonly before: string;
  readonly after: string;
}

/** Writes a new setting before a neighbour, in that one's style. */
function addition(text: string, { settings }: Member, change: Change): Edit[] {
  const setting = settings.get(ADVERTISE_PEER) ?? settings.get("name");
  if (setting === undefined) return [];
  const { at, source } = setting;
  const before = text.slice(text.lastIndexOf("\n", at) + 1, at);
  const neighbour = { at, before, after: text.slice(at).split("\n", 1)[0]! };
  if (source === "file") return [newLine(neighbour, `${change.flag}: ${change.value}`)];
  return [source === "flag" ? newFlag(neighbour, change) : newVariable(neighbour, change)];
}

/** With the neighbour's indentation and bullet. */
function newLine({ at, before }: Neighbour, line: string): Edit {
  return insertion(at - before.length, `${before}${line}\n`);
}

const LIST_BULLET = /^\s*- $/;
/** Inside `["etcd", "--name=db1"]`. */
const IN_FLOW_LIST = /\[|["'],\s*$/;
/** The backslashes that continue a line; two in a here-document. */
const CONTINUATION = / \\+(?=\r?$)/;

function newFlag(neighbour: Neighbour, { flag, value }: Change): Edit {
  const { at, before, after } = neighbour;
  if (LIST_BULLET.test(before)) return newLine(neighbour, `--${flag}=${value}`);
  if (IN_FLOW_LIST.test(before) && /^["']/.test(after)) return insertion(at, `"--${flag}=${value}", `);
  const continuation = CONTINUATION.exec(after)?.[0];
  if (before.trim() === "" && continuation) return newLine(neighbour, `--${flag} ${value}${continuation}`);
  return insertion(at, `--${flag} ${value} `);
}

const AFTER_DOCKER_OPTION = /(?:-e|--env)[ =]["']?$/;
/** What may stand before a variable that has a line of its own. */
const VARIABLE_PREFIX = /^\s*(?:- |export |Environment=)?["']?$/;

function newVariable(neighbour: Neighbour, { flag, value }: Change): Edit {
  const { at, before, after } = neighbour;
  const name = envNameOf(flag);
  const quote = /["']$/.exec(before)?.[0] ?? "";
  if (AFTER_DOCKER_OPTION.test(before)) return insertion(at, `${name}=${value}${quote} -e ${quote}`);
  if (!VARIABLE_PREFIX.test(before)) return insertion(at, `${name}=${value} `);
  const separator = /^\w+:/.test(after) ? ": " : "=";
  return newLine(neighbour, `${name}${separator}${value}${quote}${CONTINUATION.exec(after)?.[0] ?? ""}`);
}

const END_OF_LINE = /^[ \t]*(?<backslashes>\\*)\r?(?:\n|$)/;
/** Blanks and continued line breaks. */
const GAP_AT_END = /(?:[ \t]|\\+\r?\n)*$/;

/** Removes a flag, and its line if nothing else is on it. */
export function removal(text: string, { from, to }: Span): Edit {
  const lineStart = text.lastIndexOf("\n", from) + 1;
  const before = text.slice(lineStart, from);
  const end = END_OF_LINE.exec(text.slice(to));
  const isAlone = LIST_BULLET.test(before) || (before.trim() === "" && end?.groups?.backslashes !== "");
  if (end !== null && isAlone) return { from: lineStart, to: to + end[0].length, text: "" };
  const gap = GAP_AT_END.exec(text.slice(Math.max(0, from - 200), from))![0];
  return { from: from - gap.length, to, text: "" };
}
