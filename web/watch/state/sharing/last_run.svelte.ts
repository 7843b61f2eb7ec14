// Stores the visitor's own run and their latest work on a link for the next visit, and loads those of the previous
// visit. A page cannot store anything while it unloads, so a run is stored soon after each change of its account
// (the list "What happened"), and at once when the tab is hidden.

import { reasonOf } from "#core/base/reason.ts";
import type { Account } from "#core/cluster/account/account.ts";
import type { KeepLimit, StoredRun } from "#workers/browser/last_run_store.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { Runs } from "../runs/runs.svelte.ts";
import { replacesStored, type RunSlot, slotOf } from "../runs/visitor_work.ts";
import type { Page } from "#web/app/page.svelte.ts";

/** Real milliseconds between two looks at the run. */
const DELAY_MS = 200;
/**
 * A save serialises the whole run, and may replay it. An action is saved as soon as a look finds no newer one. Any other change,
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

type BySlot<T> = Readonly<Record<RunSlot, T | null>>;

const SLOTS = ["own", "link"] as const;
const NONE = { own: null, link: null };

export class LastRun {
  /** The runs of the previous visit. */
  earlier: BySlot<StoredRun> = $state.raw(NONE);
  /** The lanes on which the visitor has opened those. */
  reopened: BySlot<Lane> = $state.raw(NONE);
  /** The runs to keep across a reload. They are stored even if they have left the stage by then. */
  #chosen: BySlot<Lane> = $state.raw(NONE);
  #kept: BySlot<KeptRun> = $state.raw(NONE);
  /** Null until `start`. An embed never starts, and so stores nothing. */
  #loading: Promise<void> | null = null;
  /** Recordings in a row that were incomplete. */
  #incompleteCount = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #isSaving = false;
  /** Saves in a row that threw. */
  #failureCount = $state(0);
  #restEndMs = 0;
  /** The last action at the previous look. */
  readonly #seenActionIds = { own: 0, link: 0 };
  readonly #runs: Readonly<Runs>;

  constructor(runs: Readonly<Runs>, page: Page) {
    runs.evicted.on(({ id }) => (page.notice = () => page.text.runs.lastRun.closed(id + 1)));
    this.#runs = runs;
  }

  /** Why the shown run is not stored in full; null if nothing prevents that. */
  get limit(): KeepLimit | "failed" | null {
    if (this.#failureCount >= ATTEMPT_COUNT_MAX) return "failed";
    return this.#keptOf(this.#runs.lane)?.limit ?? null;
  }

  /** Whether a reload would find the shown run as it is now, as far as it can be kept. */
  isUpToDate(account: Account): boolean {
    return this.#keptOf(this.#runs.lane)?.version === versionOf(account);
  }

  survivesReload(lane: Lane): boolean {
    const slot = slotOf(lane);
    if (slot === null) return false;
    const stored = this.#chosen[slot] ?? this.reopened[slot];
    return stored === lane && !this.#keptOf(lane)?.limit;
  }

  /** Whether a run of this visit replaces the earlier one. */
  isReplaced(slot: RunSlot): boolean {
    return this.#chosen[slot] !== null;
  }

  markReopened(slot: RunSlot, lane: Lane | null): void {
    this.reopened = { ...this.reopened, [slot]: lane };
  }

  /** Loads the earlier runs, and stores from then on. */
  start(): void {
    if (this.#loading !== null) return;
    this.#loading = this.#load();
    document.addEventListener("visibilitychange", () => document.hidden && this.#look());
  }

  /** Call this whenever the running cluster has a new frame. */
  saveSoon(): void {
    this.#chooseShown();
    if (SLOTS.some((slot) => this.#chosen[slot] !== null)) this.#lookLater();
  }

  async #load(): Promise<void> {
    // If the download fails, the earlier runs are not offered, and nothing else is affected.
    const store = await import("#workers/browser/last_run_store.ts").catch(() => null);
    if (store === null) return;
    const [own, link] = await Promise.all([store.loadLastRun("own"), store.loadLastRun("link")]);
    this.earlier = { own, link };
  }

  #chooseShown(): void {
    const { lane, lanes } = this.#runs;
    const slot = slotOf(lane);
    if (slot === null || this.#loading === null || this.#chosen[slot] === lane) return;
    // Of several tabs, only the one that hosts the live cluster and its disks stores its own run.
    if (slot === "own" && lanes[0]!.cluster.kind !== "live") return;
    if (replacesStored(this.#chosen[slot], this.#runs)) this.#chosen = { ...this.#chosen, [slot]: lane };
  }

  #keptOf(lane: Lane): KeptRun | null {
    return SLOTS.map((slot) => this.#kept[slot]).find((kept) => kept?.lane === lane) ?? null;
  }

  #lookLater(): void {
    if (this.#isSaving) return;
    this.#timer ??= setTimeout(() => this.#look(), this.limit === "failed" ? RETRY_MS : DELAY_MS);
  }

  async #look(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#isSaving) return;
    this.#isSaving = true;
    this.#chooseShown();
    const nextSteps = [];
    for (const slot of SLOTS) {
      nextSteps.push(await this.#save(slot).catch((error) => this.#noteFailure(error)));
    }
    this.#isSaving = false;
    if (nextSteps.includes("lookAgain")) this.#lookLater();
  }

  #noteFailure(error: unknown): "lookAgain" {
    // Members that are still starting cannot be copied yet.
    if (reasonOf(error).kind !== "tooEarly") this.#failureCount += 1;
    return "lookAgain";
  }

  /** @returns "lookAgain" after an attempt, because the run may have changed, and a paused one sends no frames. */
  async #save(slot: RunSlot): Promise<"lookAgain" | "waitForFrame"> {
    if (this.#chosen[slot] === null) return "waitForFrame";
    const [{ accountOf }, { keepRun }] = await Promise.all([
      import("#web/watch/model/account_feed.ts"),
      import("./keep_run.ts"),
      this.#loading,
    ]);
    const lane = this.#chosen[slot];
    const before = this.#keptOf(lane);
    if (!this.#runs.lanes.includes(lane) || before?.limit === "tooLong") return "waitForFrame";
    const account = accountOf(lane);
    const version = versionOf(account);
    if (before?.version === version) return "waitForFrame";
    const actionId = account.sections.at(-1)?.id ?? 0;
    const isNewAction = actionId !== before?.actionId && actionId === this.#seenActionIds[slot];
    this.#seenActionIds[slot] = actionId;
    if (!isNewAction && !document.hidden && performance.now() < this.#restEndMs) return "lookAgain";
    const startMs = performance.now();
    const kept = await keepRun(lane, {
      slot,
      changedMs: Math.max(account.sections.at(-1)?.atMs ?? 0, account.newest?.atMs ?? 0),
      earlierText: before?.fileText ?? null,
      isLastAttempt: this.#incompleteCount + 1 >= ATTEMPT_COUNT_MAX,
    });
    this.#incompleteCount = kept === "incomplete" ? this.#incompleteCount + 1 : 0;
    if (kept !== "incomplete" && kept !== "tooEarly") {
      this.#kept = { ...this.#kept, [slot]: { ...kept, lane, version, actionId } };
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
