// A client's TCP connection on Deno's own sockets. Node's modules take longer to load than the rest of `ctl get` takes
// to run.

import { concatBytes, EMPTY_BYTES } from "#core/base/bytes.ts";
import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { later } from "./later.ts";

const READ_BYTES = 256 * 1024;

/** Null when it fails or takes too long. */
export async function dialPlain({ host, port }: Endpoint, timeoutMs: number): Promise<PlainSocket | null> {
  const dialing = new AbortController();
  later(timeoutMs, () => dialing.abort());
  try {
    const connection = await Deno.connect({ hostname: host || "localhost", port, signal: dialing.signal });
    connection.setNoDelay(true);
    return new PlainSocket(connection);
  } catch {
    return null;
  }
}

type SocketEvent = "data" | "close" | "error";
type Listener = (chunk: Uint8Array) => void;

/** The part of Node's socket that an HTTP/2 client uses. It emits "data", and "close" once. */
export class PlainSocket {
  readonly #listeners = { data: [], close: [], error: [] } as Record<SocketEvent, Listener[]>;
  readonly #connection: Deno.TcpConn;
  /** Bounded by the caller, which sends no more than the server's window. */
  #unsent: Uint8Array[] = [];
  #isWriting = false;
  #paused: PromiseWithResolvers<void> | null = null;
  #isClosed = false;

  constructor(connection: Deno.TcpConn) {
    this.#connection = connection;
    void this.#readAll();
  }

  on(event: SocketEvent, listener: Listener): void {
    this.#listeners[event].push(listener);
  }

  write(bytes: Uint8Array): void {
    this.#unsent.push(bytes);
    if (!this.#isWriting) void this.#writeAll();
  }

  pause(): void {
    this.#paused ??= Promise.withResolvers();
  }

  resume(): void {
    this.#paused?.resolve();
    this.#paused = null;
  }

  destroy(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#connection.close();
    this.resume();
  }

  async #readAll(): Promise<void> {
    const buffer = new Uint8Array(READ_BYTES);
    for (;;) {
      const count = await this.#connection.read(buffer).catch(() => null);
      if (count === null || this.#isClosed) break;
      this.#emit("data", buffer.slice(0, count));
      await this.#paused?.promise;
    }
    this.destroy();
    this.#emit("close", EMPTY_BYTES);
  }

  #emit(event: SocketEvent, chunk: Uint8Array): void {
    for (const listener of this.#listeners[event]) listener(chunk);
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true;
    try {
      while (this.#unsent.length > 0) {
        const bytes = this.#unsent.length === 1 ? this.#unsent[0]! : concatBytes(this.#unsent);
        this.#unsent = [];
        for (let at = 0; at < bytes.length;) at += await this.#connection.write(bytes.subarray(at));
      }
    } catch {
      // The connection is broken. Reading finds that too, after the last bytes that the server has sent.
    }
    this.#isWriting = false;
  }
}
