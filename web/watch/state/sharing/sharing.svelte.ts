// What the Share box shows. Nothing is copied or saved unasked if it would tell less than the run up to this moment,
// or hold typed keys or values that the box has not listed.

import type { RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { hashOf, inLanguage } from "#web/addresses/place.ts";
import { copyText } from "#web/kit/clipboard.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { Offer } from "./offer.ts";
import type { Decisions } from "./decisions.ts";

/** What the sender has chosen. Each press of Share begins with the defaults. */
export interface ShareChoices {
  /** Leaves out the later chapters, and their values. */
  readonly endsAtPlayhead: boolean;
}

interface Shown extends Offer, ShareChoices {
  readonly way: "link" | "file";
  /** A saved file holds only the last moment, because the run could not be played without the marked values. */
  readonly isMoment?: true | undefined;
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

  /** They last until the page is closed or reloaded. */
  readonly decisions: Decisions = new Map();

  readonly #player: Readonly<Player>;
  readonly #page: Page;
  #requestCount = 0;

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

  /** A rewound run ends at the playhead. A scenario that has not played yet keeps its script. */
  get defaults(): ShareChoices {
    return { endsAtPlayhead: this.#player.isPast };
  }

  async share(choices = this.defaults): Promise<void> {
    const later = this.#laterOf(choices), isWanted = this.#begin();
    this.isBusy = true;
    const offer = await this.offer(choices).finally(() => this.isBusy = false);
    if (!isWanted()) return;
    const isCopied = offer.limit === null && offer.link !== null && await copyText(offer.link.url);
    this.shown = { ...offer, ...choices, way: "link", later, done: isCopied ? "copied" : null };
  }

  async offer(choices = this.defaults): Promise<Offer> {
    const { offerOf } = await import("./offer.ts");
    const urlOf = (query: URLSearchParams) => {
      const url = new URL(location.pathname, location.href);
      url.hash = hashOf("run", query);
      return inLanguage(url, this.#page.language);
    };
    return await offerOf(this.#player, { ...choices, urlOf, decisions: this.decisions });
  }

  /** @param choices by default, those of the open box. */
  async download({ endsAtPlayhead }: ShareChoices = this.shown ?? this.defaults): Promise<void> {
    const choices = { endsAtPlayhead }, { lane } = this.#player;
    const shown = { ...choices, way: "file", link: null, later: this.#laterOf(choices) } as const;
    const isWarned = this.shown?.limit === "dropped", isWanted = this.#begin();
    const { runFileToText, screenRun, sharedRun } = await import("./offer.ts");
    const shared = await sharedRun(this.#player, { endsAtPlayhead });
    if (!isWanted()) return;
    const limit = shared.isWhole ? null : "dropped";
    const { shared: screened, typed, isMoment } = screenRun(shared, { lane, decisions: this.decisions });
    if (screened === null) return void (this.shown = { ...shown, limit, typed, done: null });
    const { file } = screened;
    const saves = shared.isWhole || isWarned;
    const name = `flotilla-${file.plan.seed.toString(16)}-${file.at?.eventNumber ?? 0}.json`;
    if (saves) saveFile(name, "application/json", runFileToText(file));
    this.shown = { ...shown, limit, typed, isMoment, done: saves ? "saved" : null };
  }

  /** @returns whether no other request has come since. */
  #begin(): () => boolean {
    const number = ++this.#requestCount;
    return () => number === this.#requestCount;
  }

  #laterOf({ endsAtPlayhead }: ShareChoices): Shown["later"] {
    if (!this.hasLater) return null;
    return endsAtPlayhead ? "leftOut" : "included";
  }
}
