// A placement while it is being typed. The sites stay those of the last valid text, so the table never goes
// blank.

import type { Reason } from "#core/base/reason.ts";
import type { Site } from "#core/cluster/sites/placement.ts";
import { parsePlacement, printPlacement } from "#core/cluster/sites/placement_text.ts";

export class TypedSites {
  text = $state("");
  /** Null until a valid text is typed, and after an optional field is emptied. */
  sites: readonly Site[] | null = $state.raw(null);
  error: Reason | null = $state.raw(null);
  readonly #isOptional: boolean;

  /** A field that begins empty is optional. */
  constructor(text: string) {
    this.#isOptional = text === "";
    this.type(text);
  }

  type(text: string): void {
    this.text = text;
    const parsed = this.#isOptional && text.trim() === "" ? null : parsePlacement(text);
    this.error = parsed?.ok === false ? parsed.error : null;
    if (parsed?.ok !== false) this.sites = parsed?.placement.sites ?? null;
  }

  set(sites: readonly Site[]): void {
    this.type(printPlacement({ sites }));
  }

  /** From an address, where "+" arrives as a space. A valid text is shown in its usual spelling. */
  open(text: string): void {
    this.type(text);
    if (this.error === null && this.sites !== null) this.set(this.sites);
  }
}
