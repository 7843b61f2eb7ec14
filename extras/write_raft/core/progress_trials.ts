// Liveness trials: short scripted runs in which a correct cluster elects a leader, serves clients and
// converges. They catch functions that are too strict, which violate no safety invariant but stall the
// cluster.

import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { pendingConvergence } from "#core/cluster/verification/convergence.ts";
import type { TimedAction } from "#core/cluster/actions/actions.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { InvariantName, RunViolation } from "#core/cluster/violation.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";

export interface ProgressTrial {
  readonly plan: ClusterPlan;
  readonly actions: readonly TimedAction[];
  /** From here on enough members are connected for long enough. */
  readonly fromMs: number;
  readonly endMs: number;
  /** The members that must agree in the end. */
  readonly connected: readonly MemberId[];
  /** Whether clients send requests, which must then succeed. */
  readonly asks: boolean;
  /** In words: "infra4 and infra5 are down". */
  readonly scene: string;
}

export interface TrialResult {
  readonly violation: RunViolation | null;
  readonly events: number;
}

/** Clients send requests for this long, and then the cluster gets time to converge. */
const ASKED_MS = 1_200;
const REST_MS = 600;
/** By then a correct cluster has a leader: several election timeouts. */
const ELECTED_MS = 1_300;
const ASK_EVERY_MS = 150;
/** Several times the events of a correct cluster. */
const EVENTS_MAX = 4_000;

/** @param sizes the sizes of the clusters that start with as many members down as a majority allows. */
export function progressTrials(sizes: readonly number[]): readonly ProgressTrial[] {
  scripted ??= [leaderLost(), answerLost(), twoLogs(), deafLeader()];
  return [calm(), ...sizes.map(minorityDown), ...scripted];
}

/** Cached, because building the trials takes longer than playing them. */
let scripted: readonly ProgressTrial[] | null = null;

/** Plays a trial with the code in `plan`. */
export function playTrial(trial: ProgressTrial, plan: ClusterPlan): TrialResult {
  const asked = new Map<number, { readonly read: boolean; readonly atMs: number }>();
  const answered = { read: 0, put: 0 };
  const leaders = new Set<string>();
  const run: SimRun = new SimRun(
    { plan, actions: trial.actions },
    {
      onEvent: ({ event }) => {
        if (event.kind !== "action" || event.action.kind !== "request") return;
        const read = event.action.request.kind === "range";
        asked.set(run.nextRequestId - 1, { read, atMs: run.nowMs });
      },
      onResponse: (requestId, response) => {
        const question = asked.get(requestId);
        if (question === undefined || question.atMs < trial.fromMs || response.kind === "error") return;
        answered[question.read ? "read" : "put"] += 1;
      },
    },
  );
  while (run.nowMs < trial.endMs && run.violation === null && run.sim.eventCount < EVENTS_MAX) {
    run.advanceTo(run.nowMs + 10);
    if (run.nowMs < trial.fromMs) continue;
    const leader = trial.connected.find((id) => run.sim.member(id).member?.leads);
    if (leader !== undefined) leaders.add(`${leader} ${run.sim.member(leader).member!.term}`);
  }
  const failure = run.violation === null ? failureIn(run, trial, answered, leaders.size) : null;
  const violation = run.violation ?? (failure && {
    ...failure,
    members: trial.connected,
    atMs: run.nowMs,
    eventNumber: run.eventNumber,
  });
  return { violation, events: run.sim.eventCount };
}

function failureIn(
  run: SimRun,
  { connected, asks, scene }: ProgressTrial,
  answered: { readonly read: number; readonly put: number },
  leaderships: number,
): { readonly invariant: InvariantName; readonly message: string } | null {
  const names = connected.map((id) => run.sim.member(id).info.name).join(", ");
  const failure = (invariant: InvariantName, what: string) => ({ invariant, message: `${scene}; ${what}` });
  if (run.sim.eventCount >= EVENTS_MAX) {
    return failure("convergence", `${names} only answer each other's messages`);
  }
  if (leaderships === 0) return failure("convergence", `${names} are connected and none of them leads`);
  if (leaderships > 2) return failure("leadershipStays", `${leaderships} leaderships among ${names}`);
  if (asks && answered.put === 0) {
    return failure("convergence", `${names} are connected and no write is answered`);
  }
  if (asks && answered.read === 0) {
    return failure("convergence", `${names} are connected and no read is answered`);
  }
  const pending = pendingConvergence(run.sim, connected);
  return pending === null ? null : failure("convergence", pending);
}

// ── scenes ──

const PLAN = { size: 3, profile: "teaching", rules: "textbook", seed: 1 } as const;

function calm(): ProgressTrial {
  return served({ plan: PLAN, actions: [], faultMs: 0, down: [], scene: "nothing fails" });
}

function minorityDown(size: number): ProgressTrial {
  const ids = initialMembers(size).map(({ id }) => id);
  const down = ids.slice(majorityOf(size));
  return served({
    plan: { ...PLAN, size },
    actions: down.map((member) => ({ atMs: 1, action: { kind: "crash", member } })),
    faultMs: 1,
    down,
    scene: `${down.length} of ${size} members are down`,
  });
}

function leaderLost(): ProgressTrial {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.release();
  builder.crash(1);
  return servedAfter(builder, [1], "infra1 led and is down");
}

/**
 * infra2 has an entry, its acknowledgement is lost, and no new write follows: infra1 sends the same entry
 * again.
 */
function answerLost(): ProgressTrial {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.crash(3);
  builder.mute(2, [1]);
  builder.put(1, "k", "last");
  builder.wait(60);
  builder.heal();
  const { plan, actions, nowMs: fromMs } = builder.run;
  return {
    plan,
    actions,
    fromMs,
    endMs: fromMs + REST_MS,
    connected: [builder.id(1), builder.id(2)],
    asks: false,
    scene: "infra3 is down, and an answer of infra2 was lost",
  };
}

/**
 * infra1 has a long log of an old term, infra2 a short one of a new term, and they must agree on a leader.
 */
function twoLogs(): ProgressTrial {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.partition([1], [2, 3]);
  for (let count = 0; count < 6; count++) builder.put(1, "lost", String(count));
  builder.hold([1, 3]);
  builder.elect(2);
  builder.until("infra2 leads", () => builder.leads(2));
  builder.wait(60);
  builder.crash(3);
  // infra2 comes back as a follower, so that the two must vote.
  builder.crash(2);
  builder.restart(2);
  builder.release();
  builder.heal();
  return servedAfter(builder, [3], "infra1 has the longer log, infra2 the newer one, infra3 is down");
}

/** infra1 leads an old term: it can send and not receive. */
function deafLeader(): ProgressTrial {
  const builder = new RunBuilder(PLAN);
  builder.settle(1);
  builder.mute(2, [1]);
  builder.mute(3, [1]);
  builder.elect(2);
  builder.until("infra2 leads", () => builder.leads(2));
  builder.release();
  builder.crash(2);
  builder.wait(100);
  builder.restart(2);
  return servedAfter(builder, [1], "infra1 leads an old term and receives nothing");
}

function servedAfter(builder: RunBuilder, down: readonly number[], scene: string): ProgressTrial {
  const { plan, actions, nowMs } = builder.run;
  return served({ plan, actions, faultMs: nowMs, down: down.map((number) => builder.id(number)), scene });
}

interface Scene {
  readonly plan: ClusterPlan;
  readonly actions: readonly TimedAction[];
  readonly faultMs: number;
  readonly down: readonly MemberId[];
  readonly scene: string;
}

/**
 * The scene, and clients that write and read at the connected members once there was time for an election.
 */
function served({ plan, actions, faultMs, down, scene }: Scene): ProgressTrial {
  const connected = initialMembers(plan.size).map(({ id }) => id).filter((id) => !down.includes(id));
  const fromMs = faultMs + ELECTED_MS;
  const requests: TimedAction[] = [];
  for (let atMs = fromMs; atMs < fromMs + ASKED_MS; atMs += ASK_EVERY_MS) {
    const count = requests.length / 2;
    const member = connected[count % connected.length]!;
    const put = putRequest({ key: utf8("k"), value: utf8(String(count)) });
    requests.push({ atMs, action: { kind: "request", member, request: put } });
    requests.push({ atMs, action: { kind: "request", member, request: rangeRequest({ key: utf8("k") }) } });
  }
  const endMs = fromMs + ASKED_MS + REST_MS;
  return { plan, actions: [...actions, ...requests], fromMs, endMs, connected, asks: true, scene };
}
