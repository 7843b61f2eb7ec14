// What a sender has decided about the keys that have values which the page does not show.

export type UnseenChoice =
  /** Only for these keys: any other is asked about again. */
  | { readonly kind: "include"; readonly keys: readonly string[] }
  | { readonly kind: "leaveOut" };

/** Nothing is decided yet. */
export const ASK: UnseenChoice = { kind: "include", keys: [] };
