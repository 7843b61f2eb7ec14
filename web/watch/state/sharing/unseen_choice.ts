// What a sender has decided about the keys that have values which the page does not show.

export type UnseenChoice =
  /** Consent covers these keys alone, so that a key written later is not shared without a prompt. */
  | { readonly kind: "include"; readonly keys: readonly string[] }
  | { readonly kind: "leaveOut" };

/** Nothing is decided yet. */
export const ASK: UnseenChoice = { kind: "include", keys: [] };
