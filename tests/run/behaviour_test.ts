// Between elections, the simulator is no safer than etcd, and runs that were saved before it became so replay as they did.
// replay_soak_test.ts and packets_soak_test.ts show the same cases on etcd.

import assert from "node:assert/strict";
import {
  fileOf,
  openRun,
  readRunText,
  runFileToText,
  type RunReading,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { parseCommand, RecordedRun, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { readRunQuery, runQuery, stateQuery } from "#workers/share/run_link.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";

const ISOLATE = "partition n1,n2 | n3; run for=1s";
const STOP_ALL = "crash n1; crash n2; crash n3";
const OK = /^ok$/, ADDED = /^members: .*unstarted/, UNHEALTHY = /unhealthy cluster/;

/** The commands for three members with x=1, of which n1 leads, and the output of the last. */
const CASES: Readonly<Record<string, readonly [string, RegExp]>> = {
  "a wiped member is refused by a peer that remembers it": [
    "crash n3; wipe n3; restart n3",
    /already been bootstrapped/,
  ],
  "a wiped majority serves an empty database": [
    `${STOP_ALL}; wipe n1; wipe n2; restart n1; restart n2; run for=1s; get x`,
    /^nothing: revision 1/,
  ],
  "a wiped member that started in isolation panics when it hears the leader": [
    `${ISOLATE}; crash n3; wipe n3; restart n3; run for=1s; heal; run for=1s; expect role n3 stopped`,
    OK,
  ],
  "a new member exits if no peer answers": [
    `member add n4; ${STOP_ALL}; start n4`,
    /cannot fetch cluster info/,
  ],
  "a new member exits if the first peer has an old list": [
    "transfer n2; run for=1s; partition n1 | n2,n3; run for=2s; member add n4 learner; start n4",
    /it asked n1/,
  ],
  "a silent member counts as connected": [`${ISOLATE}; run for=60s; member add n4`, ADDED],
  "a member that is killed behind a partition counts as connected": [
    `${ISOLATE}; crash n3; member add n4`,
    ADDED,
  ],
  "a kill is noticed through a one-way cut": ["cut n3 n1 one-way; crash n3; member add n4", UNHEALTHY],
  "a silent connection ends at last": [`${ISOLATE}; run for=2m; member add n4`, UNHEALTHY],
  "a killed member does not count as connected": [`crash n3; ${ISOLATE}; member add n4`, UNHEALTHY],
  "the member that is asked judges by its own connections": [
    `${ISOLATE}; crash n2; restart n2; run for=1s; member add n4 at=n2`,
    UNHEALTHY,
  ],
  "five members grow with one of them down": [
    "cluster members=5; run for=1s; crash follower; run for=1s; member add n6",
    ADDED,
  ],
  "a healthy member cannot be removed while another is dead": ["crash n3; member remove n2", UNHEALTHY],
  "a healthy member can be removed while another is silent": [
    `${ISOLATE}; member remove n2`,
    /^members: n1, n3$/,
  ],
  "an idle leader keeps leading with a stalled disk": [
    "slow-disk n1 10s; run for=2s; expect leader n1 term=2",
    OK,
  ],
  "a leader with a stalled disk is replaced after a write": [
    "slow-disk n1 10s; put x 2 nowait; run until=new-leader limit=1s",
    /n[23] leads/,
  ],
  "a slow leader delays a write through a follower": [
    "slow-disk n1 100ms; put x 2 at=n2 nowait; run for=100ms; answer 2",
    /no answer yet/,
  ],
  "a member that restarts without a quorum serves no reads": [
    `${STOP_ALL}; restart n3; get x serializable`,
    /timed out/,
  ],
  "a held read is served once there is a leader": [
    `${STOP_ALL}; restart n3; get x serializable nowait; restart n2; run for=1s; answer 2`,
    /^x=1/,
  ],
  "a member that missed its removal runs while it is isolated": [
    `${ISOLATE}; member remove n3; run for=1s; get x serializable at=n3`,
    /^x=1/,
  ],
  "a member that missed its removal exits when it reaches a peer": [
    `${ISOLATE}; member remove n3; heal; run for=1s; expect role n3 removed`,
    OK,
  ],
};

for (const [name, [commands, output]] of Object.entries(CASES)) {
  Deno.test(name, () => assert.match(play(commands).output, output));
}

Deno.test("files, links and shared moments keep the behaviour and its state", async () => {
  const { run } = play(
    `${ISOLATE}; crash n3; wipe n3; restart n3; slow-disk n1 10s; put x 2 nowait; run for=20ms`,
  );
  const text = runFileToText(fileOf(run)), queries = [await runQuery(fileOf(run)), stateQuery(run)!];
  const stateOf = ({ plan, sim }: typeof run) => [
    plan.behaviour,
    sim.capture().slots.map((
      { silentPeers, restartedEmpty, member },
    ) => [silentPeers, restartedEmpty, member!.consensus.isBlocked, member!.service.beforeFirstLeader]),
  ];

  for (const reading of [readRunText(text), ...await Promise.all(queries.map(readRunQuery))]) {
    assert.deepEqual(stateOf(opened(reading)), stateOf(run));
  }
});

Deno.test("a scenario that names behaviour 2 plays as in release 0.6.0", () => {
  const runner = new ScenarioRunner();
  const commands =
    "cluster behaviour=2 seed=3 snapshot-count=5 catch-up=1; run until=converged; crash follower; " +
    "put a 1; put b 2; put c 3; put d 4; put e 5; put f 6; restart n2; restart n3; run for=1s";

  for (const line of commands.split("; ")) runner.run(parseCommand(line));

  assert.equal(runner.cluster!.sim.traceHash, "bcb5ed6f9c1ea3b0");
});

Deno.test("a scenario that names no behaviour gets the newest", () => {
  assert.equal(play("heal").run.plan.behaviour, BEHAVIOUR);
});

function play(commands: string) {
  const runner = new ScenarioRunner({ carry: RecordedRun.carry });
  const outputs = `cluster seed=3; run until=converged; put x 1; run for=210ms; ${commands}`.split(
    "; ",
  ).map((
    line,
  ) => runner.run(parseCommand(line)));
  const run = runner.cluster!.run.moment!();
  assert.equal(run.violation, null);
  return { output: outputs.at(-1)!, run };
}

function opened(reading: RunReading) {
  assert(reading.kind === "run");
  const opening = openRun(reading.file);
  assert(opening.kind === "open" && opening.agrees);
  return opening.run;
}
