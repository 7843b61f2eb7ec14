// Tests what-if questions. Each "yes" is replayed, and each "no" is checked against later events and against
// all futures of small clusters.

import assert from "node:assert/strict";
import { ask } from "#core/teaching/what_if/ask.ts";
import { findAnchor, hasEntry, type VoterLog, winners } from "#core/teaching/what_if/logs.ts";
import type { Question, WhatIfAnswer } from "#core/teaching/what_if/question.ts";
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { MOMENTS, scriptedRun } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { everyPictureByTerm, followers, isNewer } from "../possible/every_term.ts";

function moment(slug: string): SimRun {
  return scriptedRun(MOMENTS.find((moment) => moment.slug === slug)!);
}

/** Replays an answer's future, and returns whether all invariants hold to its last step. */
function replaysSafely({ future }: WhatIfAnswer): boolean {
  const run = future!.run.copy();
  run.advanceTo(future!.steps.at(-1)!.atMs);
  return run.violation === null;
}

const id = (run: SimRun, number: number): MemberId => run.sim.idOf(`infra${number}`);

Deno.test("figure 8: an old entry on most disks can be lost, and the simulator shows how", () => {
  const run = moment("figure-8");
  const old = run.sim.view(id(run, 3))!.log.at(-1)!;

  const answer = ask(run, { kind: "lost", index: old.index, term: old.term });

  assert.equal(answer.answer, "yes");
  assert.ok(replaysSafely(answer));
  assert.deepEqual(answer.future!.steps.map(({ step }) => step.kind).slice(-4), [
    "campaigns",
    "votes",
    "replaces",
    "giveUp",
  ]);
  const end = answer.future!.run.copy();
  end.advanceTo(answer.future!.steps.at(-1)!.atMs);
  const copies = end.sim.views().map(({ log }) => log.find(({ index }) => index === old.index)?.term);
  assert.equal(copies.length, 5, "all members run");
  assert.ok(!copies.includes(old.term), "no log has it");
});

Deno.test("a committed entry cannot be lost: each majority is shown with a member that has it", () => {
  const run = new SimRun({ plan: { size: 5, profile: "teaching", rules: "etcd", seed: 3 } });
  run.advanceTo(3_000);
  const { commit, log } = run.sim.view(run.sim.leader()!)!;
  const { index, term } = log.find(({ index }) => index === commit)!;

  const { answer, because } = ask(run, { kind: "lost", index, term });

  assert.equal(answer, "no");
  assert.ok(because.kind === "everyMajorityHasIt");
  assert.equal(because.majorities.length, 10);
  assert.ok(because.majorities.every(({ holders }) => holders.length > 0));
});

Deno.test("whether a member may be stopped depends on the others", () => {
  const run = new SimRun({ plan: { size: 3, profile: "teaching", rules: "etcd", seed: 5 } });
  run.advanceTo(3_000);
  const leader = run.sim.leader()!;
  const [one, other] = run.sim.ids.filter((member) => member !== leader);

  const before = ask(run, { kind: "stop", member: leader });
  run.act({ kind: "crash", member: one! });
  const after = ask(run, { kind: "stop", member: other! });

  assert.deepEqual([before.answer, after.answer], ["yes", "no"]);
  assert.ok(replaysSafely(before) && replaysSafely(after));
  assert.equal(ask(run, { kind: "stop", member: one! }).because.kind, "runsNot");
});

Deno.test("a serializable read can be stale, a linearizable one cannot", () => {
  const run = new SimRun({ plan: { size: 3, profile: "teaching", rules: "etcd", seed: 5 } });
  run.advanceTo(3_000);
  const member = run.sim.ids[0]!;

  assert.equal(ask(run, { kind: "read", member, serializable: true }).answer, "yes");
  assert.equal(ask(run, { kind: "read", member, serializable: false }).answer, "no");
});

Deno.test("claims no proof when a Raft rule is disabled", () => {
  const run = new SimRun({
    plan: { size: 3, profile: "teaching", rules: "etcd", seed: 5, broken: "oneVotePerTerm" },
  });
  run.advanceTo(2_000);
  const { commit, log } = run.sim.views()[0]!;
  const { term } = log.find(({ index }) => index === commit)!;

  assert.equal(ask(run, { kind: "lost", index: commit, term }).because.kind, "otherRules");
});

/** Yields a run after each of a series of random faults and writes. */
function* faulty(seed: number): Generator<SimRun> {
  const prng = new Prng(seed);
  const size = prng.pick([3, 5]);
  const rules = prng.pick(["etcd", "textbook"] as const);
  const run = new SimRun({ plan: { size, profile: "teaching", rules, seed } });
  run.advanceTo(600);
  for (let count = 0; count < 40; count++) {
    const member = prng.pick(run.sim.ids);
    const to = prng.pick(run.sim.ids);
    const actions: readonly ClusterAction[] = [
      { kind: "crash", member },
      { kind: "restart", member },
      { kind: "restart", member: to },
      { kind: "elect", member },
      { kind: "heal" },
      ...(member === to
        ? []
        : [{ kind: "cut", from: member, to }, { kind: "cutBoth", a: member, b: to }] as const),
      { kind: "request", member, request: putRequest({ key: utf8("x"), value: utf8(`${count}`) }) },
      {
        kind: "request",
        member: run.sim.leader() ?? member,
        request: putRequest({ key: utf8("x"), value: utf8("l") }),
      },
    ];
    run.act(prng.pick(actions));
    run.advanceTo(run.nowMs + prng.between(1, 60));
    yield run;
  }
}

/** The newest entries of all logs, each once. */
function newestEntries(run: SimRun): readonly Extract<Question, { kind: "lost" }>[] {
  const cells = run.sim.views().flatMap(({ log }) => log.slice(-2));
  const names = new Set(cells.map(({ index, term }) => `${index} ${term}`));
  return [...names].map((name) => {
    const [index, term] = name.split(" ").map(Number) as [number, number];
    return { kind: "lost", index, term };
  });
}

Deno.test("no later event contradicts a no, and each yes happens", () => {
  const counts = { yes: 0, no: 0, undecided: 0 };
  for (let seed = 1; seed <= 12; seed++) {
    const safe: Extract<Question, { kind: "lost" }>[] = [];
    const prng = new Prng(seed);
    for (const run of faulty(seed)) {
      for (const { index, term } of safe) {
        for (const { name, commit, log } of run.sim.views()) {
          const now = log.find((cell) => cell.index === index);
          assert.ok(
            commit < index || now === undefined || now.term === term,
            `${name} lost entry ${index} (seed ${seed})`,
          );
        }
      }
      if (prng.below(3) > 0) continue;
      for (const question of newestEntries(run)) {
        const answer = ask(run, question);
        counts[answer.answer] += 1;
        if (answer.answer === "no") safe.push(question);
        if (answer.future !== null) assert.ok(replaysSafely(answer));
      }
    }
  }
  assert.ok(counts.yes > 20 && counts.no > 50, JSON.stringify(counts));
  assert.ok(counts.undecided * 20 < counts.yes + counts.no, JSON.stringify(counts));
});

Deno.test("a member reported as unelectable does not win the next election", () => {
  let noCount = 0;
  for (let seed = 1; seed <= 10; seed++) {
    let excluded: { readonly members: readonly MemberId[]; readonly event: number } | null = null;
    for (const run of faulty(seed)) {
      if (excluded !== null) {
        const { event: after, members } = excluded;
        const next = run.events.find(({ number, event }) =>
          number > after && event.kind === "role" && event.role === "leader"
        );
        if (next !== undefined) {
          assert.ok(!members.includes(next.member!), `seed ${seed}`);
          excluded = null;
        }
      }
      if (excluded !== null || run.sim.leader() !== null) continue;
      const members = run.sim.ids.filter((member) => {
        const { because } = ask(run, { kind: "lead", member });
        return because.kind === "refused" && !because.mayCatchUp;
      });
      noCount += members.length;
      if (members.length > 0) excluded = { members, event: run.eventNumber };
    }
  }
  assert.ok(noCount > 5, `${noCount}`);
});

/**
 * Whether a leader without this entry can ever be elected, by trying everything that three more leaders can
 * do.
 */
function canBeLost(start: string, index: number, term: string): boolean {
  let pictures = new Set([start]);
  for (let count = 0; count < 3; count++) {
    const next = new Set<string>();
    for (const picture of pictures) {
      const logs = picture.split(",");
      for (const [leader, elected] of logs.entries()) {
        if (logs.filter((log) => !isNewer(log, elected)).length * 2 <= logs.length) continue;
        if (elected[index - 1] !== term) return true;
        for (const log of [elected, `${elected}${7 + count}`]) {
          let worlds: readonly (readonly string[])[] = [[log]];
          for (const [at, other] of logs.entries()) {
            if (at !== leader) {
              worlds = worlds.flatMap((world) => followers(other, log).map((next) => [...world, next]));
            }
          }
          for (const world of worlds) next.add(world.toSorted().join(","));
        }
      }
    }
    pictures = next;
  }
  return false;
}

Deno.test("the log-based proof agrees with exhaustive search for three members and two entries", () => {
  const voterLog = (log: string, member: number): VoterLog => ({
    id: `${member}`,
    lastIndex: log.length,
    lastTerm: Number(log.at(-1) ?? 0),
    durableIndex: log.length,
    snapshotIndex: 0,
    termAt: (index) => log[index - 1] === undefined ? null : Number(log[index - 1]),
  });
  for (const picture of everyPictureByTerm({ members: 3, entries: 2, writing: 3, terms: 5 })) {
    const logs = picture.split(",").map(voterLog);
    const entries = new Set(
      picture.split(",").flatMap((log) => [...log].map((term, at) => `${at + 1}${term}`)),
    );
    for (const [index, term] of [...entries].map((name) => [Number(name[0]), name[1]!] as const)) {
      const entry = { index, term: Number(term) };
      const isLost = winners(logs).some(({ candidate }) => !hasEntry(candidate, entry));
      const isSafe = findAnchor(logs, entry) !== null;

      assert.notEqual(isLost, isSafe, `${picture}: one of both`);
      assert.equal(isLost, canBeLost(picture, index, term), `${picture}, entry ${index} of term ${term}`);
    }
  }
});

Deno.test("each answer has whole sentences in both languages", () => {
  const seen = new Set<string>();
  for (const run of faulty(3)) {
    const nameOf = (member: MemberId) => run.sim.member(member).info.name;
    const members = run.sim.ids.slice(0, 2).flatMap((member): readonly Question[] => [
      { kind: "lead", member },
      { kind: "stop", member },
      { kind: "read", member, serializable: true },
    ]);
    for (const question of [...newestEntries(run).slice(0, 1), ...members]) {
      const answer = ask(run, question);
      if (seen.has(answer.because.kind)) continue;
      seen.add(answer.because.kind);
      for (const words of [ANSWERS_EN, ANSWERS_ZH]) {
        const steps = answer.future?.steps.map(({ step }) => words.step(step, nameOf)) ?? [];
        const text = [
          words.question(question, nameOf),
          words.word(answer, question),
          words.short(answer, question, nameOf),
          words.reason(answer, question, nameOf),
          ...steps,
        ].join("\n");
        assert.doesNotMatch(text, /undefined|null|NaN|[0-9a-f]{16}| ,/, text);
      }
    }
  }
  assert.ok(seen.size >= 6, [...seen].join());
});
