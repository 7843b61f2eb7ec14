// Downloads and starts the partition story, or the staged log repair.

import type { Page } from "#web/app/page.svelte.ts";
import { download } from "#web/base/download.ts";
import type { FirstRun } from "../first_run.svelte.ts";
import type { RecoveryReport } from "../own_cluster/recovery_report.svelte.ts";
import type { Panels } from "../panels.svelte.ts";
import type { Sharing } from "../sharing/sharing.svelte.ts";
import type { StageLock } from "../stage_lock.svelte.ts";
import type { default as PartitionStory, StoryDeps } from "./partition_story.svelte.ts";

interface Deps extends StoryDeps {
  readonly page: Pick<Page, "router">;
  readonly stageLock: Pick<StageLock, "handle">;
  readonly firstRun: Pick<FirstRun, "leave">;
  readonly panels: Pick<Panels, "showStage" | "closeDrawers">;
  readonly sharing: Pick<Sharing, "markOpened">;
  readonly recovery: Pick<RecoveryReport, "close">;
}

export class Stories {
  #latest: PartitionStory | null = $state.raw(null);
  readonly #deps: Deps;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  get current(): Readonly<PartitionStory> | null {
    return this.#latest?.isOver ? null : this.#latest;
  }

  get isOpen(): boolean {
    return this.current !== null;
  }

  async startPartition(): Promise<void> {
    const { page: { router }, player, presses, clients, operator, firstRun, panels, recovery } = this.#deps;
    const { default: Story } = await router.scope.wait(download(() => import("./partition_story.svelte.ts")));
    // The story was offered for the moment on the stage, which may be in the past.
    await player.present();
    this.current?.end();
    // The intro leaves a member crashed.
    const { members, cuts } = player.frame;
    if (members.some(({ state }) => state === "stopped" || state === "paused")) await operator.bringAllBack();
    if (cuts.length > 0) await operator.act({ kind: "heal" });
    firstRun.leave();
    recovery.close();
    panels.closeDrawers();
    panels.showStage();
    this.#latest = new Story({ player, presses, clients, operator }, router.scope.signal);
    await this.#latest.start();
  }

  /** Opens the repair as a run of its own, paused, so the visitor's cluster stays as it is. */
  async startLogRepair(): Promise<void> {
    const { stageLock: { handle }, player, panels, sharing } = this.#deps;
    const { default: stagedRepair } = await handle.wait(download(() => import("./log_repair.ts")));
    sharing.markOpened(handle.open(stagedRepair()));
    player.pauseOnStep();
    player.setSpeed("auto");
    panels.showStage();
  }
}
