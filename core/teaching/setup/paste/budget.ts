// Counts the characters that the expansions of one paste produce.

import { checkLimit } from "../cannot_tell.ts";

export class ExpansionBudget {
  #spent = 0;

  spend(count: number): void {
    this.#spent += count;
    checkLimit("expansion", this.#spent);
  }
}
