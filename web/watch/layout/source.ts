// What a page adds to Watch's layout when the cluster on the stage runs elsewhere. Such a cluster has no speed, no
// branches and no inspector.

import type { Snippet } from "svelte";
import type { Area, RingLayout } from "#web/kit/geometry/ring_layout.ts";

export interface Source {
  /** In the top bar, in place of the quorum and the cluster's options. */
  readonly bar: Snippet;
  /** What needs attention, above "What happened". */
  readonly notes: Snippet;
  /** What the members do not report, below it. */
  readonly footnote: Snippet;
  /** In the inspector's place. */
  readonly panel: Snippet;
  /** In the log's place, with a switch between the two. A phone has a tab for each, and passes no log. */
  readonly keys: Snippet<[log?: Snippet]>;
  readonly overStage: Snippet<[layout: RingLayout, taken: readonly Area[]]>;
}
