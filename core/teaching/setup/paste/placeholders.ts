// Finds templates, redacted addresses and omitted lines, which hide what etcd would really get.

import { type Doubt, doubt } from "../cannot_tell.ts";
import type { Traced } from "./traced.ts";

/** The start of `{{ name }}` or `{% if … %}`. */
const TEMPLATE = /\{\{|\{%/;
const PLACEHOLDERS = [
  /(?<!<)<\p{L}[\p{L}\w .-]{0,30}>/u, // <your IP>, but not the here-document in `cat <<EOF > file`
  /\bx{1,3}\.x{1,3}\b|\.x{1,3}:/i, // 10.0.x.x
  /\*\*\*/,
  /\.\.\.|…/,
];
const COMMENT = /(?<!\S)#.*/g;

export function placeholderIn({ text, at }: Traced): Doubt | undefined {
  // Blanks replace each comment, so that the offsets of the other characters stay the same.
  const code = text.replace(COMMENT, (comment) => " ".repeat(comment.length));
  const template = TEMPLATE.exec(code);
  if (template !== null) return doubt("form", "template", at[template.index]);
  const found = PLACEHOLDERS.map((pattern) => pattern.exec(code)).find((match) => match !== null);
  return found && doubt("placeholder", found[0], at[found.index]);
}

const ONLY_DOTS = /^[.…]+$/;

/** A line of dots, which stands for lines that were left out. */
export function isOmission(line: string): boolean {
  return ONLY_DOTS.test(line);
}
