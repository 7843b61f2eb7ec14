// Every frame of a live cluster must be a state that the cluster could have been in, however late its workers
// report. The rules here compare members with each other, and use nothing of how the page orders reports.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { SimulatedTab } from "../../support/simulated_tab/tab.ts";

Deno.test("no frame shows an effect before its cause, in the present or the past", async () => {
  const seen = { frames: 0, terms: new Set<number>(), commitMax: 0 };
  for (let seed = 1; seed <= (IS_LONG_FORM ? 300 : 6); seed++) {
    await search(seed, (frame) => {
      assert.deepEqual(impossibilities(frame), [], `seed ${seed}, ${frame.past ? "past" : "present"}`);
      seen.frames += 1;
      for (const { view } of frame.members) {
        if (view?.role === "leader") seen.terms.add(view.term);
        seen.commitMax = Math.max(seen.commitMax, view?.commit ?? 0);
      }
    });
  }

  assert(seen.frames > 1_000 && seen.terms.size > 3 && seen.commitMax > 30, Deno.inspect(seen));
});

async function search(seed: number, check: (frame: ClusterFrame) => void): Promise<void> {
  using tab = new SimulatedTab(seed);
  const { loop } = tab, prng = new Prng(seed);
  await tab.load({ size: prng.pick([3, 4, 5]), rules: prng.pick(["etcd", "textbook"]), seed });
  const { host } = tab;
  host.subscribe(check);
  await tab.untilLed();
  for (let step = 0; step < 40; step++) {
    const { id, name, state } = prng.pick(host.frame.members), other = prng.pick(host.frame.members).id;
    const moves = [
      () => tab.delayReports(name, prng.pick([0, 5, 40, 400])),
      () => tab.delayReports(name, prng.pick([0, 5, 40, 400])),
      () => tab.stall(name, prng.below(400)),
      () => host.act({ kind: state === "stopped" ? "restart" : "crash", member: id }),
      () => host.act({ kind: state === "paused" ? "resume" : "pause", member: id }),
      () => host.act({ kind: "elect", member: id }),
      () =>
        host.act(prng.chance(500) && id !== other ? { kind: "cutBoth", a: id, b: other } : { kind: "heal" }),
    ];
    const isOut = state === "stopped" || state === "paused";
    const move = isOut ? moves[state === "stopped" ? 3 : 4]! : prng.pick(moves);
    for (const work of [move, () => tab.put(`k${step}`), () => tab.put("x")]) {
      // A member can refuse any of these in its present state.
      Promise.resolve(work()).catch(() => {});
      await loop.pass(prng.below(50));
    }
    if (step % 8 === 7) check(await loop.settle(host.frameAt(host.now() - prng.below(200))));
  }
}

Deno.test("the picture goes on while a follower is paused", async () => {
  for (let seed = 1; seed <= 8; seed++) {
    using tab = new SimulatedTab(seed);
    await tab.load();
    await tab.untilLed();
    const { host, loop } = tab;
    const viewOf = (role: string) => host.frame.members.find(({ view }) => view!.role === role)!.view!;
    // The fault strikes as soon as the leader has an acknowledgement from this follower.
    const { id } = viewOf("follower"), { lastIndex } = viewOf("leader");
    const write = tab.put("first");
    await loop.until(
      "an acknowledgement",
      () => viewOf("leader").progress.some(({ peer, match }) => peer === id && match > lastIndex),
    );
    await host.act({ kind: "pause", member: id });
    const startMs = loop.nowMs;

    await loop.settle(write);
    assert(await loop.settle(tab.put("second")));
    await loop.until("both keys", () => viewOf("leader").keyCount === 2);

    assert(loop.nowMs - startMs < 1_000, `seed ${seed}: ${loop.nowMs - startMs} ms`);
  }
});

Deno.test("a crash waits for the reports that its last state depends on, however late they are", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  await tab.untilLed();
  const { host, loop } = tab, { members } = host.frame;
  host.subscribe((frame) => assert.deepEqual(impossibilities(frame), []));
  tab.delayReports(members.find(({ view }) => view!.role === "leader")!.name, 8_000);
  tab.put("k").catch(() => {});
  // The clock stops for the leader soon, but not before its entry has reached the followers.
  await loop.pass(200);

  const { id } = members.find(({ view }) => view!.role === "follower")!;
  await loop.settle(host.act({ kind: "crash", member: id }));

  const { log } = host.frame.members.find((member) => member.id === id)!.view!;
  assert(log.some(({ label }) => label === "k=v"));
});

/** What this frame shows that no run of Raft leads to. */
function impossibilities({ members }: ClusterFrame): string[] {
  const views = members.flatMap(({ view }) => view ?? []), found: string[] = [];
  const require = (holds: boolean, claim: string) => holds || found.push(claim);
  const isQuorum = (has: (view: MemberView) => boolean) => 2 * views.filter(has).length > members.length;
  const termAt = ({ log }: MemberView, at: number) => log.find(({ index }) => index === at)?.term;
  const votedFor = ({ id, term }: MemberView) => (voter: MemberView) =>
    voter.term > term || (voter.term === term && voter.votedFor === id);
  const viewOf = (member: string) => views.find(({ id }) => id === member);

  for (const { state, view } of members) {
    if (view === null || (state !== "running" && state !== "paused")) continue;
    const { name, term, commit, role } = view;
    // Every member starts with the first configuration as committed entries of term 1.
    if (termAt(view, commit)! > 1) {
      const hasIt = (one: MemberView) =>
        one.durableIndex >= commit && termAt(one, commit) === termAt(view, commit);
      require(isQuorum(hasIt), `${name} has committed entry ${commit}, which no quorum has on disk`);
    }
    if (view.leader !== null) {
      require(
        viewOf(view.leader)?.term! >= term,
        `${name} follows a leader that has not reached term ${term}`,
      );
    }
    for (const { voter, granted } of role === "candidate" ? view.votes : []) {
      require(!granted || votedFor(view)(viewOf(voter)!), `${name} counts a vote that was not cast`);
    }
    if (role !== "leader") continue;
    require(isQuorum(votedFor(view)), `${name} leads term ${term} without a quorum of votes`);
    for (const { peer, match } of view.progress) {
      const other = viewOf(peer);
      const hasThem = other !== undefined && (other.term > term || other.durableIndex >= match);
      require(match === 0 || hasThem, `${name} counts entry ${match} for a follower that lacks it`);
    }
    for (const other of views) {
      const ahead = other.log.find((cell) => cell.term === term && cell.index > view.lastIndex);
      require(ahead === undefined, `${other.name} has entry ${ahead?.index} before its leader`);
    }
  }
  return found;
}
