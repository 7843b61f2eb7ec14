// Edits of a text, by offset.

import type { Span } from "../paste/traced.ts";

/** Replaces the characters from `from` up to `to` with `text`. */
export interface Edit extends Span {
  readonly text: string;
}

/** Applies the edits, or returns null if they overlap. */
export function edited(text: string, edits: readonly Edit[]): string | null {
  let result = "";
  let end = 0;
  for (const edit of inOrder(edits)) {
    if (edit.from < end || edit.to < edit.from) return null;
    result += text.slice(end, edit.from) + edit.text;
    end = edit.to;
  }
  return result + text.slice(end);
}

/** Where each edit begins in the edited text. */
export function editedOffsets(edits: readonly Edit[]): number[] {
  let growth = 0;
  return inOrder(edits).map(({ from, to, text }) => {
    const offset = from + growth;
    growth += text.length - (to - from);
    return offset;
  });
}

/** Members that share a line ask for the same edit, which counts once. */
function inOrder(edits: readonly Edit[]): Edit[] {
  const editsByContent = new Map(edits.map((edit) => [`${edit.from} ${edit.to} ${edit.text}`, edit]));
  return [...editsByContent.values()].sort((a, b) => a.from - b.from);
}

export function insertion(at: number, text: string): Edit {
  return { from: at, to: at, text };
}
