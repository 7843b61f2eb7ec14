// Plays random moves of "Lose a write", and checks each against the members' own disks and votes. It shares no
// reasoning with the product.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { LoseWrite, movesOf, WRITES, type WriteState } from "#core/teaching/puzzles/lose_write.ts";
import { loseWriteEn } from "#web/pages/lessons/lose_write/en.ts";
import { explain } from "#web/pages/lessons/lose_write/explain.ts";
import { loseWriteZh } from "#web/pages/lessons/lose_write/zh.ts";

const MEMBERS = [0, 1, 2, 3, 4];

/** @returns the fates and the votes that occurred. */
export function playRandomly(
  name: string,
  { seed, moveCount }: { seed: number; moveCount: number },
): string[] {
  const prng = new Prng(seed), game = new LoseWrite(WRITES[name]!), { run } = game;
  const seen: string[] = [];
  for (let count = 0; count < moveCount; count++) {
    const member = prng.pick(MEMBERS), offered = movesOf(game.state, member);
    // Repairs are preferred, or most members would soon be out of reach.
    const kind = prng.pick([...offered, ...offered.filter((one) => one !== "crash" && one !== "isolate")]);
    const before = { state: game.state, disks: disksOf(run), eventNumber: run.eventNumber };
    const label = `${name}, seed ${seed}, move ${count}: ${kind} ${member}`;

    const state = game.play({ kind, member });

    const events = run.events.filter(({ number }) => number > before.eventNumber);
    const disks = disksOf(run);
    assert.deepEqual(
      state.members.map(({ hasWrite }) => hasWrite),
      disks.map(({ hasWrite }) => hasWrite),
      label,
    );
    assert.equal(state.fate === "lost", disks.every(({ hasWrite }) => !hasWrite), label);
    if (before.state.fate === "safe") assert.equal(state.fate, "safe", label);
    if (before.state.fate === "doomed") assert.match(state.fate, /doomed|lost/, label);
    if (state.fate === "safe") assert.ok(disks.filter(({ hasWrite }) => hasWrite).length >= 3, label);
    const campaigning = events.filter(({ event }) => event.kind === "role" && event.role === "candidate");
    assert.ok(campaigning.every((one) => kind === "campaign" && one.member === idOf(run, member)), label);
    seen.push(state.fate);
    if (kind !== "campaign") continue;

    const votes = MEMBERS.map((voter) => {
      const [own, asking] = [before.disks[voter]!, before.disks[member]!];
      if (voter === member) return "itself";
      if (own.isDown) return "down";
      if (run.sim.network.isCut(idOf(run, member), idOf(run, voter))) return "unreachable";
      return (own.lastTerm - asking.lastTerm || own.lastIndex - asking.lastIndex) > 0
        ? "olderLog"
        : "granted";
    });
    assert.deepEqual(state.election!.votes, votes, label);
    const isWon = votes.filter((vote) => vote === "itself" || vote === "granted").length >= 3;
    assert.equal(state.election!.isWon, isWon, label);
    if (isWon && before.state.fate === "safe") assert.ok(before.disks[member]!.hasWrite, label);
    const refusing = MEMBERS.filter((voter) =>
      events.some(({ member: from, event }) =>
        from === idOf(run, voter) && event.kind === "voteCast" && event.for === idOf(run, member) &&
        event.reason.kind === "newerLog"
      )
    );
    for (const text of [loseWriteEn, loseWriteZh]) {
      const [, why] = explain(state, text);
      const subject = /^(.*) (?:refused|拒绝)/.exec(why)?.[1] ?? "";
      const named = [...subject.matchAll(/\d/g)].map(([digit]) => Number(digit) - 1);
      assert.deepEqual(named, isWon ? [] : refusing, `${label}: ${why}`);
      if (!/lacks|缺少/.test(why)) continue;
      assert.ok(!before.disks[member]!.hasWrite && named.every((at) => before.disks[at]!.hasWrite), label);
    }
    seen.push(...votes);
  }
  assert.equal(finish(game).fate, seen.includes("safe") ? "safe" : "lost", `${name}, seed ${seed}`);
  return seen;
}

/** Repairs everything, and lets the members campaign until one wins, those without the write first. */
function finish(game: LoseWrite): WriteState {
  for (const member of MEMBERS) {
    for (const kind of ["crash", "rejoin"] as const) game.play({ kind, member });
  }
  for (const member of MEMBERS) game.play({ kind: "restart", member });
  const hasWrite = (member: number) => Number(game.state.members[member]!.hasWrite);
  const order = MEMBERS.toSorted((a, b) => hasWrite(a) - hasWrite(b));
  assert.ok(order.some((member) => game.play({ kind: "campaign", member }).election!.isWon));
  return game.state;
}

const idOf = ({ sim }: SimRun, member: number) => sim.idOf(`infra${member + 1}`);

/** A stopped member's disk is read by restarting it in a copy of the run. */
function disksOf(run: SimRun) {
  const copy = run.copy();
  return MEMBERS.map((at) => {
    const member = idOf(run, at), isDown = run.sim.view(member) === null;
    if (isDown) copy.act({ kind: "restart", member });
    const { log } = copy.sim.view(member)!;
    const { index: lastIndex, term: lastTerm } = log.at(-1)!;
    return { isDown, lastIndex, lastTerm, hasWrite: log.some(({ label }) => label === "y=2") };
  });
}
