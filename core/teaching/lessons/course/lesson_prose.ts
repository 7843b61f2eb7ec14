// The subset of Markdown that lessons are written in, as plain data, and checks that keep texts readable:
// unexplained terms, and steps that are too long. Markup that the page cannot draw is reported as a mistake
// with its line.

import type { Block, GlossaryTerm, Inline } from "./lesson.ts";
import type { Language } from "#core/base/language.ts";

/** A line of a file, numbered from 1. */
export interface Line {
  readonly line: number;
  readonly text: string;
}

export interface Problem {
  readonly line: number;
  readonly message: string;
}

/** Most words on one screen, and the number of Chinese characters that takes as long to read. */
export const WORDS_MAX = 140;
export const CHARACTERS_MAX = Math.floor(WORDS_MAX * 1.7);

/**
 * Parses paragraphs, lists (`- `), fenced code and tables.
 * @param onProse receives every paragraph and list item with its line.
 */
export function parseBlocks(
  lines: readonly Line[],
  problems: Problem[],
  onProse: (text: readonly Inline[], line: number) => void = () => {},
): readonly Block[] {
  const blocks: Block[] = [];
  const prose = (text: string, line: number) => {
    const parsed = parseInline(text, line, problems);
    onProse(parsed, line);
    return parsed;
  };
  for (let at = 0; at < lines.length;) {
    const { line, text } = lines[at]!;
    const take = (belongs: (text: string) => boolean) => {
      const from = at;
      while (at < lines.length && belongs(lines[at]!.text)) at += 1;
      return lines.slice(from, at);
    };
    if (text.trim() === "") {
      at += 1;
    } else if (text.startsWith("```")) {
      at += 1;
      const body = take((one) => !one.startsWith("```"));
      if (at >= lines.length) problems.push({ line, message: "a code fence stays open" });
      at += 1;
      blocks.push({ kind: "code", text: body.map((one) => one.text).join("\n") });
    } else if (text.startsWith("- ")) {
      const body = take((one) => one.startsWith("- ") || one.startsWith("  "));
      const items: Line[] = [];
      for (const one of body) {
        const last = items.at(-1);
        if (one.text.startsWith("- ")) items.push({ line: one.line, text: one.text.slice(2) });
        else items[items.length - 1] = { ...last!, text: joined(last!.text, one.text.trim()) };
      }
      blocks.push({ kind: "list", items: items.map((item) => prose(item.text, item.line)) });
    } else if (text.startsWith("|")) {
      const rows = take((one) => one.startsWith("|")).map((one) => ({ ...one, cells: cellsOf(one.text) }));
      const width = rows[0]!.cells.length;
      for (const row of rows) {
        if (row.cells.length !== width) {
          problems.push({
            line: row.line,
            message: `a row of ${row.cells.length} cells in a table of ${width}`,
          });
        }
      }
      const shown = rows.filter(({ cells }) => !cells.every((cell) => /^:?-+:?$/.test(cell)));
      blocks.push({
        kind: "table",
        rows: shown.map((row) => row.cells.map((cell) => parseInline(cell, row.line, problems))),
      });
    } else if (/^(#|>|\d+\. |\* )/.test(text)) {
      problems.push({ line, message: `"${text.split(" ")[0]}" is not among the marks that lessons know` });
      at += 1;
    } else {
      const body = take((one) => one.trim() !== "" && !/^(- |\||```|#)/.test(one));
      const whole = body.map((one) => one.text.trim()).reduce(joined);
      blocks.push({ kind: "paragraph", text: prose(whole, line) });
    }
  }
  return blocks;
}

/** Joins two lines of a paragraph: between Chinese characters there is no blank. */
function joined(before: string, after: string): string {
  return HAN_OR_MARK.test(before.slice(-1)) && HAN_OR_MARK.test(after.slice(0, 1))
    ? before + after
    : `${before} ${after}`;
}

const HAN_OR_MARK = /[\u3000-\u303f\u4e00-\u9fff\uff00-\uffef]/;

function cellsOf(row: string): readonly string[] {
  return row.trim().replace(/^\||\|$/g, "").split("|").map((cell) => cell.trim());
}

/**
 * `**strong**`, `` `code` `` and `[a link](#/within/the/page)`, which cannot be nested.
 * @param addresses where links may lead.
 */
export function parseInline(
  text: string,
  line: number,
  problems: Problem[],
  addresses = /^#\/[\w/?=&+-]+$/,
): readonly Inline[] {
  const pieces: Inline[] = [];
  let from = 0;
  for (const match of text.matchAll(/\*\*([^*`]+)\*\*|`([^`]+)`|(?<!!)\[([^\]]+)\]\(([^)]+)\)/g)) {
    const [whole, strong, code, label, address] = match;
    if (address !== undefined && !addresses.test(address)) continue;
    if (match.index > from) pieces.push(text.slice(from, match.index));
    if (address !== undefined) pieces.push({ kind: "link", address, text: label! });
    else pieces.push(strong !== undefined ? { kind: "strong", text: strong } : { kind: "code", text: code! });
    from = match.index + whole.length;
  }
  if (from < text.length) pieces.push(text.slice(from));
  for (const piece of pieces) {
    if (typeof piece === "string" && /\*\*|`/.test(piece)) {
      problems.push({ line, message: `a mark stays open in "${piece}"` });
    }
    if (typeof piece === "string" && /\b[Ll]esson \d|第 ?\d+ ?课/.test(piece)) {
      problems.push({
        line,
        message: "the numbers of lessons change: link to it, as in [its name](#/learn/name)",
      });
    }
    if (typeof piece === "string" && /\]\(|!\[/.test(piece)) {
      problems.push({ line, message: "lessons have no links or pictures: they must hold offline" });
    }
  }
  return pieces;
}

/** The text without its marks. */
export function plainText(text: readonly Inline[]): string {
  return text.map((piece) => (typeof piece === "string" ? piece : piece.text)).join("");
}

/**
 * The text in blocks that is read from beginning to end: without commands and tables, which are for
 * reference.
 */
export function proseOf(blocks: readonly Block[]): readonly (readonly Inline[])[] {
  return blocks.flatMap((block) => {
    if (block.kind === "paragraph") return [block.text];
    return block.kind === "list" ? block.items : [];
  });
}

/** The beginning of a recipe. */
export function upToFirstCommand(blocks: readonly Block[]): readonly Block[] {
  return blocks.slice(0, blocks.findIndex(({ kind }) => kind === "code") + 1);
}

/**
 * The length of a text in the unit of its language's limit: words, or characters with a Latin word counted as
 * one.
 */
export function readingLength(texts: readonly (readonly Inline[])[], language: Language): number {
  let length = 0;
  for (const text of texts) {
    const plain = plainText(text);
    if (language === "en") length += plain.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
    else {
      length += [...plain].filter((one) => /[\u4e00-\u9fff]/.test(one)).length;
      length += plain.match(/[A-Za-z0-9][\w./:=-]*/g)?.length ?? 0;
    }
  }
  return length;
}

/** Abbreviations that readers of the lessons are expected to recognise. */
const COMMON = new Set(
  "OK URL URLs HTTP HTTPS TCP UDP DNS IP ID IDs API CPU SSD JSON SSH VM VMs GB MB KB GiB MiB KiB PUT GET SRV DHCP Mac Linux macOS CentOS GitHub GOPATH ETCD_"
    .split(" "),
);

/** Words that look like jargon and are not in the glossary. */
export function unexplained(
  text: readonly Inline[],
  glossary: readonly GlossaryTerm[],
  language: Language,
): string[] {
  const isKnown = (word: string) =>
    glossary.some(({ forms }) => [...forms.en, ...forms[language]].some((form) => form.includes(word)));
  return text.flatMap((piece) => {
    if (typeof piece !== "string" && piece.kind === "code") return [];
    const plain = typeof piece === "string" ? piece : piece.text;
    const found = plain.match(/\b(?:[A-Z][a-z]+[A-Z]\w*|[A-Z]{2,}\w*|[a-z]+[A-Z]\w*)\b/g) ?? [];
    return found.filter((word) => !COMMON.has(word) && !isKnown(word));
  });
}

interface TermForm {
  readonly form: string;
  readonly term: GlossaryTerm;
}

/**
 * Marks the first use of each term, in the order in which texts are passed; in Chinese with the English in
 * brackets. A term that an earlier lesson has introduced is marked again only where it is bold.
 */
export class TermMarker {
  readonly #language: Language;
  readonly #seen = new Set<string>();
  readonly #introduced: Set<string>;
  /** Forms by their first letter, longest first, so that "leader lease" is found before "leader". */
  readonly #forms: ReadonlyMap<string, readonly TermForm[]>;

  constructor(glossary: readonly GlossaryTerm[], language: Language, introduced = new Set<string>()) {
    this.#introduced = introduced;
    this.#language = language;
    const forms = glossary.flatMap((term) => term.forms[language].map((form) => ({ form, term })))
      .sort((a, b) => b.form.length - a.form.length);
    this.#forms = Map.groupBy(forms, ({ form }) => form.charAt(0).toLowerCase());
  }

  mark(text: readonly Inline[]): readonly Inline[] {
    return text.flatMap((piece): readonly Inline[] => {
      if (typeof piece === "string") return this.#markPlain(piece, this.#introduced);
      if (piece.kind !== "strong") return [piece];
      // A strong text that consists of a term only becomes that term; longer strong texts are left unchanged.
      const isTerm = this.#formsFrom(piece.text.charAt(0)).some(({ form }) =>
        form === piece.text || form === uncapitalized(piece.text)
      );
      const marked = isTerm ? this.#markPlain(piece.text, this.#seen) : [];
      return marked.some((one) => typeof one !== "string") ? marked : [piece];
    });
  }

  markBlocks(blocks: readonly Block[]): readonly Block[] {
    return blocks.map((block): Block => {
      switch (block.kind) {
        case "paragraph":
          return { ...block, text: this.mark(block.text) };
        case "list":
          return { ...block, items: block.items.map((item) => this.mark(item)) };
        case "table":
        case "code":
          return block;
      }
    });
  }

  #markPlain(text: string, known: ReadonlySet<string>): readonly Inline[] {
    const pieces: Inline[] = [];
    let plain = "";
    for (let at = 0; at < text.length;) {
      const found = this.#termAt(text, at);
      if (!found) {
        plain += text[at++];
        continue;
      }
      const shown = text.slice(at, at + found.form.length);
      at += found.form.length;
      if (known.has(found.term.id)) {
        plain += shown;
        continue;
      }
      this.#seen.add(found.term.id);
      this.#introduced.add(found.term.id);
      if (plain !== "") pieces.push(plain);
      pieces.push({ kind: "term", term: found.term.id, text: shown });
      const english = found.term.forms.en[0]!;
      const isBracketed = text[at] === "（" || shown.toLowerCase() === english.toLowerCase();
      plain = this.#language === "zh" && !isBracketed ? `（${english}）` : "";
      // A full-width bracket brings its own space.
      if (plain !== "" && text[at] === " ") at += 1;
    }
    if (plain !== "") pieces.push(plain);
    return pieces;
  }

  #termAt(text: string, at: number): TermForm | null {
    const isLatin = (one: string | undefined) => one !== undefined && /[A-Za-z0-9_-]/.test(one);
    if (isLatin(text[at]) && isLatin(text[at - 1])) return null;
    return this.#formsFrom(text.charAt(at)).find(({ form }) => {
      const piece = text.slice(at, at + form.length);
      const isSame = piece === form || uncapitalized(piece) === form;
      return isSame && !(isLatin(form.at(-1)) && isLatin(text[at + form.length]));
    }) ?? null;
  }

  #formsFrom(letter: string): readonly TermForm[] {
    return this.#forms.get(letter.toLowerCase()) ?? [];
  }
}

function uncapitalized(text: string): string {
  return text.slice(0, 1).toLowerCase() + text.slice(1);
}

/**
 * Strips the leading "Yes." from the correct option's feedback, for places that already mark it as correct.
 */
export function withoutYes([first, ...rest]: readonly Inline[]): readonly Inline[] {
  if (typeof first !== "string") return first === undefined ? [] : [first, ...rest];
  const sentence = first.replace(/^(?:(?:Yes|Right)[.:]\s+|对[。：])/u, "");
  // Names such as infra1, etcd and the key x keep their small letter.
  if (sentence === first || /^(?:infra\d|etcd|\w=)/.test(sentence)) return [sentence, ...rest];
  return [sentence.charAt(0).toUpperCase() + sentence.slice(1), ...rest];
}
