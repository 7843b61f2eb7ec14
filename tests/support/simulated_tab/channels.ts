// Message ports, broadcast channels and Web Locks on the simulated event loop.

import type { EventLoop, Realm } from "./event_loop.ts";

type Listener = (event: { readonly data: unknown }) => void;

/** Delivers in order, after a delay, to the realm that listens. Messages wait for a listener. */
export class Port {
  peer: Port | null = null;
  readonly #loop: EventLoop;
  readonly #listeners = new Set<Listener>();
  readonly #waiting: unknown[] = [];
  #realm: Realm | null = null;
  #lastDeliveryMs = 0;

  constructor(loop: EventLoop) {
    this.#loop = loop;
  }

  set onmessage(listener: Listener) {
    this.addEventListener("message", listener);
  }

  addEventListener(type: string, listener: Listener): void {
    if (type !== "message") return;
    this.#listeners.add(listener);
    this.#realm = this.#loop.realm;
    for (const data of this.#waiting.splice(0)) this.receive(data);
  }

  removeEventListener(_type: string, listener: Listener): void {
    this.#listeners.delete(listener);
  }

  postMessage(data: unknown, ports: readonly unknown[] = []): void {
    const { isAlive, portDelayMs } = this.#loop.realm;
    if (isAlive) this.peer?.receive(ports.length > 0 ? data : structuredClone(data), portDelayMs);
  }

  receive(data: unknown, delayMs = 0): void {
    if (this.#realm === null) return void this.#waiting.push(data);
    if (!this.#realm.isAlive) return;
    this.#lastDeliveryMs = Math.max(
      this.#lastDeliveryMs,
      this.#loop.nowMs + delayMs + this.#loop.delays.messageMs(),
    );
    this.#loop.at(
      this.#lastDeliveryMs,
      () => this.#listeners.forEach((listener) => listener({ data })),
      this.#realm,
    );
  }

  close(): void {
    this.#listeners.clear();
  }

  /** Makes the other end. */
  entangle(): Port {
    return this.peer = Object.assign(new Port(this.#loop), { peer: this });
  }
}

export function channelGlobals(loop: EventLoop): Record<string, unknown> {
  class MessageChannel {
    readonly port1 = new Port(loop);
    readonly port2 = this.port1.entangle();
  }
  const listening = new Set<BroadcastChannel>();
  class BroadcastChannel extends Port {
    readonly name: string;

    constructor(name: string) {
      super(loop);
      this.name = name;
    }

    override set onmessage(listener: Listener) {
      super.onmessage = listener;
      listening.add(this);
    }

    override postMessage(data: unknown): void {
      if (!loop.realm.isAlive) return;
      for (const other of listening) if (other !== this && other.name === this.name) other.receive(data);
    }
  }
  return { MessageChannel, BroadcastChannel, navigator: { locks: lockManager(loop) } };
}

/** Grants each lock in order. A realm's locks are released a moment after its end. */
function lockManager(loop: EventLoop) {
  const queues = new Map<string, Promise<unknown>>();
  const held = new Set<string>();
  return {
    query: () => Promise.resolve({ held: [...held].map((name) => ({ name })) }),
    request(name: string, _options: unknown, hold: () => Promise<void>): Promise<unknown> {
      const { realm } = loop;
      const released = Promise.resolve(queues.get(name)).then(() =>
        new Promise<void>((release) => {
          if (!realm.isAlive) return release();
          realm.onEnd.push(() => loop.after(loop.delays.lockReleaseMs(), release, loop.browser));
          held.add(name);
          loop.after(loop.delays.messageMs(), () => hold().then(release), realm);
        }).then(() => void held.delete(name))
      );
      queues.set(name, released);
      return released;
    },
  };
}
