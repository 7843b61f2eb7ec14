// Lessons count a quorum as Raft does.

import assert from "node:assert/strict";
import { haveQuorum } from "#core/teaching/lessons/lesson_events.ts";

Deno.test("under joint consensus, a side needs a majority of the old voters and of the new", () => {
  const [voters, oldVoters] = [["c", "d", "e"], ["a", "b", "c"]];
  const members = [..."abcde"].map((id) => ({ id, state: "running", applied: 9, voters, oldVoters }));
  const isQuorum = (side: string) => haveQuorum({ members }, members.filter(({ id }) => side.includes(id)));

  assert.deepEqual(["de", "ab", "cde", "bcd", "abde"].map(isQuorum), [false, false, false, true, true]);
});
