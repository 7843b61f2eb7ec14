// The client URLs that a proxy uses. They are in random order, so that the proxies use different members. A
// failed one is not used for a while. (proxy/httpproxy/director.go)

export class EndpointPool {
  readonly #failureWaitMs: number;
  #urls: readonly string[] = [];
  /** For each failed endpoint: when it may be tried again, in milliseconds of `performance.now()`. */
  readonly #retryAtMs = new Map<string, number>();

  /** @param failureWaitMs how long a failed endpoint is not used. */
  constructor(failureWaitMs: number, urls: readonly string[] = []) {
    this.#failureWaitMs = failureWaitMs;
    this.#urls = urls;
  }

  /** Replaces the list. Failed endpoints keep their waiting time. */
  setUrls(urls: readonly string[]): void {
    const kept = this.#urls.filter((url) => urls.includes(url));
    const fresh = urls.filter((url) => !kept.includes(url));
    for (let i = fresh.length - 1; i > 0; i--) {
      const j = Math.floor(Math.random() * (i + 1));
      [fresh[i], fresh[j]] = [fresh[j]!, fresh[i]!];
    }
    this.#urls = [...kept, ...fresh];
  }

  get all(): readonly string[] {
    return this.#urls;
  }

  /** The endpoints that may be tried now, in order. */
  available(): readonly string[] {
    const now = performance.now();
    return this.#urls.filter((url) => (this.#retryAtMs.get(url) ?? 0) <= now);
  }

  /** Moves the first endpoint to the end, to distribute connections. */
  rotate(): void {
    const [first, ...rest] = this.#urls;
    if (first !== undefined) this.#urls = [...rest, first];
  }

  failed(url: string): void {
    this.#retryAtMs.set(url, performance.now() + this.#failureWaitMs);
  }
}
