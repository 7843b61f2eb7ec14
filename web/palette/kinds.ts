// The command palette's entry types, and the pages that it lists.

import { EXTRA_PAGE_NAMES, type PageName } from "../addresses/place.ts";
import type { Findable } from "./find.ts";

export type EntryKind =
  | "verb"
  | "view"
  | "setting"
  | "page"
  | "lesson"
  | "essay"
  | "incident"
  | "moment"
  | "word"
  | "flag";

export interface Entry extends Findable {
  readonly id: string;
  readonly kind: EntryKind;
  /** Shown at the right: a command, a key, the name in the other language. */
  readonly hint?: string;
  /** Shown under the title: why the entry is off, or what a word means. */
  readonly note?: string;
  readonly isOff?: boolean;
  /** Where a page or a text is, relative to the app. Other entries run instead. */
  readonly address?: string;
  run?(): void;
}

/** Makes entries of one kind. */
export function entryMaker(kind: EntryKind) {
  return (id: string, title: string, also: string, run: () => void, hint = ""): Entry => ({
    id,
    kind,
    title,
    also,
    run,
    hint,
  });
}

export const PALETTE_PAGES: readonly PageName[] = [
  "playground",
  "learn",
  "lab",
  "attach",
  "gallery",
  "moments",
  "possible",
  "setup",
  "snapshot",
  ...EXTRA_PAGE_NAMES,
];
