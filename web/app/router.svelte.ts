// Owns navigation. A page first loads, which changes nothing. If the address still names it when it has
// loaded, the router commits it in one synchronous step. Until then the previous page stays on screen.

import type { Component } from "svelte";
import { abortable } from "../base/abortable.ts";
import { hashOf, type PageName, parseHash, type Place } from "../addresses/place.ts";

/** A component with its props. */
export interface Part {
  // deno-lint-ignore no-explicit-any -- each page has its own props, and a component is contravariant in them
  readonly component: Component<any>;
  readonly props?: Readonly<Record<string, unknown>>;
}

export interface LoadedPage extends Part {
  /** The page's side effects, such as acquiring the stage. Runs at the commit, before the page is drawn. */
  readonly enter?: (scope: Scope) => void;
}

/** One navigation, from its commit until the next one. */
export interface Scope {
  readonly place: Place;
  readonly signal: AbortSignal;
  /** Awaits work on behalf of this page. Rejects with an AbortError if the page has been left. */
  wait<T>(work: Promise<T>): Promise<T>;
  /**
   * Opens another address. Like `replace` and `keepQuery`, it has no effect once the visitor has chosen one.
   * @param onArrival runs when that address is committed, if it ever is.
   */
  go(hash: string, onArrival?: (scope: Scope) => void): void;
  /** Redirects, without a step for the Back button. */
  replace(hash: string): void;
  /** Stores the page's settings in the address, without a navigation. */
  keepQuery(query: URLSearchParams): void;
}

/** The browser's address bar. `hash` changes at once, and listeners are notified in a later task. */
export interface AddressBar {
  hash: string;
  /** Changes the current history entry without notifying listeners. */
  rewrite(hash: string): void;
  listen(onChange: () => void): void;
}

export class Router {
  scope: Scope;
  /** The page on screen: null before the first commit, or the reason why it could not be opened. */
  shown: Part | { readonly error: unknown } | null = $state.raw(null);
  /** Identifies the navigation that is loading. */
  #pending: object | null = $state.raw(null);
  readonly #address: AddressBar;
  readonly #onCommit: (from: Place, to: Place) => void;
  #load!: (place: Place) => Promise<LoadedPage>;
  #controller = new AbortController();
  /** The address of the page on screen. */
  #hash: string;
  #arrival: { readonly hash: string; readonly run: ((scope: Scope) => void) | undefined } | null = null;

  /** @param onCommit called before each page enters. */
  constructor(address: AddressBar, onCommit: (from: Place, to: Place) => void = () => {}) {
    this.#onCommit = onCommit;
    this.#address = address;
    this.#hash = address.hash;
    this.scope = $state.raw(this.#newScope());
  }

  /** The place of the page on screen, which lags behind the address while the next page loads. */
  get place(): Place {
    return this.scope.place;
  }

  get isLoading(): boolean {
    return this.#pending !== null;
  }

  /** Opens the current address, and follows it from then on. */
  start(load: (place: Place) => Promise<LoadedPage>): Promise<void> {
    this.#load = load;
    this.#address.listen(() => void this.navigate());
    return this.navigate();
  }

  /** Acts like a click on a link. Code that has awaited something uses its scope's `go` instead. */
  go(pageName: PageName, query?: URLSearchParams): void {
    this.#address.hash = hashOf(pageName, query);
  }

  /** Brings the page in line with the address. After a failure, this is the retry. */
  async navigate(): Promise<void> {
    const { hash } = this.#address;
    if (this.#arrival?.hash !== hash) this.#arrival = null;
    // Going back before the next page has loaded leaves this one untouched.
    const isShown = hash === this.#hash && this.shown !== null && !("error" in this.shown);
    const pending = this.#pending = isShown ? null : {};
    if (isShown) return;
    const loaded = await this.#load(parseHash(hash)).catch((error: unknown) => ({ error }));
    if (this.#pending === pending && this.#address.hash === hash) this.#commit(loaded);
  }

  #commit(loaded: LoadedPage | { readonly error: unknown }): void {
    const [previous, arrival] = [this.#controller, this.#arrival];
    this.#controller = new AbortController();
    this.#pending = this.#arrival = null;
    this.#hash = this.#address.hash;
    this.#onCommit(this.place, parseHash(this.#hash));
    this.scope = this.#newScope();
    this.shown = loaded;
    try {
      if ("error" in loaded) return;
      loaded.enter?.(this.scope);
      arrival?.run?.(this.scope);
    } catch (error) {
      this.shown = { error };
      this.#controller.abort();
    } finally {
      // The previous scope ends last, so that a lesson keeps the stage from one step to the next.
      previous.abort();
    }
  }

  #newScope(): Scope {
    const address = this.#address;
    const { signal } = this.#controller;
    const place = parseHash(this.#hash);
    const ownsAddress = () => !signal.aborted && address.hash === this.#hash;
    return {
      place,
      signal,
      wait: (work) => abortable(work, signal),
      go: (hash, run) => {
        if (!ownsAddress()) return;
        address.hash = hash;
        this.#arrival = { hash: address.hash, run };
      },
      replace: (hash) => {
        if (!ownsAddress()) return;
        address.rewrite(hash);
        void this.navigate();
      },
      keepQuery: (query) => {
        if (!ownsAddress()) return;
        address.rewrite(hashOf(place.pageName, query, place.path));
        this.#hash = address.hash;
      },
    };
  }
}

export const BROWSER_ADDRESS: AddressBar = {
  get hash() {
    return location.hash;
  },
  set hash(hash) {
    location.hash = hash;
  },
  rewrite: (hash) => history.replaceState(history.state, "", hash),
  listen: (onChange) => addEventListener("hashchange", onChange),
};
