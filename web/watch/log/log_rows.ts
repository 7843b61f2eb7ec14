// Each member's row of the log as plain data, so that Svelte redraws only the parts that changed.

import type { LogIndex, MemberId } from "#core/base/ids.ts";
import type { ClusterFrame, MemberReport } from "#core/cluster/frame/frame.ts";
import type { LogComparison } from "#core/cluster/frame/log_comparison.ts";
import { type Disc, discOf, entryLabel, leaderOf } from "#core/cluster/frame/reading.ts";
import { cellAt } from "#core/cluster/frame/reported_log.ts";
import { isCut } from "#core/cluster/network/links.ts";
import { wordWidth } from "#web/kit/geometry/text_fit.ts";
import { shortCommand, SIGNS } from "./entry_words.ts";
import type { Column } from "./log_columns.ts";
import { CELL_FONT_SIZE } from "./log_layout.ts";
import { type Slot, slotOf } from "./log_slots.ts";

export interface Row {
  readonly id: MemberId;
  readonly name: string;
  readonly disc: Disc;
  /** One for each column. Null if the member reports no entries. */
  readonly slots: readonly RowSlot[] | null;
  /** What such a member says instead. */
  readonly report: (NonNullable<MemberReport["log"]> & { readonly applied: LogIndex }) | null;
  /** An index at which this log is known to differ from a more up-to-date one. */
  readonly conflictIndex: LogIndex | null;
  /** The leader's record of this follower. It is a repair while a reachable follower lags or differs. */
  readonly progress: { readonly match: LogIndex; readonly next: LogIndex; readonly isRepair: boolean } | null;
}

/** `command` is what fits into an entry's cell. */
export type RowSlot = Slot & { readonly column: Column; readonly command: string };

interface RowParts {
  readonly frame: ClusterFrame;
  readonly comparison: LogComparison;
  readonly columns: readonly Column[];
  readonly cellWidth: number;
}

export function rowsOf({ frame, comparison: { logs, conflicts }, columns, cellWidth }: RowParts): Row[] {
  const leader = frame.reported ? null : leaderOf(frame)?.view;
  const unitsMax = Math.floor((cellWidth - 3) / wordWidth("x", CELL_FONT_SIZE));

  // A column's neighbours come from all logs, so that the copies of an entry read the same.
  const neighbours = columns.map(({ first }) => {
    const cells = logs.flatMap((log) => [first - 1, first, first + 1].flatMap((at) => cellAt(log, at) ?? []));
    const labels = new Set(cells.map(({ label }) => label));
    return [...labels].map((label) => entryLabel(frame, label));
  });

  function labelled(slot: Slot, at: number): RowSlot {
    const column = columns[at]!;
    if (slot.kind !== "entry") return { ...slot, column, command: "" };
    const cell = { ...slot.cell, label: entryLabel(frame, slot.cell.label) };
    const { internal, label } = cell;
    const command = internal ? SIGNS[internal.kind] : shortCommand(label, neighbours[at]!, unitsMax);
    return { kind: "entry", cell, column, command };
  }

  return frame.members.map((member) => {
    const { id, name, report, view } = member;
    const log = logs.find((one) => one.id === id);
    const conflict = conflicts.find((one) => one.member === id && one.kind !== "possible");
    const progress = leader?.progress.find(({ peer }) => peer === id);
    const lags = log !== undefined && log.lastIndex < (leader?.commit ?? 0);
    // In the state "replicate", the leader sends ahead without waiting, so `next` says nothing about the log.
    const isProbed = leader != null && progress?.state !== "replicate" && !isCut(frame.cuts, leader.id, id);
    const isRepair = isProbed && (lags || conflict !== undefined);
    return {
      id,
      name,
      disc: discOf(member),
      slots: log ? columns.map((column, at) => labelled(slotOf(log, column), at)) : null,
      report: report?.log ? { ...report.log, applied: view?.applied ?? 0 } : null,
      conflictIndex: conflict?.index ?? null,
      progress: progress ? { match: progress.match, next: progress.next, isRepair } : null,
    };
  });
}
