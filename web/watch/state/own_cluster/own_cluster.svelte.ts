// Starts and replaces the visitor's own cluster, which has the first lane.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { Recorders } from "../clients/recorders.svelte.ts";
import type { FirstRun } from "../first_run.svelte.ts";
import type { Player } from "../player/player.svelte.ts";
import { NoCluster } from "../runs/shown_cluster.ts";
import type { LastRun } from "../sharing/last_run.svelte.ts";
import type { StageLock } from "../stage_lock.svelte.ts";
import { reportHostFailure, reportSimulated } from "./hosting_notices.ts";
import type openOwnCluster from "./open.ts";
import type { Proposal } from "./proposal.svelte.ts";
import type { RecoveryReport } from "./recovery_report.svelte.ts";

export type OpenCluster = typeof openOwnCluster;

interface Deps {
  readonly page: Page;
  readonly player: Readonly<Player>;
  readonly stageLock: Readonly<StageLock>;
  readonly firstRun: Pick<FirstRun, "skip">;
  readonly recorders: Pick<Recorders, "measure" | "reset">;
  readonly lastRun: Pick<LastRun, "start">;
  readonly proposal: Pick<Proposal, "withdraw">;
  readonly recovery: Pick<RecoveryReport, "open">;
}

const FIRST_LEADER_MS_MAX = 20_000;

export class OwnCluster {
  /** Why it does not start. */
  error: Error | null = $state.raw(null);

  readonly #open: OpenCluster | undefined;
  readonly #deps: Deps;
  #opening: Promise<void> | null = null;
  #lastFrame: ClusterFrame;

  /** @param open left out if the first lane already has its cluster. */
  constructor(open: OpenCluster | undefined, deps: Deps) {
    this.#open = open;
    this.#deps = deps;
    this.#lastFrame = deps.player.frame;
  }

  /** Only the first call starts it. */
  async start(): Promise<void> {
    if (this.#open === undefined) return;
    this.#opening ??= this.#adopt(this.#open);
    await this.#opening;
  }

  /** For a page without a stage: lets the cluster run. One that starts only now gets time to elect its leader. */
  async ensureRunning(): Promise<void> {
    const { player, stageLock } = this.#deps;
    if (!this.#isVacant) return stageLock.wake();
    await this.start();
    stageLock.wake();
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, FIRST_LEADER_MS_MAX);
    const checkForLeader = ({ members }: ClusterFrame) => {
      if (members.some(({ view }) => view?.role === "leader")) resolve();
    };
    const stop = player.subscribe(checkForLeader);
    checkForLeader(player.frame);
    await promise;
    clearTimeout(timer);
    stop();
  }

  /** `begin` puts another cluster in its place. The old meters are kept for comparison. */
  async replace(begin: () => Promise<void>): Promise<void> {
    const { player, recorders, proposal, stageLock: { handle } } = this.#deps;
    await handle.wait(this.start());
    const last = { size: player.frame.members.length, meters: recorders.measure(player.now()) };
    proposal.withdraw();
    player.goLive();
    await handle.wait(begin());
    recorders.reset(last, player.runs.lanes[0]!.cluster.frame.members.length);
  }

  /** Takes every frame of the present. */
  reportFailures(frame: ClusterFrame): void {
    reportHostFailure(this.#deps.page, { before: this.#lastFrame, after: frame });
    this.#lastFrame = frame;
  }

  get #isVacant(): boolean {
    return this.#deps.player.lane.cluster instanceof NoCluster;
  }

  async #adopt(open: OpenCluster): Promise<void> {
    const { page, player, firstRun, lastRun, recovery } = this.#deps;
    const onDisksDeleted = (): void => {
      player.runs.ownWasReplaced();
      page.notice = () => page.text.hosting.disksDeleted;
    };
    lastRun.start();
    const { cluster, problem } = await open(onDisksDeleted).catch((cause: Error) => {
      this.error = cause;
      throw cause;
    });
    if (problem !== undefined) reportSimulated(page, problem);
    const hasReturned = cluster.frame.returned !== null;
    if (hasReturned || problem === "otherTab") firstRun.skip();
    const wasVacant = this.#isVacant;
    player.runs.replaceOwn(cluster);
    if (wasVacant && hasReturned) recovery.open();
  }
}
