// What a replay calls a difference, and what it puts down to timing.

import assert from "node:assert/strict";
import { parseScenario } from "#core/teaching/lessons/mod.ts";
import { compareResults } from "#workers/tools/run/outcomes.ts";
import type { RealCluster } from "#workers/tools/run/real_cluster.ts";
import { maySteer, RealState } from "#workers/tools/run/real_state.ts";
import { simulate } from "#workers/tools/run/simulation.ts";
import { mirror } from "./mirror_members.ts";
import { played } from "./played.ts";
import { randomScenario, shrinkScenario } from "./random_scenarios.ts";

const scenario = (commands: string) =>
  `cluster seed=3; run until=converged; put x 1; ${commands}`.replaceAll("; ", "\n");
const lastLineOf = (commands: string) =>
  simulate(parseScenario(scenario(commands), "", { allowsBareCommands: true })).at(-2)!;

Deno.test("leadership is moved only after an election on both sides, from a member that could have won", () => {
  const steeredFrom = (commands: string, isNewTerm = true) => {
    const { election } = lastLineOf(`run for=1s; ${commands}; run for=2s`).state!;
    return ["infra1", "infra2", "infra3"].filter((winner) => maySteer(election, { winner, isNewTerm }));
  };

  assert.deepEqual(steeredFrom("crash n1"), ["infra2", "infra3"]);
  assert.deepEqual(steeredFrom("crash n1", false), []);
  assert.deepEqual(steeredFrom("crash n2; restart n2"), []);
  assert.deepEqual(steeredFrom("crash n2; put x 2; crash n1; restart n2"), ["infra3"]);
  assert.deepEqual(steeredFrom("cluster members=1; run for=1s; crash n1; wipe n1; restart n1"), ["infra1"]);
  assert.deepEqual(steeredFrom("transfer n2"), ["infra2"]);
});

Deno.test("a follower that could catch up while the real cluster was observed may win the next election", () => {
  const eligibleAfter = (cuts: string) =>
    lastLineOf(
      `cluster members=5 seed=2 disk=4ms; run until=converged; cut n1 n4; cut n1 n5; ${cuts}put x 7; ` +
        "crash leader; run until=new-leader; crash leader; heal; run until=new-leader",
    ).state!.election!.eligible.filter((name) => name > "infra3").sort();

  assert.deepEqual(eligibleAfter(""), ["infra4", "infra5"]);
  assert.deepEqual(eligibleAfter("partition n1,n2,n3,n4 | n5; cut n1 n4; "), ["infra4"]);
});

Deno.test("a stall explains a deposed leader, also while another part of the cluster holds an election", async () => {
  const state = lastLineOf("run for=1s; partition n1,n2 | n3; force-new-cluster n3; run for=2s").state!;
  assert.deepEqual(state.leaders, ["infra1", "infra3"]);
  const real = new RealState({
    observe: async () => ({ ...state, leaders: ["infra2", "infra3"] }),
    status: async () => ({ raftTerm: "9" }),
  } as unknown as RealCluster);

  // Blocks this thread for most of an election timeout.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 800);

  await assert.rejects(real.reach(state, [], "wait").finally(() => real.close()), /this machine stalled/);
});

Deno.test("an outcome that the simulator gives under other timing is no difference, and any other is", async () => {
  const reads = (value: string) =>
    played(
      scenario("get x serializable at=n2"),
      mirror((outcome) => outcome.replace("not found", `x=${value} (version 1)`)),
    );

  const [fresh, invented] = [await reads("1"), await reads("9")];

  assert.deepEqual([fresh.code, invented.code], [0, 1]);
  assert.match(fresh.output, /not found +≈ x=1/);
});

Deno.test("timing does not explain a leader that returns to power", async () => {
  const text = scenario("crash n1; run until=new-leader; restart n1; run for=3s");

  const { code } = await played(
    text,
    mirror((outcome, line) => line === "run for=3s" ? outcome.replace(/n\d/, "n1") : outcome),
  );

  assert.equal(code, 1);
});

Deno.test("a write that timed out explains its own value, but neither a lost write nor another key", () => {
  const line = lastLineOf("put x 2; put xy 1; partition n1,n2 | n3; put x 3 at=n3; get x prefix");
  const isExplained = (pairs: Record<string, string>) => {
    const encoded = (text: string) => new TextEncoder().encode(text);
    const kvs = Object.entries(pairs).map(([key, value]) => ({
      key: encoded(key),
      value: encoded(value),
      version: 1,
    }));
    return compareResults(line, [{ text: "other", response: { result: { kind: "range", kvs } } }])[0]!
      .dependsOnTiming === true;
  };

  assert(isExplained({ x: "3", xy: "1" }));
  assert(!isExplained({ x: "1", xy: "1" }));
  assert(!isExplained({ xy: "1" }));
  assert(!isExplained({ x: "3", xy: "3" }));
});

Deno.test("the verdict names the keys whose value was not compared", async () => {
  const lost = await played(scenario("partition n1 | n2,n3; put x 2 at=n1; put x 3 at=n2; heal"), mirror());
  const plain = await played(scenario("put x 2"), mirror());

  assert.match(lost.output, /agree\.[^]*^Not compared, .*: x \(2 or 3\)\.$/m);
  assert.doesNotMatch(plain.output, /Not compared/);
});

Deno.test("a line whose outcome depends on CheckQuorum being off is named before anything starts", async () => {
  const { code, output } = await played("cluster rules=textbook\nrun for=1s\ncut leader follower", mirror());

  assert.equal(code, 2);
  assert.match(output, /^test.txt:3: only the simulator .*CheckQuorum/);
});

Deno.test("shrinking keeps the steps that matter, with their waits", async () => {
  const text = `${randomScenario(1)}pause n1\nrun for=3s\nget z\n`;

  const shrunk = await shrinkScenario(text, async (shorter) => /put x 1.*pause/s.test(shorter));

  assert.match(shrunk, /^cluster .*\nrun until=converged\nput x 1\npause n1\nrun for=3s\n$/);
});
