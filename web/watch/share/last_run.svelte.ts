// Keeps the shown run for the next visit, and loads the one from the visit before. A page cannot store anything
// while it unloads, so the run is stored soon after each change of its account (the list "What happened").

import type { Account } from "#core/cluster/account/account.ts";
import type { KeepLimit, StoredRun } from "#workers/browser/last_run_store.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "../player/runs.svelte.ts";

/** Real milliseconds from a change to its storing. */
const DELAY_MS = 500;
/** Writing a recording replays it, so the page then rests this many times as long. */
const REST_FACTOR = 5;
/** A recording of running members can miss a report that is still on its way. The next attempt has it. */
const ATTEMPT_COUNT_MAX = 3;

interface KeptRun extends StoredRun {
  readonly lane: Lane;
  /** The state of the account that was stored. */
  readonly version: string;
}

export class LastRun {
  /** The run of the visit before. */
  earlier: StoredRun | null = $state.raw(null);
  #kept: KeptRun | null = $state.raw(null);
  /** Recordings in a row that were incomplete. */
  #incompleteCount = 0;
  #isSavePending = false;
  #restMs = 0;
  readonly #player: Player;
  readonly #page: Page;

  constructor(player: Player, page: Page) {
    this.#player = player;
    this.#page = page;
  }

  /** Why the shown run will not be whole after a reload. */
  get limit(): KeepLimit | null {
    return this.#kept?.lane === this.#player.lane ? this.#kept.limit : null;
  }

  /** Whether a reload would find the shown run as it is now, as far as it can be kept. */
  isUpToDate(account: Account): boolean {
    return this.#kept?.lane === this.#player.lane && this.#kept.version === versionOf(account);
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
      const startMs = performance.now();
      // A failure, such as members that are still starting, is tried again at the next frame.
      const next = await this.#save().catch(() => "waitForFrame");
      this.#restMs = (performance.now() - startMs) * REST_FACTOR;
      this.#isSavePending = false;
      if (next === "lookAgain") this.saveSoon();
    }, Math.max(DELAY_MS, this.#restMs));
  }

  /** Lessons and links have addresses of their own, and only the tab with the saved cluster stores its run. */
  get #isOwnPlayground(): boolean {
    const { runs } = this.#player;
    const isPlayground = this.#page.router.place.pageName === "playground";
    const showsOwnRun = runs.stageOwner === null;
    const hasSavedCluster = runs.lanes[0]!.cluster.kind === "live";
    return isPlayground && showsOwnRun && hasSavedCluster;
  }

  /** After an attempt it looks again, because the run may have changed meanwhile and a paused one sends no frames. */
  async #save(): Promise<"lookAgain" | "waitForFrame"> {
    const { accountOf } = await import("../account/feed.ts");
    if (!this.#isOwnPlayground || this.limit === "tooLong") return "waitForFrame";
    const { lane } = this.#player;
    const account = accountOf(lane);
    if (!hasOwnAction(account) || this.isUpToDate(account)) return "waitForFrame";
    const { keepRun } = await import("./keep_run.ts");
    const kept = await keepRun(lane, {
      changedMs: Math.max(account.sections.at(-1)!.atMs, account.newest?.atMs ?? 0),
      earlierText: this.#kept?.lane === lane ? this.#kept.fileText : null,
      isLastAttempt: this.#incompleteCount + 1 >= ATTEMPT_COUNT_MAX,
    });
    this.#incompleteCount = kept === "incomplete" ? this.#incompleteCount + 1 : 0;
    if (kept !== "incomplete" && kept !== "tooEarly") {
      this.#kept = { ...kept, lane, version: versionOf(account) };
    }
    return "lookAgain";
  }
}

/** Changes with each new chapter or line, but not when the last line only counts another repetition. */
function versionOf({ sections, newest }: Account): string {
  return [sections.at(-1)?.id, sections.at(-1)?.atMs, newest?.id, newest?.isOpen].join();
}

function hasOwnAction({ sections }: Account): boolean {
  return sections.some(({ heading, isScripted }) => heading.kind !== "start" && !isScripted);
}
