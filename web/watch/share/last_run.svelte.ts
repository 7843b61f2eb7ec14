// Keeps the run on the stage for the next visit, and loads the one from the visit before. A page cannot store
// anything while it unloads, so the run is stored soon after each change of its account.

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
  #isDue = false;
  #restMs = 0;
  readonly #player: Player;
  readonly #page: Page;

  constructor(player: Player, page: Page) {
    this.#player = player;
    this.#page = page;
  }

  /** Why the run on the stage will not be whole after a reload. */
  get limit(): KeepLimit | null {
    return this.#kept?.lane === this.#player.lane ? this.#kept.limit : null;
  }

  /** Whether a reload would find the run on the stage as it is now, as far as it can be kept. */
  isUpToDate(account: Account): boolean {
    return this.#kept?.lane === this.#player.lane && this.#kept.version === versionOf(account);
  }

  async load(): Promise<void> {
    // If the download fails, there is no offer, and nothing else is affected.
    const store = await import("#workers/browser/last_run_store.ts").catch(() => null);
    this.earlier = await store?.loadLastRun() ?? null;
  }

  /** Call this with each frame of the present. */
  saveSoon(): void {
    if (this.#isDue || !this.#isOwnPlayground) return;
    this.#isDue = true;
    setTimeout(async () => {
      const startMs = performance.now();
      // A failure, such as members that are still starting, is tried again at the next frame.
      const isDone = await this.#save().catch(() => true);
      this.#restMs = (performance.now() - startMs) * REST_FACTOR;
      this.#isDue = false;
      if (!isDone) this.saveSoon();
    }, Math.max(DELAY_MS, this.#restMs));
  }

  /** Lessons and links have addresses of their own, and only the tab with the saved cluster stores its run. */
  get #isOwnPlayground(): boolean {
    const { runs } = this.#player;
    return this.#page.router.place.pageName === "playground" && runs.stageOwner === null &&
      runs.lanes[0]!.cluster.kind === "live";
  }

  /** @returns false if it has to look again, even without another frame. */
  async #save(): Promise<boolean> {
    const { accountOf } = await import("../account/feed.ts");
    if (!this.#isOwnPlayground || this.limit === "tooLong") return true;
    const { lane } = this.#player;
    const account = accountOf(lane);
    if (!hasOwnAction(account) || this.isUpToDate(account)) return true;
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
    return false;
  }
}

/** An open line that only counts its repetitions is no reason to store the run again. */
function versionOf({ sections, newest }: Account): string {
  return [sections.at(-1)?.id, sections.at(-1)?.atMs, newest?.id, newest?.isOpen].join();
}

function hasOwnAction({ sections }: Account): boolean {
  return sections.some(({ heading, isScripted }) => heading.kind !== "start" && !isScripted);
}
