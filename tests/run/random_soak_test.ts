// Runs random scenarios on etcd, and shrinks each disagreement to a short file in runs/.
// FLOTILLA_SEEDS=1001-1100 chooses other scenarios.

import assert from "node:assert/strict";
import { runTask } from "../support/task.ts";
import { randomScenario, shrinkScenario } from "./random_scenarios.ts";
import { REFERENCE_ETCD, referenceTest } from "./reference_etcd.ts";

/** A replay mostly waits. Each has a process of its own, so that none holds up another's relays. */
const PARALLEL_COUNT = 4;

referenceTest("random scenarios agree with etcd", async () => {
  const [first, last = first] = (Deno.env.get("FLOTILLA_SEEDS") ?? "1-40").split("-").map(Number);
  const count = last! - first! + 1;
  assert(count > 0, "FLOTILLA_SEEDS takes a range such as 1001-1100");
  const seeds = Array.from({ length: count }, (_, at) => first! + at).values();
  const differences = new Map<number, string>();
  let timedCount = 0;

  await Promise.all(Array.from({ length: PARALLEL_COUNT }, async () => {
    for (const seed of seeds) {
      const { code, stdout, stderr } = await replayed(randomScenario(seed));
      console.log(`seed ${seed}: ${code === 0 ? "agrees" : `\n${stdout}${stderr}`}`);
      if (code !== 0) differences.set(seed, stdout + stderr);
      else if (stdout.includes("≈")) timedCount += 1;
    }
  }));

  console.log(
    `${
      count - differences.size
    } of ${count} agree, ${timedCount} of them with an outcome that depends on timing`,
  );
  for (const [seed, output] of differences) {
    console.log(`Shrunk to ${await saveShrunk(seed, output)}`);
  }
  assert.deepEqual([...differences.keys()], []);
});

async function saveShrunk(seed: number, output: string): Promise<string> {
  const differingLine = (text: string) => /differ at line \d+: (.*)/.exec(text)?.[1];
  if (differingLine(output) === undefined) return `nothing: seed ${seed} did not run to a difference`;
  const text = await shrinkScenario(randomScenario(seed), async (shorter) => {
    const { code, stdout } = await replayed(shorter);
    return code === 1 && differingLine(stdout) === differingLine(output);
  });
  const file = `runs/differs-from-etcd-${seed}.txt`;
  Deno.mkdirSync("runs", { recursive: true });
  Deno.writeTextFileSync(file, text);
  return `${file}:\n${text}`;
}

function replayed(text: string): ReturnType<typeof runTask> {
  const file = Deno.makeTempFileSync();
  Deno.writeTextFileSync(file, text);
  return runTask(["run", file, "--etcd", REFERENCE_ETCD]).finally(() => Deno.remove(file));
}
