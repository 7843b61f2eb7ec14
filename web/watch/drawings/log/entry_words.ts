// An entry's full description, and the fallback for a command that does not fit into its cell.

import { fitLabel, fitName } from "#web/kit/geometry/text_fit.ts";
import { bytesText } from "#web/text/bytes.ts";
import type { logEn } from "./en.ts";
import type { Command } from "#web/watch/model/entry_command.ts";
import type { Fold, Slot } from "./log_slots.ts";

export const SIGNS = { noOp: "–", publish: "@", clusterVersion: "v" } as const;

/** An entry comes with its command. */
type NamedSlot =
  | Exclude<Slot, { kind: "entry" }>
  | Extract<Slot, { kind: "entry" }> & { readonly command: Command };

type Text = typeof logEn.matrix;

/** A slot in full, for its tooltip and for screen readers. */
export function describeSlot(slot: NamedSlot, text: Text): string {
  if (slot.kind === "empty") return text.noEntry;
  if (slot.kind !== "entry") return describeFold(slot, text);
  return text.spokenCell(`${slot.cell.term}`, describeCommand(slot.command, text), text[slot.cell.safety]);
}

export function describeFold(fold: Fold, text: Text): string {
  const count = text.folded[fold.kind](fold.count);
  const terms = fold.terms.map((term) => term ?? text.unreported).join(" / ");
  return fold.kind === "fold" ? text.spokenCell(terms, count, text[fold.safety]) : count;
}

export function describeCommand(command: Command, { entries }: Text): string {
  switch (command.kind) {
    case "put": {
      const { key, value, valueBytes, hasLease } = command;
      const put = value === null ? entries.keepsValue(key) : `${key}=${value}`;
      const sized = valueBytes === undefined ? put : `${put} (${bytesText(valueBytes)})`;
      return hasLease ? entries.leased(sized) : sized;
    }
    case "delete":
      return entries.delete[command.scope](command.key);
    case "txn":
      return entries.txn(command.key);
    case "compact":
      return entries.compact(command.revision);
    case "leaseGrant":
      return entries.leaseGrant(command.lease, command.ttl);
    case "leaseRevoke":
      return entries.leaseRevoke(command.lease);
    case "label":
      return command.label;
    default:
      return "name" in command ? entries[command.kind](command.name) : entries[command.kind];
  }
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
  const cutsValue = end < characters.length && kept.includes("=");
  const ending = () => `…${kept.join("")}${cutsValue ? "…" : ""}`;
  while (kept.length > 1 && fitLabel(ending(), unitsMax) !== ending()) kept.shift();
  return ending();
}
