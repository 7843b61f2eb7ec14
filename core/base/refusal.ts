// The reason why a member does not start, or stops, and what to do about it, as one line for the operator. It
// is a value and not an exception, because the cause is outside our code.

import type { Reason } from "./reason.ts";

export interface Refusal {
  readonly kind: "refused";
  /** The problem, with the flag, file or address. */
  readonly message: string;
  /** What the operator can do. */
  readonly remedy: string;
  /** The same two, if they can be translated. */
  readonly reasons?: { readonly cause: Reason; readonly remedy: Reason };
}

export function refusal(message: string, remedy: string): Refusal {
  return { kind: "refused", message, remedy };
}

export function refusalFor(cause: Reason, remedy: Reason): Refusal {
  return { ...refusal(cause.text, remedy.text), reasons: { cause, remedy } };
}

/** Deno's own message recommends a flag that only Deno accepts. */
const GUARDED_PATH = /^Requires all access to "(.*)", run again with the --allow-all flag$/s;
const GUARDED_CAUSE =
  "Deno guards /dev, /proc and /sys, and Flotilla runs without the permission to use them";

/** The path, if the error is Deno denying access to a protected one. */
export function guardedPathOf(error: unknown): string | undefined {
  return error instanceof Error ? GUARDED_PATH.exec(error.message)?.[1] : undefined;
}

/** Returns an exception's message, for display. */
export function errorText(error: unknown): string {
  // Deno appends the error's number and the failed call, which mean nothing to a user.
  return error instanceof Error
    ? error.message.replace(/ \(os error \d+\)(?:: \w+(?= '))?/, "").replace(GUARDED_PATH, GUARDED_CAUSE)
    : String(error);
}
