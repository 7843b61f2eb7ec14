// 100 MB over a link of 1 MB/s, with the default settings. Each test takes two minutes.

import assert from "node:assert/strict";
import { catchUpOverSlowLink } from "./slow_link.ts";

const PLAN = {
  bytesPerSecond: 1_000_000,
  valueCount: 20_000,
  valueBytes: 5_000,
  putsPerRound: 50,
  limitMs: 300_000,
};

// The leader saves a snapshot every 10,000 entries, so several during the transfer.
Deno.test("as release 3.7, a follower catches up with 100 MB from one snapshot, under steady writes", async () => {
  const result = await catchUpOverSlowLink({ ...PLAN, flags: ["--etcd-release", "3.7"] });

  assert.deepEqual(result, { snapshotCount: 1, caughtUp: true });
});

// The leader saves a snapshot every 100,000 entries, and then drops the entries that the follower lacks.
Deno.test("with no flags, a follower catches up with 100 MB from one snapshot, under steady writes", async () => {
  const result = await catchUpOverSlowLink({ ...PLAN, flags: [], valueCount: 110_000, valueBytes: 910 });

  assert.deepEqual(result, { snapshotCount: 1, caughtUp: true });
});

// Before its first snapshot, the leader keeps all that a connected follower lacks. One that is down for 30 s
// gets a snapshot instead, and a slow machine takes longer than that to write the values.
Deno.test("with no flags, a follower catches up with 100 MB from the log, under steady writes", async () => {
  const result = await catchUpOverSlowLink({ ...PLAN, flags: [], returnsEarly: true });

  assert.deepEqual(result, { snapshotCount: 0, caughtUp: true });
});
