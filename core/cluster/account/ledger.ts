// Holds the sections of an account, within limits. Sections and lines are replaced instead of changed, so a
// reader can keep and compare them.

import type { Heading, Line, Outcome, Section } from "./lines.ts";

/** Requests have a limit of their own, so that a load generator does not push out the elections. */
export const REQUEST_COUNT_MAX = 200;
export const ACTION_COUNT_MAX = 100;
export const SECTION_LINES_MAX = 50;

/** Where a line is. */
export interface LineRef {
  readonly id: number;
  readonly section: number;
  readonly fromMs: number;
}

export class Ledger {
  /** The time of the event that is being read. */
  nowMs = 0;
  /** The section of the latest fault or repair. */
  current = 0;
  /** The line that was added or finished last. */
  newest: Line | null = null;
  droppedCount = 0;

  readonly #sections = new Map<number, Section>();
  readonly #requestIds: number[] = [];
  readonly #actionIds: number[] = [];
  #list: readonly Section[] | null = null;
  #nextId = 1;

  get sections(): readonly Section[] {
    return this.#list ??= [...this.#sections.values()];
  }

  has(section: number): boolean {
    return this.#sections.has(section);
  }

  begin(heading: Heading): number {
    const id = this.#nextId++;
    const isRequest = heading.kind === "request";
    const ids = isRequest ? this.#requestIds : this.#actionIds;
    if (ids.push(id) > (isRequest ? REQUEST_COUNT_MAX : ACTION_COUNT_MAX)) {
      const oldest = ids.shift()!;
      this.droppedCount += this.#sections.get(oldest)!.lines.length;
      this.#sections.delete(oldest);
    }
    if (!isRequest) this.current = id;
    this.#store({ id, atMs: this.nowMs, heading, lines: [] });
    return id;
  }

  /** Replaces the current heading, while one action is carried out in several parts. */
  retitle(heading: Heading): void {
    this.#store({ ...this.#sections.get(this.current)!, heading });
  }

  /** Reserves a line, which appears when it is first written. */
  newLine(section = this.current, fromMs = this.nowMs): LineRef {
    return { id: this.#nextId++, section, fromMs };
  }

  add(outcome: Outcome): void {
    this.finish(this.newLine(), outcome);
  }

  update(line: LineRef, outcome: Outcome): void {
    this.#write(line, { outcome, isOpen: true, atMs: this.nowMs });
  }

  finish(line: LineRef, outcome: Outcome): void {
    this.#write(line, { outcome, isOpen: false, atMs: this.nowMs });
  }

  /** Finishes an open line as it stands. */
  close(line: LineRef): void {
    const { newest } = this;
    const open = this.#sections.get(line.section)?.lines.find(({ id }) => id === line.id);
    if (open !== undefined) this.#write(line, { ...open, isOpen: false });
    this.newest = newest;
  }

  /**
   * Takes an open line out.
   * @returns its new place: the end of the current section.
   */
  withdraw(line: LineRef): LineRef {
    const section = this.#sections.get(line.section);
    if (section) this.#store({ ...section, lines: section.lines.filter(({ id }) => id !== line.id) });
    if (this.newest?.id === line.id) this.newest = null;
    return { ...line, section: this.current };
  }

  #write({ id, fromMs, section: sectionId }: LineRef, content: Omit<Line, "id" | "fromMs">): void {
    const section = this.#sections.get(sectionId);
    if (section === undefined) return;
    const line = { ...content, id, fromMs };
    const isNew = !section.lines.some((one) => one.id === id);
    const lines = isNew ? [...section.lines, line] : section.lines.map((one) => one.id === id ? line : one);
    if (lines.length > SECTION_LINES_MAX) {
      lines.splice(Math.max(0, lines.findIndex(({ isOpen }) => !isOpen)), 1);
      this.droppedCount += 1;
    }
    if (isNew || !line.isOpen || this.newest?.id === id) this.newest = line;
    this.#store({ ...section, lines });
  }

  #store(section: Section): void {
    this.#sections.set(section.id, section);
    this.#list = null;
  }
}
