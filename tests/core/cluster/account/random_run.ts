// Runs whose account is built while they advance.

import { utf8 } from "#core/base/bytes.ts";
import type { Prng } from "#core/base/prng.ts";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { type RunListener, SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { eventOf, nameIn } from "#workers/browser/simulated/sim_events.ts";

export const put = (value: string) => putRequest({ key: utf8("x"), value: utf8(value) });
export const get = (serializable = false) => rangeRequest({ key: utf8("x"), serializable });

export class AccountedRun {
  readonly run: SimRun;
  readonly builder: AccountBuilder;
  afterEvent = (_event: ClusterEvent) => {};

  constructor(settings: Partial<ClusterPlan>, listener: RunListener = {}) {
    const plan = { size: 3, seed: 1, rules: "etcd", profile: "teaching", ...settings } as const;
    this.builder = new AccountBuilder(plan);
    this.run = new SimRun(
      { plan },
      {
        ...listener,
        onEvent: (own) => {
          const event = eventOf(own, (id) => nameIn(this.run, id));
          this.builder.take(event);
          this.afterEvent(event);
        },
      },
    );
  }
}

export function randomAction({ sim, nowMs }: SimRun, prng: Prng): ClusterAction {
  const member = (prng.chance(400) ? sim.leader() : null) ?? prng.pick(sim.ids);
  const { state } = sim.member(member);
  if (state !== "running") return { kind: state === "paused" ? "resume" : "restart", member };
  if (prng.chance(550)) {
    return { kind: "request", member, request: prng.chance(600) ? put(`${nowMs}`) : get(prng.chance(400)) };
  }
  const others = sim.ids.filter((id) => id !== member);
  if (others.length === 0) return { kind: "crash", member };
  const side = [member, ...others.slice(1).filter(() => prng.chance(250))];
  return prng.pick<ClusterAction>([
    { kind: "crash", member },
    { kind: "pause", member },
    { kind: "elect", member },
    { kind: "request", member, request: { kind: "moveLeader", target: prng.pick(others) } },
    { kind: "slowDisk", member, delayMs: prng.pick([2, 20]) },
    { kind: "cutBoth", a: member, b: prng.pick(others) },
    { kind: "cut", from: prng.pick(others), to: member },
    { kind: "partition", groups: [side, sim.ids.filter((id) => !side.includes(id))] },
    { kind: "heal" },
    { kind: "heal" },
  ]);
}
