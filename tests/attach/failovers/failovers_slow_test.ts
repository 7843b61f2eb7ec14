// The recordings have a refused addition, and then four kinds of failover in turns. The short form replays each kind
// twice for each program, and once more with or without the runner.

import { IS_LONG_FORM } from "../../support/long_form.ts";
import { replayTest } from "./replay.ts";

const WHOLE = ["addition", IS_LONG_FORM ? 30 : 8] as const;

replayTest({ program: "flotilla", hasRunner: false, failovers: WHOLE });
replayTest({ program: "etcd", hasRunner: true, failovers: WHOLE });
replayTest({ program: "flotilla", hasRunner: true, failovers: IS_LONG_FORM ? WHOLE : ["addition", 1] });
replayTest({ program: "etcd", hasRunner: false, failovers: IS_LONG_FORM ? WHOLE : [1, 4] });
