// The line of a storm, and the lines for which it stands. storms.ts decides when there is one.

import type { Ledger, LineRef } from "./ledger.ts";
import type { Election, FailedElections, Outcome, ReplacedLeaders, Storm } from "./lines.ts";

type StormSummary = Omit<FailedElections, "covers"> | Omit<ReplacedLeaders, "covers">;

/** A run of failures, and its line once it has one. */
interface Spell {
  line: LineRef;
  readonly lineIds: number[];
  shownAtMs: number | null;
}

export class StormLines {
  readonly #ledger: Ledger;
  readonly #spells = new Map<Storm["kind"], Spell>();
  /** While leaders keep being replaced, only the present one has a line. */
  #winnerLine: LineRef | null = null;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  hasBegun(kind: Storm["kind"]): boolean {
    return this.#spells.has(kind);
  }

  isShown(kind: Storm["kind"]): boolean {
    return (this.#spells.get(kind)?.shownAtMs ?? null) !== null;
  }

  /** Campaigns do not fail in the order in which they began, so a spell's start can move back. */
  begin(kind: Storm["kind"], fromMs: number): void {
    const spell = this.#spells.get(kind);
    if (spell) spell.line = { ...spell.line, fromMs: Math.min(fromMs, spell.line.fromMs) };
    else this.#spells.set(kind, { line: this.#ledger.newLine({ fromMs }), lineIds: [], shownAtMs: null });
  }

  show(summary: StormSummary): void {
    const spell = this.#spells.get(summary.kind)!;
    if (summary.kind === "failedElections" && spell.shownAtMs === null) {
      this.#spells.get("replacedLeaders")?.lineIds.push(spell.line.id);
    }
    spell.shownAtMs ??= this.#ledger.nowMs;
    this.#ledger.extend(spell.line, {
      ...summary,
      covers: { sinceMs: spell.shownAtMs, lineIds: spell.lineIds },
    });
  }

  end(kind: Storm["kind"]): void {
    const spell = this.#spells.get(kind);
    if (spell) this.#ledger.close(spell.line);
    this.#spells.delete(kind);
    if (kind !== "replacedLeaders" || this.#winnerLine === null) return;
    this.#ledger.close(this.#winnerLine);
    this.#winnerLine = null;
  }

  /** A storm's line stands for this one too, once it appears. */
  cover({ id }: LineRef): void {
    for (const spell of this.#spells.values()) if (spell.shownAtMs === null) spell.lineIds.push(id);
  }

  /** Writes a change of leader, unless a storm's line stands for it. */
  finish(outcome: Outcome, line = this.#ledger.newLine()): void {
    if (this.isShown("replacedLeaders")) return;
    this.#ledger.finish(line, outcome);
    this.#spells.get("replacedLeaders")?.lineIds.push(line.id);
  }

  addWinner(line: LineRef, election: Election): void {
    if (!this.isShown("replacedLeaders")) return this.finish(election, line);
    this.#winnerLine = line;
    this.#ledger.extend(line, election);
  }

  withdrawWinner(): void {
    if (this.#winnerLine) this.#ledger.withdraw(this.#winnerLine);
    this.#winnerLine = null;
  }
}
