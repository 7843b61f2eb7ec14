// Builds the text edits that change, add or remove one etcd setting in the paste, in the syntax that the paste uses
// there: a flag, a variable or a YAML key.

import { envNameOf } from "#core/etcd/flags/flag_table.ts";
import { ADVERTISE_PEER, type Member } from "../member/member.ts";
import type { Setting } from "../member/settings.ts";
import type { Span } from "../paste/traced.ts";
import { differenceEdits } from "./differences.ts";
import { type Edit, insertion } from "./text_edits.ts";

export interface Change {
  readonly member: Member;
  readonly flag: string;
  readonly value: string;
}

/** No format needs quotes around these characters. Any other text is left for the user to write. */
const PLAIN = /^[\w.,:/=@+-]*$/;

/**
 * Changes only what differs, where that is written, which may be in a variable.
 * @returns null if the value cannot be written safely.
 */
export function narrowEdits(text: string, change: Change): Edit[] | null {
  const given = change.member.settings.get(change.flag);
  const edits = given && differenceEdits(given.value, change.value);
  return edits?.every((edit) => PLAIN.test(edit.text)) ? edits : settingEdits(text, change);
}

/** Adds the setting, or writes it anew. That also suits a value that a parser has changed, as by folding lines. */
export function settingEdits(text: string, change: Change): Edit[] | null {
  const given = change.member.settings.get(change.flag);
  if (given?.value.text === change.value) return [];
  if (!PLAIN.test(change.value)) return null;
  if (given === undefined) return uncommentEdits(change) ?? additionEdits(text, change);
  return rewriteEdits(text, { given, change });
}

/** Removes the `#` from a line that already has the value. */
function uncommentEdits(change: Change): Edit[] | undefined {
  const { launch } = change.member;
  const comment = launch.commentedOut?.find(({ flag, value }) =>
    flag === change.flag && value === change.value
  );
  return comment && [{ ...comment.hash, text: "" }];
}

/** `--name db1`, as opposed to `--name=db1`. */
const FLAG_AND_SPACE = /^["']?--?[\w-]+ /;

/** Returns null for a setting that uses a variable, because the mistake would stay in that. */
function rewriteEdits(text: string, { given, change }: { given: Setting; change: Change }): Edit[] | null {
  const { flag, value } = change;
  // Only a flag has a `whole`. For a variable or a YAML key, the value alone is replaced.
  const span = given.whole ?? given.value.written;
  const written = span ? text.slice(span.from, span.to) : "";
  if (span === undefined || written.includes("$")) return null;
  if (given.whole === undefined) return [{ ...span, text: value }];
  const separator = FLAG_AND_SPACE.test(written) ? " " : "=";
  return [{ ...span, text: `--${flag}${separator}${value}` }];
}

/** A setting, with the text of its line before and after its start. */
interface Neighbour {
  readonly at: number;
  readonly before: string;
  readonly after: string;
}

/** Writes a new setting before a neighbour, in that one's style. */
function additionEdits(text: string, change: Change): Edit[] | null {
  const { settings } = change.member;
  const setting = settings.get(ADVERTISE_PEER) ?? settings.get("name");
  if (setting === undefined) return null;
  const { at, source } = setting;
  const lineStart = text.lastIndexOf("\n", at) + 1;
  const [restOfLine = ""] = text.slice(at).split("\n", 1);
  const neighbour = { at, before: text.slice(lineStart, at), after: restOfLine };
  switch (source) {
    case "file":
      return [newLine(neighbour, `${change.flag}: ${change.value}`)];
    case "flag":
      return [newFlag(neighbour, change)];
    case "variable":
      return [newVariable(neighbour, change)];
  }
}

/** Inserts a line above the neighbour, with the same indentation and bullet. */
function newLine({ at, before }: Neighbour, line: string): Edit {
  return insertion(at - before.length, `${before}${line}\n`);
}

/** The `- ` before an item of a YAML list. */
const LIST_BULLET = /^\s*- $/;
const STARTS_WITH_QUOTE = /^["']/;
/** Inside `["etcd", "--name=db1"]`. */
const IN_FLOW_LIST = /\[|["'],\s*$/;
/** The backslashes that continue a line; two in a here-document. */
const CONTINUATION = / \\+(?=\r?$)/;

function newFlag(neighbour: Neighbour, { flag, value }: Change): Edit {
  const { at, before, after } = neighbour;
  if (LIST_BULLET.test(before)) return newLine(neighbour, `--${flag}=${value}`);
  const isInFlowList = IN_FLOW_LIST.test(before) && STARTS_WITH_QUOTE.test(after);
  if (isInFlowList) return insertion(at, `"--${flag}=${value}", `);
  const continuation = CONTINUATION.exec(after)?.[0];
  if (before.trim() === "" && continuation) return newLine(neighbour, `--${flag} ${value}${continuation}`);
  return insertion(at, `--${flag} ${value} `);
}

/** Text that ends in `-e ` or `--env="`. */
const AFTER_DOCKER_OPTION = /(?:-e|--env)[ =]["']?$/;
const QUOTE_AT_END = /["']$/;
/** `ETCD_NAME: db1`, as in a Compose file's `environment`. */
const YAML_KEY = /^\w+:/;
/** What may stand before a variable that has a line of its own. */
const VARIABLE_PREFIX = /^\s*(?:- |export |Environment=)?["']?$/;

function newVariable(neighbour: Neighbour, { flag, value }: Change): Edit {
  const { at, before, after } = neighbour;
  const name = envNameOf(flag);
  const quote = QUOTE_AT_END.exec(before)?.[0] ?? "";
  if (AFTER_DOCKER_OPTION.test(before)) return insertion(at, `${name}=${value}${quote} -e ${quote}`);
  if (!VARIABLE_PREFIX.test(before)) return insertion(at, `${name}=${value} `);
  const separator = YAML_KEY.test(after) ? ": " : "=";
  const continuation = CONTINUATION.exec(after)?.[0] ?? "";
  return newLine(neighbour, `${name}${separator}${value}${quote}${continuation}`);
}

/** The rest of a line that has nothing more than blanks and the backslashes that continue it. */
const END_OF_LINE = /^[ \t]*(?<backslashes>\\*)\r?(?:\n|$)/;
/** Blanks and continued line breaks. */
const GAP_AT_END = /(?:[ \t]|\\+\r?\n)*$/;

/** The search for the gap before a flag goes back this far, which keeps it fast. */
const GAP_LENGTH_MAX = 200;

/** Removes a flag, and its line if nothing else is on it. */
export function removal(text: string, { from, to }: Span): Edit {
  const lineStart = text.lastIndexOf("\n", from) + 1;
  const before = text.slice(lineStart, from);
  const end = END_OF_LINE.exec(text.slice(to));
  // The last line of a command is not simply dropped, because the backslash before it must go too.
  const isContinued = end?.groups?.backslashes !== "";
  const isOwnLine = LIST_BULLET.test(before) || (before.trim() === "" && isContinued);
  if (end !== null && isOwnLine) return { from: lineStart, to: to + end[0].length, text: "" };
  const preceding = text.slice(Math.max(0, from - GAP_LENGTH_MAX), from);
  const gap = GAP_AT_END.exec(preceding)![0];
  return { from: from - gap.length, to, text: "" };
}
