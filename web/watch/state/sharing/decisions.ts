// What a sender has decided about the typed keys and values, so that Share asks about each of them only once.

import type { TypedItem } from "#core/cluster/timeline/held_values/typed_items.ts";

/** By item. "whileStored" allows a value only until it is deleted or overwritten. */
export type Decisions = Map<string, "whileStored" | "leaveOut" | "include">;

export type Verdict = "ask" | "leaveOut" | "include";

/** A decision covers only the items that were listed. */
export function decide(
  decisions: Decisions,
  items: readonly TypedItem[],
  verdict: Exclude<Verdict, "ask">,
): void {
  for (const item of items) decisions.set(idOf(item), item.mark === null ? "whileStored" : verdict);
}

export function verdictOn(items: readonly TypedItem[], decisions: Decisions): Verdict {
  // A rewind or an Undo can bring back a value that was left out.
  const isOpen = (item: TypedItem) => {
    const decision = decisions.get(idOf(item));
    return decision === undefined || (decision === "leaveOut" && item.mark === null);
  };
  if (items.some(isOpen)) return "ask";
  const isAllowed = (item: TypedItem) => item.mark === null || decisions.get(idOf(item)) === "include";
  return items.every(isAllowed) ? "include" : "leaveOut";
}

function idOf({ kind, key, detail }: TypedItem): string {
  return JSON.stringify([kind, key, detail]);
}
