// Chooses the panel that replaces the cluster view in a step that has no cluster.

import { type Lesson, pageToVisit, parseScenario } from "#core/teaching/lessons/mod.ts";

/**
 * The kind of panel: "starts" starts members by hand, "years" simulates years of failures, "stress" measures
 * writes, and "board" is a puzzle. "nothing" is for a step whose commands are typed elsewhere.
 */
export type LessonTable = "starts" | "years" | "stress" | "board" | "nothing";

const BY_COMMAND: Readonly<Record<string, LessonTable>> = {
  etcd: "starts",
  years: "years",
  stress: "stress",
};

/** Returns null for a step with a cluster. An index past the end gives the last step's panel. */
export function tableOf(lesson: Lesson, stepIndex: number): LessonTable | null {
  const { board, goals } = lesson.steps[stepIndex] ?? lesson.steps.at(-1)!;
  if (board !== null && board.kind !== "history") return "board";
  if (goals.some((goal) => pageToVisit(goal) !== null)) return "nothing";
  const commandNames = lesson.steps.flatMap(({ setUp, solution }) =>
    parseScenario(`${setUp}\n${solution}`).map(({ command }) => command.name)
  );
  if (commandNames.includes("cluster")) return null;
  return commandNames.map((name) => BY_COMMAND[name]).find((table) => table !== undefined) ?? "nothing";
}
