import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { describeIn } from "#core/cluster/sentences/event_describer.ts";
import type { Strings } from "#web/text/en.ts";

/** An event in a few words, as the time bar and the comparison of two runs show it. */
export function eventName(event: ClusterEvent, frame: ClusterFrame, text: Strings): string {
  return text.headline(describeIn(frame, event));
}

/** What two runs do where they diverge. If their events have one name, the whole sentences show the difference. */
export function divergenceCaptions(
  { mine, other }: Readonly<Record<"mine" | "other", ClusterEvent | null>>,
  frame: ClusterFrame,
  text: Strings,
): readonly string[] {
  const names = [mine, other].map((event) => event ? eventName(event, frame, text) : text.runs.nothing);
  if (mine === null || other === null || names[0] !== names[1]) return names;
  return [mine, other].map((event) => text.sentence(describeIn(frame, event)));
}
