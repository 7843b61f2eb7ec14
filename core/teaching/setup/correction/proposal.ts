// A possible correction of one member, with what supports it.

import type { Edit } from "./edits.ts";

export type Evidence =
  /** Only the way in which a value is written changes. */
  | "writing"
  /** Most files have the value. */
  | "otherFiles"
  /** The list gives this name or URL to the member. */
  | "list"
  /** The member's other settings, or a line of /etc/hosts, give it this address. */
  | "ownAddress"
  /** The list is made of each member's own name and URL. */
  | "ownEntries"
  /** The paste has the `member add` for it. */
  | "memberAdd"
  /** The paste has every listed member, and none founds a cluster. */
  | "noFounder";

export interface Proposal {
  readonly evidence: Evidence;
  /** New values, by flag. */
  readonly values?: Readonly<Record<string, string>>;
  readonly edits?: readonly Edit[];
}
