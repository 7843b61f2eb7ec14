// A space-time picture as a log for ShiViz, https://bestchai.bitbucket.io/shiviz: first the expression that
// finds an event in it, then an empty line, then the events with their vector clocks.

import type { ClusterEvent } from "../events.ts";
import type { Flight } from "../frame/frame.ts";

export interface SpaceTimeEvent {
  readonly host: string;
  readonly text: string;
  /** Ids of the messages that it sends, and of those that it receives. */
  readonly sends?: readonly string[];
  readonly receives?: readonly string[];
}

export const SHIVIZ_EXPRESSION = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;

/** @param events in causal order. */
export function shivizText(events: readonly SpaceTimeEvent[]): string {
  const clocks = new Map<string, ReadonlyMap<string, number>>();
  const sent = new Map<string, ReadonlyMap<string, number>>();
  const lines = events.map(({ host, text, sends = [], receives = [] }) => {
    const name = host.replace(/\s+/g, "_") || "_";
    const clock = new Map(clocks.get(name));
    for (const id of receives) {
      for (const [other, count] of sent.get(id) ?? []) {
        clock.set(other, Math.max(count, clock.get(other) ?? 0));
      }
    }
    clock.set(name, (clock.get(name) ?? 0) + 1);
    clocks.set(name, clock);
    for (const id of sends) sent.set(id, clock);
    return `${name} ${JSON.stringify(Object.fromEntries(clock))}\n${text.replace(/\s+/g, " ").trim() || "-"}`;
  });
  return `${SHIVIZ_EXPRESSION}\n\n${lines.join("\n")}\n`;
}

export interface SpaceTimePart {
  readonly flights: readonly Flight[];
  /** Events of members, with their sentences. */
  readonly events: readonly { readonly event: ClusterEvent; readonly text: string }[];
  nameOf(id: Flight["from"]): string;
}

/** Exports the space-time diagram. Dropped and in-flight messages have no receive event. */
export function shivizOfPicture({ flights, events, nameOf }: SpaceTimePart, nowMs: number): string {
  const rows: (SpaceTimeEvent & { readonly atMs: number })[] = events.flatMap((
    { event: { atMs, member }, text },
  ) => member === null ? [] : [{ atMs, host: nameOf(member), text }]);
  for (const { messageId, from, to, sentAtMs, deliverAtMs, dropped, summary } of flights) {
    const [sender, receiver] = [nameOf(from), nameOf(to)];
    rows.push({ atMs: sentAtMs, host: sender, text: `to ${receiver}: ${summary}`, sends: [messageId] });
    if (dropped || deliverAtMs > nowMs) continue;
    rows.push({
      atMs: deliverAtMs,
      host: receiver,
      text: `from ${sender}: ${summary}`,
      receives: [messageId],
    });
  }
  // At one moment, what is sent comes before what arrives.
  const rank = ({ receives }: SpaceTimeEvent) => (receives === undefined ? 0 : 1);
  return shivizText(rows.sort((a, b) => a.atMs - b.atMs || rank(a) - rank(b)));
}
