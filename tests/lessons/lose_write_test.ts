// "Lose a write": its examples, and a few runs of random moves. lose_write_slow_test.ts has more.

import assert from "node:assert/strict";
import { LoseWrite, WRITES } from "#core/teaching/puzzles/lose_write.ts";
import { playRandomly } from "./lose_write_oracle.ts";

function playExample(name: string) {
  const game = new LoseWrite(WRITES[name]!);
  return { start: game.state, end: WRITES[name]!.example.map((move) => game.play(move)).at(-1)! };
}

Deno.test("the example loses a write that is on two disks", () => {
  const { start, end } = playExample("uncommitted");

  assert.deepEqual(start.members.map(({ hasWrite }) => hasWrite), [true, true, false, false, false]);
  assert.deepEqual([start.fate, end.fate], ["open", "lost"]);
});

Deno.test("with three copies, the example is stopped by the one member that both majorities share", () => {
  const { end } = playExample("committed");

  assert.deepEqual(end.election!.votes, ["down", "down", "olderLog", "itself", "granted"]);
  assert.equal(end.fate, "safe");
});

Deno.test("a stopped member cannot campaign", () => {
  const game = new LoseWrite(WRITES["committed"]!), { state } = game;

  assert.equal(game.play({ kind: "campaign", member: 0 }), state);
});

Deno.test("random moves get the votes that the disks predict", () => {
  for (const name of Object.keys(WRITES)) playRandomly(name, { seed: 1, moveCount: 25 });
});
