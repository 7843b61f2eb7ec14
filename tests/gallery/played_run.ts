// A run that has been played to a moment, with what a reader can see in it. Members are named by their numbers.

import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { type RunOrigin, SimRun } from "#core/cluster/timeline/run.ts";
import type { TraceEvent } from "#core/member/trace.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { eventsOf } from "#workers/browser/simulated/sim_events.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";

export const CLOCK = { virtualOriginMs: 0, realOriginMs: 0, scale: 1, paused: true, pausedBecause: null };

type Happening<Kind> = Extract<TraceEvent, { kind: Kind }> & { readonly atMs: number; readonly by: number };

export class PlayedRun {
  readonly run: SimRun;
  readonly frame: ClusterFrame;
  readonly #events: readonly ClusterEvent[];

  constructor({ plan, actions = [] }: RunOrigin, untilMs: number) {
    this.run = new SimRun({ plan, actions });
    this.run.advanceTo(untilMs);
    this.#events = eventsOf(this.run);
    this.frame = new SimPicture().of(this.run, { events: [], clock: CLOCK });
  }

  at(ms: number): PlayedRun {
    return new PlayedRun(this.run, ms);
  }

  get all(): readonly number[] {
    return this.frame.members.map(({ id }) => this.numberOf(id));
  }

  numberOf(id: string): number {
    return Number(this.run.sim.member(id).info.name.slice("infra".length));
  }

  state(number: number): string {
    return this.run.sim.member(this.#id(number)).state;
  }

  /** For a stopped member, its last view with the log on its disk. */
  view(number: number): MemberView {
    return this.frame.members.find(({ id }) => id === this.#id(number))!.view!;
  }

  /** The running members whose view matches, such as "1 3". */
  who(matches: (view: MemberView, number: number) => boolean): string {
    return this.all.filter((one) => this.state(one) === "running" && matches(this.view(one), one)).join(" ");
  }

  get leaders(): string {
    return this.who(({ role }) => role === "leader");
  }

  voters(number: number): string {
    return this.view(number).config.voters.map((id) => this.numberOf(id)).sort().join(" ");
  }

  /** The members that have granted this one their vote in this term, apart from itself. */
  votesFor(number: number, term: number): string {
    const votes = this.events("voteCast").filter((vote) =>
      vote.granted && !vote.pre && vote.term === term && vote.for === this.#id(number)
    );
    return [...new Set(votes.map(({ by }) => by))].filter((by) => by !== number).sort().join(" ");
  }

  termAt(number: number, index: number): number | undefined {
    return this.view(number).log.find((cell) => cell.index === index)?.term;
  }

  /** The running members whose logs have a write, such as "x=2". */
  holders(write: string): string {
    return this.who(({ log }) => log.some(({ label }) => label === write));
  }

  /** The members whose messages can reach this one. */
  hears(number: number): string {
    const isCut = (from: number) => this.run.sim.network.isCut(this.#id(from), this.#id(number));
    return this.all.filter((other) => other !== number && !isCut(other)).join(" ");
  }

  isInFlight(kind: string, from: number, to: number): boolean {
    return this.frame.flights.some((one) =>
      one.kind === kind && one.from === this.#id(from) && one.to === this.#id(to)
    );
  }

  events<Kind extends TraceEvent["kind"]>(kind: Kind, by?: number): readonly Happening<Kind>[] {
    return this.#events
      .filter(({ event, member }) => event.kind === kind && (by === undefined || member === this.#id(by)))
      .map(({ event, atMs, member }) => ({ ...event, atMs, by: this.numberOf(member!) }) as Happening<Kind>);
  }

  roles(role: string, by?: number): readonly Happening<"role">[] {
    return this.events("role", by).filter((one) => one.role === role);
  }

  /** What this member's reads have returned: a value, or null for a key that is not found. */
  reads(number: number): readonly (string | null)[] {
    return this.events("responded", number).flatMap(({ facts }) => facts?.found ? [facts.found.value] : []);
  }

  /** The responses to this member's puts, such as "ok". */
  putResponses(number: number): readonly Happening<"responded">[] {
    const puts = this.events("requested", number).filter(({ what }) => what === "put");
    return this.events("responded", number).filter((one) =>
      puts.some((put) => put.requestId === one.requestId)
    );
  }

  /** The times of the actions with this verb so far, on this member if one is given. */
  times(verb: string, number?: number): readonly number[] {
    return this.#events.filter(({ event }) =>
      event.kind === "operator" && event.verb === verb &&
      (number === undefined || event.names.includes(`infra${number}`))
    ).map(({ atMs }) => atMs);
  }

  #id(number: number): string {
    return this.run.sim.idOf(`infra${number}`);
  }
}
