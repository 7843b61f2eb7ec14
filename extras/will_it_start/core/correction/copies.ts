// A list (--initial-cluster) is copied to every member, and its mistakes with it. Only some members trip on one, so
// this file extends their corrections to every list that has the same mistake.

import { INITIAL_CLUSTER, type Member, textOf } from "../member/member.ts";
import type { Change } from "./edits.ts";

export function withCopies(changes: readonly Change[], members: readonly Member[]): Change[] {
  const newEntries = new Map<string, string>();
  const newLists = new Map<string, string>();
  const ofLists = changes.filter(({ member, flag }) => flag === INITIAL_CLUSTER && member.settings.has(flag));
  for (const { member, value } of ofLists) {
    const old = textOf(member, INITIAL_CLUSTER);
    const [before, after] = [old.split(","), value.split(",")];
    const removed = before.filter((entry) => !after.includes(entry));
    const added = after.filter((entry) => !before.includes(entry));
    // A change of single entries also fits a list that has them in another order.
    const isByEntry = before.length === after.length && removed.length === added.length;
    if (isByEntry) removed.forEach((entry, index) => newEntries.set(entry, added[index]!));
    else newLists.set(old, value);
  }
  const copies = members.filter(({ settings }) => settings.has(INITIAL_CLUSTER)).map((member): Change => {
    const old = textOf(member, INITIAL_CLUSTER);
    const value = newLists.get(old) ?? old.split(",").map((entry) => newEntries.get(entry) ?? entry).join();
    return { member, flag: INITIAL_CLUSTER, value };
  });
  return [...changes.filter((change) => !ofLists.includes(change)), ...ofLists.length > 0 ? copies : []];
}
