// The log's state: what is drawn for the current frame and room, and which fold the reader has opened.

import type { LogIndex } from "#core/base/ids.ts";
import { compareLogs } from "#core/cluster/frame/log_comparison.ts";
import { cellAt, cellsIn } from "#core/cluster/frame/reported_log.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import type { Session } from "#web/watch/state/session.ts";
import { type Column, unfolded } from "#web/watch/drawings/log/log_columns.ts";
import { LogCommands } from "#web/watch/drawings/log/log_commands.ts";
import { logLayout, type LogRoom, TWO_LINES_HEIGHT_MIN } from "#web/watch/drawings/log/log_layout.ts";
import { linesOf } from "#web/watch/drawings/log/log_lines.ts";
import { rowsOf } from "#web/watch/drawings/log/log_rows.ts";
import { placeColumns } from "#web/watch/drawings/log/log_widths.ts";
import type { Lane } from "#web/watch/model/lane.ts";

type Room = Omit<LogRoom, "names" | "lines" | "newestIndex">;

type Deps = Pick<Session, "page" | "display" | "selection">;

export class LogPicture {
  readonly #deps: Deps;
  readonly #room: () => Room;

  #openedFold: { readonly lane: Lane; readonly entries: readonly LogIndex[] } | null = $state.raw(null);

  /** The entries of the opened fold. Another run on the stage has none. */
  readonly opened: readonly LogIndex[] = $derived.by(
    withStableIdentity(() =>
      this.#openedFold?.lane === this.#deps.display.moment.lane ? this.#openedFold.entries : []
    ),
  );

  readonly comparison = $derived.by(() => compareLogs(this.#deps.display.frame));

  readonly #commands = $derived.by(() => {
    const { display: { frame }, page } = this.#deps;
    return new LogCommands(this.comparison.logs, frame, page.text.matrix.cells);
  });

  readonly layout = $derived.by(withStableIdentity(() => {
    const names = this.#deps.display.frame.members.map(({ name }) => name);
    const newestIndex = Math.max(0, ...this.comparison.logs.map(({ lastIndex }) => lastIndex));
    return logLayout({ ...this.#room(), names, lines: this.lines, newestIndex });
  }));

  readonly columns = $derived.by(withStableIdentity(() => {
    const { display: { frame, caption }, selection } = this.#deps;
    const { comparison } = this;
    const stepped = [caption?.cells?.first, caption?.cells?.last];
    const selected = [selection.followed?.index, selection.highlighted?.entry?.index];
    const opened = this.opened.filter((index) => comparison.logs.some((log) => cellAt(log, index)));
    // One entry of an opened fold comes first, so that a press always shows something.
    const named = [opened[0], ...selected, ...stepped, ...opened].filter((index) => index !== undefined);
    const { columnCount: count, columnWidth: plainWidth, cellHeight } = this.layout;
    const showsCommands = cellHeight >= TWO_LINES_HEIGHT_MIN;
    const widthsAt = (index: LogIndex) =>
      showsCommands ? this.#commands.widthsAt(index, plainWidth) : { narrow: plainWidth, wide: plainWidth };
    return placeColumns({ frame, comparison, count, named, plainWidth, widthsAt });
  }));

  readonly rows = $derived.by(withStableIdentity(() => {
    const { comparison, columns } = this;
    return rowsOf({ frame: this.#deps.display.frame, comparison, columns, commands: this.#commands });
  }));

  readonly lines = $derived.by(withStableIdentity(() => {
    const { connectivity, frame } = this.#deps.display;
    const sides = connectivity.sides.map(({ indexes }) =>
      indexes.flatMap((at) => frame.members[at]?.id ?? [])
    );
    return linesOf(sides, this.comparison);
  }));

  constructor(deps: Deps, room: () => Room) {
    this.#deps = deps;
    this.#room = room;
  }

  closeFold(): void {
    this.#openedFold = null;
  }

  /** Only reported entries can be followed or unfolded. */
  canPress(column: Column): boolean {
    return this.comparison.logs.some((log) => cellsIn(log, column).length > 0);
  }

  /** Opens a fold, or follows an entry: the given copy, or else that of the most up-to-date log. */
  press(column: Column, copy?: LogCell): void {
    if (!this.canPress(column)) return;
    const { selection } = this.#deps;
    const { logs } = this.comparison;
    if (column.kind !== "entry") {
      const entries = unfolded(column, logs, this.opened[0] ?? Infinity);
      this.#openedFold = { lane: this.#deps.display.moment.lane, entries };
      return;
    }
    const ranked = logs.toSorted((a, b) => b.newestTerm - a.newestTerm);
    const cell = copy ?? ranked.flatMap((log) => cellAt(log, column.first) ?? [])[0]!;
    const { index, term } = cell;
    const isFollowed = selection.followed?.index === index && selection.followed.term === term;
    selection.follow(isFollowed ? null : { index, term, command: this.#commands.commandOf(cell) });
  }
}
