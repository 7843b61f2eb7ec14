// Every short sequence of moves on each goal, and some long random ones.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { GOALS, PlayedGoal } from "./played_goal.ts";
import { obeyHints, search, takeJudged } from "./search.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** How many moves the search makes, and the stages at which they can end. The hints then lead on to the end. */
const SEARCHES = {
  "commit/lose": [IS_LONG_FORM ? 3 : 2, ["open", "outOfReach", "reached"]],
  "commit/keep": [IS_LONG_FORM ? 3 : 1, ["open"]],
  "stale-leader/two": IS_LONG_FORM ? [3, ["open", "reached"]] : [2, ["open"]],
  "tolerance/stairs": IS_LONG_FORM ? [7, ["open", "reached"]] : [3, ["open"]],
  "two-sites/larger": [IS_LONG_FORM ? 4 : 2, ["open", "reached"]],
  "no-leader/only": IS_LONG_FORM ? [4, ["open", "reached"]] : [1, ["open"]],
  "longest-outage/only": [IS_LONG_FORM ? 2 : 1, ["open", "reached"]],
};
const WALK_COUNT = IS_LONG_FORM ? 8 : 2;
const WALK_LENGTH = 25;

for (const name of GOALS.keys()) {
  Deno.test(`${name}: no short sequence of moves leads to a false sentence or a dead end`, () => {
    const [moveCount, stages] = SEARCHES[name];

    assert.deepEqual(search(name, moveCount).stages, stages);
  });

  Deno.test(`${name}: nor does a long random one`, () => {
    for (let seed = 1; seed <= WALK_COUNT; seed++) {
      const prng = new Prng(seed);
      const goal = new PlayedGoal(name);

      while (goal.state.advice !== null && goal.state.turns.length < WALK_LENGTH) {
        const possible = goal.state.offers.filter(({ isPossible }) => isPossible);
        takeJudged(goal, possible.length > 0 ? possible[prng.below(possible.length)].move : "continue");
      }

      obeyHints(name, goal);
    }
  });
}
