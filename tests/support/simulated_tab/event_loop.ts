// One event loop in virtual time, for a page and all its workers.

import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { setImmediate } from "node:timers";
import { Heap } from "#core/base/heap.ts";
import type { Delays } from "./delays.ts";

/** A page or a worker. Once it has ended, none of its tasks runs. */
export class Realm {
  isAlive = true;
  /** Its tasks wait until then. */
  stalledUntilMs = 0;
  /** How much longer its messages take on a port, but not on a broadcast channel. */
  portDelayMs = 0;
  readonly onEnd: (() => void)[] = [];

  end(): void {
    this.isAlive = false;
    for (const release of this.onEnd.splice(0)) release();
  }
}

export interface Task {
  atMs: number;
  order: number;
  readonly realm: Realm;
  run: (() => void) | null;
}

export class EventLoop {
  nowMs = 0;
  readonly delays: Delays;
  /** The realm of the browser itself, which never ends. */
  readonly browser = new Realm();
  page = new Realm();
  readonly #current = new AsyncLocalStorage<Realm>();
  readonly #tasks = new Heap<Task>((a, b) => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order));
  #order = 0;

  constructor(delays: Delays) {
    this.delays = delays;
  }

  /** The realm of the running code. The test itself counts as the page. */
  get realm(): Realm {
    return this.#current.getStore() ?? this.page;
  }

  within<T>(realm: Realm, run: () => T): T {
    return this.#current.run(realm, run);
  }

  after(delayMs: number, run: () => void, realm = this.realm): Task {
    return this.at(this.nowMs + delayMs, run, realm);
  }

  at(atMs: number, run: () => void, realm: Realm): Task {
    const task = { atMs, order: this.#order++, realm, run };
    this.#tasks.push(task);
    return task;
  }

  async until(what: string, isDone: () => boolean): Promise<void> {
    const limitMs = this.nowMs + 120_000;
    // A real turn of the event loop runs all microtasks.
    for (await new Promise(setImmediate); !isDone(); await new Promise(setImmediate)) {
      const task = this.#tasks.pop();
      assert(task !== undefined && task.atMs < limitMs, `waited in vain for ${what}`);
      this.nowMs = task.atMs;
      if (task.realm.stalledUntilMs > task.atMs) {
        this.#tasks.push(Object.assign(task, { atMs: task.realm.stalledUntilMs, order: this.#order++ }));
      } else if (task.run !== null && task.realm.isAlive) this.within(task.realm, task.run);
    }
  }

  async settle<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    work.catch(() => {}).then(() => isSettled = true);
    await this.until("a promise", () => isSettled);
    return await work;
  }

  pass(ms: number): Promise<void> {
    return this.settle(new Promise((resolve) => this.after(ms, resolve, this.browser)));
  }

  /** Replacements for the global timers and clock. */
  globals(): Record<string, unknown> {
    const clear = (task?: Pick<Task, "run">) => task instanceof Object && (task.run = null);
    return {
      performance: { timeOrigin: 0, now: () => this.nowMs },
      setTimeout: (run: () => void, ms = 0) => this.after(Math.max(ms, 0.1), run),
      setInterval: (run: () => void, ms: number) => {
        const timer: Pick<Task, "run"> = { run };
        const repeat = (): Task => this.after(ms, () => timer.run && (repeat(), run()));
        repeat();
        return timer;
      },
      clearTimeout: clear,
      clearInterval: clear,
      requestAnimationFrame: (run: () => void) => this.after(16, run),
    };
  }
}
