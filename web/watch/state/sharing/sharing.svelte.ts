// What the Share box shows. Nothing is copied or saved unasked if it would tell less than the whole run.

import type { RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { hashOf, inLanguage } from "#web/addresses/place.ts";
import { copyText } from "#web/kit/clipboard.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { Offer } from "./offer.ts";

interface Shown extends Offer {
  /** What became of the part after the playhead; null if there is none. */
  readonly later: "included" | "leftOut" | null;
  readonly done: "copied" | "saved" | null;
}

export class Sharing {
  shown: Shown | null = $state.raw(null);
  isBusy = $state(false);
  /** A run from a link or a file that holds code. It plays only after the visitor has allowed it. */
  awaitsConsent: RunFile | null = $state.raw(null);
  /** The run that was last opened from a link or a file, if it has a past to play. */
  opened: Lane | null = $state.raw(null);

  readonly #player: Readonly<Player>;
  readonly #page: Page;

  constructor(player: Readonly<Player>, page: Page) {
    this.#player = player;
    this.#page = page;
  }

  /** Whether the run goes on after the playhead. */
  get hasLater(): boolean {
    return this.#player.isPast || (this.#player.lane.cluster.hasFuture ?? false);
  }

  close(): void {
    this.shown = null;
  }

  /** Null withdraws the question. */
  askConsent(file: RunFile | null): void {
    this.awaitsConsent = file;
  }

  markOpened(lane: Lane | null): void {
    this.opened = lane;
  }

  /** @param endsAtPlayhead leaves out the later chapters, and their values. */
  async share(endsAtPlayhead = false): Promise<void> {
    const { hasLater } = this;
    this.isBusy = true;
    const offer = await this.offer(endsAtPlayhead).finally(() => this.isBusy = false);
    this.shown = {
      ...offer,
      later: !hasLater ? null : endsAtPlayhead ? "leftOut" : "included",
      done: offer.limit === null && await copyText(offer.link!.url) ? "copied" : null,
    };
  }

  async offer(endsAtPlayhead = false): Promise<Offer> {
    const { offerOf } = await import("./offer.ts");
    const urlOf = (query: URLSearchParams) => {
      const url = new URL(location.pathname, location.href);
      url.hash = hashOf("run", query);
      return inLanguage(url, this.#page.language);
    };
    return await offerOf(this.#player, { endsAtPlayhead, urlOf });
  }

  /** Leaves out the later chapters if the open box does. */
  async download(): Promise<void> {
    const endsAtPlayhead = this.shown?.later === "leftOut", { hasLater } = this;
    const { runFileToText, sharedRun } = await import("./offer.ts");
    const { file, isWhole } = await sharedRun(this.#player, { endsAtPlayhead });
    const saves = isWhole || this.shown?.limit === "dropped";
    const name = `flotilla-${file.plan.seed.toString(16)}-${file.at?.eventNumber ?? 0}.json`;
    if (saves) saveFile(name, "application/json", runFileToText(file));
    this.shown = {
      link: null,
      limit: isWhole ? null : "dropped",
      later: !hasLater ? null : endsAtPlayhead ? "leftOut" : "included",
      done: saves ? "saved" : null,
    };
  }
}
