// A proposal is a possible correction of one member's settings. Its evidence says what in the pasted text supports it.

import type { Edit } from "./text_edits.ts";

export type Evidence =
  /** Only the way in which a value is written changes. */
  | "writing"
  /** Most files have the value. */
  | "otherFiles"
  /** The list (--initial-cluster) gives this name or URL to the member. */
  | "list"
  /** The member's other settings, or a line of /etc/hosts, give it this address. */
  | "ownAddress"
  /** The rest of the paste supports the member's own name against the list's. */
  | "ownName"
  /** Of two values, this one continues the series of the other members', such as db1, db2, db3. */
  | "pattern"
  /** The paste does not show which of two names is meant, and either works. */
  | "eitherName"
  /** The list is made of each member's own name and URL. */
  | "ownEntries"
  /** The paste has the `member add` for it. */
  | "memberAdd";

export interface Proposal {
  readonly evidence: Evidence;
  /** New values, by flag. */
  readonly values?: Readonly<Record<string, string>>;
  /** Direct edits of the text, for mistakes in the syntax. */
  readonly edits?: readonly Edit[];
}
