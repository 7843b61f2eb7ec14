// What a lesson's commands have built beside its cluster, for the tables and pictures of the
// lesson.

import {
  type LessonMoment,
  longName,
  NO_STARTS,
  outcomeOf,
  PROXY_STREAM,
  type StartModel,
  type StartsView,
} from "#core/teaching/lessons/mod.ts";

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

export class LessonFigures {
  starts: StartsView = $state.raw(NO_STARTS);
  crowd: WatchersView = $state.raw({ direct: 0, proxy: null });
  /** The writes that succeeded, such as "x=1". */
  readonly acknowledged = new Set<string>();
  /** Counts direct watches. One command can create thousands, so the count is displayed only when it ends. */
  #watchCount = 0;

  observe({ what, cluster }: LessonMoment): void {
    const outcome = outcomeOf(what);
    if (outcome?.kind === "written") this.acknowledged.add(outcome.pair);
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
    this.starts = starts.view();
    if (this.crowd.direct !== this.#watchCount) this.crowd = { ...this.crowd, direct: this.#watchCount };
  }
}
