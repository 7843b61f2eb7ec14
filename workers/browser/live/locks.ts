/// <reference lib="dom" />
// Web Locks: at most one tab runs the cluster, and at most one worker runs a member. The browser releases a
// lock when its holder ends, for whatever reason.

export interface HeldLock {
  release(): void;
}

/** The lock of the tab that runs the cluster of this origin. */
export const HOST_LOCK = "flotilla/host";

/** The lock of one member. Only its holder may open the member's disk. */
export function memberLock(incarnation: string, name: string): string {
  return `flotilla/${incarnation}/${name}`;
}

/**
 * Takes the lock and keeps it until `release` or the end of this context.
 * @param waitMs real milliseconds to wait for it; Infinity for no limit.
 * @returns null when another context still held it after the wait.
 */
export async function holdLock(name: string, waitMs: number): Promise<HeldLock | null> {
  const signal = waitMs === Infinity ? undefined : AbortSignal.timeout(waitMs);
  return await new Promise((resolve, reject) => {
    const options: LockOptions = signal === undefined ? {} : { signal };
    const held = navigator.locks.request(
      name,
      options,
      () => new Promise<void>((release) => resolve({ release })),
    );
    held.catch((error: unknown) => {
      if (signal?.aborted) resolve(null);
      else reject(error);
    });
  });
}

const HOST_POLL_MS = 1_000;

/** For a tab that is not the host: reports whenever the host has gone, or another has come. */
export function watchHost(onChange: (hasHost: boolean) => void): void {
  let hadHost = true;
  setInterval(async () => {
    const { held = [] } = await navigator.locks.query();
    const hasHost = held.some(({ name }) => name === HOST_LOCK);
    if (hasHost !== hadHost) onChange(hadHost = hasHost);
  }, HOST_POLL_MS);
}
