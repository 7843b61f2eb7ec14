// Summarises each part of a cluster description, and says how much of it was assumed.

import { sitePairs } from "#core/cluster/sites/placement.ts";
import { type Description, type FieldName, statedValue } from "../model/description.ts";
import { isRoundTripAssumed } from "../model/guesses.ts";
import type { AnswerStrings } from "./en.ts";

export type Part = "roundTrips" | "leader" | "disk" | "workload";

export interface PartSummary {
  readonly part: Part;
  readonly lines: readonly string[];
  readonly assumed: "all" | "some" | null;
}

export function summaryOf(description: Description, { summary: text }: AnswerStrings): PartSummary[] {
  const { placement: { sites, roundTripsMs }, stated, workload } = description;
  const has = (name: FieldName) => statedValue(stated, name) !== null;
  const summary = (part: Part, lines: readonly string[], areStated: readonly boolean[]): PartSummary => ({
    part,
    lines,
    assumed: !areStated.includes(true) ? "all" : areStated.includes(false) ? "some" : null,
  });
  const pairs = sites.length === 1 ? [[0, 0] as const] : sitePairs(sites.length);
  const times = pairs.map(([a, b]) => roundTripsMs[a]![b]!);
  const named = pairs.map(([a, b], i) => `${sites[a]!.name}–${sites[b]!.name}\u00a0${times[i]}\u00a0ms`);
  const trips = () => {
    if (sites.length === 1) return text.local(times[0]!);
    if (sites.length === 3 && times[1] === times[2] && times[0] !== times[1]) {
      return text.farSite(named[0]!, times[1]!, sites[2]!.name);
    }
    return sites.length === 2 || (sites.length === 3 && new Set(times).size > 1)
      ? named.join(", ")
      : text.between([...new Set([Math.min(...times), Math.max(...times)])].join("–"));
  };
  const load = (["keys", "value-bytes", "writes", "retention"] as const).map(has);
  return [
    summary(
      "roundTrips",
      [trips()],
      pairs.map((pair) => !isRoundTripAssumed(description, pair)),
    ),
    ...(sites.length > 1
      ? [summary("leader", [text.leader(sites[description.leader]!.name)], [has("leader")])]
      : []),
    summary("disk", [text.disk(description)], has("fsync") ? [true] : [has("disk"), false]),
    summary("workload", text.workload(workload), has("workload") ? [true, ...load] : load),
  ];
}
