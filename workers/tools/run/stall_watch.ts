// Measures how long this process is kept from running. It carries the members' heartbeats, so on a busy
// machine a stall can cause an election that has nothing to do with the scenario.

const CHECK_EVERY_MS = 50;

export class StallWatch {
  readonly #timer = setInterval(() => this.#check(), CHECK_EVERY_MS);
  #checkedAtMs = performance.now();
  #stalls: readonly { readonly endMs: number; readonly durationMs: number }[] = [];

  longestMsSince(sinceMs: number): number {
    this.#check();
    this.#stalls = this.#stalls.filter(({ endMs }) => endMs >= sinceMs);
    return Math.max(0, ...this.#stalls.map(({ durationMs }) => durationMs));
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const endMs = performance.now(), durationMs = endMs - this.#checkedAtMs;
    if (durationMs > 4 * CHECK_EVERY_MS) this.#stalls = [...this.#stalls, { endMs, durationMs }];
    this.#checkedAtMs = endMs;
  }
}
