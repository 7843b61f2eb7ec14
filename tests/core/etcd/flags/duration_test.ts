// Tests the parser for Go-style durations.

import assert from "node:assert/strict";
import { durationMs } from "#core/etcd/flags/duration.ts";

Deno.test("durations are parsed in every format that Go accepts", () => {
  const forms: Readonly<Record<string, number | null>> = {
    "1h30m": 5_400_000,
    "1.5s": 1_500,
    ".5s": 500,
    "5.s": 5_000,
    "+2ms": 2,
    "0": 0,
    "-0s": 0,
    // The micro sign, and the Greek letter.
    "2000\u00b5s": 2,
    "2000\u03bcs": 2,
    "2000us": 2,
    "5000000ns": 5,
    "": null,
    "5": null,
    "-5s": null,
    ".s": null,
    "5 s": null,
    "5d": null,
    "s": null,
  };
  for (const [text, ms] of Object.entries(forms)) assert.equal(durationMs(text), ms, text);
});
