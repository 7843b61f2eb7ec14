// Stands in for real members: it repeats the simulator's outcomes, after a test has changed some.

import { describeObservation } from "#workers/tools/run/observation.ts";
import { simulatedResults } from "#workers/tools/run/outcomes.ts";
import type { StartMembers } from "#workers/tools/run/replay.ts";

export function mirror(
  change: (outcome: string, line: string) => string = (outcome) => outcome,
): { start: StartMembers } {
  let text = "", reached = "";
  return {
    start: async () => ({
      perform: async (line) => {
        text = line.command.text;
        return simulatedResults(line).map((outcome) => ({ text: change(outcome, text) }));
      },
      reach: async (state, _notes, patience) =>
        patience === "once" ? reached : reached = change(describeObservation(state), text),
      explainDifference: () => [],
      close: async () => {},
    }),
  };
}
