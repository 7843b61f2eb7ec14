// What the Share box shows. Nothing is copied or saved unasked if it would tell less than the whole run.

import type { RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { hashOf, inLanguage } from "#web/app/router.ts";
import { copyText } from "#web/kit/clipboard.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "../player/runs.svelte.ts";
import type { RunLink } from "./shared_run.ts";

export interface Offer {
  readonly link: RunLink | null;
  /** Why a link cannot hold the whole run. With "dropped", a file cannot either. */
  readonly limit: "tooLong" | "dropped" | null;
}

export class Sharing {
  shown: (Offer & { readonly done: "copied" | "saved" | null }) | null = $state.raw(null);
  isBusy = $state(false);
  /** A run from a link or a file that holds code. It plays only after the visitor has allowed it. */
  awaitsConsent: RunFile | null = $state.raw(null);
  /** The run that was last opened from a link or a file, if it has a past to play. */
  opened: Lane | null = $state.raw(null);

  readonly #player: Player;
  readonly #page: Page;

  constructor(player: Player, page: Page) {
    this.#player = player;
    this.#page = page;
  }

  async share(): Promise<void> {
    this.isBusy = true;
    const offer = await this.offer().finally(() => this.isBusy = false);
    this.shown = {
      ...offer,
      done: offer.limit === null && await copyText(offer.link!.url) ? "copied" : null,
    };
  }

  async offer(): Promise<Offer> {
    const { linkTo, sharedRun } = await import("./shared_run.ts");
    const shared = await sharedRun(this.#player);
    const link = await linkTo(shared, (query) => {
      const url = new URL(location.pathname, location.href);
      url.hash = hashOf("run", query);
      return inLanguage(url, this.#page.language);
    });
    return { link, limit: !shared.isWhole ? "dropped" : link?.holds === "run" ? null : "tooLong" };
  }

  async download(): Promise<void> {
    const { runFileToText, sharedRun } = await import("./shared_run.ts");
    const { file, isWhole } = await sharedRun(this.#player);
    const saves = isWhole || this.shown?.limit === "dropped";
    const name = `flotilla-${file.plan.seed.toString(16)}-${file.at?.eventNumber ?? 0}.json`;
    if (saves) saveFile(name, "application/json", runFileToText(file));
    this.shown = { link: null, limit: isWhole ? null : "dropped", done: saves ? "saved" : null };
  }
}
