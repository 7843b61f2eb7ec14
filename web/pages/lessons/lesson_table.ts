// Chooses the panel that replaces the cluster view in a step that has no cluster.

import { type Lesson, pageToVisit, parseScenario } from "#core/teaching/lessons/mod.ts";

/**
 * The kind of panel: "starts" starts members by hand, "sizes" has several clusters side by side,
 * "moves" is the cluster with free moves, and "board" is a puzzle. "nothing" is for a step whose commands are typed elsewhere.
 */
export type LessonTable = "starts" | "sizes" | "moves" | "board" | "nothing";

/** Returns null for a step with a cluster. An index past the end gives the last step's panel. */
export function tableOf(lesson: Lesson, stepIndex: number): LessonTable | null {
  if (lesson.steps[stepIndex]?.moves) return "moves";
  if (lesson.sizes.length > 0) return "sizes";
  const { board, goals } = lesson.steps[stepIndex] ?? lesson.steps.at(-1)!;
  if (board !== null && board.kind !== "history") return "board";
  if (goals.some((goal) => pageToVisit(goal) !== null)) return "nothing";
  const commandNames = lesson.steps.flatMap(({ setUp, solution }) =>
    parseScenario(`${setUp}\n${solution}`).map(({ command }) => command.name)
  );
  if (commandNames.includes("cluster")) return null;
  return commandNames.includes("etcd") ? "starts" : "nothing";
}
