// A doubt: something that could change a result, and that the text does not show or the check does not model.
// Inside a stage, it is thrown as `CannotTell`. Between the stages, it is data.

export type DoubtKind =
  // While the text is cut into members.
  | "nothing"
  | "limit"
  | "boundary"
  | "form"
  | "syntax"
  | "backslash"
  | "unread"
  | "placeholder"
  | "file"
  | "pairing"
  | "comment"
  | "inherited"
  | "image"
  // While a member is judged alone.
  | "variable"
  | "setting"
  | "defaultRoute"
  | "resolve"
  | "certificates"
  // While the cluster is judged.
  | "outside"
  | "command"
  | "release"
  | "address"
  | "discovery"
  | "join"
  | "timing"
  | "twice"
  | "machines"
  | "missing";

export interface Doubt {
  readonly kind: DoubtKind;
  /** The text, name or limit that it is about. */
  readonly subject: string;
  /** Offsets in the paste. For a boundary, they are the lines on which the next file may begin. */
  readonly places: readonly number[];
}

const SUBJECT_LENGTH_MAX = 80;

/** @param at an offset in the paste, or -1. */
export function doubt(kind: DoubtKind, subject = "", at = -1): Doubt {
  return { kind, subject: subject.trim().slice(0, SUBJECT_LENGTH_MAX), places: at < 0 ? [] : [at] };
}

export class CannotTell extends Error {
  override name = "CannotTell";
  readonly doubt: Doubt;

  constructor(kind: DoubtKind, subject = "", at = -1) {
    super(`${kind}: ${subject}`);
    this.doubt = doubt(kind, subject, at);
  }
}

/** The result of the work, or the `CannotTell` that ended it. */
export function attempt<Result>(work: () => Result): Result | CannotTell {
  try {
    return work();
  } catch (error) {
    if (error instanceof CannotTell) return error;
    throw error;
  }
}

export const LIMITS = {
  characters: 100_000,
  lines: 3_000,
  line: 4_000,
  nesting: 32,
  aliases: 200,
  /** Characters that variables, loops and aliases may produce in all. */
  expansion: 1_000_000,
  /** As many as the picture has room for. */
  members: 9,
} as const;

export function checkLimit(limit: keyof typeof LIMITS, count: number, at = -1): void {
  if (count > LIMITS[limit]) throw new CannotTell("limit", limit, at);
}

/** Like `attempt`, but a limit still ends the whole check. */
export function attemptWithinLimits<Result>(work: () => Result): Result | CannotTell {
  const result = attempt(work);
  if (result instanceof CannotTell && result.doubt.kind === "limit") throw result;
  return result;
}
