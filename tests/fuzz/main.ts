// deno task fuzz [--seed S] [--seconds N] [--target NAME]
//
// Fuzzes every decoder for N seconds (default 20), each from the seed (default: drawn, and printed). Findings
// are saved in tests/fuzz/corpus, and the test suite plays them from then on.

import { crc32c } from "#core/base/crc32c.ts";
import { defineCommand, readArguments } from "#workers/tools/cli/tool.ts";
import { keep } from "./corpus.ts";
import { allTargets } from "./targets/mod.ts";
import { fuzzWithWatchdog } from "./watch.ts";

const all = await allTargets();
const { flags } = readArguments(defineCommand({
  name: "./flotilla fuzz",
  usage: ["[FLAGS]"],
  about: "Fuzzes the project's own parsers and decoders.",
  flags: {
    seed: { value: "N", range: [0, Number.MAX_SAFE_INTEGER], help: "seed (default: a random one)" },
    seconds: {
      value: "N",
      range: [0.001, 86_400],
      fractions: true,
      default: 20,
      help: "time for each target",
    },
    target: { value: "NAME", choices: all.map(({ name }) => name), help: "only this target" },
  },
}));
const options = { ...flags, seed: flags.seed ?? crypto.getRandomValues(new Uint32Array(1))[0]! };
const targets = all.filter(({ name }) => options.target === null || name === options.target);
console.log(`seed ${options.seed}, ${options.seconds} s for each of ${targets.length} decoders`);
let inputCount = 0, findingCount = 0;
for (const { name } of targets) {
  const msMax = options.seconds * 1000;
  const tally = await fuzzWithWatchdog({ target: name, seed: options.seed, countMax: 1e9, msMax });
  inputCount += tally.inputCount;
  const validPercent = Math.round(tally.validCount * 100 / Math.max(1, tally.inputCount));
  console.log(
    `${name.padEnd(18)} ${String(tally.inputCount).padStart(9)} inputs, ${validPercent} % taken for valid`,
  );
  for (const { input, why } of tally.findings) {
    findingCount += 1;
    const check = crc32c(input).toString(16).padStart(8, "0");
    console.log(`  ${keep(name, `found-${check}`, input)}\n  ${why.split("\n").slice(0, 6).join("\n  ")}`);
  }
}
console.log(`${inputCount} inputs, ${findingCount} findings`);
Deno.exit(findingCount === 0 ? 0 : 1);
