// The output of every scenario is the one in its file. `deno task scenarios --rewrite` accepts a changed
// output; read the difference first.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { playScenario } from "#core/teaching/lessons/mod.ts";
import { scenarioFiles } from "./scenario_files.ts";
import { differenceText } from "./expectations.ts";

for (const file of scenarioFiles((folder) => readdirSync(folder))) {
  Deno.test(`scenario ${file.split("/").at(-1)} produces its expected output`, () => {
    const text = readFileSync(file, "utf8");

    const steps = playScenario(text, file);

    const difference = differenceText(steps, file);
    assert(difference === "", `\n${difference}\n\nplay it: ./flotilla scenarios ${file}`);
    assert(steps.length > 0 && text.startsWith("#"), "a scenario opens with its story and has steps");
  });
}
