// Simulated runs that together use every kind of action and request.

import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { founders } from "#core/cluster/member_list.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { unstartedMembers } from "#core/cluster/sim/membership_queries.ts";
import { planOf } from "#core/cluster/sim/sim_settings.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { runHunt } from "#core/cluster/verification/hunt.ts";
import { drawHuntPlan } from "#core/cluster/verification/hunt_plan.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { additionTo } from "#workers/browser/leader_requests.ts";
import { AUTH_REQUESTS, clusterRequests, PUT, STORE_REQUESTS, WATCH } from "./requests.ts";

const PLAN: ClusterPlan = { size: 3, profile: "teaching", rules: "etcd", seed: 5, behaviour: BEHAVIOUR };
/** Long enough for a request through a follower. */
const STEP_MS = 80;
const FUZZED_MS = 2_000;

/** Three members, of which infra1 leads. */
class Script extends RunBuilder {
  constructor(changes: Partial<ClusterPlan> = {}) {
    super({ ...PLAN, ...changes });
    this.wait(20);
    this.elect(1);
    this.wait(300);
  }

  ask(number: number, ...requests: readonly ClientRequest[]): void {
    for (const request of requests) {
      this.act({ kind: "request", member: this.id(number), request });
      this.wait(STEP_MS);
    }
  }

  /** A write follows each action, so that its effect shows in the hash. */
  play(...actions: readonly ClusterAction[]): void {
    for (const action of actions) {
      this.act(action);
      this.ask(1, PUT);
    }
  }
}

export function scriptedRuns(): Readonly<Record<string, SimRun>> {
  return {
    "requests to the leader": requests(1),
    "requests to a follower": requests(2),
    "watches": watches(),
    "processes and clocks": processes(),
    "timing": timing(),
    "disks": disks(),
    "links and messages": links(),
    "membership": membership(),
    "sites and recovery": recovery(),
    "joint consensus": jointConsensus(),
  };
}

/** The beginning of one of the fuzzer's runs, for the coincidences that no script has. */
export function fuzzedRun(seed: number): SimRun {
  const plan = { ...drawHuntPlan(seed), stormMs: FUZZED_MS };
  const run = new SimRun({ plan: planOf(plan.cluster), actions: runHunt(seed, plan).deeds });
  run.advanceTo(FUZZED_MS);
  return run;
}

function requests(number: number): SimRun {
  const script = new Script();
  script.ask(number, ...STORE_REQUESTS, ...clusterRequests(script.id(3)), ...AUTH_REQUESTS);
  return script.run;
}

function watches(): SimRun {
  const script = new Script();
  const member = script.id(2);
  const requestId = script.run.nextRequestId;
  script.ask(2, { kind: "watch", requireLeader: false });
  script.play(
    { kind: "say", member, requestId, message: { kind: "create", create: WATCH } },
    { kind: "taken", member, requestId, count: 1 },
    { kind: "say", member, requestId, message: { kind: "progress" } },
    { kind: "say", member, requestId, message: { kind: "cancel", watchId: 0 } },
    { kind: "cancel", member, requestId },
    { kind: "watch", member, create: WATCH, requireLeader: true },
    { kind: "partition", groups: [[member], [script.id(1), script.id(3)]] },
  );
  return script.run;
}

function processes(): SimRun {
  const script = new Script();
  const member = script.id(2);
  script.play(
    { kind: "pause", member },
    { kind: "resume", member },
    { kind: "crash", member, gesture: "startOver" },
    { kind: "restart", member, gesture: "takeBack" },
    { kind: "pin", member, deadlineTicks: 9, gesture: "align" },
    { kind: "pin", member, deadlineTicks: 9, gesture: "align", alignsTicks: true },
    { kind: "clock", member, tickEveryMs: 17 },
    { kind: "transfer", to: member },
    { kind: "leap", member, ticks: 30 },
    { kind: "crash", member },
  );
  return script.run;
}

function timing(): SimRun {
  const script = new Script();
  script.play(
    { kind: "slowNetwork", member: script.id(3), delayMs: 50 },
    { kind: "timing", settings: { roundTripMs: 41, lossPerMille: 100 } },
    { kind: "timing", settings: { heartbeatTicks: 1, electionTicks: [4, 4] } },
    { kind: "crash", member: script.id(1) },
    { kind: "restart", member: script.id(1) },
    { kind: "timing", settings: { heartbeatTicks: 9, electionTicks: [3, 20] } },
  );
  script.wait(800);
  return script.run;
}

function disks(): SimRun {
  const script = new Script({ limits: { snapshotCount: 5, catchUpEntries: 1, segmentBytesMax: 512 } });
  const member = script.id(3);
  script.play(
    { kind: "slowDisk", member: script.id(1), delayMs: 30 },
    { kind: "slowDisk", member: script.id(1), delayMs: 0 },
    { kind: "tightenDisk", member },
    { kind: "request", member, request: { kind: "defragment" } },
    { kind: "fillDisk", member },
    { kind: "freeDisk", member },
    { kind: "wipe", member, keep: true },
    { kind: "restoreDisk", member },
  );
  script.ask(1, PUT, PUT, PUT);
  script.play({ kind: "restart", member });
  script.wait(300);
  script.play(
    { kind: "crash", member },
    { kind: "corruptDisk", member, how: "rot", draw: 7 },
    { kind: "restart", member },
  );
  return script.run;
}

function links(): SimRun {
  const script = new Script();
  const from = script.id(1);
  const to = script.id(2);
  for (const fate of ["hold", "drop", "duplicate", "deliver"] as const) {
    script.put(1, "fate", fate);
    script.wait(2);
    const toFollower = script.run.sim.planned().filter(({ event }) =>
      event.kind === "frame" && event.to === to
    );
    const order = Math.max(...toFollower.map((planned) => planned.order));
    script.play({ kind: "frame", order, from, to, fate });
  }
  script.play(
    { kind: "cut", from, to },
    { kind: "mend", from, to },
    { kind: "cutBoth", a: from, b: to },
    { kind: "mendBoth", a: from, b: to },
    { kind: "slowNetwork", member: to, delayMs: 50 },
    {
      kind: "link",
      from,
      to,
      settings: { delayMsMin: 5, delayMsMax: 40, lossPerMille: 200, duplicatePerMille: 200 },
    },
    { kind: "partition", groups: [[from], [to, script.id(3)]] },
  );
  script.wait(800);
  script.play({ kind: "heal" });
  return script.run;
}

function membership(): SimRun {
  const script = new Script();
  const { name, request } = additionTo(founders(3), { learner: true, unixSeconds: 1 });
  script.ask(1, request);
  const { info, members } = unstartedMembers(script.run.sim, script.id(1))[0]!;
  script.play({ kind: "join", info: { ...info, name }, members });
  script.wait(300);
  script.ask(2, { kind: "memberPromote", member: info.id }, PUT);
  script.ask(2, { kind: "memberRemove", member: script.id(1) });
  return script.run;
}

function recovery(): SimRun {
  const script = new Script({ limits: { bytesPerSecond: 1_000_000, quotaBytes: 1_000_000 } });
  script.play(
    { kind: "move", name: "infra3", site: "B" },
    { kind: "roundTrip", a: "A", b: "B", ms: 12.5 },
    { kind: "crash", member: script.id(3) },
    { kind: "restoreSnapshot", member: script.id(3) },
    { kind: "crash", member: script.id(1) },
    { kind: "force", member: script.id(1) },
  );
  return script.run;
}

function jointConsensus(): SimRun {
  const script = new Script({ rules: "paper", literal: { voterCount: 2 }, behaviour: undefined });
  script.ask(1, PUT, { kind: "voters", voters: [script.id(2), script.id(3)] }, PUT);
  return script.run;
}
