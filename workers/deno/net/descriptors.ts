// Keeps file descriptors in reserve, so that clients that leak connections cannot cut a member off from its
// disk or its peers. Deno has no getrlimit, and shows /proc only to programs with every permission. So this
// module finds out how many descriptors are left by opening some.

import { closeSync, openSync } from "node:fs";
import type net from "node:net";
import { exists } from "../disk/files.ts";
import { writeLine } from "../process/log.ts";

/** As in etcd. Under a very low limit, the reserve is half of what there is. */
const RESERVED_COUNT = 150;
const PROBE_COUNT = 2 * RESERVED_COUNT;
/** This many connections are accepted without a probe. */
const SAFE_COUNT = 16;
const PROBE_AGAIN_MS = 1_000;
const WARN_AGAIN_MS = 60_000;
const PROBED_FILE = "/dev/null";
const CAN_PROBE = Deno.build.os !== "windows" && exists(PROBED_FILE);

/** Each server's connection count, and whether it may use half of the reserve. */
const servers = new Map<net.Server, { count: number; readonly isPrivileged: boolean }>();
let connectionCount = 0;
/** At least this many connections would fit without a reserve. */
let capacity = 2 * SAFE_COUNT;
let mayProbe = true;
let warnedAtMs = -Infinity;
/** The descriptors that were not accepted connections, when they were last counted. */
let otherCount = 0;

/** Makes the server close new connections at once while descriptors are scarce. */
export function limitConnections(server: net.Server, isPrivileged: boolean): void {
  if (!CAN_PROBE) return;
  const own = { count: 0, isPrivileged };
  const add = (change: number) => {
    own.count += change;
    connectionCount += change;
    updateLimits();
  };
  servers.set(server, own);
  server.on("close", () => servers.delete(server));
  server.prependListener("connection", (socket: net.Socket) => {
    add(1);
    socket.once("close", () => add(-1));
  });
}

function updateLimits(): void {
  const reserve = () => Math.min(RESERVED_COUNT, capacity >> 1);
  const isFull = () => connectionCount >= capacity - reserve();
  if (isFull() && mayProbe) probe();
  if (isFull()) warn();
  for (const [server, { count, isPrivileged }] of servers) {
    const room = capacity - connectionCount - (isPrivileged ? reserve() >> 1 : reserve());
    server.maxConnections = Math.max(1, count + room);
  }
}

/**
 * During a burst, connections that Deno has not handed over yet lower the result, so a low one is repeated.
 */
function probe(): void {
  const { length } = lowestFree(PROBE_COUNT);
  capacity = connectionCount + length;
  if (length === PROBE_COUNT) return;
  mayProbe = false;
  Deno.unrefTimer(setTimeout(() => {
    mayProbe = true;
    updateLimits();
  }, PROBE_AGAIN_MS));
}

function warn(): void {
  if (performance.now() - warnedAtMs < WARN_AGAIN_MS) return;
  warnedAtMs = performance.now();
  writeLine(
    "rejecting connections: this process is close to its limit of open files; look for a client that leaks " +
      "connections, or raise the limit (ulimit -n, LimitNOFILE)",
  );
}

/** For process_open_fds and process_max_fds; null where a figure is unknown. */
export function descriptorUsage(): { readonly open: number | null; readonly max: number | null } {
  const free = CAN_PROBE ? lowestFree(RESERVED_COUNT + SAFE_COUNT) : [];
  if (free.length === 0) return { open: null, max: null };
  // All numbers below the last free one are in use, except the other free ones. After many connections have
  // closed, that misses some of those that remain, so the count of connections fills in.
  const end = free.at(-1)! + 1, below = end - free.length;
  const isAtLimit = free.length < RESERVED_COUNT + SAFE_COUNT;
  if (below - connectionCount > otherCount / 2) otherCount = below - connectionCount;
  const max = isAtLimit ? end : Number(Deno.env.get("FLOTILLA_MAX_FILES")) || null;
  return { open: connectionCount + otherCount, max };
}

/**
 * The system always hands out the lowest free descriptor.
 * @returns fewer than `count` at the limit.
 */
function lowestFree(count: number): number[] {
  const opened: number[] = [];
  try {
    while (opened.length < count) opened.push(openSync(PROBED_FILE, "r"));
  } catch {
    // The limit is reached.
  }
  for (const descriptor of opened) closeSync(descriptor);
  return opened;
}
