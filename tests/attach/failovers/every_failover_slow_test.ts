// Both recordings in full.

import { replayTest } from "./replay.ts";

for (const program of ["flotilla", "etcd"] as const) {
  for (const hasRunner of [true, false]) replayTest({ program, hasRunner, failovers: ["addition", 30] });
}
