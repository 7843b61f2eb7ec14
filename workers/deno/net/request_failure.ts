// Handles an unexpected error in a request's handler. Only that request fails and the server carries on, unless the
// error is a failed assertion.

import { InvariantViolation } from "#core/base/assert.ts";
import { writeLine } from "../process/log.ts";

/** @throws InvariantViolation, because the member's state can no longer be trusted then. */
export function reportFailure(error: unknown): void {
  if (error instanceof InvariantViolation) throw error;
  const trace = error instanceof Error ? error.stack ?? error.message : String(error);
  writeLine(`a request failed, and the server carries on; this is a bug: ${trace}`);
}

/**
 * Wraps a callback so that its errors go to `fail`. This is for callbacks that run outside their request's handler,
 * such as in a step of the member.
 */
export function guarded<Value>(
  callback: (value: Value) => void,
  fail: (error: unknown) => void,
): (value: Value) => void {
  return (value) => {
    try {
      callback(value);
    } catch (error) {
      fail(error);
    }
  };
}
