// What a lesson's commands have measured or built beside its cluster, for the tables and pictures of the
// lesson.

import {
  type LessonEvent,
  type LessonMoment,
  longName,
  type MachineView,
  outcomeOf,
  PROXY_STREAM,
  type StartModel,
} from "#core/teaching/lessons/mod.ts";

/** The machines that were started by hand, and the services through which they find each other. */
export interface StartsView {
  readonly machines: readonly MachineView[];
  /** Discovery tokens with the members registered under them, and services of the zone with their records. */
  readonly lists: readonly {
    readonly name: string;
    readonly size: number;
    readonly entries: readonly string[];
  }[];
}

/** Clients that watch keys, directly and through a proxy. */
export interface WatchersView {
  readonly direct: number;
  readonly proxy:
    | {
      readonly member: string;
      readonly watcherCount: number;
      readonly upstreamCount: number;
      readonly isAlive: boolean;
    }
    | null;
}

type SimulatedYears = Extract<LessonEvent, { kind: "years" }>;

export class LessonFigures {
  /** Measured runs of writes: messages and median by size. */
  stress: ReadonlyMap<number, { readonly messages: number; readonly medianMs: number }> = $state.raw(
    new Map(),
  );
  /** Simulated years of failures: the newest result for each size and availability. */
  years: ReadonlyMap<string, SimulatedYears> = $state.raw(new Map());
  starts: StartsView = $state.raw({ machines: [], lists: [] });
  crowd: WatchersView = $state.raw({ direct: 0, proxy: null });
  /** The writes that succeeded, such as "x=1". */
  readonly acknowledged = new Set<string>();
  /** Counts direct watches. One command can create thousands, so the count is displayed only when it ends. */
  #watchCount = 0;

  observe({ what, cluster }: LessonMoment): void {
    const outcome = outcomeOf(what);
    if (outcome?.kind === "written") this.acknowledged.add(outcome.pair);
    if (what.kind === "stress") {
      const { size, messagesPerWrite: messages, medianMs } = what;
      this.stress = new Map([...this.stress, [size, { messages, medianMs }]]);
    }
    if (what.kind === "years") {
      this.years = new Map([...this.years, [`${what.size} ${what.memberAvailability}`, what]]);
    }
    if (what.kind === "cluster") {
      this.#watchCount = 0;
      this.crowd = { direct: 0, proxy: null };
    }
    if (what.kind === "watch" && what.what === "created" && what.name !== PROXY_STREAM) this.#watchCount += 1;
    if (what.kind === "proxy") {
      const { watcherCount, upstreamCount } = what;
      const member = longName(cluster?.members.find(({ id }) => id === what.member)?.name ?? "");
      const proxy = { member, watcherCount, upstreamCount, isAlive: what.what !== "killed" };
      this.crowd = { direct: this.#watchCount, proxy };
    }
  }

  /** Publishes the changes since the last command. */
  update(starts: StartModel): void {
    this.starts = startsView(starts);
    if (this.crowd.direct !== this.#watchCount) this.crowd = { ...this.crowd, direct: this.#watchCount };
  }
}

function startsView(starts: StartModel): StartsView {
  return {
    machines: starts.table(),
    lists: [
      ...[...starts.registries].map(([name, { size, entries }]) => ({
        name,
        size,
        entries: entries.map(({ text }) => text.split("=")[0]!),
      })),
      ...[...starts.zone].map(([name, targets]) => ({ name, size: targets.length, entries: targets })),
    ],
  };
}
