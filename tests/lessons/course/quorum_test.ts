// Lessons count a quorum as Raft does.

import assert from "node:assert/strict";
import { haveQuorum } from "#core/teaching/lessons/lesson_events.ts";

Deno.test("under joint consensus, a side needs a majority of the old voters and of the new", () => {
  const facts = { config: { voters: ["c", "d", "e"], votersOutgoing: ["a", "b", "c"] } };
  const members = [..."abcde"].map((id) => ({ id }));
  const isQuorum = (side: string) => haveQuorum({ facts }, members.filter(({ id }) => side.includes(id)));

  assert.deepEqual(["de", "ab", "cde", "bcd", "abde"].map(isQuorum), [false, false, false, true, true]);
});
