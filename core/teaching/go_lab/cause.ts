// The step of a run that departed from Figure 2 of the paper.

import type { CauseKind, Facts } from "./cause_words.ts";
import type { LabNote } from "./cluster_notes.ts";
import type { Field } from "./events.ts";

export interface Cause {
  readonly kind: CauseKind;
  /** The faulty step. `field` names its assignment. */
  readonly note: LabNote;
  readonly field?: Field;
  /** The code at fault, where it is not that of the step; empty if it is not known. */
  readonly place?: string | undefined;
  /** Other lines that show it. */
  readonly context: readonly (LabNote | undefined)[];
  readonly facts?: Facts;
}
