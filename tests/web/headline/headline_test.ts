// The headline is true at every frame of seeded random runs. Its English words are checked against the
// simulator's own state, not against the frame that the page reads.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { entryLabel } from "#core/cluster/frame/reading.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { en } from "#web/text/en.ts";
import { headlineOf } from "#web/watch/parts/headline/headline.ts";
import { plain } from "#web/text/rich.ts";
import { situationOf } from "#core/cluster/frame/situation.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";
import { PLAIN_STATE, stubGlobals } from "../../support/stub_globals.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

const FRAME_MS = 10;
const PUT = putRequest({ key: utf8("y"), value: utf8("1") });

function watch(plan: { size: number; seed: number; rules: "etcd" | "textbook" }) {
  let run!: SimRun;
  const cluster = new SimulatedCluster((listener) =>
    run = new SimRun({ plan: { ...plan, profile: "teaching" } }, listener)
  );
  /** @returns the headline of each frame. */
  const play = (ms: number) =>
    Array.from({ length: ms / FRAME_MS }, () => {
      run.advanceTo(run.nowMs + FRAME_MS);
      cluster.caughtUp();
      const { lines, detail } = headlineOf(cluster.frame, en);
      return [...lines, detail].map(plain).join(" ");
    });
  return { run, cluster, play };
}

function claimsAbout({ sim }: SimRun): readonly (readonly [RegExp, (...found: string[]) => boolean])[] {
  const stateOf = (name: string) => sim.member(sim.idOf(name)).state;
  const view = (name: string) =>
    stateOf(name) === "running" ? sim.member(sim.idOf(name)).member!.view() : null;
  const isCut = (a: string, b: string) =>
    sim.network.cuts().some(([from, to]) => from === sim.idOf(a) && to === sim.idOf(b));
  const names = sim.ids.map((id) => sim.member(id).info.name);
  const contactsOf = (name: string) =>
    names.filter((other) => view(other) !== null && !isCut(name, other) && !isCut(other, name));
  const hasQuorum = (name: string) => contactsOf(name).length > names.length / 2;
  return [
    [
      /(\w+) is the leader in term (\d+)/,
      (name, term) => view(name)?.role === "leader" && view(name)!.term === +term,
    ],
    [/(\w+) is still the leader/, (name) => view(name)?.role === "leader"],
    [/^No leader\./, () => !names.some((name) => view(name)?.role === "leader")],
    [/(infra\d) (?:carry on|can elect)/, (name) => view(name) !== null],
    [
      /Two leaders: (\w+) and (\w+)\..*leads term (\d+)/,
      (older, newer, term) =>
        [older, newer].every((name) => view(name)?.role === "leader") && view(older)!.term === +term &&
        view(newer)!.term > +term && hasQuorum(newer),
    ],
    [/carry on/, () => names.some((name) => view(name)?.role === "leader" && hasQuorum(name))],
    [/(infra\d) cannot commit anything/, (name) => view(name) !== null && !hasQuorum(name)],
    [/(\w+) is the leader.*It reaches (\d)/, (name, count) => contactsOf(name).length === +count],
  ];
}

function randomAction({ sim }: SimRun, prng: Prng): ClusterAction {
  const member = (prng.chance(400) ? sim.leader() : null) ?? prng.pick(sim.ids);
  const others = sim.ids.filter((id) => id !== member);
  const { state } = sim.member(member);
  if (state !== "running") return { kind: state === "paused" ? "resume" : "restart", member };
  return prng.pick<ClusterAction>([
    { kind: "crash", member },
    { kind: "pause", member },
    { kind: "elect", member },
    { kind: "transfer", to: member },
    { kind: "cutBoth", a: member, b: prng.pick(others) },
    { kind: "partition", groups: [[member], others] },
    { kind: "heal" },
    { kind: "request", member, request: PUT },
  ]);
}

Deno.test("a headline is true at every frame of a random run", () => {
  using _globals = stubGlobals({ $state: PLAIN_STATE, requestAnimationFrame: () => 0 });
  const checked = new Map<string, number>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 24 : 9); seed++) {
    const prng = new Prng(seed);
    const plan = { size: prng.between(3, 5), seed, rules: prng.pick(["etcd", "textbook"] as const) };
    const { run, play } = watch(plan);
    while (run.nowMs < 5_000) {
      if (prng.chance(50)) run.act(randomAction(run, prng));
      const [headline = ""] = play(FRAME_MS);
      for (const [claim, holds] of claimsAbout(run)) {
        const found = claim.exec(headline);
        checked.set(claim.source, (checked.get(claim.source) ?? 0) + (found ? 1 : 0));
        assert.ok(!found || holds(...found.slice(1)), `seed ${seed} at ${run.nowMs} ms: ${headline}`);
      }
    }
  }
  assert.deepEqual([...checked].filter(([, count]) => count === 0), [], "claims that no run made");
});

Deno.test("old members are told apart from a forced cluster", () => {
  using _globals = stubGlobals({ $state: PLAIN_STATE, requestAnimationFrame: () => 0 });
  const { run, cluster, play } = watch({ size: 5, seed: 1, rules: "etcd" });
  play(2_000);
  const [survivor, ...old] = run.sim.ids;
  for (const member of old) run.act({ kind: "crash", member });
  run.act({ kind: "force", member: survivor! });
  play(1_000);

  for (const member of old) run.act({ kind: "restart", member });
  play(50);

  assert.equal(situationOf(cluster.frame).kind, "outsiders");
});

Deno.test("a removed member keeps its name in the log", () => {
  using _globals = stubGlobals({ $state: PLAIN_STATE, requestAnimationFrame: () => 0 });
  const { run, cluster, play } = watch({ size: 3, seed: 1, rules: "etcd" });
  play(2_000);
  const { id, name } = cluster.frame.members.find(({ id }) => id !== run.sim.leader())!;

  run.act({ kind: "request", member: run.sim.leader()!, request: { kind: "memberRemove", member: id } });
  play(2_000);

  assert.equal(cluster.frame.members.length, 2);
  assert.equal(entryLabel(cluster.frame, `−${id.slice(0, 4)}`), `−${name}`);
});

Deno.test("two candidates are a split vote only if neither can win", () => {
  using _globals = stubGlobals({ $state: PLAIN_STATE, requestAnimationFrame: () => 0 });
  const situationWith = (size: number, isCutOff = false, rivalCount = 2) => {
    const { run, cluster, play } = watch({ size, seed: 1, rules: "textbook" });
    play(2_000);
    const leader = run.sim.leader()!;
    const groups = [[leader], run.sim.ids.filter((id) => id !== leader)];
    run.act(isCutOff ? { kind: "partition", groups } : { kind: "crash", member: leader });
    for (const member of run.sim.ids.filter((id) => id !== leader).slice(0, rivalCount)) {
      run.act({ kind: "elect", member });
    }
    play(FRAME_MS);
    const now = situationOf(cluster.frame);
    return now.kind === "splitVote" ? `split, ${now.absent.length} could decide` : now.kind;
  };

  assert.deepEqual(
    [situationWith(3), situationWith(3, true), situationWith(5), situationWith(5, false, 4)],
    ["split, 1 could decide", "split, 1 could decide", "campaign", "split, 0 could decide"],
  );
});

Deno.test("a vote is not split when the deciding voter crashes with its reply on the way", () => {
  using _globals = stubGlobals({ $state: PLAIN_STATE, requestAnimationFrame: () => 0 });
  const { run, cluster, play } = watch({ size: 3, seed: 1, rules: "textbook" });
  play(2_000);
  const voter = run.sim.leader()!, term = run.sim.view(voter).term + 1;
  for (const member of run.sim.ids) if (member !== voter) run.act({ kind: "elect", member });
  const hasReplied = () =>
    cluster.frame.flights.some(({ from, kind }) => from === voter && kind === "voteReply");
  for (let ms = 0; ms < 100 && !hasReplied(); ms++) run.advanceTo(run.nowMs + 1), cluster.caughtUp();

  run.act({ kind: "crash", member: voter });
  const headlines = play(200).join("\n");

  assert.match(headlines, RegExp(`is the leader in term ${term}`));
  assert.doesNotMatch(headlines, /split vote/);
});
