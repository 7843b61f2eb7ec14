// A wrong value may come from a variable that is right: `${HOST_2}` stands where `${HOST_3}` was meant. This file
// finds the edits that would use the other variable.

import type { Span } from "../paste/traced.ts";
import { type Edit, edited } from "./text_edits.ts";

/** `NAME=value`, also with quotes or after `export`, if the value has no variable. */
const DEFINITION = /(?<![\w-])(?<name>[A-Za-z_]\w{0,80})=["']?(?<value>[^\s"'$;]+)(?=["'\s;]|$)/dg;
/** Each is checked like a new paste, so their number is limited. */
const USES_MAX = 24;

/**
 * @param edits would correct the value in its definition.
 * @param commands are the lines of the members at fault.
 * @returns alternatives, of which at most one is right.
 */
export function referenceEdits(text: string, edits: readonly Edit[], commands: readonly Span[]): Edit[][] {
  const definitions = [...text.matchAll(DEFINITION)].map(({ groups, indices }) => {
    const [from, to] = indices!.groups!.value!;
    return { name: groups!.name!, value: groups!.value!, from, to };
  });
  const wrong = definitions.find(({ from, to }) => edits.every((edit) => from <= edit.from && edit.to <= to));
  if (wrong === undefined || edits.length === 0) return [];
  const shifted = edits.map((edit) => ({ ...edit, from: edit.from - wrong.from, to: edit.to - wrong.from }));
  const meantValue = edited(wrong.value, shifted);
  const meant = definitions.find(({ value }) => value === meantValue);
  if (meant === undefined) return [];

  const uses = [...text.matchAll(new RegExp(String.raw`(?<=\$\{?)${wrong.name}\b`, "g"))]
    .map(({ index }) => ({ from: index, to: index + wrong.name.length, text: meant.name }));
  const inCommands = uses.filter((use) => commands.some(({ from, to }) => from <= use.from && use.to <= to));
  return [inCommands, ...uses.slice(0, USES_MAX).map((use) => [use])];
}
