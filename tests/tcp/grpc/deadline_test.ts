// Tests that deadlines fire and can be cancelled.

import assert from "node:assert/strict";
import { startDeadline } from "#workers/deno/grpc/deadline.ts";
import { stubGlobals } from "../../support/stub_globals.ts";

Deno.test("a deadline fires unless it is cancelled, whether before or after its timer is set", async () => {
  const passed: string[] = [];
  const last = Promise.withResolvers<void>();
  const start = (name: string, ms: number, then = () => {}) =>
    startDeadline(ms, () => {
      passed.push(name);
      then();
    });

  start("short", 1);
  start("short, cancelled", 2)();
  start("cancelled at once", 60)();
  start("long", 70, () => cancelLater());
  const cancelLater = start("cancelled later", 100);
  start("last", 130, last.resolve);
  await last.promise;

  assert.deepEqual(passed, ["short", "long", "last"]);
});

Deno.test("a deadline that has passed sets no negative timer, which would print a warning", () => {
  const delays: number[] = [];
  using _ = stubGlobals({ setTimeout: (_run: unknown, ms: number) => delays.push(ms) });

  startDeadline(-5, () => {});

  assert.deepEqual(delays, [0]);
});
