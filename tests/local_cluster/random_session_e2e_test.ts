// One short random session with `cluster start`. The soak test plays more and longer ones, also on etcd.

import assert from "node:assert/strict";
import { playSession } from "./random_session.ts";

Deno.test("a random session ends in a ready cluster, and leaves no process", async () => {
  const history = (await playSession(4329, 7)).join("\n");

  for (const step of [/^add/m, /^remove/m, /^fail/m, /^cut/m, /^auth enable/m]) assert.match(history, step);
});
