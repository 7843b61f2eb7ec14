// Reads socket options from Linux itself, because a runtime may accept `noDelay` and not apply it.

const PIDFD_OPEN = 434, PIDFD_GETFD = 438;
const IPPROTO_TCP = 6, TCP_NODELAY = 1;
const ESTABLISHED = "01";

export interface Connection {
  readonly localPort: number;
  readonly remotePort: number;
  readonly usesNagle: boolean;
}

function openLibc() {
  const libc = Deno.dlopen("libc.so.6", {
    syscall: { parameters: ["i64", "i64", "i64", "i64"], result: "i32" },
    getsockopt: { parameters: ["i32", "i32", "i32", "buffer", "buffer"], result: "i32" },
    close: { parameters: ["i32"], result: "i32" },
  });
  return { ...libc.symbols, [Symbol.dispose]: () => libc.close() };
}

/** Another process's descriptor as one of this process; negative if it was closed, or is not permitted. */
function borrow(libc: ReturnType<typeof openLibc>, pid: number, descriptor: number): number {
  const process = libc.syscall(BigInt(PIDFD_OPEN), BigInt(pid), 0n, 0n);
  const copy = libc.syscall(BigInt(PIDFD_GETFD), BigInt(process), BigInt(descriptor), 0n);
  libc.close(process);
  return copy;
}

/** A container may forbid it. */
export function canReadSockets(): boolean {
  if (Deno.build.os !== "linux") return false;
  using libc = openLibc();
  return libc.close(borrow(libc, Deno.pid, 1)) === 0;
}

/** The established TCP connections over IPv4 of this process, or of a child. */
export function connectionsOf(pid: number): Connection[] {
  using libc = openLibc();
  const descriptors = descriptorsByTarget(pid);
  const rows = Deno.readTextFileSync(`/proc/${pid}/net/tcp`).split("\n").map((row) =>
    row.trim().split(/\s+/)
  );
  return rows.flatMap(([, local, remote, state, , , , , , inode]) => {
    const descriptor = descriptors.get(`socket:[${inode}]`);
    if (state !== ESTABLISHED || descriptor === undefined) return [];
    const socket = borrow(libc, pid, descriptor), value = new Int32Array(1);
    const status = libc.getsockopt(socket, IPPROTO_TCP, TCP_NODELAY, value, Uint32Array.of(value.byteLength));
    libc.close(socket);
    if (status !== 0) return [];
    return { localPort: portOf(local!), remotePort: portOf(remote!), usesNagle: value[0] === 0 };
  });
}

function descriptorsByTarget(pid: number): Map<string, number> {
  const descriptors = new Map<string, number>();
  for (const { name } of Deno.readDirSync(`/proc/${pid}/fd`)) {
    try {
      descriptors.set(Deno.readLinkSync(`/proc/${pid}/fd/${name}`), Number(name));
    } catch (error) {
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    }
  }
  return descriptors;
}

/** @param address such as "0100007F:094B". */
function portOf(address: string): number {
  return parseInt(address.split(":")[1]!, 16);
}
