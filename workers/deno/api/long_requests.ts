// Decodes large requests incrementally. All clients share one queue, so at most one request is partly
// decoded.

import type { Steps } from "#core/base/steps.ts";
import { SerialQueue } from "../net/serial_queue.ts";
import { afterIo, runCooperatively } from "../turns.ts";

const requests = new SerialQueue();

/**
 * Calls `onRead` with the result of the steps, and `onFailure` if either throws.
 * @returns a function to call when the client is gone.
 */
export function decodeQueued<T>(
  steps: Steps<T>,
  onRead: (read: T) => void,
  onFailure: (error: unknown) => void,
): () => void {
  let isCancelled = false;
  requests.add(async (onDone) => {
    if (!isCancelled) {
      await runCooperatively(steps).then((read) => isCancelled || onRead(read)).catch(onFailure);
    }
    afterIo(onDone);
  });
  return () => {
    isCancelled = true;
  };
}
