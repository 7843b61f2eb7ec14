import assert from "node:assert/strict";
import { equalBytes, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { parseCommand, parseScenario, RecordedRun, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { exportScenario, recordingOf } from "#core/teaching/run/mod.ts";
import { runQuery, stateQuery } from "#workers/share/run_link.ts";
import { scenarioOfRun } from "#workers/tools/run/scenario_source.ts";
import { simulate } from "#workers/tools/run/simulation.ts";
import { mirror } from "./mirror_members.ts";
import { played } from "./played.ts";
import { randomScenario } from "./random_scenarios.ts";

const START = ["cluster seed=3", "run until=converged"];

function runOf(lines: readonly string[]) {
  const runner = new ScenarioRunner({ carry: RecordedRun.carry });
  for (const line of lines) runner.run(parseCommand(line));
  return runner.cluster!.run.moment!();
}

const exported = (lines: readonly string[]) => exportScenario(recordingOf(fileOf(runOf(lines))));
const stepsIn = (text: string) => text.match(/^(?!#|run |cluster ).+/gm);

Deno.test("a link's actions come back as the lines that made them", async () => {
  const lines = [
    "lease grant 7 ttl=600s at=n1",
    'put "a b" 值 lease=7 at=n2',
    "txn version(y)=0 then put y 1; del z else get y at=n1",
    "partition n1,n2 | n3",
    "get a prefix serializable at=n3",
    "heal",
    "member add n4 learner at=n1",
    "start n4",
    "cut n2 n3 one-way",
    "member remove n4 at=n1",
    "crash n3",
    "wipe n3",
    "restart n3",
  ];

  const { text, omissions } = await scenarioOfRun(
    `#/run?${await runQuery(fileOf(runOf([...START, ...lines])))}`,
  );

  assert.deepEqual([stepsIn(text), omissions], [lines, []]);
});

Deno.test("links that are cut together become one partition", () => {
  assert.deepEqual(stepsIn(exported([...START, "cut n1 n3", "cut n2 n3"]).text), ["partition n1,n2 | n3"]);
});

Deno.test("a write to a leader that was just cut off still reaches it as the leader", () => {
  const after = (...lines: string[]) => /^partition .*\n(.*)/m.exec(exported([...START, ...lines]).text)![1];

  assert.equal(after("partition n1 | n2,n3", "put x 2 at=n1"), "put x 2 at=n1");
  assert.equal(after("partition n1 | n2,n3", "run for=10s", "put x 2 at=n1"), "run for=5s");
  assert.equal(after("partition n1 | n2,n3", "put x 2 at=n2"), "run for=5s");
  assert.equal(after("partition n1,n2 | n3", "put x 2 at=n1"), "run for=5s");
});

Deno.test("whoever won the visitor's elections, crashing the leader still crashes the leader", async () => {
  for (let seed = 1; seed <= 4; seed++) {
    const { text } = exported([
      `cluster members=5 seed=${seed}`,
      "run for=2s",
      "crash leader",
      "run for=2s",
      "crash leader",
    ]);

    const { code, output } = await played(text.replace(/^crash (.*)/gm, "expect leader $1\n$&"));

    assert.equal(code, 0, output);
  }
});

Deno.test("what only the simulator can do is named and left out", () => {
  const { text, omissions } = exported([
    "cluster rules=textbook",
    "slow-disk n2 50ms",
    "link n1 n2 loss=10% one-way",
    "crash n3",
  ]);

  assert.deepEqual(stepsIn(text), ["crash n3"]);
  assert.match(
    omissions.join("\n"),
    /^your choice of Raft rules.*\nslow-disk n2 50 \(only the.*\nlink n1 n2 \(only the.*$/,
  );
});

Deno.test("a link to a moment says that it holds no actions", async () => {
  await assert.rejects(
    scenarioOfRun(`#/run?${stateQuery(runOf(START))}`),
    /not the actions.*Try this on real etcd/,
  );
});

Deno.test("any key and value is written exactly or left out, and never becomes a command", () => {
  const prng = new Prng(1), run = runOf(START), member = run.sim.leader()!;
  const pieces = [
    "a",
    "值",
    " ",
    '"',
    "\ncrash n1",
    "\r",
    "\u2028",
    "\ufeff",
    "at=n2",
    "nowait",
    "#",
    "----",
    "",
  ];
  const bytes = () => prng.chance(50) ? Uint8Array.of(255) : utf8(prng.pick(pieces) + prng.pick(pieces));
  const puts = Array.from({ length: 150 }, () => putRequest({ key: bytes(), value: bytes() }));
  for (const request of puts) run.act({ kind: "request", member, request });

  const { text } = exportScenario(recordingOf(fileOf(run)));

  const lines = simulate(parseScenario(text, "", { allowsBareCommands: true })).slice(2, -1);
  assert(lines.length > 10);
  for (const { sent: [sent], command } of lines) {
    const request = sent?.request;
    assert(
      request?.kind === "put" &&
        puts.some((put) => equalBytes(put.key, request.key) && equalBytes(put.value, request.value)),
      command.text,
    );
  }
});

Deno.test("random runs export whole, to scenarios that real members can run", async () => {
  for (let seed = 1; seed <= 8; seed++) {
    const { text, omissions } = exported(randomScenario(seed).trim().split("\n"));

    assert.deepEqual([(await played(text, mirror())).code, omissions], [0, []], text);
  }
});
