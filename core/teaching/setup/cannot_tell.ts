// Ends a check without a verdict. Whatever could change the outcome and is not understood throws this.

export type DoubtKind =
  | "nothing"
  | "limit"
  | "variable"
  | "syntax"
  | "unread"
  | "placeholder"
  | "file"
  | "pairing"
  | "comment"
  | "image"
  | "release"
  | "setting"
  | "resolve"
  | "address"
  | "certificates"
  | "discovery"
  | "join"
  | "timing"
  | "twice"
  | "machines"
  | "missing";

export class CannotTell extends Error {
  override name = "CannotTell";
  readonly kind: DoubtKind;
  /** The text, name or limit that it is about. */
  readonly subject: string;
  /** An offset in the paste, or -1. */
  readonly at: number;

  constructor(kind: DoubtKind, subject = "", at = -1) {
    super(`${kind}: ${subject}`);
    this.kind = kind;
    this.subject = subject.trim().slice(0, SUBJECT_LENGTH_MAX);
    this.at = at;
  }
}

const SUBJECT_LENGTH_MAX = 80;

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
