// The shortest way to say which links are cut. The page cuts a partition link by link.

import type { MemberId } from "../../base/ids.ts";
import { isCut, type LinkCut, linkState } from "../../cluster/network/links.ts";

/** @param members their short names, which the cuts use as IDs. */
export function cutLines(
  { before, after }: Readonly<Record<"before" | "after", readonly LinkCut[]>>,
  members: readonly MemberId[],
): readonly string[] {
  const changes = [...linkLines("mend", without(before, after)), ...linkLines("cut", without(after, before))];
  if (changes.length <= 1) return changes;
  if (after.length === 0) return ["mend"];
  const sideOf = (one: MemberId) => members.filter((other) => linkState(after, one, other) === "open").join();
  const isPartition = members.every((a) =>
    members.every((b) => isCut(after, a, b) === (sideOf(a) !== sideOf(b)))
  );
  return isPartition ? [`partition ${[...new Set(members.map(sideOf))].join(" | ")}`] : changes;
}

function without(cuts: readonly LinkCut[], others: readonly LinkCut[]): readonly LinkCut[] {
  return cuts.filter(({ from, to }) => !isCut(others, from, to));
}

function linkLines(verb: string, links: readonly LinkCut[]): readonly string[] {
  return links.flatMap(({ from, to }) => {
    if (!isCut(links, to, from)) return `${verb} ${from} ${to} one-way`;
    return from < to ? `${verb} ${from} ${to}` : [];
  });
}
