// Assertions, for invariants of our own code. A violated one stops the member, and its trace is kept.
// Failures from outside (a lost peer, an exceeded quota, a compacted revision) are values in a return type,
// never exceptions.

/** Thrown when an invariant of the code is violated. A host stops the member for good when it catches one. */
export class InvariantViolation extends Error {
  override name = "InvariantViolation";
}

/** The one violation that an operator can cause: the disk lacks entries that this member has acknowledged. */
export class LostLog extends InvariantViolation {}

/**
 * Checks an invariant. Put the relevant numbers into the message.
 * @throws InvariantViolation when `fact` is false.
 */
export function assert(fact: boolean, message: string | (() => string)): asserts fact {
  if (!fact) throw new InvariantViolation(typeof message === "string" ? message : message());
}

/**
 * Reports a violated invariant. On hot paths, use `if (x > max) violated(…)` instead of `assert`: it costs
 * only a comparison, whereas a lazy message allocates a closure.
 * @throws InvariantViolation always.
 */
export function violated(message: string): never {
  throw new InvariantViolation(message);
}

/**
 * The last case of an exhaustive `switch`: the type checker rejects the call while a case is missing.
 * @throws InvariantViolation always, if a value of an unexpected kind arrives at run time.
 */
export function unreachable(value: never): never {
  throw new InvariantViolation(`unexpected value ${JSON.stringify(value)}`);
}
