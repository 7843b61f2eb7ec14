// What a cell says of its entry: a sign for bookkeeping, and of a long command the part that tells it apart.

import type { EntryCaption } from "#core/member/view/entry_labels.ts";
import { fitLabel, fitName } from "#web/kit/geometry/text_fit.ts";
import type { logEn } from "./en.ts";
import type { Slot } from "./log_slots.ts";

export const SIGNS = { noOp: "–", publish: "@", clusterVersion: "v" } as const;

/** A slot in full, for its tooltip and for screen readers. */
export function describeSlot(slot: Slot, text: typeof logEn.matrix): string {
  if (slot.kind === "empty") return text.noEntry;
  if (slot.kind === "entry") {
    return text.spokenCell(`${slot.cell.term}`, describeEntry(slot.cell, text), text[slot.cell.safety]);
  }
  const count = text.folded[slot.kind](slot.count);
  const terms = slot.terms.map((term) => term ?? text.unreported).join(" / ");
  return slot.kind === "fold" ? text.spokenCell(terms, count, text[slot.safety]) : count;
}

/** A client's command, such as `x=7`, explains itself. */
export function describeEntry({ label, internal }: EntryCaption, text: typeof logEn.matrix): string {
  if (internal === undefined) return label;
  return internal.kind === "publish" ? text.entries.publish(internal.name) : text.entries[internal.kind];
}

/** Beside "user/17=on", the command "user/18=on" becomes "…r/18". */
export function shortCommand(command: string, neighbours: readonly string[], unitsMax: number): string {
  const beginning = fitLabel(command, unitsMax);
  if (beginning === command) return command;
  const characters = [...command];
  const sharedCounts = neighbours.filter((other) => other !== command).map((other) => {
    const others = [...other];
    return characters.findIndex((character, at) => character !== others[at]);
  });
  const sharedCount = Math.max(0, ...sharedCounts);
  // A number at the end usually counts something, as in "+infra4".
  if (sharedCount === 0) return /\D\d$/.test(command) ? fitName(command, unitsMax) : beginning;

  let end = sharedCount + 1;
  while (/\d/.test(characters[end] ?? "") && end - sharedCount < unitsMax - 1) end += 1;
  if (end < [...beginning].length) return beginning;
  const kept = characters.slice(1, end);
  const ending = () => `…${kept.join("")}`;
  while (kept.length > 1 && fitLabel(ending(), unitsMax) !== ending()) kept.shift();
  return ending();
}
