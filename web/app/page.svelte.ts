// State that all pages share: language, strings, the error notice, the screen width and the router. Pages
// with a stage also use `Session`.

import { createContext, type Snippet, untrack } from "svelte";
import { prefersReducedMotion } from "svelte/motion";
import { MediaQuery } from "svelte/reactivity";
import { BROWSER_ADDRESS, Router } from "./router.svelte.ts";
import type { Settings } from "./settings.svelte.ts";
import { reasonOf } from "#core/base/reason.ts";
import { reloadMayHelp } from "#workers/browser/reasons.ts";
import { isAbortError } from "../base/abortable.ts";
import { isDownloadError } from "../base/download.ts";
import { viewName } from "../addresses/place.ts";

/** Returns a plain sentence in the page's current language. */
export interface Notice {
  (): string;
  /** The label of a button that reloads the page, where that is the way on. */
  readonly reloadLabel?: () => string;
}

/** The top bar's variant and content for the current page. */
export interface TopBarOptions {
  /** The playground's bar is denser. "none" is for a screen that has its own bar, or needs the whole window. */
  readonly variant?: "page" | "playground" | "none";
  /** Shown after the navigation. */
  readonly children?: Snippet;
  /** Icon buttons at the right end. */
  readonly buttons?: Snippet;
}

export class Page {
  readonly settings: Settings;
  readonly router = new Router(BROWSER_ADDRESS, (from, to) => {
    if (viewName(from) !== viewName(to)) this.notice = null;
  });
  /** A plain sentence about the last failure, in the page's language whenever it is shown. */
  notice: Notice | null = $state.raw(null);
  /** Whether the command palette is open. */
  paletteOpen = $state(false);
  /** Set by `TopBarContent`. */
  topBar: TopBarOptions = $state.raw({});
  /** Whether the "More" menu is open. On a phone, it moves from the top bar into the playground's menu. */
  moreOpen = $state(false);
  /**
   * A stage is mounted, together with its actions and keys: in the playground, and beside a lesson with a
   * cluster.
   */
  hasStage = $state(false);

  /** The latest notice that is not an error, and the error that it waits behind. */
  #news: { readonly notice: Notice; readonly behind: Notice | null } | null = null;

  readonly #phone = new MediaQuery("max-width: 799.9px");
  readonly #narrow = new MediaQuery("max-width: 959.9px");

  readonly text = $derived.by(() => this.settings.text);
  readonly language = $derived.by(() => this.settings.language);
  // Each media query is derived once for the whole page. Otherwise every component that reads one, such as a
  // mark in flight, would add a listener of its own.
  readonly phone: boolean = $derived.by(() => this.#phone.current);
  /** Text is placed under the stage. */
  readonly narrow: boolean = $derived.by(() => this.#narrow.current);
  readonly reducedMotion: boolean = $derived.by(() => prefersReducedMotion.current);

  constructor(settings: Settings) {
    this.settings = settings;
  }

  /**
   * For buttons and keys: when the action fails, the notice shows the reason, unless the page has been left.
   */
  act(action: Promise<unknown>): void {
    untrack(() => this.router.scope).wait(action).catch((error: unknown) => this.report(error));
  }

  report(error: unknown): void {
    if (isAbortError(error)) return;
    const reason = reasonOf(error);
    const sentence = () => this.text.reason(reason);
    if (isDownloadError(error)) this.offerReload(() => this.text.nav.notLoaded);
    else if (reloadMayHelp(reason)) this.offerReload(sentence);
    else this.notice = sentence;
  }

  /** Shows a notice that is not an error. If an error is shown, the notice waits until that is dismissed. */
  inform(notice: Notice): void {
    const behind = this.notice === this.#news?.notice ? null : this.notice;
    this.#news = { notice, behind };
    this.notice = behind ?? notice;
  }

  dismissNotice(): void {
    this.notice = this.notice === this.#news?.behind ? this.#news.notice : null;
  }

  /** Shows an error with a button that reloads the page. */
  offerReload(sentence: () => string): void {
    this.notice = withReload(sentence, () => this.text.nav.reload);
  }

  /** Says that the address, as it was typed, leads nowhere. */
  reportUnknown(): void {
    const address = BROWSER_ADDRESS.hash.replace(/\?.*/, "").replace(/(?<=^.{40}).+/, "…");
    this.inform(() => this.text.nav.unknown(address));
  }
}

export function withReload(sentence: () => string, reloadLabel: () => string): Notice {
  return Object.assign(() => sentence(), { reloadLabel });
}

export const [getPage, setPage] = createContext<Page>();
