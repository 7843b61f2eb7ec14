// Tries every short sequence of moves on a goal. The oracle judges each turn, and from each position that is
// reached, the hints must end the step.

import assert from "node:assert/strict";
import { type AttemptState, type Turn, withoutLastMove } from "#core/teaching/lessons/course/attempt.ts";
import { factsOf, judge } from "./oracle.ts";
import { PlayedGoal } from "./played_goal.ts";

/** No position is further than this from the end. */
const HINT_COUNT_MAX = 14;

/**
 * Sequences that lead to the same position, up to the members' names, are continued only once.
 * @param moveCount does not count "continue".
 */
export function search(name: string, moveCount: number) {
  const seen = new Set<string>();
  const leadToEnd = new Set<string>();
  const stages = new Set<string>();
  let sequenceCount = 0;
  let frontier = [new PlayedGoal(name).state];
  for (let depth = 0; depth < moveCount; depth++) {
    const next: AttemptState[] = [];
    for (const { turns, offers } of frontier) {
      for (const { move } of offers.filter(({ isPossible }) => isPossible)) {
        const goal = new PlayedGoal(name, turns);
        takeJudged(goal, move);
        if (goal.state.advice === "continue") takeJudged(goal, "continue");
        sequenceCount += 1;
        stages.add(goal.state.stage);
        if (seen.has(keyOf(goal.state))) continue;
        seen.add(keyOf(goal.state));
        if (goal.state.stage === "open") next.push(goal.state);
        obeyHints(name, goal, leadToEnd);
      }
    }
    frontier = next;
  }
  return { sequenceCount, positionCount: seen.size, stages: [...stages].sort() };
}

export function takeJudged(goal: PlayedGoal, turn: Turn): void {
  const before = factsOf(goal.step.moves.isFromStart ? new PlayedGoal(goal.name) : goal);
  try {
    goal.attempt.take(turn);
    if (turn !== "concede") judge(goal, before);
  } catch (cause) {
    const turns = goal.state.turns.map((one) => typeof one === "string" ? one : `${one.verb} ${one.target}`);
    throw new Error(`after ${turns.join(", ")}: ${goal.caption().join(" ")}`, { cause });
  }
}

/** @param leadToEnd positions from which the hints are known to end the step. It adds those on its way. */
export function obeyHints(name: string, from: PlayedGoal, leadToEnd = new Set<string>()): void {
  const isStuck = from.state.stage === "outOfReach";
  const goal = isStuck ? new PlayedGoal(name, withoutLastMove(from.state.turns)) : from;
  const way: string[] = [];
  while (goal.state.stage !== "reached" && !leadToEnd.has(keyOf(goal.state))) {
    const { advice, turns } = goal.state;
    assert.ok(
      advice !== null && way.length < HINT_COUNT_MAX,
      `the hints do not end ${JSON.stringify(turns)}`,
    );
    if (advice !== "continue") {
      assert.ok(goal.step.texts.en.moveHints[advice.verb ?? advice], "the hint has a text");
    }
    way.push(keyOf(goal.state));
    takeJudged(goal, advice);
  }
  for (const key of way) leadToEnd.add(key);
}

function keyOf({ stage, position, canConcede, repair }: AttemptState): string {
  const members = position.members.map(({ site, isRunning, isIsolated, isLeader, term, log }) =>
    JSON.stringify([site, isRunning, isIsolated, isLeader, term, log.map(({ term, label }) => [term, label])])
  );
  return JSON.stringify([stage, canConcede, repair, position.isLinkCut, members.sort()]);
}
