// Runs the monkey (monkey/monkey.ts) with any seeds.
//
//   deno task wander                            ten visitors from seed 1 on
//   deno task wander --seed 108 --visitors 1    this one again

import { defineCommand, readArguments } from "#workers/tools/cli/tool.ts";
import { closeAll, visit } from "../../support/browser.ts";
import { runMonkey } from "./monkey.ts";

const COMMAND = defineCommand({
  name: "./flotilla wander",
  usage: ["[FLAGS]"],
  about: "Random visitors click through the page. Any error in its console is reported.",
  flags: {
    seed: { value: "N", range: [0, 2 ** 31], default: 1, help: "seed of the first visitor" },
    visitors: { value: "N", range: [1, 100_000], default: 10, help: "number of visitors" },
    steps: { value: "N", range: [1, 100_000], default: 150, help: "actions of each visitor" },
  },
});

const { seed: firstSeed, visitors, steps } = readArguments(COMMAND).flags;

let found = 0;
for (let seed = firstSeed; seed < firstSeed + visitors; seed++) {
  const { faults: complaints } = await visit(
    "site",
    (_page, url) => runMonkey(url, { seed, stepCount: steps }),
  );
  found += complaints.length;
  console.log(`seed ${seed}: ${complaints.length === 0 ? "nothing to complain of" : complaints.join("\n")}`);
}
await closeAll();
Deno.exit(found === 0 ? 0 : 1);
