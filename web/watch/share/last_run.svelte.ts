// Stores the shown run for the next visit, and loads the one from the previous visit. A page cannot store anything
// while it unloads, so the run is stored soon after each change of its account (the list "What happened").

import { reasonOf } from "#core/base/reason.ts";
import type { Account } from "#core/cluster/account/account.ts";
import type { KeepLimit, StoredRun } from "#workers/browser/last_run_store.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "../player/runs.svelte.ts";

/** Real milliseconds between two looks at the run. */
const DELAY_MS = 200;
/**
 * A save replays the run, which is slow. An action is saved as soon as a look finds no newer one. Any other change,
 * and a script's stream of actions, waits this many times as long as the last save took.
 */
const REST_FACTOR = 5;
/** A recording of running members can miss a report that is still on its way. The next attempt has it. */
const ATTEMPT_COUNT_MAX = 3;
/** After that many failures, the page says so, and tries only this often. */
const RETRY_MS = 10_000;

interface KeptRun extends StoredRun {
  /** Identifies the run: the player has one lane for each. */
  readonly lane: Lane;
  /** The state of the account that was stored. */
  readonly version: string;
  /** The section of the last action that was stored. */
  readonly actionId: number;
}

export class LastRun {
  /** The run of the previous visit. */
  earlier: StoredRun | null = $state.raw(null);
  #kept: KeptRun | null = $state.raw(null);
  /** Recordings in a row that were incomplete. */
  #incompleteCount = 0;
  #isSavePending = false;
  /** Saves in a row that threw. */
  #failureCount = $state(0);
  #restEndMs = 0;
  /** The last action at the previous look. */
  #seenActionId = 0;
  readonly #player: Player;
  readonly #page: Page;

  constructor(player: Player, page: Page) {
    this.#player = player;
    this.#page = page;
  }

  /** Why the shown run is not stored in full; null if nothing prevents that. */
  get limit(): KeepLimit | "failed" | null {
    if (this.#failureCount >= ATTEMPT_COUNT_MAX) return "failed";
    return this.#keptOf(this.#player.lane)?.limit ?? null;
  }

  /** Whether a reload would find the shown run as it is now, as far as it can be kept. */
  isUpToDate(account: Account): boolean {
    const kept = this.#keptOf(this.#player.lane);
    return kept !== null && kept.version === versionOf(account);
  }

  #keptOf(lane: Lane): KeptRun | null {
    return this.#kept?.lane === lane ? this.#kept : null;
  }

  async load(): Promise<void> {
    // If the download fails, the earlier run is not offered, and nothing else is affected.
    const store = await import("#workers/browser/last_run_store.ts").catch(() => null);
    this.earlier = await store?.loadLastRun() ?? null;
  }

  /** Call this whenever the running cluster has a new frame. */
  saveSoon(): void {
    if (this.#isSavePending || !this.#isOwnPlayground) return;
    this.#isSavePending = true;
    setTimeout(async () => {
      const next = await this.#save().catch((error) => this.#noteFailure(error));
      this.#isSavePending = false;
      if (next === "lookAgain") this.saveSoon();
    }, this.limit === "failed" ? RETRY_MS : DELAY_MS);
  }

  #noteFailure(error: unknown): "lookAgain" {
    // Members that are still starting cannot be copied yet.
    if (reasonOf(error).kind !== "tooEarly") this.#failureCount += 1;
    return "lookAgain";
  }

  /**
   * Only the visitor's own run in the playground is stored, because a lesson or a link can be reopened by its
   * address. Of several tabs, only the one with the live cluster, whose disks are in the browser, stores its run.
   */
  get #isOwnPlayground(): boolean {
    const { runs } = this.#player;
    const isPlayground = this.#page.router.place.pageName === "playground";
    const showsOwnRun = runs.stageOwner === null;
    const hasLiveCluster = runs.lanes[0]!.cluster.kind === "live";
    return isPlayground && showsOwnRun && hasLiveCluster;
  }

  /** @returns "lookAgain" after an attempt, because the run may have changed, and a paused one sends no frames. */
  async #save(): Promise<"lookAgain" | "waitForFrame"> {
    const { accountOf } = await import("../account/feed.ts");
    if (!this.#isOwnPlayground || this.limit === "tooLong") return "waitForFrame";
    const { lane } = this.#player;
    const account = accountOf(lane);
    // A branch is stored even without actions, or the one that was undone would come back.
    const isWorthStoring = hasOwnAction(account) || lane.parent !== null;
    if (!isWorthStoring || this.isUpToDate(account)) return "waitForFrame";
    const actionId = account.sections.at(-1)!.id;
    const isUrgent = actionId !== this.#keptOf(lane)?.actionId && actionId === this.#seenActionId;
    this.#seenActionId = actionId;
    if (!isUrgent && performance.now() < this.#restEndMs) return "lookAgain";
    const { keepRun } = await import("./keep_run.ts");
    const startMs = performance.now();
    const kept = await keepRun(lane, {
      changedMs: Math.max(account.sections.at(-1)!.atMs, account.newest?.atMs ?? 0),
      earlierText: this.#keptOf(lane)?.fileText ?? null,
      isLastAttempt: this.#incompleteCount + 1 >= ATTEMPT_COUNT_MAX,
    });
    this.#incompleteCount = kept === "incomplete" ? this.#incompleteCount + 1 : 0;
    if (kept !== "incomplete" && kept !== "tooEarly") {
      this.#kept = { ...kept, lane, version: versionOf(account), actionId };
      this.#failureCount = 0;
      this.#restEndMs = performance.now() + (performance.now() - startMs) * REST_FACTOR;
    }
    return "lookAgain";
  }
}

/** Changes with each new section, line or request of a load, but not when the last line only counts another repetition. */
function versionOf({ sections, newest }: Account): string {
  const lastSection = sections.at(-1);
  const loadCounts = sections.findLast(({ counts }) => counts)?.counts;
  return JSON.stringify([lastSection?.id, lastSection?.atMs, newest?.id, newest?.isOpen, loadCounts]);
}

/** Whether the visitor has done anything in this run. */
function hasOwnAction({ sections }: Account): boolean {
  return sections.some(({ heading, isScripted }) => heading.kind !== "start" && !isScripted);
}
