// A tab's `location` and `history`. The DOM library's own report `replaceState` as a change of the hash, and
// load other documents from the network.

export interface HistoryListener {
  onHashChange(): void;
  /** The tab must load the current address anew. */
  onLoad(): void;
}

export class SessionHistory {
  readonly #listener: HistoryListener;
  readonly #entries = [{ url: new URL("about:blank"), state: null as unknown }];
  #at = 0;

  constructor(listener: HistoryListener) {
    this.#listener = listener;
  }

  get url(): URL {
    return this.#entries[this.#at]!.url;
  }

  navigate(address: string, { replaces = false } = {}): void {
    const before = this.url, url = new URL(address, before);
    if (!replaces && url.href !== before.href) this.#entries.length = ++this.#at;
    this.#entries[this.#at] = { url, state: null };
    this.#arrive(before, !url.href.includes("#"));
  }

  go(steps: number): void {
    const before = this.url;
    if (this.#entries[this.#at + steps] === undefined) return;
    this.#at += steps;
    this.#arrive(before, false);
  }

  #arrive(before: URL, loads: boolean): void {
    const [was, is] = [before, this.url].map(({ href }) => href.split("#")[0]);
    if (loads || was !== is) this.#listener.onLoad();
    else if (before.hash !== this.url.hash) this.#listener.onHashChange();
  }

  globals(): Record<string, unknown> {
    const methods = {
      assign: (address: string) => this.navigate(address),
      replace: (address: string) => this.navigate(address, { replaces: true }),
      reload: () => this.#listener.onLoad(),
      toString: () => this.url.href,
    };
    const location = new Proxy(methods, {
      get: (_, name) => Reflect.get(methods, name) ?? Reflect.get(this.url, name),
      set: (_, name, value) => {
        const url = new URL(this.url);
        Reflect.set(url, name, value);
        this.navigate(name === "hash" ? url.hash || "#" : url.href);
        return true;
      },
    });
    const entry = () => this.#entries[this.#at]!;
    const history = {
      get state() {
        return entry().state;
      },
      replaceState: (state: unknown, _title: string, address = this.url.href) =>
        Object.assign(entry(), { state, url: new URL(address, this.url) }),
      back: () => this.go(-1),
      forward: () => this.go(1),
    };
    return { location, history };
  }
}
