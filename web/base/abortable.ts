// Ends asynchronous work together with the page or the stage handle that started it.

/** Settles like `work`, but rejects with an AbortError if `signal` has been aborted by then. */
export function abortable<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return work.finally(() => signal.throwIfAborted());
}

/** An aborted task is not a failure, and is never reported to the visitor. */
export function isAbortError(error: unknown): boolean {
  return error instanceof DOMException && error.name === "AbortError";
}
