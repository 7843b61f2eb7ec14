// The half of a live `Cluster` that reads its past: earlier frames, branches, and the run as a file.

import type { MemberId } from "#core/base/ids.ts";
import type { EtcdError } from "#core/base/etcd_error.ts";
import type { RangeRequest, RangeResponse } from "#core/member/kv/requests.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { TimedAction } from "#core/cluster/actions/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { PastSpan } from "../cluster.ts";
import type { ClusterRegistry } from "./cluster_registry.ts";
import type { LivePast } from "#core/cluster/recording/format.ts";
import type { RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { RunText } from "../run_text.ts";
import type { LeaseView } from "#core/member/clients/lease_view.ts";
import type { LiveTime } from "./live_time.ts";

/** The clock advances by less than this within one task, in virtual milliseconds. */
const SAME_MOMENT_MS = 1;

export abstract class PastReader {
  abstract readonly frame: ClusterFrame;
  protected abstract readonly registry: ClusterRegistry;
  protected abstract readonly time: LiveTime;
  /** Throws while the cluster is being replaced. */
  protected abstract requireSettled(): void;

  get span(): PastSpan | null {
    const { fromMs, startedMs } = this.time.run.memory;
    return fromMs === null ? null : { fromMs, startedMs: startedMs ?? fromMs, toMs: this.time.clock.now() };
  }

  get archive(): readonly ClusterEvent[] {
    return this.time.run.eventLog.archive;
  }

  get settledMs(): number {
    return this.time.run.eventLog.settledMs;
  }

  async actionsSince(ms: number): Promise<readonly TimedAction[]> {
    return await this.time.run.memory.actionsSince(ms);
  }

  async frameAt(ms: number): Promise<ClusterFrame> {
    return await this.time.run.memory.frameAt(ms, this.frame, this.time.run.eventLog.archive);
  }

  async branchAt(ms: number, isExact = false): Promise<SimRun> {
    const { cluster } = this.registry, { memory, eventLog } = this.time.run;
    return await memory.branchAt(await this.#reportedMoment(ms, isExact), cluster, eventLog.archive);
  }

  async textUntil(ms: number, isExact: boolean): Promise<RunText> {
    const { cluster } = this.registry, { memory, eventLog } = this.time.run;
    return await memory.runText(await this.#reportedMoment(ms, isExact), cluster, eventLog.archive);
  }

  async textOfBranch(file: RunFile): Promise<RunText> {
    return await this.time.run.memory.runText(file, this.registry.cluster, this.time.run.eventLog.archive);
  }

  /** Waits for the members' reports. Unless `isExact`, the present includes all that they have reported. */
  async #reportedMoment(ms: number, isExact: boolean): Promise<number> {
    this.requireSettled();
    // A worker learns late that the clock has slowed down or stopped, so it can be ahead of the page.
    const isPresent = !isExact && ms > this.time.clock.now() - SAME_MOMENT_MS;
    await this.time.drain();
    return isPresent ? this.time.latestMs : Math.floor(ms);
  }

  async recordedUntil(ms: number): Promise<LivePast | null> {
    const past = await this.time.run.memory.recordedUntil(ms);
    return past && { ...past, roster: this.registry.cluster.roster };
  }

  async readStore(member: MemberId, request: RangeRequest): Promise<RangeResponse | EtcdError> {
    return await this.time.run.memory.readStore(member, request);
  }

  async readLeases(member: MemberId): Promise<readonly LeaseView[]> {
    return await this.time.run.memory.readLeases(member);
  }
}
