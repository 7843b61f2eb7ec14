// A simulated cluster under random faults, for tests that check what the page displays against how the
// cluster behaves.

import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { clientUrlsOf } from "#core/cluster/identity.ts";
import { nextMember } from "#core/cluster/member_list.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { ClientResponse, MemberInfo } from "#core/member/io.ts";
import { Simulator, type SimulatorState } from "#core/cluster/sim/simulator.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import type { SimAction } from "#core/cluster/actions/actions.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { placesIn, SimPicture } from "#workers/browser/simulated/sim_picture.ts";

const CLOCK = { virtualOriginMs: 0, realOriginMs: 0, scale: 1, paused: false, pausedBecause: null } as const;

export class FaultyCluster {
  readonly plan: ClusterPlan;
  readonly sim: Simulator;
  readonly #prng: Prng;
  readonly #picture: SimPicture;
  /** Members that were added and have not started. */
  #added: { readonly info: MemberInfo; readonly members: readonly MemberInfo[] }[] = [];
  #writtenCount = 0;
  /** Commits that were reported since the last fault. */
  commitEvents: ClusterEvent[] = [];
  onAnswer: (response: ClientResponse) => void = () => {};

  constructor(plan: ClusterPlan, from?: { readonly state: SimulatorState; readonly frame: ClusterFrame }) {
    this.plan = plan;
    this.#prng = new Prng(plan.seed + 1);
    this.#picture = new SimPicture(from?.frame.members);
    this.sim = new Simulator(settingsOf(plan), [{
      onResponse: (_requestId, response) => this.#onResponse(response),
      onFactEvent: () => {},
      onTrace: ({ event, ...at }) => {
        if (event.kind === "committed") this.commitEvents.push({ ...at, event });
      },
    }], from?.state);
  }

  /** A copy of the cluster, to see how it continues. */
  copy(): FaultyCluster {
    return new FaultyCluster(this.plan, { state: this.sim.capture(), frame: this.frame() });
  }

  frame(): ClusterFrame {
    // This stub has only the parts of a run that are needed to build a frame. A real SimRun would check
    // Raft's invariants after every step, which is slow.
    const copy = () => {
      const sim = new Simulator(settingsOf(this.plan), [], this.sim.capture());
      return { sim, act: (action: SimAction) => sim.act(action) };
    };
    const run = { plan: this.plan, sim: this.sim, nowMs: this.sim.nowMs, events: [], violation: null, copy };
    return this.#picture.of(run as unknown as SimRun, { events: [], clock: CLOCK });
  }

  /** Clients write through every running member, until one write is reported as committed. */
  commits(limitMs: number): boolean {
    const { sim } = this;
    const [untilMs, before] = [sim.nowMs + limitMs, this.#writtenCount];
    while (this.#writtenCount === before && sim.nowMs < untilMs) {
      for (const id of sim.ids) if (sim.member(id).state === "running") this.#write(id);
      sim.runFor(150);
    }
    return this.#writtenCount > before;
  }

  /** Injects one more fault, and lets some time pass. */
  fault(): void {
    const { sim } = this;
    const prng = this.#prng;
    const member = prng.pick(sim.ids);
    const other = prng.pick(sim.ids);
    const isPair = member !== other;
    const leader = sim.leader();
    const draw = prng.below(100);
    // The frame keeps the last view of each member.
    this.frame();
    this.commitEvents = [];
    if (draw < 8) sim.act({ kind: "crash", member });
    else if (draw < 22) sim.act({ kind: "restart", member });
    else if (draw < 25) sim.act({ kind: "pause", member });
    else if (draw < 29) sim.act({ kind: "resume", member });
    else if (draw < 32) sim.act({ kind: "wipe", member, keep: true });
    else if (draw < 34) sim.act({ kind: "restoreDisk", member });
    else if (draw < 36) sim.act({ kind: "fillDisk", member });
    else if (draw < 40) sim.act({ kind: "freeDisk", member });
    else if (draw < 52) isPair && sim.act({ kind: "cut", from: member, to: other });
    else if (draw < 64) isPair && sim.act({ kind: "cutBoth", a: member, b: other });
    else if (draw < 74) isPair && sim.act({ kind: "mendBoth", a: member, b: other });
    else if (draw < 76) sim.act({ kind: "heal" });
    else if (draw < 78) sim.act({ kind: "partition", groups: this.#halves() });
    else if (draw < 90) this.#write(member);
    else if (draw >= 97) this.#startAdded();
    else if (leader !== null) this.#changeMembers(leader, member, draw);
    sim.runFor(1 + prng.below(prng.below(4) === 0 ? 400 : 60));
  }

  #write(member: MemberId): void {
    this.sim.request(member, putRequest({ key: utf8("x"), value: utf8(String(this.sim.nowMs)) }));
  }

  #halves(): readonly (readonly MemberId[])[] {
    const first = this.sim.ids.filter(() => this.#prng.below(2) === 0);
    return [first, this.sim.ids.filter((id) => !first.includes(id))];
  }

  #changeMembers(leader: MemberId, member: MemberId, draw: number): void {
    if (draw < 92) this.sim.request(leader, { kind: "memberRemove", member });
    else if (draw < 94) this.sim.request(leader, { kind: "memberPromote", member });
    else {
      const next = nextMember(placesIn(this as unknown as SimRun));
      if (next === null) return;
      const unixSeconds = Math.floor(this.sim.nowMs);
      const isLearner = draw === 94;
      this.sim.request(leader, { kind: "memberAdd", peerUrls: next.peerUrls, isLearner, unixSeconds });
    }
  }

  #startAdded(): void {
    const added = this.#added.pop();
    if (added !== undefined) this.sim.act({ kind: "join", ...added });
  }

  #onResponse(response: ClientResponse): void {
    this.onAnswer(response);
    if (response.kind === "error") return;
    if (response.result.kind === "put") this.#writtenCount += 1;
    if (response.result.kind !== "members" || response.result.changed === null) return;
    const { changed, members } = response.result;
    const next = nextMember(placesIn(this as unknown as SimRun));
    if (next === null || !changed.peerUrls.includes(next.peerUrls[0]!)) return;
    this.#added.push({
      info: { ...changed, name: next.name, clientUrls: clientUrlsOf(next.place) },
      members,
    });
  }
}
