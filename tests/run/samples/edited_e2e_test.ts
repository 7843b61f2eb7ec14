// Edited runs play in a process of their own, which has limits on its time and its memory.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { withBench } from "../../support/tools.ts";

Deno.test("a run with one edited field is refused or plays to its end, and never breaks an invariant", () =>
  withBench(async ({ root }) => {
    const script = ["tests/run/samples/play_edited.ts", `${root}/run.json`, "0", IS_LONG_FORM ? "150" : "16"];

    const { status, stdout, stderr } = spawnSync(
      Deno.execPath(),
      ["run", "-A", "--v8-flags=--max-old-space-size=512", ...script],
      { encoding: "utf8", timeout: 240_000 },
    );

    const lines = stdout.trim().split("\n");
    assert.equal(status, 0, `${lines.at(-1)}\n${stderr}`);
    assert(lines.includes("played") && lines.includes("failed"));
  }));
