// A refused addition, and each kind of failover once. every_failover_slow_test.ts has the rest.

import { replayTest } from "./replay.ts";

replayTest({ program: "flotilla", hasRunner: true, failovers: ["addition", 1] });
replayTest({ program: "etcd", hasRunner: false, failovers: [1, 4] });
