// The addresses of "Your turn", which are under those of "Three or five?".

import { hashOf } from "./place.ts";

/** Its name in addresses and in stored progress. */
export const YOUR_TURN = "your-turn";

/** A fixed brief by its number, or a drawn one by its seed. */
export type BriefId = readonly [kind: "brief" | "seed", number: number];

/** Without a brief, it opens the first that is not solved yet. */
export function yourTurnHash(id?: BriefId): string {
  return hashOf("learn", new URLSearchParams(id?.join("=")), ["tolerance", YOUR_TURN]);
}
