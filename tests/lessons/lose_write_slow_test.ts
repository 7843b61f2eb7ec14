// Random moves of "Lose a write", against the members' own disks and votes.

import assert from "node:assert/strict";
import { playRandomly } from "./lose_write_oracle.ts";

const SEEDS = Array.from({ length: 30 }, (_, at) => at + 2);
const VOTES = ["itself", "granted", "olderLog", "down", "unreachable"];
const seenIn = (name: string) =>
  new Set(SEEDS.flatMap((seed) => playRandomly(name, { seed, moveCount: 25 })));

Deno.test("random moves never lose the committed write, and each named refusal happened", () => {
  assert.deepEqual(seenIn("committed"), new Set([...VOTES, "safe"]));
});

Deno.test("random moves lose or commit the uncommitted write, and it can be lost until it is committed", () => {
  assert.deepEqual(seenIn("uncommitted"), new Set([...VOTES, "open", "safe", "doomed", "lost"]));
});
