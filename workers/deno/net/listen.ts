// Opens a TCP port or a Unix socket, and explains errors in plain words.

import net from "node:net";
import { type Endpoint, overlap } from "#core/etcd/flags/urls.ts";
import { REFUSE } from "#core/etcd/refusal_sentences.ts";
import type { Reason } from "#core/base/reason.ts";
import { type Refusal, refusal, refusalFor } from "#core/base/refusal.ts";
import { probeWhenIdle } from "./keep_alive.ts";

export interface ListenAddress {
  readonly endpoint: Endpoint;
  /** The flag with this address. */
  readonly flag: string;
}

export interface ListenRefusal extends Refusal {
  /** Set if another process has the port of this flag. */
  readonly takenPortFlag?: string;
  /** The address belongs to no interface of this machine. */
  readonly isForeign?: true;
}

/** Connections that may wait to be accepted, as in node:net. */
const BACKLOG_COUNT = 511;
const WAKE_MS = 1_000;

/** The addresses that this process listens on. */
const listening = new Map<net.Server, ListenAddress>();

/** Null when the server listens. */
export async function listenOn(server: net.Server, address: ListenAddress): Promise<Refusal | null> {
  const { host, port, scheme } = address.endpoint;
  if (scheme === "unix") return await listenOnSocket(server, address);
  // "localhost" is 127.0.0.1, because etcd's tools try that first, and a machine may have no IPv6.
  const at = host === "localhost" ? "127.0.0.1" : host;
  server.prependListener("connection", probeWhenIdle);
  server.once("listening", () => keepAccepting(server));
  const listen = (on: string) =>
    listenAt(server, address, { port, ...(on === "" ? {} : { host: on }), backlog: BACKLOG_COUNT });
  // In Go, 0.0.0.0 means every address, IPv6 included. On other systems, "::" may leave out IPv4.
  if (at === "0.0.0.0" && Deno.build.os === "linux" && await listen("::") === null) return null;
  return await listen(at);
}

function listenAt(
  server: net.Server,
  address: ListenAddress,
  options: net.ListenOptions,
): Promise<Refusal | null> {
  return new Promise((resolve) => {
    const onError = (error: Error & { code?: string }) => {
      server.off("listening", onListening);
      resolve(explain(address, error));
    };
    const onListening = () => {
      server.off("error", onError);
      listening.set(server, address);
      server.once("close", () => listening.delete(server));
      resolve(null);
    };
    server.once("error", onError).once("listening", onListening).listen(options);
  });
}

/**
 * When a process has no free file descriptor for a connection, Deno 2.9.6 stops accepting connections on that
 * port for ever, without an event. Listening again on the same port continues its loop, which waiting clients
 * do not notice. There is no public function for this, and no way at all for Unix sockets.
 */
function keepAccepting(
  server: net.Server & { readonly _handle?: { listen(backlog: number): number } | null },
) {
  const timer = setInterval(() => server._handle?.listen(BACKLOG_COUNT), WAKE_MS);
  server.on("close", () => clearInterval(timer));
}

/**
 * Removes the socket file of a process that has ended, as etcd does. A socket that a process still serves
 * stays, and so does a file that is no socket.
 */
async function listenOnSocket(server: net.Server, address: ListenAddress): Promise<Refusal | null> {
  const path = socketPathOf(address.endpoint);
  try {
    if (!Deno.lstatSync(path).isSocket || await isServed(path)) {
      return refusalOfOverlap(address) ?? refusal(
        `cannot listen on ${address.endpoint.url} (--${address.flag}): ${path} is taken`,
        "stop the process that has it, or choose another name",
      );
    }
    Deno.removeSync(path);
  } catch (error) {
    if (!(error instanceof Deno.errors.NotFound)) return explain(address, error as Error & { code?: string });
  }
  return await listenAt(server, address, { path });
}

function isServed(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = net.connect({ path }, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}

/** As in etcd, all that follows "unix://" is the file's path, even "host:port". */
export function socketPathOf({ url }: Endpoint): string {
  return url.slice("unix://".length);
}

/**
 * A server without a port, which gets its connections by `emit("connection", socket)`. It must appear to be
 * listening: node:http treats a server that does not listen as closing, and ends each connection after one
 * response.
 */
export function detachedServer<T extends net.Server>(server: T): T {
  return Object.defineProperty(server, "listening", { value: true });
}

export function closeServer(server: net.Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}

function refusalOfOverlap({ endpoint, flag }: ListenAddress): Refusal | null {
  const own = listening.values().find((other) => overlap(other.endpoint, endpoint));
  return own === undefined ? null : refusalFor(
    REFUSE.cannotListen(endpoint.url, flag, REFUSE.overlaps(own.endpoint.url, own.flag)),
    own.flag === flag ? REFUSE.keepOne() : REFUSE.separatePorts(),
  );
}

function explain({ endpoint, flag }: ListenAddress, error: Error & { code?: string }): ListenRefusal {
  const because = (why: string | Reason) => REFUSE.cannotListen(endpoint.url, flag, why);
  // Deno reports EADDRNOTAVAIL as EINVAL.
  switch (error.code === "EINVAL" && endpoint.scheme !== "unix" ? "EADDRNOTAVAIL" : error.code) {
    case "EADDRINUSE":
      return refusalOfOverlap({ endpoint, flag }) ?? {
        ...refusalFor(because(REFUSE.portTaken()), REFUSE.freePort()),
        takenPortFlag: flag,
      };
    case "EINVAL":
      return refusal(because("the socket's path is too long").text, "choose one of at most 100 bytes");
    case "EACCES":
      return refusalFor(because(REFUSE.portDenied()), REFUSE.useHighPort());
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return { ...refusalFor(because(REFUSE.foreignAddress()), REFUSE.useOwnAddress()), isForeign: true };
    default:
      return refusal(because(error.message).text, "choose another address");
  }
}
