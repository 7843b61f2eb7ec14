// The pasted text. It may hold secrets, so it lives only here: never in storage, and never in the address.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import type { Correction } from "../core/correction/correction.ts";

class Pasted {
  text = $state("");
  /** Null: the release that the text names. */
  release: SetupRelease | null = $state(null);
  /** The last correction, until the next edit. */
  corrected: { readonly before: string; readonly correction: Correction } | null = $state.raw(null);

  open(text: string, release: SetupRelease | null = null): void {
    this.edit(text);
    this.release = release;
  }

  edit(text: string): void {
    this.text = text;
    this.corrected = null;
  }

  correct(correction: Correction): void {
    this.corrected = { before: this.text, correction };
    this.text = correction.text;
  }
}

export const pasted = new Pasted();
