// Disks that can really fill up: a small tmpfs for each machine. Without root that takes a user namespace, so
// the drill starts itself again in one. No process outside sees these mounts, and they end with the drill.

import { onSignal } from "#workers/deno/process/signals.ts";

/** etcd reserves two files of 64 MB for its log. */
const DISK_SIZE = "256m";
const UNSHARE = ["--user", "--map-root-user", "--mount"];
const MARK = "FLOTILLA_OWN_MOUNTS";

export function hasOwnMounts(): boolean {
  return Deno.env.get(MARK) === "1";
}

export function canHaveOwnMounts(): boolean {
  return outputOf("unshare", [...UNSHARE, "mount", "-t", "tmpfs", "disk", "/tmp"]) !== null;
}

/** Starts a command with mounts of its own. */
export function withOwnMounts(command: readonly string[], options: Deno.CommandOptions): Deno.ChildProcess {
  return new Deno.Command("unshare", { ...options, args: [...UNSHARE, ...command], env: { [MARK]: "1" } })
    .spawn();
}

/**
 * Runs this very process again, with mounts of its own.
 * @returns its exit code.
 */
export async function againWithOwnMounts(): Promise<number> {
  // Deno reads /proc only with all permissions.
  const args = outputOf("cat", [`/proc/${Deno.pid}/cmdline`])!.split("\0").slice(1, -1);
  const child = withOwnMounts([Deno.execPath(), ...args], {});
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) onSignal([signal], () => child.kill(signal));
  return (await child.status).code;
}

export function mountSmallDisk(folder: string): void {
  const isMounted = hasOwnMounts() &&
    outputOf("mount", ["-t", "tmpfs", "-o", `size=${DISK_SIZE},mode=0700`, "disk", folder]) !== null;
  if (!isMounted) throw new Error(`cannot mount a disk at ${folder}`);
}

/** Null when it fails, or is missing. */
function outputOf(program: string, args: string[]): string | null {
  try {
    const { success, stdout } = new Deno.Command(program, { args }).outputSync();
    return success ? new TextDecoder().decode(stdout) : null;
  } catch {
    return null;
  }
}
