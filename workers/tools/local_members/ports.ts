// Allocates ports for tests and benchmarks. They run concurrently in separate processes, so each reserves a
// block of ports with a file lock that lasts until it exits.

import { setTimeout as sleep } from "node:timers/promises";
import assert from "node:assert/strict";
import { tmpdir } from "node:os";

/** Above the proxies' default port, 23790. The pool ends below infra3's 32379 and the ephemeral ports. */
const FIRST_PORT = 24_000;
const BLOCK_SIZE = 50;
const BLOCK_COUNT = 160;

let nextPort = 0;
let portsLeft = 0;

/** N pairs of free ports. None is given twice. */
export function freePorts(count: number): [number, number][] {
  return Array.from({ length: count }, () => [freePort(), freePort()]);
}

/** The first of this many free ports in a row. */
export function freePortRange(count: number): number {
  for (;;) {
    if (portsLeft < count) reserveBlock();
    const ports = Array.from({ length: count }, freePort);
    if (ports.at(-1)! - ports[0]! === count - 1) return ports[0]!;
  }
}

function freePort(): number {
  for (;;) {
    if (portsLeft === 0) reserveBlock();
    portsLeft -= 1;
    const port = nextPort++;
    if (isFree(port)) return port;
  }
}

function reserveBlock(): void {
  const start = Math.floor(Math.random() * BLOCK_COUNT);
  for (let at = 0; at < BLOCK_COUNT; at++) {
    const block = (start + at) % BLOCK_COUNT;
    const file = openLock(`block-${block}`);
    if (file.tryLockSync(true)) {
      nextPort = FIRST_PORT + block * BLOCK_SIZE;
      portsLeft = BLOCK_SIZE;
      return;
    }
    file.close();
  }
  throw new Error("every block of ports is taken by a running test");
}

let holdsFixedPorts = false;

/**
 * Waits until these ports are free. A lock gives all fixed ports to one test process at a time. A port that
 * was used as an ephemeral port stays busy for a minute after its connection closes.
 */
export async function fixedPorts(...ports: readonly number[]): Promise<void> {
  if (!holdsFixedPorts) await openLock("fixed").lock(true);
  holdsFixedPorts = true;
  const deadline = performance.now() + 90_000;
  for (let taken = ports; (taken = taken.filter((port) => !isFree(port))).length > 0;) {
    assert(
      performance.now() < deadline,
      `taken: port ${taken}. Does an etcd run on this machine? Stop it first`,
    );
    await sleep(500);
  }
}

/** The file is kept open as long as its lock is needed. */
function openLock(name: string): Deno.FsFile {
  // Each user of the machine has a folder of their own: the locks of another user cannot be opened.
  const folder = `${tmpdir()}/flotilla-ports-${Deno.env.get("USER") ?? "all"}`;
  Deno.mkdirSync(folder, { recursive: true });
  return Deno.openSync(`${folder}/${name}.lock`, { create: true, write: true });
}

/** False only if something holds the port. Whoever listens there next reports any other problem. */
export function isFree(port: number, hostname = "127.0.0.1"): boolean {
  try {
    Deno.listen({ hostname, port }).close();
    return true;
  } catch (error) {
    return !(error instanceof Deno.errors.AddrInUse);
  }
}
