// A few walks over the player's controls. walk_slow_test.ts has more.

import { walk } from "./walk.ts";

for (const seed of [1, 3, 8]) {
  Deno.test(`the player keeps its rules on a random walk, seed ${seed}`, () => walk(seed));
}
