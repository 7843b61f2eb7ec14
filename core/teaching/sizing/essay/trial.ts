// A simulated cluster for one figure, with clients that report what was acknowledged.

import { spelledRole } from "#core/cluster/frame/reading.ts";
import type { MemberId } from "#core/base/ids.ts";
import { placedMembers, placementOf } from "#core/cluster/sites/placement.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { OutageRun, settledRun } from "../measured/outage_run.ts";
import type { Group, Translate } from "./figure.ts";

/** One etcd tick, which is longer than any write in these figures takes. */
export const STEP_MS = 100;
const SEED = 1;

export class Trial extends OutageRun {
  readonly sites: readonly (readonly MemberId[])[];
  readonly #lastViews = new Map<MemberId, MemberView>();

  /** The first member leads. */
  constructor(votersBySite: readonly number[]) {
    const placement = placementOf(votersBySite);
    super(placement, settledRun(placement, 0, SEED));
    const members = placedMembers(placement);
    this.sites = votersBySite.map((_, site) => this.ids.filter((_, index) => members[index]!.site === site));
  }

  wait(ms: number): void {
    this.run.advanceTo(this.run.nowMs + ms);
  }

  crash(members: readonly MemberId[]): void {
    for (const member of members) {
      this.#lastViews.set(member, this.view(member));
      this.run.act({ kind: "crash", member });
    }
  }

  cut(near: readonly MemberId[], far: readonly MemberId[]): void {
    for (const a of near) for (const b of far) this.run.act({ kind: "cutBoth", a, b });
  }

  /** For a stopped member, returns its view at the time of the crash. */
  view(id: MemberId): MemberView {
    return this.#isRunning(id) ? this.run.sim.view(id)! : this.#lastViews.get(id)!;
  }

  /** A client in each group writes to a running member there, and one step passes. */
  step(
    groups: readonly (readonly MemberId[])[],
    translate: Translate,
  ): (Group & { readonly latencyMs: number | null })[] {
    const writes = groups.map((ids) => this.send(ids.find((id) => this.#isRunning(id)) ?? null, 0));
    this.wait(STEP_MS);
    return groups.map((ids, at) => {
      const { latencyMs } = writes[at]!;
      const state = latencyMs === null ? "stop" : "continue";
      const members = ids.map((id) => this.#drawn(id, translate));
      const isDown = !ids.some((id) => this.#isRunning(id));
      return { name: "", members, writes: state, outcome: translate(isDown ? "down" : state), latencyMs };
    });
  }

  #isRunning(id: MemberId): boolean {
    return this.run.sim.member(id).state === "running";
  }

  #drawn(id: MemberId, translate: Translate): Group["members"][number] {
    const { role: shown, term, timer } = this.view(id);
    const role = !this.#isRunning(id) ? "stopped" : spelledRole(shown);
    const hasTimer = role !== "stopped" && role !== "leader";
    const timeLeft = hasTimer ? 1 - timer.elapsedTicks / timer.deadlineTicks : 0;
    return { disc: { role, outline: role, term }, label: translate(role), timeLeft };
  }
}
