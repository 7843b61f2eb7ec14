/// <reference lib="dom" />
// What a page shows, as a few lines for a transcript. Small blocks share a line, and controls show their state:
//
//   [Crash the leader] | [Undo (disabled)] | Key [=x] | [x] All controls | Lessons <#/learn>

import { isChecked, isDisabled, normalized } from "./locator.ts";
import type { Styles } from "./styles.ts";
import type { DomWindow } from "./window.ts";

/** A block whose text is no longer than this takes one line. */
const LINE_LENGTH_MAX = 160;
const LABEL_LENGTH_MAX = 40;
/** Links to runs and pasted files are far longer. */
const VALUE_LENGTH_MAX = 60;
const BLOCK_SEPARATOR = " | ";
const BUTTONS = "button, [role=button], [role=tab], [role^=menuitem], [role=option], [role=switch]";
const CHOSEN =
  "[aria-pressed=true], [aria-selected=true], [aria-checked=true], [aria-current]:not([aria-current=false])";

/** @param leftOut a selector. */
export function linesOf(element: Element, leftOut?: string): readonly string[] {
  const { styles } = element.ownerDocument.defaultView as DomWindow;
  styles.forget();
  return splitLines(read(element, styles, leftOut));
}

/** The text of a node, with a line break around each block. */
function read(node: Node, styles: Styles, leftOut?: string): string {
  if (node.nodeType === node.TEXT_NODE) return readText(node, styles);
  if (node.nodeType !== node.ELEMENT_NODE) return "";
  const element = node as Element;
  if (!styles.isRendered(element) || element.hasAttribute("data-announcer")) return "";
  if (leftOut !== undefined && element.matches(leftOut)) return "";
  if (element.localName === "br") return "\n";
  const text = withState(
    element,
    () => [...element.childNodes].map((child) => read(child, styles, leftOut)).join(""),
  );
  const isInline = /^(inline|contents)/.test(styles.of(element).display);
  return isInline ? text : `\n${joinedIfShort(text)}\n`;
}

function readText(node: Node, styles: Styles): string {
  const style = styles.of(node.parentElement!);
  if (style.visibility !== "visible") return "";
  const keepsLineBreaks = /^(pre|break)/.test(style["white-space"]);
  return keepsLineBreaks ? node.nodeValue! : node.nodeValue!.replace(/\s+/g, " ");
}

function withState(element: Element, readContent: () => string): string {
  if (element.matches("input, textarea, select")) return describeField(element as HTMLInputElement);
  const content = readContent();
  const marks = [element.matches(CHOSEN) ? " (chosen)" : "", isDisabled(element) ? " (disabled)" : ""];
  if (element.matches(BUTTONS)) {
    const name = normalized(content) || element.getAttribute("aria-label");
    return `[${name ?? ""}${marks.join("")}]`;
  }
  if (element.matches("a[href]")) return `${content.trim()} <${shortened(element.getAttribute("href")!)}>`;
  return content;
}

function describeField(field: HTMLInputElement): string {
  if (field.type === "checkbox" || field.type === "radio") return isChecked(field) ? "[x] " : "[ ] ";
  if (field.type === "file" || field.type === "hidden") return "";
  if (field.localName !== "select") return `[=${shortened(field.value)}]`;
  const { options, selectedIndex } = field as unknown as HTMLSelectElement;
  return `[=${shortened(options[selectedIndex]?.textContent ?? "")}]`;
}

export function shortened(value: string): string {
  // A link ends with its compressed run, whose bytes depend on the runtime's zlib.
  const line = normalized(value).replace(/&j=.*/, "&j=…");
  return line.length > VALUE_LENGTH_MAX ? `${line.slice(0, VALUE_LENGTH_MAX)}…` : line;
}

function joinedIfShort(text: string): string {
  const lines = splitLines(text);
  const joined = lines.join(BLOCK_SEPARATOR);
  return joined.length <= LINE_LENGTH_MAX ? joined : joinLabels(lines).join("\n");
}

/** Joins neighbouring labels, of which a drawing has dozens. */
function joinLabels(lines: readonly string[]): readonly string[] {
  const joined: string[] = [];
  for (const [index, line] of lines.entries()) {
    const followsLabel = index > 0 && isLabel(lines[index - 1]!);
    const hasRoom = followsLabel && joined.at(-1)!.length < LINE_LENGTH_MAX;
    if (isLabel(line) && hasRoom) joined[joined.length - 1] += BLOCK_SEPARATOR + line;
    else joined.push(line);
  }
  return joined;
}

function isLabel(line: string): boolean {
  return line.length <= LABEL_LENGTH_MAX;
}

function splitLines(text: string): string[] {
  return text.split("\n").map(normalized).filter((line) => line !== "");
}
