// Runs `flotilla go test` on the sample lab with the installed Go. `deno task bench go-lab` covers every bug
// and a thousand correct runs.

import assert from "node:assert/strict";
import { firstRuleViolation } from "../../core/go_lab/rule_violations.ts";
import { logLines } from "../../core/go_lab/log_text.ts";
import { stormsFor } from "../../core/go_lab/schedule.ts";
import { checkRun, isFailure } from "../../core/go_lab/verdict.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { runMaelstrom } from "../../tools/maelstrom/run.ts";
import { buildLab, type BuiltLab } from "../../tools/go_lab/build.ts";
import { failureReport, savedReport } from "../../tools/go_lab/failure_report.ts";
import { runTestOnce } from "../../tools/go_lab/one_run.ts";
import { SeededEnvironment } from "../../tools/go_lab/seeded_environment.ts";
import { GO_WORDS } from "../../tools/go_lab/words.ts";
import { WORDS } from "../../tools/logs/words.ts";
import { checkLog } from "../../jobs/checked_log.ts";
import { buildOwnLab, CORRECT_VARIANTS, failureName, LAB_FOLDER, MISTAKES, withVariant } from "./variants.ts";
import { runTask } from "#tests/support/task.ts";
import { install, reportSkipped } from "#tests/support/skipped.ts";

const hasGo = await Promise.try(() => new Deno.Command("go", { args: ["version"] }).output()).then(
  () => true,
  () => false,
);
if (!hasGo) reportSkipped("the tests of `go test`", install("Go"));

let building: Promise<BuiltLab> | undefined;

function goTest(name: string, fn: () => Promise<void>) {
  Deno.test({ name, fn, ignore: !hasGo });
}

async function run(variant: string, test: string, seed: number, isDetailed = false) {
  const { lab, unwatched } = await (building ??= buildOwnLab());
  assert.equal(unwatched, null);
  const ended = await runTestOnce(withVariant(lab, variant), { test, seed, isDetailed });
  return { test, seed, ...ended, ...checkRun(ended) };
}

/** The first seed usually fails, so it runs with details at once. */
async function firstFailure(variant: string, test: string, from = 1) {
  const first = await run(variant, test, from, true);
  if (isFailure(first.outcome)) return first;
  for (let seed = from + 1; seed < from + 40; seed++) {
    if (isFailure((await run(variant, test, seed)).outcome)) return await run(variant, test, seed, true);
  }
  throw new Error(`${variant} passes ${test}`);
}

async function reportOf(variant: string, test: string, lang: "en" | "zh" = "en", seed = 1) {
  const voice = { words: GO_WORDS[lang], logWords: WORDS[lang]!, paint: paintFor(false) };
  return failureReport(await firstFailure(variant, test, seed), voice, (await building!).library);
}

async function flotilla(cwd: string, variant: string, ...args: string[]) {
  return await runTask(["go", "test", "--cores", "1", ...args], { cwd, env: { VARIANT: variant } });
}

/** A copy of the lab, with `edit` applied to each file. */
function copyOfLab(folder: string, edit = (text: string) => text): void {
  for (const part of ["labrpc", "raft"]) {
    Deno.mkdirSync(`${folder}/${part}`, { recursive: true });
    for (const { name } of Deno.readDirSync(`${LAB_FOLDER}/${part}`)) {
      Deno.writeTextFileSync(
        `${folder}/${part}/${name}`,
        edit(Deno.readTextFileSync(`${LAB_FOLDER}/${part}/${name}`)),
      );
    }
  }
}

goTest("a seed reproduces its run regardless of printing and garbage collection", async () => {
  const once = await run("sound", "TestFlotillaSnapshots", 3);

  const [again, printing, other] = [
    await run("sound", "TestFlotillaSnapshots", 3),
    await run("soundAndPrints", "TestFlotillaSnapshots", 3),
    await run("sound", "TestFlotillaSnapshots", 4),
  ];

  assert.deepEqual(again.events, once.events);
  assert(printing.output.split("\n").length > 200, "so many lines make enough garbage for a collection");
  assert.deepEqual(printing.events, once.events);
  assert.notDeepEqual(other.events, once.events);
});

goTest("correct variants pass, and their logs are read through snapshots", async () => {
  for (const [at, variant] of CORRECT_VARIANTS.entries()) {
    for (const test of ["TestSnapshots3D", "TestFlotillaSnapshots"]) {
      const { outcome, sight, clusters } = await run(variant, test, at + 1, test === "TestSnapshots3D");

      assert.deepEqual([variant, test, outcome.kind, sight], [variant, test, "passed", "all"]);
      if (test === "TestSnapshots3D") {
        assert.equal(firstRuleViolation(clusters[0]!.notes)?.kind, undefined, variant);
      }
    }
  }
});

goTest("a loop that polls the clock passes, and is named", async () => {
  const { outcome, spinning } = await run("soundButSpins", "TestElection3A", 1);

  assert.equal(outcome.kind, "passed");
  assert.match((await building!).loops[spinning[0]! - 1]!, /^raft\.go:\d+$/);
});

goTest("reports the invariant that each bug violates, and the saved log shows the same", async () => {
  const seeds: Record<string, number> = {
    countsOldVotes: 2,
    countsOldAnswers: 2,
    figure8: 2,
    forgetsTerm: 1,
  };
  for (const [variant, part, ...right] of MISTAKES.filter(([variant]) => variant in seeds)) {
    const test = stormsFor([`Test${part}`]).at(-1)!;
    const { outcome, clusters: [cluster] } = await firstFailure(variant, test, seeds[variant]);

    const saved = checkLog(
      new TextEncoder().encode(logLines(cluster!.notes, ({ line }) => `note ${line}`).join("\n")),
    );

    assert(right.includes(failureName(outcome)), `${variant}: ${failureName(outcome)}`);
    assert(saved.kind === "log");
    assert.equal(saved.runs[0]!.notes[0]!.text, "note 1");
    const summarize = ({ contradictions }: typeof saved.runs[0] | typeof cluster & object) =>
      contradictions.map(({ rule, lines }) => [rule, lines[0].line, lines[1].line]);
    assert.deepEqual(saved.runs.map(summarize), [summarize(cluster!)], variant);
  }
});

goTest("a report names the answer that was counted, and the line that counted it", async () => {
  const report = await reportOf("countsOldVotes", "TestFlotillaElections", "en", 2);

  assert.match(report, /A leader has the votes of a majority/);
  assert.match(report, /← S\d RequestVoteReply \{Term:\d+ VoteGranted:true\} {2}election\.go:\d+ askForVote/);
  assert.match(await reportOf("countsOldVotes", "TestFlotillaElections", "zh", 2), /领导者必须获得多数票/);
});

/** These seeds fail with Go 1.19. With other versions, the test tries the following seeds. */
const CAUSES: readonly (readonly [variant: string, test: string, seed: number, report: RegExp])[] = [
  ["doesNotVoteForItself", "Elections", 1, /Likely cause: election\.go:\d+ campaign/],
  ["heartbeatClearsVote", "Elections", 4, /Likely cause: replication\.go:\d+ follow ← AppendEntries/],
  ["staysLeader", "Elections", 1, /Likely cause: raft\.go:\d+ seeTerm.*\n.*kept its role/],
  ["rejectionResetsTimer", "Elections", 1, /does not reset the election timer[^]*> .*← S\d RequestVote/],
  ["heartbeatKeepsTimer", "Elections", 1, /keeps its leader[^]*← S\d Heartbeat[^]*candidate.* campaign/],
  ["grantsOldRequests", "Elections", 1, /earlier term is rejected[^]*> .*← S\d RequestVote/],
  ["staleLogResetsTimer", "Commands", 1, /does not reset the election timer/],
  ["votesByTerm", "Commands", 1, /Likely cause: RequestVote, or a function that it called \(.*isAsNew/],
  ["halfCommits", "Commands", 1, /advanceCommit.*\n.*matchIndex is correct/],
  ["matchesWholeLog", "Commands", 1, /replicate\n.*was set higher/],
  ["countsOldAnswers", "Commands", 2, /replicate\n.*Ignore replies to requests from earlier terms/],
  ["ignoresPrevTerm", "Commands", 1, /does not match PrevLogTerm/],
  ["keepsConflicts", "Commands", 1, /did not store the leader's entry/],
  ["alwaysTruncates", "Commands", 2, /Likely cause: replication\.go:\d+ take.*\n.*truncated/],
  ["returnsWrongIndex", "Commands", 1, /index that Start returned[^]*Likely cause: raft\.go:\d+ Start/],
  ["candidateAppends", "Commands", 1, /Likely cause: raft\.go:\d+ Start/],
  ["appliesInGoroutines", "Commands", 2, /applied once and in order[^]*> .*applies .* deliver/],
  ["followerDoesNotSave", "Crashes", 1, /Missing persistence[^]*> .* take ← [^]*crashes\n.*starts\n/],
  ["forgetsVote", "Crashes", 4, /Likely cause: raft\.go:\d+ restore[^]*votes for[^]*crashes\n.*starts\n/],
  ["voteNotEncoded", "Crashes", 4, /Likely cause: raft\.go:\d+ persist\n.*saved bytes stayed the same/],
  ["offsetNotEncoded", "Snapshots", 1, /Likely cause: raft\.go:\d+ persist\n.*snapshot's index/],
  ["trimsTooLittle", "Snapshots", 1, /Likely cause: raft\.go:\d+ Snapshot\n/],
  ["snapshotGoesBack", "Snapshots", 19, /never moves the service backwards[^]*> .*InstallSnapshot/],
  ["snapshotNotSaved", "Snapshots", 1, /An installed snapshot is persisted[^]*> .*InstallSnapshot/],
  ["skipsAfterSnapshot", "Snapshots", 3, /seed 3,[^]*Likely cause: raft\.go:\d+ applier\n.*skipped entry/],
  ["trimsAgain", "Snapshots", 4, /panics[^]*\(\*Raft\)\.Snapshot/],
];

for (const [variant, test, seed, report] of CAUSES) {
  goTest(`the report on ${variant} names its cause`, async () => {
    assert.match(await reportOf(variant, `TestFlotilla${test}`, "en", seed), report);
  });
}

goTest("the saved run includes the report of a hang", async () => {
  const voice = { words: GO_WORDS.en, logWords: WORDS.en!, paint: paintFor(false) };

  const report = savedReport(
    await firstFailure("locksTwice", "TestAgreement3B"),
    voice,
    (await building!).library,
  );

  assert.match(report!, /The test hangs[^]*locks again/);
});

goTest("a hang names the holder of the mutex, and what it waits for", async () => {
  assert.match(
    await reportOf("locksTwice", "TestAgreement3B"),
    /took it at raft\.go:\d+ Start, and locks again:\n\s+raft\.go:\d+ GetState ← /,
  );
  assert.match(
    await reportOf("forgetsUnlock", "TestFlotillaCommands"),
    /Start, and has ended without Unlock/,
  );
  assert.match(
    await reportOf("spinsWithLock", "TestElection3A"),
    /ticker, and is in a loop that never sleeps/,
  );
  assert.match(
    await reportOf("appliesWithLock", "TestFlotillaSnapshots", "en", 2),
    /waits to send on a channel:\n\s+raft\.go:\d+ deliver/,
  );
});

const ORDER = { cwd: LAB_FOLDER, buildFlags: [], testFlags: [], limitMs: 0 };

goTest("checks a Clerk's responses even if the lab's test ignores them", async () => {
  const { lab } = await buildLab({ ...ORDER, target: "./kv" });
  const outcome = async (variant: string) =>
    checkRun(
      await runTestOnce(withVariant(lab, variant), { test: "TestAppends", seed: 1, isDetailed: false }),
    ).outcome.kind;

  assert.deepEqual([await outcome("sound"), await outcome("appendsTwice")], ["passed", "wrongAnswer"]);
  for (const test of ["TestLoopWithTimeout", "TestCheckerWithTimeout"]) {
    assert.equal((await runTestOnce(lab, { test, seed: 1, isDetailed: false })).exitCode, 0, test);
  }
});

goTest(
  "a tester's processes run in one program, their messages are observed, and a killed one stops",
  async () => {
    const { lab, hasProcesses } = await buildLab({ ...ORDER, target: "./daemon" });
    const play = () => runTestOnce(lab, { test: "TestFailover", seed: 1, isDetailed: false });

    const [once, again] = [await play(), await play()];

    const { outcome, sight } = checkRun(once);
    assert.deepEqual([hasProcesses, outcome.kind, sight], [true, "passed", "all"], once.output);
    assert(once.events.some((event) => event.kind === "answered" && event.method === "vote"));
    const [, killed, afterwards] = /^killed (\d)\n([^]*)/m.exec(once.output)!;
    assert.deepEqual([afterwards!.includes("alive"), afterwards!.includes(`alive ${killed}`)], [true, false]);
    assert.deepEqual(again, once);
  },
);

goTest("checks Maelstrom nodes reproducibly from a seed", async () => {
  const { lab } = await buildLab({ ...ORDER, target: "./node", isProgram: true });
  const play = (service: string, seed: number) => {
    const environment = new SeededEnvironment({ ...lab, env: { ...lab.env, SERVICE: service } }, seed);
    return environment.play(runMaelstrom([], 1, () => {}, { environment }));
  };

  const [right, stale, again, other] = [
    await play("lin-kv", 1),
    await play("seq-kv", 1),
    await play("seq-kv", 1),
    await play("seq-kv", 2),
  ];

  assert.deepEqual([right?.kind, stale?.kind], ["held", "breaks"]);
  assert.deepEqual(again, stale);
  assert.notDeepEqual(other, stale);
});

goTest(
  "the command finds a failure in a lab without go.mod, and prints the command that repeats it",
  async () => {
    const root = Deno.makeTempDirSync();
    copyOfLab(`${root}/src`, (text) => text.replace('"lab/labrpc"', '"labrpc"'));

    const found = await flotilla(`${root}/src/raft`, "votesTwice", "-run", "3A", "-count=3");
    const [, repeat] = /Repeat it {2}(.*)/.exec(found.stdout) ??
      assert.fail(found.stdout + found.stderr);
    const pasted = await new Deno.Command("sh", {
      args: ["-c", repeat!],
      cwd: `${root}/src/raft`,
      env: { VARIANT: "votesTwice" },
    }).output();
    const repeated = { ...found, code: pasted.code, stdout: new TextDecoder().decode(pasted.stdout) };

    assert.deepEqual([found.code, repeated.code], [1, 1]);
    const report = ({ stdout }: typeof found) => stdout.slice(stdout.search(/^\w+ fails with seed/m));
    assert.match(report(found), /A server votes once in a term/);
    assert.equal(report(repeated), report(found));
    assert.match(found.stdout, /run go test -race too/);
    assert(
      Deno.statSync(`${root}/src/raft/${/(?:deno\.json|flotilla)'? logs (\S+)/.exec(found.stdout)![1]}`)
        .size > 0,
    );
    Deno.removeSync(root, { recursive: true });
  },
);

goTest("a lab that does not compile gets Go's message about its own line", async () => {
  const root = Deno.makeTempDirSync();
  copyOfLab(
    root,
    (text) => text.replace('"lab/labrpc"', '"../labrpc"').replace("rf.restore()", "rf.restor()"),
  );

  const { code, stderr } = await flotilla(`${root}/raft`, "");

  assert.equal(code, 2);
  assert.match(stderr, /^\.\/raft\.go:\d+:\d+: rf\.restor undefined/m);
  Deno.removeSync(root, { recursive: true });
});

goTest("the reply to InstallSnapshot is saved under its own name", async () => {
  const { clusters: [cluster] } = await run("sound", "TestFlotillaSnapshots", 1, true);

  const lines = logLines(cluster!.notes.filter(({ rpc }) => rpc?.method === "snapshot"), () => "");

  const names = new Set(lines.flatMap((line) => JSON.parse(line).send ?? []));
  assert.deepEqual([...names], ["InstallSnapshot", "InstallSnapshotReply"]);
});
