// Base class for read-only clusters. The stage draws their frames, and every action is rejected.

import type { TimedAction } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { Cluster, PastSpan } from "#workers/browser/cluster.ts";
import { Failure } from "#core/base/reason.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { plannedTiming } from "#core/cluster/timing.ts";

export abstract class ShownCluster implements Cluster {
  abstract readonly frame: ClusterFrame;
  abstract now(): number;
  /** Returns the error with which actions are rejected. */
  protected abstract refusal(): Error;

  readonly kind: Cluster["kind"] = "run";
  readonly #subscribers = new Set<(frame: ClusterFrame) => void>();

  get span(): PastSpan | null {
    return null;
  }

  get archive(): Cluster["archive"] {
    return this.frame.events;
  }

  frameAt(_ms: number): Promise<ClusterFrame> {
    return Promise.resolve(this.frame);
  }

  subscribe(onFrame: (frame: ClusterFrame) => void): () => void {
    this.#subscribers.add(onFrame);
    return () => this.#subscribers.delete(onFrame);
  }

  /** To be called after `frame` has changed. */
  protected notify(): void {
    for (const onFrame of this.#subscribers) onFrame(this.frame);
  }

  actionsSince(): Promise<readonly TimedAction[]> {
    return Promise.resolve([]);
  }

  watch(): () => void {
    return () => {};
  }

  readonly #refuse = (): Promise<never> => Promise.reject(this.refusal());
  act: Cluster["act"] = this.#refuse;
  request: Cluster["request"] = this.#refuse;
  diskImage = this.#refuse;
  startOver = this.#refuse;
  branchAt: (ms: number) => Promise<SimRun> = this.#refuse;
  speed(): void {}
  pauseClock(): void {}
  resumeClock(): void {}

  close(): void {
    this.#subscribers.clear();
  }
}

/** A placeholder for the visitor's own cluster until a page starts it. */
export class NoCluster extends ShownCluster {
  override readonly kind = "live";
  readonly frame: ClusterFrame = {
    plan: { size: 3, profile: "teaching", rules: "etcd", seed: 0 },
    clock: { virtualOriginMs: 0, realOriginMs: 0, scale: 1 / 80, paused: true, pausedBecause: null },
    members: [],
    flights: [],
    cuts: [],
    timing: plannedTiming({ profile: "teaching" }),
    events: [],
    returned: null,
  };

  now(): number {
    return 0;
  }

  protected refusal(): Error {
    return new Failure(TAB_REASONS.closed());
  }
}
