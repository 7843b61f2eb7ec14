// Correct algorithms must pass, and variants with one mistake must fail. Also checks the verdict's invariant,
// replayable run, blamed call and mistake.

import assert from "node:assert/strict";
import { installHost } from "../../core/host/install.ts";
import type { WholeCode } from "#core/cluster/student_code.ts";
import { checkWhole, wholePlan, type WholeVerdict } from "../../core/whole_algorithm/check_whole.ts";
import { sharedVariableIn } from "../../core/host/member/shared_variables.ts";
import { MILESTONES } from "../../core/whole_algorithm/milestones/mod.ts";
import { EXPECTATIONS } from "../../core/whole_algorithm/milestones/expectations.ts";
import { WHOLE_MISTAKES } from "../../core/whole_algorithm/review/mistakes.ts";
import { openRun, readRunText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { readMistakes, readWhole } from "../../content/exercises.ts";
import { openSandbox } from "../../jobs/sandbox/quickjs_sandbox.ts";
import { solution, sourceOf, VARIANTS } from "./variants.ts";
import { MilestoneTestRun } from "../../core/whole_algorithm/milestone_test_run.ts";
import { fromRaftMessage } from "../../core/host/member/message_codec.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";
import type { Message } from "#core/member/raft/message.ts";
import { runToEnd } from "#core/base/steps.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { en } from "#web/text/en.ts";
import { messageFacts } from "#web/watch/parts/stage/message_labels.ts";
import { paperFields } from "#web/watch/parts/stage/paper_fields.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

installHost(await openSandbox());

function verdictOn(code: Omit<WholeCode, "kind">, runsMax = 4): WholeVerdict {
  return runToEnd(checkWhole({ kind: "whole", ...code }, { runsMax }));
}

for (const name of (["figure-2", "positions"] as const).slice(0, IS_LONG_FORM ? 2 : 1)) {
  Deno.test(`a correct algorithm passes: ${name}`, () => {
    assert.equal(verdictOn({ source: solution(name) }).kind, "held");
  });

  Deno.test(`no test of a correct algorithm shows a refusal that did not happen: ${name}`, () => {
    const code = { kind: "whole", source: solution(name) } as const;
    const seen = new Set<string>();
    for (const { key, size, limits, play } of MILESTONES.flatMap(({ tests }) => tests)) {
      const plan = wholePlan(code, { size, seed: 1, limits: { snapshotCount: 100_000, ...limits } });
      const frame = new SimPicture().of(new SimRun({ plan }), { events: [], clock: {} as never });
      const onSend = (from: string, to: string, bytes: Uint8Array, atMs: number) => {
        // The oracle is the object that the code gave to `send`, which travels as JSON.
        const { type, success, voteGranted } = fromRaftMessage(decodeMessage(bytes) as Message) ?? {};
        const isRefusal = success === false || voteGranted === false;
        const flight = new SimPicture().sent(bytes, { from, to, atMs, isLost: true })!;
        const label = messageFacts(frame, { flights: [flight], text: en })[0]?.wordings[0] ?? "";
        const box = `${en.stage.summary(flight)} ${paperFields(flight, plan)}`;

        // The code gives no reason, so the page must give none.
        assert.equal(/^no\b.*/.exec(label)?.[0], isRefusal ? "no" : undefined, `${key} at ${atMs} ms`);
        assert.deepEqual([/rejected/.test(box), /false/.test(box)], [isRefusal, isRefusal], `${key}: ${box}`);
        assert.doesNotMatch(box, /mismatch/);
        seen.add(`${type} ${success}`);
      };
      play(new MilestoneTestRun(plan, { onSend }));
    }
    assert(seen.has("AppendEntriesReply true") && seen.has("AppendEntriesReply false"));
  });
}

if (IS_LONG_FORM) {
  Deno.test("accepts an algorithm that sets votedFor to a leader it did not vote for", () => {
    const before = 'my.role = "follower";\n  setTimer("election");\n  const isKnown';
    const source = solution("figure-2").replace(before, `my.votedFor = from;\n  ${before}`);

    assert.notEqual(source, solution("figure-2"));
    assert.equal(verdictOn({ source }, 0).kind, "held");
  });

  Deno.test("never passes the code a local snapshot older than the installed one", () => {
    const source = solution("figure-2").replace(
      "if (snapshot.lastIncludedIndex <= my.snapshot.lastIncludedIndex) return;",
      "if (snapshot.lastIncludedIndex <= my.snapshot.lastIncludedIndex) throw new Error(`older`);",
    );

    assert.notEqual(source, solution("figure-2"));
    assert.equal(verdictOn({ source }).kind, "held");
  });
}

for (const variant of IS_LONG_FORM ? VARIANTS : VARIANTS.slice(0, 1)) {
  Deno.test(`detects a single mistake: ${variant.name}`, () => {
    const verdict = verdictOn({ source: sourceOf(variant) });

    assert.notEqual(verdict.kind, "held");
    if (variant.mistake === null) return assert.equal(verdict.kind, "fails");
    assert(verdict.kind === "breaks", JSON.stringify(verdict));
    assert.equal(verdict.mistake, variant.mistake);
  });
}

Deno.test("a counterexample violates the same invariant on replay", () => {
  const verdict = verdictOn({ source: sourceOf(VARIANTS[0]!) });
  assert(verdict.kind === "breaks");
  const reading = readRunText(verdict.run);
  assert(reading.kind === "run");
  const opening = openRun(reading.file);
  assert(opening.kind === "open");
  opening.run.advanceTo(Math.ceil(verdict.atMs) + 1);

  assert.equal(opening.run.violation?.invariant, verdict.promise);
});

Deno.test("the skeleton runs and elects nobody", () => {
  const { en, zh } = readWhole().skeleton;
  const verdicts = [en, zh].map((source) => verdictOn({ source, stage: 1 }));

  for (const verdict of verdicts) {
    assert(verdict.kind === "breaks");
    assert.deepEqual([verdict.test, verdict.expectation], ["oneLeader", "leader"]);
  }
});

Deno.test("reports runtime errors with their line", () => {
  const source = solution("figure-2");
  const line = source.split("\n").findIndex((text) => text.includes("my.currentTerm += 1")) + 1;
  const verdicts = ["my.currentTerm += x;", "while (true);", "send('infra9', {});"].map((wrong) =>
    verdictOn({ source: source.replace("my.currentTerm += 1;", wrong) })
  );

  assert.deepEqual(
    verdicts.map((verdict) => verdict.kind === "fails" && [verdict.reason, verdict.line]),
    [["threw", line], ["endless", line], ["threw", line]],
  );
});

Deno.test("where code fails because it threw entries away before, the verdict names that mistake", () => {
  const filter = "my.log.filter((entry) => entry.index > snapshot.lastIncludedIndex)";
  const verdict = verdictOn({ source: solution("figure-2").replace(filter, "[]") }, 0);

  assert(verdict.kind === "fails", JSON.stringify(verdict));
  assert.equal(verdict.hint?.key, "losesLog");
});

Deno.test("a member that keeps its log when it installs a snapshot gets a verdict instead of crashing the search", () => {
  const cut = "    my.log = continues ? my.log.filter(({ index }) => index > lastIncludedIndex) : [];\n";
  const verdict = verdictOn({ source: solution("figure-2").replace(cut, "") }, 0);

  assert.equal(verdict.kind, "fails");
});

Deno.test("reports mutated top-level variables but not constants", () => {
  const source = solution("figure-2");
  const shared = [
    `let votes = 0;\n${source.replace("my.votes = [my.id];", "my.votes = [my.id];\n  votes += 1;")}`,
    `const seen = [];\n${source.replace("my.votes = [my.id];", "my.votes = [my.id];\n  seen.push(1);")}`,
  ].map((text) => sharedVariableIn(text)?.place?.line);
  const own = [source, solution("positions"), `let HALF = 2;\nconst NAMES = ["a"];\n${source}`].map(
    sharedVariableIn,
  );

  assert.deepEqual(shared, [1, 1]);
  assert.deepEqual(own, [null, null, null]);
});

Deno.test("every test, expectation and mistake has a text in both languages", () => {
  const { tests, expectations, milestones } = readWhole().texts;
  const mistakes = readMistakes();

  assert.deepEqual(
    Object.keys(tests),
    MILESTONES.flatMap((milestone) => milestone.tests.map(({ key }) => key)),
  );
  assert.deepEqual(Object.keys(expectations), Object.keys(EXPECTATIONS));
  assert.deepEqual(Object.keys(milestones), MILESTONES.map(({ number }) => String(number)));
  assert.deepEqual(Object.keys(WHOLE_MISTAKES).filter((key) => !mistakes[key]?.en || !mistakes[key]?.zh), []);
});

Deno.test("an algorithm's pass says if the time limit has skipped its random runs", () => {
  const code = { kind: "whole", source: solution("figure-2"), stage: 1 } as const;

  const verdict = runToEnd(checkWhole(code, { parts: 100, isEnough: () => true }));

  assert(verdict.kind === "held" && verdict.isCutShort);
});
