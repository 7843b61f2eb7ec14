// A short test of a follower catching up over a slow link. slow_link_soak_test.ts has the long version.

import assert from "node:assert/strict";
import { catchUpOverSlowLink } from "./slow_link.ts";

Deno.test("a follower behind a slow link catches up from one snapshot while the leader saves several", async () => {
  const result = await catchUpOverSlowLink({
    flags: ["--snapshot-count", "20", "--snapshot-catchup-entries", "5"],
    bytesPerSecond: 500_000,
    valueCount: 40,
    valueBytes: 40_000,
    putsPerRound: 10,
    limitMs: 60_000,
  });

  assert.deepEqual(result, { snapshotCount: 1, caughtUp: true });
});
