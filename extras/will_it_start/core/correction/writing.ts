// Proposes corrections of a pasted member that keep what the author meant, and change only how it is written: a
// typographic quote, a missing backslash, a misspelt flag.

import { editDistance } from "#core/base/edit_distance.js";
import { nearestWord } from "#core/base/nearest_word.ts";
import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import type { CheckedMember } from "../check.ts";
import type { Fault } from "../fault.ts";
import { flagsOf } from "../member/etcd_flags.ts";
import { INITIAL_CLUSTER, URL_FLAGS } from "../member/member.ts";
import { OPERATOR_IN_LIST, valuesOf } from "../paste/launch.ts";
import { endOf, startOf } from "../paste/traced.ts";
import { removal } from "./edits.ts";
import type { Proposal } from "./proposal.ts";
import { type Edit, insertion } from "./text_edits.ts";

interface FaultyMember {
  /** The whole paste. */
  readonly text: string;
  readonly member: CheckedMember;
  readonly release: SetupRelease;
}

export function writingProposals(faulty: FaultyMember): Proposal[] {
  return [
    { evidence: "writing", edits: lookalikeEdits(faulty) },
    { evidence: "writing", edits: syntaxEdits(faulty), values: tidiedValues(faulty.member) },
  ];
}

const ASCII: Readonly<Record<string, string>> = {
  "“": '"',
  "”": '"',
  "‘": "'",
  "’": "'",
  "–": "--",
  "—": "--",
  "，": ",",
  "：": ":",
  "＝": "=",
  "\u00a0": " ",
  "\u3000": " ",
  "\u200b": "",
};

/** Replaces the typographic characters that a blog or an input method has put into the member's settings. */
function lookalikeEdits({ text, member: { launch } }: FaultyMember): Edit[] {
  const offsets = valuesOf(launch).flatMap(({ at }) => at);
  return offsets.flatMap((from) => {
    const ascii = ASCII[text[from] ?? ""];
    return ascii === undefined ? [] : [{ from, to: from + 1, text: ascii }];
  });
}

/** `{NAME}`, where `${NAME}` was meant. */
const VARIABLE_WITHOUT_DOLLAR = /^\{\w+\}$/;

function syntaxEdits(faulty: FaultyMember): Edit[] {
  const { text, member } = faulty;
  const { kind, flag, value, other: expectedType, places: [at = 0] } = member.fault!;
  const readingFaults = member.readingFaults.filter((one) => one.kind === kind);
  switch (kind) {
    case "spacedBackslash":
      return member.launch.spacedBackslashes!.map(({ surplus }) => ({ ...surplus, text: "" }));
    case "cut":
    case "lostFlags":
      return member.launch.cutBy ? commaEdits(faulty) : backslashEdits(text, at + 1);
    case "notYaml":
      return member.launch.file!.brokenKeys.map((key) => ({
        from: endOf(key) - 1,
        to: endOf(key),
        text: ": ",
      }));
    case "unknownFlag":
      return spellingEdits(faulty);
    case "strayWord":
      return readingFaults.flatMap((stray) => gapEdits(faulty, stray));
    case "setTwice":
      return readingFaults.flatMap((twice) => duplicateEdits(faulty, twice));
    case "fileType": {
      const written = member.settings.get(flag)?.value.written;
      // A string gains quotes, and any other type loses them.
      const rewritten = expectedType === "string" ? `"${value}"` : value;
      return written ? [{ ...written, text: rewritten }] : [];
    }
    case "bareVariable": {
      const end = at + value.length;
      return [text[end] === ":" ? insertion(end + 1, ' "true"') : insertion(end, "=true")];
    }
    case "nameNotListed": {
      const lacksDollar = VARIABLE_WITHOUT_DOLLAR.test(value);
      return lacksDollar ? [insertion(member.settings.get("name")!.value.at[0]!, "$")] : [];
    }
    default:
      return [];
  }
}

function commaEdits({ text, member: { launch: { span } } }: FaultyMember): Edit[] {
  return [...text.slice(span.from, span.to).matchAll(OPERATOR_IN_LIST)].map(({ 0: operator, index }) => {
    const from = span.from + index;
    return { from, to: from + operator.length, text: "," };
  });
}

/** The rest of the line, with its backslash if it has one, and any blank lines after it. */
const LINE_END = /^[ \t]*\\?\s*(?=\n[ \t]*-)/;

/** A here-document doubles the backslash that continues a line. */
const DOUBLED_BACKSLASH = /\\\\$/m;

function backslashEdits(text: string, end: number): Edit[] {
  const gap = LINE_END.exec(text.slice(end))?.[0];
  if (gap === undefined) return [];
  const isInHereDocument = DOUBLED_BACKSLASH.test(text);
  return [{ from: end, to: end + gap.length, text: isInHereDocument ? " \\\\" : " \\" }];
}

const TYPOS_MAX = 2;
/** In a shorter flag, two letters make another word: `ca-file` is no slip for `crl-file`. */
const MISSPELT_LENGTH_MIN = 10;
/** No flag is this long, and comparing such a word with each would be slow. */
const FLAG_LENGTH_MAX = 100;

function spellingEdits({ text, member, release }: FaultyMember): Edit[] {
  const { flag, places: [at] } = member.fault!;
  const hyphenated = flag.replaceAll("_", "-");
  const meant = flag.length < FLAG_LENGTH_MAX ? nearestWord(hyphenated, [...flagsOf(release).keys()]) : null;
  // A flag of another release is no slip.
  if (meant === null || FLAGS_BY_NAME.has(flag) || member.settings.has(meant)) return [];
  const typosMax = flag.length < MISSPELT_LENGTH_MIN ? 0 : TYPOS_MAX;
  const from = text.indexOf(flag, at);
  const isSlip = from >= 0 && editDistance(hyphenated, meant) <= typosMax;
  return isSlip ? [{ from, to: from + flag.length, text: meant }] : [];
}

/** A line of a unit file, such as `Restart=always`. */
const DIRECTIVE = /^[A-Z]\w+=/;
const ENDS_IN_PORT = /:\d+$/;
const CONTINUATION = /[ \t]*\\+/;

/** Fixes the gap before a word that is no flag. */
function gapEdits({ text, member }: FaultyMember, stray: Fault): Edit[] {
  const { args } = member.launch;
  const { value: word, other: previousWord } = stray;
  const wordStart = stray.places[1]!;
  const index = args.findIndex((one) => startOf(one) === wordStart);
  const previousEnd = args[index - 1]?.written?.to;
  if (previousEnd === undefined || wordStart < previousEnd) return [];
  const gap = { from: previousEnd, to: wordStart };

  // `--name = a` and `a = URL` lose both spaces.
  const next = args[index + 1]?.written;
  if (word === "=" && next) return [{ from: previousEnd, to: next.from, text: "=" }];
  if (previousWord === "=") return [];
  // `--client-cert-auth true` becomes `--client-cert-auth=true`.
  if (word === "true" || word === "false") return [{ ...gap, text: "=" }];
  // `a=URL, b=URL` and `--name= a` lose their space.
  const splitsValue = previousWord.endsWith(",") || previousWord.endsWith("=") || /^[,=]/.test(word);
  if (splitsValue) return [{ ...gap, text: "" }];
  // `a=URL b=URL` lacks its comma.
  if (ENDS_IN_PORT.test(previousWord) && word.includes("://")) return [{ ...gap, text: "," }];
  // A backslash after the last flag has pulled in the next line of the unit.
  if (DIRECTIVE.test(word)) return [{ ...gap, text: text.slice(gap.from, gap.to).replace(CONTINUATION, "") }];
  return [];
}

/** Removes a flag that only repeats its variable. */
function duplicateEdits({ text, member: { settings, launch } }: FaultyMember, twice: Fault): Edit[] {
  const { whole, value } = settings.get(twice.flag) ?? {};
  const isSame = value?.text === launch.env.get(twice.value)?.value.text;
  return whole && isSame ? [removal(text, whole)] : [];
}

/** Semicolons or blanks before the next `name=`. */
const WRONG_SEPARATOR = /[;\s]+(?=[\w-]+=)/g;
const TRAILING_COMMENT = /\s*#.*/;
const BLANKS = /\s/g;

function tidiedValues(member: CheckedMember): Record<string, string> {
  const { kind, flag, value, other: expectedType } = member.fault!;
  const withoutComment = value.replace(TRAILING_COMMENT, "").trim();
  if (kind === "badValue") {
    const tidied = expectedType === "urls"
      ? tidiedUrls(withoutComment, member)
      : withoutComment.toLowerCase();
    return { [flag]: tidied };
  }
  if (kind === "badList") {
    return { [INITIAL_CLUSTER]: tidiedUrls(member.list.replace(WRONG_SEPARATOR, ","), member) };
  }
  if (kind === "nameNotListed" && flag === INITIAL_CLUSTER) {
    return { [INITIAL_CLUSTER]: member.list.replace(BLANKS, "") };
  }
  return {};
}

/** Matches before the host of `10.0.1.10:2380` or `db1=10.0.1.10:2380`. */
const BEFORE_BARE_HOST = /(?<=^|=)(?=[\w.-]+:\d+$)/;
const FINAL_SLASH = /\/$/;

/** Removes a final slash or comma, and adds a missing scheme if the member uses only one. */
function tidiedUrls(list: string, { urls, settings }: CheckedMember): string {
  const given = URL_FLAGS.filter((flag) => settings.has(flag)).flatMap((flag) => urls[flag]);
  const schemes = [...new Set(given.map(({ scheme }) => `${scheme}://`))];
  const scheme = schemes.length === 1 ? schemes[0]! : "";
  const items = list.split(",").map((item) => item.trim()).filter(Boolean);
  return items.map((item) => item.replace(FINAL_SLASH, "").replace(BEFORE_BARE_HOST, scheme)).join();
}
