// The entries at which two members' logs can part. A trace has only a log's newest entries, so under load these would
// soon be gone, and a conflict that the page has shown would turn into a guess.

import type { LogIndex } from "#core/base/ids.ts";
import { GLANCE_CELLS_MAX, type ViewSummary } from "#core/member/view/trace_line.ts";
import type { LogCell } from "#core/member/view/view.ts";

type Report = Pick<ViewSummary, "log" | "commit">;

export class KeptEntries {
  /** For each member: its newest report, and the entries before those, oldest first. */
  readonly #members = new Map<string, { readonly report: Report; readonly kept: readonly LogCell[] }>();

  /** Entries that come before those of the member's newest report. */
  of(id: string): readonly LogCell[] {
    return this.#members.get(id)?.kept ?? [];
  }

  /** Call this with each report that is drawn. A silent member's last report still counts. */
  take(id: string, report: Report): void {
    const before = this.#members.get(id);
    if (before?.report === report) return;
    const first = report.log[0];
    const commits = [...this.#members].map(([other, one]) =>
      other === id ? report.commit : one.report.commit
    );
    const earlier = before && first ? [...before.kept, ...before.report.log] : [];
    // An entry stays in a log if it was committed, or if the log goes on with entries of the same leader.
    const stays = ({ index, term }: LogCell) => index <= before!.report.commit || term === first!.term;
    const kept = earlier
      .filter((cell) => cell.index < first!.index && stays(cell) && mayConflict(cell.index, commits))
      .map((cell): LogCell =>
        cell.index <= report.commit && cell.safety !== "applied" ? { ...cell, safety: "committed" } : cell
      );
    this.#members.set(id, { report, kept });
  }

  clear(): void {
    this.#members.clear();
  }
}

/** Logs can part only after some member's commit index. The entry at that index shows where they still agree. */
function mayConflict(index: LogIndex, commits: readonly LogIndex[]): boolean {
  return commits.some((commit) => commit <= index && index <= commit + GLANCE_CELLS_MAX);
}
