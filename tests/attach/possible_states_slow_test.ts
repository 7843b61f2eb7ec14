// The live view joins reports of different moments. It must draw only states that Raft can have, and list each
// cause before its effect.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { pageWalk } from "../support/in_process.ts";
import { put } from "../web/stage/staged_runs.ts";
import { connect } from "./attach_steps.ts";
import { SimulatedMembers } from "./simulated_members.ts";

const textOf = (node) => node.textContent.replace(/\s+/g, " ").trim();

/** The members as the stage and the log draw them. */
function drawnIn(document) {
  return [...document.querySelectorAll("[data-member]")].map(
    ({ dataset: { member, role, state, term, commit } }) => {
      const row = document.querySelector(`[data-log-row="${member}"]`);
      const cells = [...row.querySelectorAll(".clickable [data-index]")].map((cell) => ({
        index: +cell.dataset.index,
        term: +textOf(cell.querySelector("text")),
      }));
      const isCurrent = state === "answers" && row.querySelector("[data-older]") === null;
      // Under load, a row can end inside a fold.
      const endsInCell =
        [...row.querySelectorAll(".clickable .log-cell")].at(-1)?.dataset.index !== undefined;
      const end = endsInCell ? cells.at(-1).index : row.querySelector(".bar") ? +commit : Infinity;
      return {
        member,
        role,
        term: +term,
        commit: +commit,
        cells,
        end,
        endsInCell,
        isCurrent,
        isSilent: state === "silent",
      };
    },
  );
}

/**
 * @param dead the members that cannot have stored what is committed now.
 * @returns whether there was a leader to compare with.
 */
function assertPossible(members, dead = []): boolean {
  const current = members.filter(({ isCurrent }) => isCurrent), where = JSON.stringify(members);
  const isMinority = (some) => some.length < members.length / 2;
  const leaders = current.filter(({ role }) => role === "leader");
  for (const leader of leaders) {
    assert(isMinority(current.filter(({ term }) => term < leader.term)), `a leader without voters: ${where}`);
    for (const { cells, term, commit } of members) {
      const isAhead = cells.some((cell) => cell.term === leader.term && cell.index > leader.end);
      assert(!isAhead, `a follower is ahead of its leader: ${where}`);
      assert(term !== leader.term || commit <= leader.end, `committed beyond the leader's row: ${where}`);
    }
  }
  const committed = Math.max(...members.map(({ commit }) => commit));
  const behind = current.filter(({ end, endsInCell }) => endsInCell && end < committed);
  assert(
    behind.length === 0 ||
      isMinority([...behind, ...members.filter(({ member, isSilent }) => isSilent && dead.includes(member))]),
    `committed without a quorum: ${where}`,
  );
  return leaders.length > 0;
}

const CLUSTERS = {
  "three traced members": [true, true, true],
  "three members that are only polled": [false, false, false],
  "five members of both kinds": [true, false, true, true, true],
};

for (const [at, [name, isTraced]] of Object.entries(CLUSTERS).entries()) {
  pageWalk(`the live view of ${name} is possible in every frame`, at + 1, async ({ page, url }) => {
    const random = new Prng(at + 1), cluster = new SimulatedMembers(page, { random, isTraced });
    const { run, members } = cluster, { document } = page.tab.window;
    await connect(page, url, members.map(({ endpoint }) => endpoint));
    await cluster.pass(2_000);
    const account = () => [...document.querySelectorAll("[data-section] :is(b, [data-line])")].map(textOf);
    let ledCount = 0;
    const play = (ms, writesPerSecond = 0) =>
      cluster.pass(ms, () => {
        const member = cluster.leader?.id;
        if (member && random.chance(10 * writesPerSecond)) {
          run.act({ kind: "request", member, request: put("k", `${run.nowMs}`) });
        }
        if (run.nowMs % 100 === 0) {
          ledCount += assertPossible(drawnIn(document));
        }
      });
    /** Plays until the account has the effect, and returns the new lines before it. */
    async function linesBefore(effect: RegExp, ...actions) {
      const { length } = account(), news = () => account().slice(length);
      for (const action of actions) run.act(action);
      for (let ms = 0; !news().some((line) => effect.test(line)); ms += 500) {
        assert(ms < 15_000, `no ${effect} in ${news()}`);
        await play(500, 2);
      }
      return news().slice(0, news().findIndex((line) => effect.test(line))).join(" ");
    }

    await play(2_000, 6);
    await play(2_000, 60);
    assert(ledCount >= 36, `the leader's row was current in only ${ledCount} of 40 frames`);

    // The leader appends an entry that it cannot send, and freezes.
    const frozen = cluster.leader;
    for (const { id } of members.filter((one) => one !== frozen)) {
      run.act({ kind: "cut", from: frozen.id, to: id });
    }
    run.act({ kind: "request", member: frozen.id, request: put("k", "lost") });
    await play(500);
    assert.match(
      await linesBefore(/elected/, { kind: "pause", member: frozen.id }),
      RegExp(`${frozen.name} stopped responding`),
    );
    const repair = [{ kind: "heal" }, { kind: "resume", member: frozen.id }];
    if (frozen.isTraced) assert.match(await linesBefore(/discarded/, ...repair), /responded again/);
    else await linesBefore(/responded again/, ...repair);

    const killed = members.slice(0, Math.ceil(members.length / 2)), [restarted] = killed;
    const losses = await linesBefore(
      /No member reported a leader/,
      ...killed.map(({ id }) => ({ kind: "crash", member: id })),
    );
    assert.equal(losses.match(/stopped responding/g).length, killed.length);
    await play(3_000);
    assert.match(textOf(document.querySelector("[data-headline]")), /^No quorum/);
    assert.match(
      await linesBefore(/elected/, { kind: "restart", member: restarted.id }),
      RegExp(`${restarted.name} responded again`),
    );

    await play(2_500);
    const atRest = drawnIn(document).filter(({ isCurrent }) => isCurrent);
    const actual = run.sim.views().map(({ name, commit }) => [name, commit]).sort();
    assert.deepEqual(atRest.map(({ member, commit }) => [member, commit]), actual, "nothing stays held back");
  });
}

async function attached(page, url, { seed, isTraced, rules = "etcd" }) {
  const random = new Prng(seed), cluster = new SimulatedMembers(page, { random, isTraced, rules });
  const { run, members } = cluster, { document } = page.tab.window;
  await connect(page, url, members.map(({ endpoint }) => endpoint));
  await cluster.pass(2_000);
  const write = (member = cluster.leader?.id) =>
    member && run.act({ kind: "request", member, request: put("k", `${run.nowMs}`) });
  const lines = () => [...document.querySelectorAll("[data-line]")].map(textOf).join("\n");
  const followers = members.filter((one) => one !== cluster.leader);
  return { random, cluster, run, followers, document, write, lines };
}

for (const size of [3, 5]) {
  pageWalk(
    `with a minority of ${size} dead, no commit is drawn on too few disks`,
    size,
    async ({ page, url }) => {
      const { random, cluster, run, followers, document, write } = await attached(page, url, {
        seed: size,
        isTraced: Array(size).fill(true),
      });
      const dead = followers.slice(0, Math.floor(size / 2));
      for (const { id } of dead) run.act({ kind: "crash", member: id });
      await cluster.pass(1_500);

      await cluster.pass(4_000, () => {
        if (random.chance(100)) write();
        if (run.nowMs % 50 === 0) assertPossible(drawnIn(document), dead.map(({ name }) => name));
      });
    },
  );
}

pageWalk("a member that only the page cannot reach holds no commit back", 1, async ({ page, url }) => {
  const { random, cluster, run, followers: [unseen, cutOff], document, write } = await attached(page, url, {
    seed: 1,
    isTraced: [true, true, true],
  });
  unseen.isReachable = false;
  run.act({ kind: "cutBoth", a: cluster.leader.id, b: cutOff.id });
  const rowOf = ({ name }) => drawnIn(document).find(({ member }) => member === name);
  const [commits, drawn] = [[], []];

  await cluster.pass(4_000, () => {
    if (random.chance(100)) write();
    if (run.nowMs % 100 !== 0) return;
    commits.push(run.sim.view(cluster.leader.id).commit);
    drawn.push(rowOf(cluster.leader).commit);
    assertPossible(drawnIn(document).filter(({ member }) => member !== cutOff.name));
  });
  await cluster.pass(2_000);

  assert.deepEqual(drawn, drawn.toSorted((a, b) => a - b), "a commit was lowered");
  assert(drawn.slice(8).every((commit, at) => commit >= commits[at]), "the picture lags by more than 0.8 s");
  assert.equal(rowOf(cluster.leader).commit, run.sim.view(cluster.leader.id).commit);
  assert(rowOf(cutOff).isCurrent, "a member that really lacks the entries is not marked as older");
});

pageWalk("a conflict stays in view while the log runs on", 1, async ({ page, url }) => {
  const { cluster, run, followers, document, write } = await attached(page, url, {
    seed: 1,
    isTraced: [true, true, true],
  });
  const old = cluster.leader, index = run.sim.view(old.id).lastIndex + 1;
  run.act({ kind: "partition", groups: [[old.id], followers.map(({ id }) => id)] });
  write(old.id);
  await cluster.pass(4_000);

  await cluster.pass(2_000, () => write());

  const termsAtConflict = drawnIn(document).map(({ cells }) =>
    cells.find((cell) => cell.index === index)?.term
  );
  assert.deepEqual(termsAtConflict.sort(), [2, 3, 3]);
  assert.doesNotMatch(textOf(document.querySelector("main")), /may conflict/);
});

for (const fault of ["crash", "pause", "isolate"]) {
  for (const isTraced of [true, false]) {
    const outcome = isTraced ? "within 0.2 s for traced members" : "absent for polled ones";
    pageWalk(`after "${fault}", the time without a leader is ${outcome}`, 1, async ({ page, url }) => {
      const { cluster, run, lines } = await attached(page, url, {
        seed: 2,
        isTraced: Array(3).fill(isTraced),
      });
      const former = cluster.leader;
      const hasSuccessor = () =>
        cluster.members.some(({ id }) => id !== former.id && run.sim.view(id).role === "leader");
      let trueMs = 0;

      if (fault === "isolate") cluster.isolate(former);
      else run.act({ kind: fault, member: former.id });
      await cluster.pass(8_000, () => trueMs += hasSuccessor() ? 0 : 10);

      const [, stated] = /elected in term \d(?:\.|, after about ([\d.]+) s without a leader)/.exec(lines());
      if (isTraced) assert(Math.abs(1000 * stated - trueMs) <= 200, `${stated} s for ${trueMs} ms`);
      else assert.equal(stated, undefined);
    });
  }
}

pageWalk("a leader that the page had long lost gives no time without one", 1, async ({ page, url }) => {
  const { cluster, run, lines } = await attached(page, url, { seed: 1, isTraced: [true, true, true] });
  cluster.leader.isReachable = false;
  await cluster.pass(6_000);

  run.act({ kind: "crash", member: cluster.leader.id });
  await cluster.pass(8_000);

  assert.match(lines(), /was elected in term 3\./);
});

pageWalk("a member that raises its term alone is no time without a leader", 1, async ({ page, url }) => {
  const isTraced = [false, false, false];
  const { cluster, run, followers: [alone, other], lines } = await attached(page, url, {
    seed: 1,
    isTraced,
    rules: "textbook",
  });
  run.act({ kind: "partition", groups: [[alone.id], [other.id, cluster.leader.id]] });
  await cluster.pass(9_000);

  run.act({ kind: "heal" });
  await cluster.pass(6_000);

  assert.match(lines(), /was elected in term \d+(\.|, after about [0-3]\.\d s)/);
  assert.doesNotMatch(lines(), /Elections/);
});
