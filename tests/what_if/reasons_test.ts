// Tests that explanations are specific. Each must be true of its own cluster, and false of one that has the
// opposite answer and differs in only one log, stopped member or partition.

import assert from "node:assert/strict";
import { ask } from "#core/teaching/what_if/ask.ts";
import { questionFromWords, resolveQuestion } from "#core/teaching/what_if/named_question.ts";
import type { Question, WhatIfAnswer } from "#core/teaching/what_if/question.ts";
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";
import { Prng } from "#core/base/prng.ts";
import { clusterOf } from "#core/teaching/lessons/exam/closing_exam.ts";
import { pictureDraw } from "#core/teaching/possible/exam.ts";
import { type Picture, pictureText, readPicture } from "#core/teaching/possible/picture.ts";
import { checkPicture } from "#core/teaching/possible/verdict.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";

/** @param apart the indexes of the members to partition off. */
function cluster(text: string, apart: readonly number[] = []): SimRun | null {
  const picture = readPicture(text) as Picture;
  const verdict = checkPicture({ ...picture, stopped: [] });
  if (verdict.kind !== "possible") return null;
  const builder = new RunBuilder(clusterOf(picture, verdict.acts));
  const numbers = apart.map((place) => place + 1);
  if (apart.length > 0) builder.partition(numbers, builder.others(...numbers));
  return builder.run;
}

function answerText(run: SimRun, words: string | Question, language = ANSWERS_EN): string {
  const question = typeof words === "string" ? resolveQuestion(run, questionFromWords(words)!) : words;
  const answer: WhatIfAnswer = ask(run, question);
  const nameOf = (id: string) => run.sim.member(id).info.name;
  return [
    language.question(question, nameOf),
    language.word(answer, question),
    language.short(answer, question, nameOf),
    language.reason(answer, question, nameOf),
  ].join(" ");
}

function settled(size: number, rules: "etcd" | "textbook" = "textbook", more = {}): RunBuilder {
  const builder = new RunBuilder({ size, profile: "teaching", rules, seed: 2, ...more });
  builder.settle(1);
  return builder;
}

Deno.test("a member with too short a log cannot lead next, although a leader could bring it up to date", () => {
  const builder = settled(5);
  builder.partition([5], [1, 2, 3, 4]);
  builder.put(1, "x", "1");
  builder.wait(100);

  assert.match(
    answerText(builder.run, "lead infra5"),
    /No\. infra1, infra2, infra3 and infra4 .* catch up with a leader/,
  );
});

Deno.test("members that are down cast no vote", () => {
  assert.match(
    answerText(cluster("1 ! / 1 / - / - / - !")!, "lead infra2"),
    /Yes\. 3 members .* infra1 and infra5 are down/,
  );
  assert.match(
    answerText(cluster("1 1 / 1 / 1 / - ! / - !")!, "lead infra2"),
    /No\. Not while infra4 and infra5 stay down/,
  );
  assert.match(answerText(cluster("1 ! / 1 / 1")!, "lead infra1"), /No\. Not while it is down/);
});

Deno.test("a leader that reaches no majority is not said to lead already", () => {
  const builder = settled(3);
  assert.match(answerText(builder.run, "lead infra1"), /It is already the leader/);
  builder.partition([1], [2], [3]);

  assert.match(answerText(builder.run, "lead infra1"), /Once the partition heals.*it has no quorum/);
});

Deno.test("unreachable members do not count toward the remaining quorum", () => {
  const builder = settled(5);
  builder.partition([1, 2, 3], [4, 5]);

  assert.match(
    answerText(builder.run, "stop infra1"),
    /No\..*only infra2 and infra3 .*infra4 and infra5 are running, but unreachable/,
  );
  assert.match(answerText(builder.run, "stop infra4"), /Yes\. infra1, infra2 and infra3 still form a quorum/);
});

Deno.test("an ambiguous index defaults to the highest term, unless a term is given", () => {
  const run = cluster("5 6 7 / 5 8 / 5 8")!;

  assert.match(answerText(run, "lost 2"), /^Can entry 2 of term 8 still be lost\? No\./);
  assert.match(answerText(run, "lost 2 term 6"), /^Can entry 2 of term 6 still be lost\? Yes\./);
  assert.throws(() => answerText(run, "lost 2 term 7"), /only of term 8, 6/);
});

Deno.test("a serializable read can be stale with two members, but not with one", () => {
  for (const member of ["infra1", "infra2"]) {
    assert.match(answerText(settled(2).run, `read ${member}`), /Yes\./);
  }
  assert.match(answerText(settled(1).run, "read infra1"), /No\./);
});

interface State {
  readonly picture: Picture;
  readonly apart: readonly number[];
}

const placesIn = (names: string): number[] =>
  [...names.matchAll(/infra(\d)/g)].map(([, digit]) => Number(digit) - 1);
const NAMES = String.raw`((?:infra\d(?:, | and | or )?)+)`;

/**
 * Whether all claims of an English answer are true of a cluster. It reads the sentences, as a student does.
 */
function isTrueOf(text: string, { picture: { logs, stopped }, apart }: State): boolean {
  const places = logs.map((_, place) => place);
  const [subject = -1] = placesIn(text.split("?")[0]!);
  const [, index = 0, term = 0] = /entry (\d+) of term (\d+) still/.exec(text)?.map(Number) ?? [];
  const last = (place: number) => logs[place]!.at(-1) ?? 0;
  const holds = (place: number) => logs[place]![index - 1] === term;
  const up = (place: number) => !stopped.includes(place);
  const grants = (voter: number, to: number) =>
    last(voter) < last(to) || (last(voter) === last(to) && logs[voter]!.length <= logs[to]!.length);
  const together = (a: number, b: number) => apart.includes(a) === apart.includes(b);
  const isMajority = ({ length }: readonly number[]) => length * 2 > logs.length;
  const same = (a: readonly number[], b: readonly number[]) => a.join() === b.join();
  const [winner = -1] = placesIn(/infra\d can be elected without/.exec(text)?.[0] ?? "");
  const left = placesIn(/only (.*) would remain/.exec(text)?.[1] ?? "");
  const claims: Record<string, (named: number[], number: number) => boolean> = {
    "(\\d) disks? ha(?:s|ve) it": (_, count) => places.filter(holds).length === count,
    "§ do not have it, and they form a quorum": (named) =>
      isMajority(named) && named.every((one) => !holds(one) && grants(one, winner)),
    "'s log ends in term (\\d+), so": (_, number) => last(winner) === number && !holds(winner),
    "so even §, which": (named) =>
      named.every((one) => holds(one) && last(one) < last(winner)) &&
      isMajority(places.filter((one) => grants(one, winner))),
    "needs a vote from §": (named) =>
      named.every(holds) && !isMajority(places.filter((one) => !named.includes(one))),
    "No other log ends in a term above (\\d+)": (_, number) => {
      const named = placesIn(/needs a vote from ([^.]*)/.exec(text)![1]!);
      return places.every((one) => named.includes(one) ? last(one) >= number : last(one) <= number);
    },
    "(?:gets them from §|only § would vote)": (named) =>
      same(named, places.filter((one) => up(one) && grants(one, subject))),
    "§ would vote no, having a higher last term": (named) => named.every((one) => last(one) > last(subject)),
    "§ would vote no, having the same last term": (named) =>
      named.every((one) => last(one) === last(subject) && !grants(one, subject)),
    "but can get only (\\d)": (_, count) => places.filter((one) => grants(one, subject)).length === count,
    "§ (?:is|are|stays?) down": (named) => !named.some(up),
    "Not while it is down": () => !up(subject),
    "§ still form a quorum": (named) =>
      isMajority(named) && named.every((one) => up(one) && together(one, named[0]!)),
    "only § would remain": (named) => named.every((one) => up(one) && together(one, named[0]!)),
    "§ (?:is|are) running, but unreachable": (named) =>
      named.every((one) => up(one) && !together(one, left[0]!)),
    "It is not running": () => !up(subject),
  };
  return Object.entries(claims).every(([pattern, isTrue]) => {
    const found = new RegExp(pattern.replaceAll("§", NAMES)).exec(text);
    return found === null || isTrue(placesIn(found[1] ?? found[2] ?? ""), Number(found[1]));
  });
}

/** The state itself, and states that differ from it in one thing. */
function neighbours(picture: Picture, prng: Prng): readonly State[] {
  const { logs, stopped } = picture;
  const withLog = (place: number, log: readonly number[]): State => ({
    picture: { ...picture, logs: logs.with(place, log) },
    apart: [],
  });
  const [one, other] = [prng.below(5), prng.below(5)];
  const newest = logs.reduce((best, log, at) => (log.at(-1) ?? 0) > (logs[best]!.at(-1) ?? 0) ? at : best, 0);
  return [
    { picture, apart: [] },
    withLog(newest, logs[newest]!.filter((term) => term < logs[newest]!.at(-1)!)),
    withLog(one, logs[other]!),
    { picture: { ...picture, stopped: [...stopped, (stopped[0]! + 1 + prng.below(4)) % 5] }, apart: [] },
    { picture, apart: [other] },
  ];
}

Deno.test("a reason is true of its own cluster, and false of a similar one with the other answer", () => {
  const prng = new Prng(36);
  const draw = pictureDraw(prng, { members: 5, terms: 4, entriesMax: 3 });
  const pairs = { lost: 0, lead: 0, stop: 0 };
  for (let round = 0; round < 10; round++) {
    const picture = { ...draw(({ kind }) => kind === "possible").picture, stopped: [prng.below(5)] };
    const states = neighbours(picture, prng).flatMap((state) => {
      const run = cluster(pictureText(state.picture), state.apart);
      return run === null ? [] : [{ state, run }];
    });
    const member = (place: number) => states[0]!.run.sim.idOf(`infra${place + 1}`);
    const entries = picture.logs.flatMap((log) => log.map((term, at) => `${at + 1} ${term}`));
    const questions: Question[] = [
      ...[...new Set(entries)].slice(0, 3).map((entry) => entry.split(" ").map(Number)).map((
        [index, term],
      ) => (
        { kind: "lost", index: index!, term: term!, hasRival: true } as const
      )),
      { kind: "lead", member: member(prng.below(5)) },
      { kind: "lead", member: member(prng.below(5)) },
      { kind: "stop", member: member((picture.stopped[0]! + 1) % 5) },
    ];
    for (const question of questions) {
      const answers = states.map(({ state, run }) => ({ state, text: answerText(run, question) }))
        .filter(({ text }) => !/Inconclusive|It is lost/.test(text));
      for (const { state, text } of answers) {
        assert.ok(isTrueOf(text, state), `${JSON.stringify(state)} ${text}`);
        for (const other of answers) {
          if (other.text.includes("? Yes.") === text.includes("? Yes.")) continue;
          if (/It is not running/.test(other.text)) continue;
          pairs[question.kind as keyof typeof pairs] += 1;
          assert.ok(!isTrueOf(text, other.state), `${text}\nalso fits ${JSON.stringify(other.state)}`);
        }
      }
      assert.doesNotMatch(answerText(states[0]!.run, question, ANSWERS_ZH), /undefined|false|null/);
    }
  }
  assert.ok(Object.values(pairs).every((count) => count >= 10), JSON.stringify(pairs));
});

Deno.test("figure 7 without its leader: (a) wins with (b), (e) and (f), (d) with all, and (f) with none", () => {
  const rows = ["1114455666!", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"];
  const run = cluster(rows.map((row) => [...row].join(" ")).join(" / "))!;

  assert.match(answerText(run, "lead infra2"), /Yes\..* gets them from infra2, infra3, infra6 and infra7\./);
  assert.match(answerText(run, "lead infra5"), /Yes\. 6 members/);
  assert.match(answerText(run, "lead infra7"), /No\..*a higher last term.*can get only 1\./);
});
