// Programs on etcd's Go client leave a member that is cut off before their leases expire.

import assert from "node:assert/strict";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { toolTest, withBench } from "../support/tools.ts";
import { buildGoPrograms, play } from "./play.ts";

/** Shorter than etcd's. The client's own pauses of 500 ms stay, so the TTL shrinks less. */
const TIMING = { electionMs: 300, ttl: 7 };
/** streams_e2e_test.ts cuts off a follower. */
const TARGETS = IS_LONG_FORM ? ["follower", "leader"] : ["leader"];
const UNHARMED = {
  "registered": 12,
  "queued": 2,
  "watch got an event": 1,
  "strict watch: etcdserver: no leader": 1,
};

toolTest(
  ["go"],
  "twelve services, a lock, its waiter and an election outlast the isolation of their member",
  () =>
    withBench(async (bench) => {
      const libraries = { go: await buildGoPrograms(bench) };

      const outcomes = await Promise.all(
        TARGETS.map((target) => play({ libraries, fault: "isolate", target, ...TIMING })),
      );

      assert.deepEqual(outcomes, TARGETS.map(() => ({ go: UNHARMED })));
    }),
);
