// Generates clusters with faults, changes of timing and members that never start, and checks what is said of them
// against what they then do. The oracle is the simulator: it tries a write, or lets time pass.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { quorumFact, situationOf } from "#core/cluster/frame/situation.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { clusterNow } from "#core/teaching/lessons/cluster_now.ts";
import { workingLeader } from "#core/teaching/lessons/conditions/parts.ts";
import { ask } from "#core/teaching/what_if/ask.ts";
import { timeLineOf } from "#web/watch/model/timeline.ts";
import { eventsOf } from "#workers/browser/simulated/sim_events.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { AccountedRun, put } from "../account/random_run.ts";

const FAULT_COUNT = 6;
const SETTLE_MS = 1_200;
/** Several election timeouts, and enough for a write over the slowest network below. */
const TRIAL_MS = 2_000;
/** An election that is possible at all happens within this time. */
const ELECTION_MS_MAX = 60_000;

/** The usual timeouts are 180 to 330 ms. */
const TIMINGS = [
  { electionTicks: [6, 6] },
  { roundTripMs: 800 },
  { roundTripMs: 120 },
  { roundTripMs: 300, electionTicks: [20, 40] },
  { heartbeatTicks: 9 },
  { lossPerMille: 200 },
] as const;

/** How often each claim was checked. */
export type Checked = Map<string, number>;

export function checkAgreement(seed: number, checked: Checked): void {
  const prng = new Prng(seed), rules = (["etcd", "textbook", "paper"] as const)[seed % 3];
  const { run, builder } = new AccountedRun({
    size: prng.pick([3, 3, 4, 5]),
    rules,
    seed,
    behaviour: BEHAVIOUR,
  });
  run.advanceTo(SETTLE_MS);
  const history: string[] = [];
  const check = (claim: string, holds: boolean) => {
    assert(holds, `${claim} (${rules}, seed ${seed}, after ${history.join(" ")})`);
    for (const key of [claim, `${rules}: ${claim}`]) checked.set(key, (checked.get(key) ?? 0) + 1);
  };
  for (let count = 0; count < FAULT_COUNT; count++) {
    const action = randomFault(run, prng), { sections: before } = builder.account;
    if (run.act(action) !== null) continue;
    history.push(
      JSON.stringify(
        action,
        (_, value) => run.sim.ids.includes(value) ? run.sim.member(value).info.name : value,
      ),
    );
    const section = builder.account.sections.at(-1)!;
    const isFault = ["crash", "pause", "cut", "cutBoth"].includes(action.kind) &&
      section.id !== before.at(-1)!.id;
    if (isFault) checkAccount(run, section.lines.map(({ outcome }) => outcome), check);
    run.advanceTo(run.nowMs + SETTLE_MS);
    checkLeader(run, check);
    if (count % 3 === 2) checkQuestions(run, prng, check);
  }
}

function randomFault({ sim, plan }: SimRun, prng: Prng): ClusterAction {
  const member = (prng.chance(500) ? sim.leader() : null) ?? prng.pick(sim.ids);
  const other = prng.pick(sim.ids.filter((id) => id !== member)), { state } = sim.member(member);
  if (state !== "running") return { kind: state === "paused" ? "resume" : "restart", member };
  const [from, to] = prng.chance(500) ? [member, other] : [other, member];
  const peerUrls = [`http://127.0.0.1:${sim.ids.length + 1}2380`];
  return prng.pick<ClusterAction>([
    { kind: "crash", member },
    { kind: "crash", member: other },
    { kind: "pause", member: other },
    { kind: "cut", from, to },
    { kind: "cut", from, to },
    { kind: "cut", from: other, to: member },
    { kind: "cutBoth", a: member, b: other },
    { kind: "link", from, to, settings: { lossPerMille: 1000 } },
    { kind: "link", from: other, to: member, settings: { lossPerMille: 1000 } },
    { kind: "fillDisk", member: other },
    { kind: "timing", settings: prng.pick(TIMINGS) },
    { kind: "timing", settings: prng.pick(TIMINGS) },
    plan.rules === "paper" ? { kind: "heal" } : {
      kind: "request",
      member,
      request: { kind: "memberAdd", peerUrls, isLearner: false, unixSeconds: 1 },
    },
  ]);
}

/** A copy of the cluster that keeps the role changes and the acknowledged writes from now on. */
function trialOf({ sim: original }: SimRun) {
  const roles: string[] = [], acknowledged: number[] = [];
  const sim = new Simulator(original.plan, [{
    onTrace: ({ event }) => event.kind === "role" && roles.push(event.role),
    onResponse: (id, { kind }) => kind !== "error" && acknowledged.push(id),
  }], original.capture());
  const commitsWithin = (limitMs: number): boolean => {
    for (const endMs = sim.nowMs + limitMs; sim.nowMs < endMs && acknowledged.length === 0; sim.runFor(300)) {
      for (const { id, role } of sim.views()) if (role === "leader") sim.request(id, put("1"));
    }
    return acknowledged.length > 0;
  };
  return { sim, roles, commitsWithin };
}

/** The leader that commits a write now. Undefined if the leadership changes meanwhile, so the state is not settled. */
function committingLeader(run: SimRun): { readonly id: MemberId; readonly term: number } | null | undefined {
  const { sim, roles } = trialOf(run), leaders = sim.views().filter(({ role }) => role === "leader");
  const hasCandidate = sim.views().some(({ role }) => role === "candidate");
  const stillLeads = ({ id, term }) => sim.member(id).member?.leads && sim.member(id).member!.term === term;
  const hasCommitted = (one) => stillLeads(one) && sim.member(one.id).member!.commit > one.lastIndex;
  for (const { id } of leaders) sim.request(id, put("1"));
  if (
    sim.runUntil(() => leaders.some(hasCommitted) || !leaders.some(stillLeads), TRIAL_MS) &&
    leaders.length > 0
  ) {
    return leaders.find(hasCommitted);
  }
  return hasCandidate && roles.includes("leader") ? undefined : null;
}

function checkLeader(run: SimRun, check): void {
  const leader = committingLeader(run);
  if (leader === undefined) return;
  const clock = { virtualOriginMs: run.nowMs, paused: true, scale: 1 };
  const frame = new SimPicture().of(run, { events: [], clock }), situation = situationOf(frame);
  const { spans } = timeLineOf({ parent: null, cluster: { archive: eventsOf(run), frame } });
  const scripted = { sim: run.sim, members: () => run.sim.ids, names: { shown: String } };
  const what = leader ? "the leader that commits" : "no leader where none commits";

  check(`the top bar has ${what}`, quorumFact(frame).led === (leader !== null));
  // The headline may name an older leader, as one that cannot commit.
  const named = situation.kind === "leads" ? situation.term : undefined;
  if (situation.kind !== "stale" || situation.term === leader?.term) {
    check(`the headline has ${what}`, named === leader?.term);
  }
  check(`the timeline has ${what}`, spans.find(({ toMs }) => toMs === null)?.term === leader?.term);
  check(`a lesson has ${what}`, workingLeader(clusterNow(scripted, 1))?.id === leader?.id);
  if (situation.kind === "leads" && situation.reach === null && !situation.full) {
    const { sim, roles } = trialOf(run);
    sim.runFor(TRIAL_MS);
    check("heartbeats prevent an election", !roles.includes("candidate"));
  }
}

function checkAccount(run: SimRun, outcomes, check): void {
  const verdict = outcomes.find(({ kind }) => ["stillLeads", "heldOff", "noQuorum"].includes(kind));
  const leader = committingLeader(run), { sim, roles, commitsWithin } = trialOf(run);
  if (leader) {
    check(
      "the account has the leader that commits",
      verdict?.kind === "stillLeads" && verdict.member === leader.id,
    );
  }
  if (leader === null) check("the account has no leader where none commits", verdict?.kind !== "stillLeads");
  if (verdict?.kind === "noQuorum") check("nothing commits without a quorum", !commitsWithin(TRIAL_MS));
  if (verdict?.kind === "heldOff") {
    check(
      "no follower campaigns while heartbeats arrive",
      !commitsWithin(TRIAL_MS) && !roles.includes("candidate"),
    );
  }
  if (verdict?.kind === "stillLeads" && !verdict.mayBeReplaced) {
    sim.runFor(TRIAL_MS);
    check("no election is needed", !roles.includes("leader") && sim.member(verdict.member).member!.leads);
  }
}

function checkQuestions(run: SimRun, prng: Prng, check): void {
  const running = run.sim.views().map(({ id }) => id);
  if (running.length === 0) return;
  const member = run.sim.leader() ?? prng.pick(running), stop = ask(run, { kind: "stop", member });
  const stopped = trialOf(run);
  stopped.sim.act({ kind: "crash", member });
  if (stop.answer === "yes") check("writes resume after a safe stop", stopped.commitsWithin(ELECTION_MS_MAX));
  if (stop.answer === "no") check("writes end after an unsafe stop", !stopped.commitsWithin(TRIAL_MS));

  const candidate = prng.pick(running), { because, future } = ask(run, { kind: "lead", member: candidate });
  if (because.kind !== "hasVotes" && because.kind !== "votesTooLate") return;
  // The same faults and repairs as in the answer, and nothing that steers the election.
  const real = trialOf(run),
    added = future?.run.actions.slice(run.actions.length).map(({ action }) => action) ?? [];
  const faults = future ? added.filter(({ kind }) => ["crash", "restart", "heal"].includes(kind)) : [];
  for (const fault of faults) real.sim.act(fault);
  for (const { id, role } of real.sim.views()) {
    if (role === "leader") real.sim.act({ kind: "crash", member: id });
  }
  if (because.kind === "votesTooLate") {
    return check(
      "votes arrive too late",
      !real.sim.runUntil(() => real.sim.leader() === candidate, 2 * TRIAL_MS),
    );
  }
  check(
    "an election succeeds where a member can win it",
    real.sim.runUntil(() => real.sim.leader() !== null, ELECTION_MS_MAX),
  );
  const [shortest, longest] = run.sim.timing.current.electionTicks, end = future!.run.copy();
  const isPossible = ({ kind, deadlineTicks }) =>
    kind !== "elect" && (kind !== "pin" || (deadlineTicks >= shortest && deadlineTicks <= longest));
  end.advanceTo(future!.steps.at(-1)!.atMs);
  check(
    "a member wins with timeouts from the cluster's range",
    added.every(isPossible) && end.sim.leader() === candidate,
  );
}
