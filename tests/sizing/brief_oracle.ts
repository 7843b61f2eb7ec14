// Judges a design by trying every set of failed members. It shares no code with the product.

import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";

/** Every way to put 1 to 9 members in this many sites. */
export function everyPlacement(siteCount: number): number[][] {
  return Array.from(
    { length: 10 ** siteCount },
    (_, code) => [...`${code}`.padStart(siteCount, "0")].map(Number),
  )
    .filter((counts) => total(counts) >= 1 && total(counts) <= 9);
}

export const total = (counts: readonly number[]) => counts.reduce((sum, count) => sum + count);

export function fits({ machines, latency }: Brief, counts: readonly number[]): boolean {
  return counts.every((count, site) => count <= machines[site]!) &&
    (latency === null || counts[latency.home]! > 0);
}

/** Each set of members whose failure breaks the brief, and how. */
export function breaches({ needs, latency }: Brief, counts: readonly number[]) {
  const siteOf = counts.flatMap((count, site) => new Array<number>(count).fill(site));
  const members = [...siteOf.keys()];
  const found: { down: number[]; kind: "stops" | "slow" }[] = [];
  for (let mask = 0; mask < 2 ** members.length; mask++) {
    const down = members.filter((member) => mask >> member & 1);
    const isSiteAnd = (more: number) =>
      counts.some((count, site) =>
        down.length <= count + more && down.filter((one) => siteOf[one] === site).length === count
      );
    const isNamed = needs.some((need) =>
      need === "member"
        ? down.length <= 1
        : need === "two-members"
        ? down.length <= 2
        : need === "site"
        ? isSiteAnd(0)
        : down.length <= 1 || isSiteAnd(1)
    );
    const isTimed = latency !== null && down.length <= Number(latency.coversUpgrades) &&
      !down.includes(siteOf.indexOf(latency.home));
    if ((isNamed || isTimed) && 2 * down.length >= members.length) found.push({ down, kind: "stops" });
    else if (isTimed) {
      // A copy takes its round trip, and 1 ms for the disk.
      const copyMs = (site: number) =>
        1 + (site === latency.home ? 0.5 : latency.near.includes(site) ? 2 : latency.farMs);
      const inTime = members.filter((one) =>
        !down.includes(one) && copyMs(siteOf[one]!) <= latency.writeMsMax
      );
      if (2 * inTime.length <= members.length) found.push({ down, kind: "slow" });
    }
  }
  return found;
}
