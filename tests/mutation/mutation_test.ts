// Tests the mutation runner itself: a mutant is killed exactly when a test notices it.

import assert from "node:assert/strict";
import { compile, compileModule } from "svelte/compiler";
import { transformWithOxc } from "vite";
import { readExplained } from "./explained.ts";
import { testMutants } from "./runner.ts";
import { reportOn } from "./report.ts";
import { makeSandbox } from "./sandbox.ts";

const POSITION = "core/member/raft/log_position.ts";
const CHECKSUM = "core/base/crc32c.ts";

/**
 * Does not check two positions in the same term. Once it has failed, it fails for ever, like a test after a
 * mutant that changed global state. No other mutant may be killed by that.
 */
const HALF_A_TEST = `
import { strict as assert } from "node:assert";
import { compareLogPosition } from "../../${POSITION}";
let hasChangedState = false;
Deno.test("the last term counts first", () => {
  compareLogPosition({ term: 1, index: 0 }, { term: 1, index: 0 });
  hasChangedState ||= compareLogPosition({ term: 2, index: 1 }, { term: 1, index: 9 }) <= 0;
  hasChangedState ||= compareLogPosition({ term: 1, index: 9 }, { term: 2, index: 1 }) >= 0;
  assert.ok(!hasChangedState);
});
`;

const CHECK_TEST = `
import { strict as assert } from "node:assert";
import { crc32c } from "../../${CHECKSUM}";
Deno.test("the checksum of nine digits is the one in the books", () => {
  assert.equal(crc32c(new TextEncoder().encode("123456789")), 0xe3069283);
});
`;

/** The test that kills each mutant. */
const KILLED_BY: ReadonlyMap<string, string | null> = new Map([
  ["a.term - b.term => a.term + b.term", "the last term counts first"],
  ["a.index - b.index => a.index + b.index", null],
  // Runs while the module is loaded.
  ["n < 256 => false", "the checksum of nine digits is the one in the books"],
  // An endless loop.
  ["at++ => at--", "the checksum of nine digits is the one in the books"],
]);
const SURVIVOR = `${POSITION}  a.index - b.index => a.index + b.index`;

Deno.test("a mutant that a test detects is killed, and an untested one survives", async () => {
  const root = await Deno.makeTempDir({ prefix: "flotilla-mutation-" });
  try {
    const sandbox = await makeSandbox(root, [POSITION, CHECKSUM]);
    await Deno.writeTextFile(`${root}/tests/mutation/half_test.ts`, HALF_A_TEST);
    await Deno.writeTextFile(`${root}/tests/mutation/check_test.ts`, CHECK_TEST);
    const mutants = sandbox.mutants.filter(({ change }) => KILLED_BY.has(change));

    const results = await testMutants(
      { root, mutants },
      ["tests/mutation/half_test.ts", "tests/mutation/check_test.ts"],
      { processCount: 1 },
    );
    const report = reportOn(
      "sample",
      results,
      readExplained(`# Why.\n${SURVIVOR}\n${POSITION}  gone => away`),
    );

    assert.deepEqual(new Map(results.map(({ mutant, by }) => [mutant.change, by])), KILLED_BY);
    assert.equal(report.percent, 75);
    assert.deepEqual(report.outdated, [`${POSITION}  gone => away`]);
    assert.doesNotMatch(report.text, /:\d+ {2}a\.index/, "an explained survivor is not listed");
  } finally {
    await Deno.remove(root, { recursive: true });
  }
});

Deno.test("a test that fails without any mutant is named", async () => {
  const root = await Deno.makeTempDir({ prefix: "flotilla-mutation-" });
  try {
    const sandbox = await makeSandbox(root, [POSITION]);
    const file = "tests/mutation/broken_test.ts";
    await Deno.writeTextFile(`${root}/${file}`, `Deno.test("reads", () => { throw new Error("no file"); });`);

    await assert.rejects(testMutants(sandbox, [file]), /without a mutant: "reads": Error: no file$/);
  } finally {
    await Deno.remove(root, { recursive: true });
  }
});

Deno.test("components, classes with state and workers' paths still build with their mutants", async () => {
  const root = await Deno.makeTempDir({ prefix: "flotilla-mutation-" });
  try {
    const component = "web/watch/parts/playback/EventTrack.svelte", module = "web/app/router.svelte.ts";
    const starter = "web/pages/lessons/exam/exam.svelte.ts";
    const { mutants } = await makeSandbox(root, [component, module, starter]);
    const read = (file: string) => Deno.readTextFileSync(`${root}/${file}`);

    assert.deepEqual(new Set(mutants.map(({ file }) => file)), new Set([component, module, starter]));
    assert.match(read(starter), /new Worker\(\s*new URL\("[^"]+", import\.meta\.url\)/);
    compile(read(component), { filename: component });
    compileModule((await transformWithOxc(read(module), module)).code, { filename: module });
  } finally {
    await Deno.remove(root, { recursive: true });
  }
});
