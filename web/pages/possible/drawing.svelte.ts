// The editor state of "Can this happen?": logs, selection and undo history. A worker rechecks the logs after
// every edit.

import type { NearPicture } from "#core/teaching/possible/nearest.ts";
import {
  ENTRIES_MAX,
  HOLE,
  MEMBERS_MAX,
  type Picture,
  pictureOf,
  pictureText,
  type Terms,
} from "#core/teaching/possible/picture.ts";
import type { ReachabilityVerdict } from "#core/teaching/possible/verdict.ts";
import { isAborted, JobWorker } from "#workers/jobs/job_worker.ts";
import type { PictureJobs } from "#workers/jobs/possible/judge_worker.ts";
import { SEARCH_SECONDS, startJudge } from "./judge.ts";

/** The editor's minimum, because a two-member cluster tolerates no failure. */
export const ROWS_MIN = 3;
const UNDO_STEPS_MAX = 100;

export class Drawing {
  picture: Picture = $state.raw({ logs: [[], [], [], [], []], leads: [], stopped: [] });
  /** The selected cell, as zero-based member and entry indexes. */
  row = $state(0);
  column = $state(0);
  /** Keeps the previous verdict while a new search runs. */
  verdict: ReachabilityVerdict | null = $state.raw(null);
  near: NearPicture | null = $state.raw(null);
  /** The members that can win the next election. */
  winners: readonly number[] | null = $state.raw(null);
  isSearching = $state(false);
  /** There is no verdict: the worker could not be loaded, or has failed. */
  hasFailed = $state(false);
  canUndo = $state(false);
  /** The empty logs before the first picture were never shown, so Undo does not lead to them. */
  #hasShown = false;
  readonly #undoStack: Picture[] = [];
  readonly #worker = new JobWorker<PictureJobs, ReachabilityVerdict>(startJudge);

  /** Replaces the whole picture, and resets the selection. */
  open(picture: Picture): void {
    this.#change(picture);
    [this.row, this.column] = [0, 0];
  }

  /** Opens the picture of an address, unless it is shown already. */
  show(picture: Picture): void {
    if (!this.#hasShown || pictureText(picture) !== pictureText(this.picture)) this.open(picture);
  }

  choose(row: number, column: number): void {
    this.row = Math.min(Math.max(row, 0), this.picture.logs.length - 1);
    // The cell behind the last entry is the next free one.
    this.column = Math.min(Math.max(column, 0), Math.min(this.#log.length, ENTRIES_MAX - 1));
  }

  /** Writes a term into the chosen cell and goes on to the next one. */
  write(term: number): void {
    const at = Math.min(this.column, this.#log.length);
    this.#setLog(this.#log.toSpliced(at, 1, term));
    this.choose(this.row, at + 1);
  }

  /** Removes the chosen entry, or the last one. A log has no gaps: all after it go, too. */
  erase(): void {
    if (this.#log.length === 0) return;
    const at = Math.min(this.column, this.#log.length - 1);
    this.#setLog(this.#log.slice(0, at));
    this.choose(this.row, at);
  }

  /** Whether the chosen entry has another one behind it. */
  get canLeaveHole(): boolean {
    return this.column < this.#log.length - 1;
  }

  leaveHole(): void {
    if (this.canLeaveHole) this.write(HOLE);
  }

  /** Switches the selected member's log between unknown and empty. */
  toggleHidden(): void {
    this.#setLog([], !this.picture.hidden?.includes(this.row));
    this.choose(this.row, 0);
  }

  toggle(mark: "leads" | "stopped", row = this.row): void {
    const other = mark === "leads" ? "stopped" : "leads";
    const has = this.picture[mark].includes(row);
    this.#change({
      ...this.picture,
      [mark]: has ? this.picture[mark].filter((one) => one !== row) : [...this.picture[mark], row],
      // A stopped member leads no more.
      [other]: this.picture[other].filter((one) => one !== row),
    });
  }

  resize(count: number): void {
    if (count < ROWS_MIN || count > MEMBERS_MAX) return;
    const { logs, leads, stopped, hidden = [] } = this.picture;
    const isThere = (row: number): boolean => row < count;
    this.#change(pictureOf(Array.from({ length: count }, (_, row) => logs[row] ?? []), {
      leads: leads.filter(isThere),
      stopped: stopped.filter(isThere),
      hidden: hidden.filter(isThere),
    }));
    this.choose(this.row, this.column);
  }

  undo(): void {
    const before = this.#undoStack.pop();
    if (before === undefined) return;
    this.canUndo = this.#undoStack.length > 0;
    this.#show(before);
  }

  searchAgain(): void {
    this.#check(this.picture);
  }

  close(): void {
    this.#worker.close();
  }

  get #log(): Terms {
    return this.picture.logs[this.row]!;
  }

  #setLog(log: Terms, isHidden = false): void {
    const { logs, hidden = [] } = this.picture;
    const others = hidden.filter((row) => row !== this.row);
    const entries = log.slice(0, log.findLastIndex((term) => term !== HOLE) + 1);
    this.#change(
      pictureOf(logs.with(this.row, entries), {
        ...this.picture,
        hidden: isHidden ? [...others, this.row] : others,
      }),
    );
  }

  #change(picture: Picture): void {
    if (this.#hasShown) this.#undoStack.push(this.picture);
    if (this.#undoStack.length > UNDO_STEPS_MAX) this.#undoStack.shift();
    this.canUndo = this.#undoStack.length > 0;
    this.#show(picture);
  }

  #show(picture: Picture): void {
    this.#hasShown = true;
    this.picture = picture;
    this.#check(picture);
  }

  #check(picture: Picture): void {
    this.close();
    this.winners = null;
    this.isSearching = true;
    this.hasFailed = false;
    const onProgress = (verdict: ReachabilityVerdict) => {
      this.verdict = verdict;
      this.near = null;
      this.isSearching = false;
    };
    this.#worker.run((jobs) => jobs.judge(picture, SEARCH_SECONDS), { onProgress }).then(
      ({ near, winners }) => {
        [this.near, this.winners] = [near, winners];
        this.close();
      },
      // A failure after the verdict only loses the suggestions, so it is not reported.
      (error) => (this.hasFailed ||= this.isSearching && !isAborted(error)),
    );
  }
}
