/// <reference lib="dom" />
// The part of the page's CSS that decides what is shown, and where words are separated. The DOM library's own
// `getComputedStyle` matches every rule against every ancestor, which would take most of a test's time.

import { Window } from "happy-dom";

const PROPERTIES = ["display", "visibility", "position", "white-space"] as const;
type Property = typeof PROPERTIES[number];

interface Rule {
  readonly selector: string;
  readonly media: readonly string[];
  readonly values: readonly (readonly [Property, value: string, isImportant: boolean])[];
  /** Orders the cascade: by specificity, then by position. */
  readonly rank: number;
}

/** The rules by a class or a tag that their subject must have, or by "*". */
export type RuleIndex = ReadonlyMap<string, readonly Rule[]>;

const NOT_RENDERED = /^(head|script|style|template|noscript|title|defs|datalist)$/;
const BLOCKS =
  /^(html|body|div|p|h\d|ul|ol|li|dl|dt|dd|pre|section|article|aside|header|footer|main|nav|form|fieldset|legend|figure|figcaption|details|summary|dialog|blockquote|hr|table|caption|thead|tbody|tfoot|tr|option|text|foreignObject)$/;
const INLINE_BLOCKS = /^(button|input|select|textarea|meter|progress)$/;

export function indexRules(css: string): RuleIndex {
  const sheet = new (new Window().CSSStyleSheet)();
  sheet.replaceSync(css);
  const index = new Map<string, Rule[]>();
  let position = 0;
  const add = (rules, media: readonly string[]): void => {
    for (const rule of rules) {
      const kind = rule.constructor.name;
      if (kind === "CSSMediaRule") add(rule.cssRules, [...media, rule.conditionText]);
      if (kind === "CSSSupportsRule") add(rule.cssRules, media);
      if (kind !== "CSSStyleRule") continue;
      const { style } = rule;
      const values = PROPERTIES.filter((name) => style.getPropertyValue(name))
        .map((name) => [name, style.getPropertyValue(name), style.getPropertyPriority(name) !== ""] as const);
      if (values.length === 0) continue;
      for (const selector of splitList(rule.selectorText)) {
        if (selector.includes("::")) continue;
        const rank = 1e5 * specificityOf(selector) + position++;
        const subject = withoutArguments(selector).split(/[\s>+~]+/).at(-1)!;
        const key = /\.[\w-]+/.exec(subject)?.[0] ?? /^\w+/.exec(subject)?.[0] ?? "*";
        index.set(key, [...index.get(key) ?? [], { selector, media, values, rank }]);
      }
    }
  };
  add(sheet.cssRules, []);
  return index;
}

/** Splits at the commas outside parentheses. */
function splitList(list: string): string[] {
  const selectors = [""];
  let depth = 0;
  for (const letter of list) {
    depth += Number(letter === "(") - Number(letter === ")");
    if (letter === "," && depth === 0) selectors.push("");
    else selectors[selectors.length - 1] += letter;
  }
  return selectors.map((selector) => selector.trim());
}

function withoutArguments(selector: string): string {
  const shorter = selector.replace(/\([^()]*\)/g, "").replace(/\[[^\]]+\]/g, "[]");
  return shorter === selector ? selector : withoutArguments(shorter);
}

function specificityOf(selector: string): number {
  const counted = withoutArguments(selector).replaceAll(":where", "");
  const count = (pattern: RegExp) => counted.match(pattern)?.length ?? 0;
  return 1_000 * count(/#/g) + 30 * count(/[.:[]/g) + count(/(^|[\s>+~])\w/g);
}

export class Styles {
  readonly #rules: RuleIndex;
  readonly #matchesMedia: (query: string) => boolean;
  #computed = new WeakMap<Element, Record<Property, string>>();

  constructor(rules: RuleIndex, matchesMedia: (query: string) => boolean) {
    this.#rules = rules;
    this.#matchesMedia = matchesMedia;
  }

  /** Call this whenever the page may have changed. */
  forget(): void {
    this.#computed = new WeakMap();
  }

  of(element: Element): Record<Property, string> {
    let style = this.#computed.get(element);
    if (style === undefined) this.#computed.set(element, style = this.#compute(element));
    return style;
  }

  #compute(element: Element): Record<Property, string> {
    const { localName, parentElement } = element, parent = parentElement && this.of(parentElement);
    const style = {
      display: defaultDisplayOf(element),
      visibility: parent?.visibility ?? "visible",
      position: "static",
      "white-space": localName === "pre" ? "pre" : parent?.["white-space"] ?? "normal",
    };
    const values = ["*", localName, ...[...element.classList].map((name) => `.${name}`)]
      .flatMap((key) => this.#rules.get(key) ?? [])
      .filter(({ media, selector }) => media.every(this.#matchesMedia) && element.matches(selector))
      .sort((a, b) => a.rank - b.rank).flatMap(({ values }) => values);
    for (const [name, value] of values) style[name] = value;
    if (element.hasAttribute("style")) {
      for (const name of PROPERTIES) {
        style[name] = (element as HTMLElement).style.getPropertyValue(name) || style[name];
      }
    }
    for (const [name, value, isImportant] of values) if (isImportant) style[name] = value;
    const isBlockified = /flex|grid/.test(parent?.display ?? "") || /absolute|fixed/.test(style.position);
    if (isBlockified) style.display = style.display.replace(/^inline$/, "block").replace("inline-", "");
    return style;
  }

  /** Whether the element would have a box if its parent had one. */
  isRendered(element: Element): boolean {
    return this.of(element).display !== "none" && !isFolded(element);
  }

  isVisible(element: Element): boolean {
    for (let one: Element | null = element; one !== null; one = one.parentElement) {
      if (!this.isRendered(one)) return false;
    }
    return element.isConnected && this.of(element).visibility === "visible";
  }

  /** As `innerText`, with a single line break between blocks. */
  textOf(element: Element): string {
    const BREAK = "\u0001", SPACE = "\u0002", CELL = "\u0003";
    const read = (node: Node): string => {
      if (node.nodeType === node.TEXT_NODE) {
        const { visibility, "white-space": whiteSpace } = this.of(node.parentElement!);
        if (visibility !== "visible") return "";
        return /^(pre|break)/.test(whiteSpace)
          ? node.nodeValue!
          : node.nodeValue!.replace(/[ \t\n]+/g, SPACE);
      }
      if (node.nodeType !== node.ELEMENT_NODE) return "";
      const { display } = this.of(node as Element), text = () => [...node.childNodes].map(read).join("");
      if (node !== element && !this.isRendered(node as Element)) return "";
      if ((node as Element).localName === "br") return "\n";
      if (display === "table-cell") return text() + (node === element ? "" : CELL);
      return /^(inline|contents)/.test(display) ? text() : BREAK + text() + BREAK;
    };
    return read(element)
      .replace(
        new RegExp(`[${BREAK}${SPACE}${CELL}]+`, "g"),
        (gap, at, whole) =>
          at === 0 || at + gap.length === whole.length
            ? ""
            : gap.includes(BREAK)
            ? "\n"
            : gap.includes(CELL)
            ? "\t"
            : " ",
      );
  }
}

function defaultDisplayOf(element: Element): string {
  const { localName } = element;
  const isClosed = localName === "dialog" && !element.hasAttribute("open");
  if (NOT_RENDERED.test(localName) || element.hasAttribute("hidden") || isClosed) return "none";
  if (localName === "td" || localName === "th") return "table-cell";
  return BLOCKS.test(localName) ? "block" : INLINE_BLOCKS.test(localName) ? "inline-block" : "inline";
}

function isFolded({ localName, parentElement: parent }: Element): boolean {
  return parent?.localName === "details" && !parent.hasAttribute("open") && localName !== "summary";
}
