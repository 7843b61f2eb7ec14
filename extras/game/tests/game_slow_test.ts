// Plays whole rounds of "Be a member" with correct, overcautious and unsafe answers.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { Game, replay } from "../core/game.ts";
import { ASKED_DECISIONS, correctRuling, gradeAnswer, questionId } from "../core/question.ts";
import { OPEN_PLAY, ROUND_NAMES, ROUNDS } from "../core/rounds.ts";
import { SEATS } from "../core/scene.ts";
import { DELAY_MS, type TimedStep } from "../core/script.ts";
import { explainOutcome, replayWith } from "../core/verdict.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

const byRaft = () => null;

function randomFaults(prng: Prng): TimedStep[] {
  return Array.from({ length: 14 }, (_, at) => {
    const seat = prng.between(1, 5);
    const left = SEATS.filter(() => prng.chance(400));
    const groups = prng.chance(400) ? [SEATS] : [left, SEATS.filter((each) => !left.includes(each))];
    const steps = [
      { kind: "stop", seat },
      { kind: "start", seat },
      { kind: "connect", groups, delayMs: prng.chance(300) ? 70 : DELAY_MS },
    ] as const;
    return { atMs: 200 + at * 250 + prng.below(200), step: steps[prng.below(3)]! };
  });
}

Deno.test("correct answers produce the same trace as a round without players", () => {
  for (const [name, script] of Object.entries(ROUNDS)) {
    const played = replay({ script, seats: SEATS }, (question) => correctRuling(question).right);

    assert.equal(played.hash, replay({ script, seats: [] }, byRaft).hash, name);
    assert.equal(played.harm, null, name);
    assert.ok(played.isOver);
    assert.ok(played.answers.filter(({ question }) => question.seat === script.seat).length >= 2, name);
  }
});

Deno.test("correct answers match Raft and keep all invariants under random faults", () => {
  const kinds = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 12 : 4); seed++) {
    const play = { script: OPEN_PLAY, faults: randomFaults(new Prng(seed)), untilMs: 4_000 };

    const played = replay({ ...play, seats: SEATS }, (question) => correctRuling(question).right);

    assert.equal(played.harm, null, `seed ${seed}`);
    assert.equal(played.hash, replay({ ...play, seats: [] }, byRaft).hash, `seed ${seed}`);
    for (const { question } of played.answers) {
      kinds.add(question.kind);
      if (question.kind !== "commit" || correctRuling(question).decision !== "leaderCommit") continue;
      // Otherwise a commit would be safe, and must not be called unsafe.
      assert.ok(question.log[question.index - 1]!.term < question.term - 1 && question.holders.length < 5);
    }
  }
  assert.deepEqual(["vote", "lead", "append", "commit", "stepDown"].filter((kind) => !kinds.has(kind)), []);
});

Deno.test("for each decision, one wrong answer of a single player costs a confirmed write in some round", () => {
  const costly = new Set<string>();
  for (const script of Object.values(ROUNDS)) {
    const right = replay({ script, seats: [script.seat] }, byRaft);
    for (const { question, yes } of right.answers) {
      const game = replayWith(right, [{ question, yes: !yes }]);
      if (!game.hasFailed) continue;

      assert.equal(gradeAnswer(question, !yes), "unsafe");
      assert.equal(game.harm!.kind, question.kind === "read" ? "stale" : "lost");
      assert.deepEqual(explainOutcome(game).deciding.map((answer) => questionId(answer.question)), [
        questionId(question),
      ]);
      costly.add(correctRuling(question).decision);
    }
  }
  assert.deepEqual([...costly].sort(), [...ASKED_DECISIONS].sort());
});

Deno.test("overcautious answers keep all invariants, and games with random answers finish", () => {
  const prng = new Prng(7);
  for (const name of ROUND_NAMES) {
    for (let tries = 0; tries < 12; tries++) {
      const play = { script: ROUNDS[name], seats: SEATS };

      const careful = replay(play, (question) => {
        const yes = prng.chance(500);
        return gradeAnswer(question, yes) === "unsafe" ? null : yes;
      });
      const wild = replay(play, (question) => correctRuling(question).right !== prng.chance(300));

      assert.equal(careful.harm, null, name);
      assert.ok(careful.isOver && wild.isOver, name);
      const { harm, deciding, story } = explainOutcome(wild);
      if (harm === null) continue;
      assert.ok(replayWith(wild, deciding).happenings.some(({ kind }) => kind === harm.kind), name);
      assert.ok(deciding.some(({ question, yes }) => gradeAnswer(question, yes) === "unsafe"), name);
      assert.ok(deciding.every((answer) => story.includes(answer)), name);
    }
  }
});

Deno.test("a vote for a log without x=7 loses it, and the story marks that vote and no other wrong answer", () => {
  const script = ROUNDS["missing-write"];

  // infra3 refuses without a reason, and both infra4 and infra5 vote yes.
  const game = replay({ script, seats: SEATS }, (question) => !correctRuling(question).right);
  const { harm, deciding, story } = explainOutcome(replay({ script, seats: SEATS }, () => true));

  assert.equal(explainOutcome(game).deciding.length, 1);
  assert.deepEqual(harm, { kind: "lost", seat: 2, write: "x=7", index: 2, other: "x=9", term: 2 });
  assert.deepEqual(deciding.map(({ question }) => question.seat), [4]);
  assert.deepEqual(story.map(({ kind }) => kind), [
    "connect",
    "confirmed",
    "stop",
    "answer",
    "leads",
    "broken",
    "lost",
  ]);
});

Deno.test("the clock stops while a question is open, and all voters are asked together", () => {
  const game = new Game(ROUNDS["first-vote"], SEATS);

  game.playTo(Infinity);
  const askedAtMs = game.nowMs;
  game.answer(game.open[0]!, true);
  game.playTo(Infinity);

  assert.equal(game.nowMs, askedAtMs);
  assert.deepEqual(game.open.map(({ seat }) => seat), [3, 4, 5]);
  assert.deepEqual([...game.heardBy(4).keys()], []);
});

Deno.test("members obey a player's refusal to lead or commit", () => {
  const script = ROUNDS["first-vote"];

  const shy = replay({ script, seats: [1] }, ({ kind }) => kind === "lead" ? false : null);
  const slow = replay({ script, seats: [1] }, ({ kind }) => kind === "commit" ? false : null);

  assert.ok(!shy.happenings.some((each) => each.kind === "leads" && each.seat === 1));
  assert.ok(!slow.happenings.some((each) => each.kind === "confirmed" && each.seat === 1));
  assert.ok(explainOutcome(slow).isSlower);
});
