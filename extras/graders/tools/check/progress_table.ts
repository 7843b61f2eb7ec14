// Prints a progress bar per milestone. A terminal is redrawn in place; redirected output is written once at
// the end.

import { widthOf } from "#workers/tools/cli/columns.ts";
import type { GradeProgress } from "#extras/write_raft/core/whole_algorithm/grade_whole.ts";
import { MILESTONES } from "#extras/write_raft/core/whole_algorithm/milestones/mod.ts";
import type { CheckTask } from "./ask_protocol.ts";
import type { GradingSettings } from "./command.ts";
import type { ProgramGrade } from "./grade_program.ts";
import type { Paint } from "#workers/tools/cli/paint.ts";
import type { CheckWords } from "./words.ts";

const WIDTH = 36;

interface Row {
  /** 0 to 1. */
  readonly share: number;
  readonly count: string;
  readonly state: keyof CheckWords["states"];
}

const NOT_RUN: Row = { share: 0, count: "", state: "not run" };

export class ProgressTable {
  readonly #isTerminal: boolean;
  readonly #paint: Paint;
  readonly #milestone: CheckTask["milestone"];
  readonly #words: CheckWords;
  #height = 0;
  #shownAtMs = 0;

  constructor(isTerminal: boolean, paint: Paint, { milestone, words }: GradingSettings) {
    this.#words = words;
    this.#milestone = milestone;
    this.#isTerminal = isTerminal;
    this.#paint = paint;
  }

  show({ milestonesHeld, share }: GradeProgress): void {
    if (!this.#isTerminal || performance.now() - this.#shownAtMs < 100) return;
    this.#shownAtMs = performance.now();
    this.#draw(milestonesHeld, { share, count: "", state: "running" });
  }

  end({ milestonesHeld, verdict }: ProgramGrade): void {
    if (verdict.kind !== "breaks") return this.#draw(milestonesHeld, { ...NOT_RUN, state: "stops" });
    const { tests } = MILESTONES[milestonesHeld]!;
    const done = verdict.test === null ? tests.length : tests.findIndex(({ key }) => key === verdict.test);
    this.#draw(milestonesHeld, {
      share: done / (tests.length + 1),
      count: this.#words.testCount(done, tests.length),
      state: verdict.test === null ? "breaks under random faults" : "breaks",
    });
  }

  #draw(milestonesHeld: number, next: Row): void {
    const lines = MILESTONES.slice(0, this.#milestone).map(({ tests: { length } }, at) => {
      const held: Row = { share: 1, count: this.#words.testCount(length, length), state: "held" };
      return this.#line(
        this.#words.milestones[at]!,
        at < milestonesHeld ? held : at === milestonesHeld ? next : NOT_RUN,
      );
    });
    if (this.#height > 0) Deno.stdout.writeSync(new TextEncoder().encode(`\x1b[${this.#height}A\x1b[J`));
    console.log(lines.join("\n"));
    this.#height = lines.length;
  }

  #line(name: string, { share, count, state }: Row): string {
    const { strong, faint, wrong } = this.#paint;
    const length = Math.round(WIDTH * Math.min(1, share));
    const paint = state === "held" ? strong : state === "running" || state === "not run" ? faint : wrong;
    return `  ${name}${gap(name, 11)}${"━".repeat(length)}${faint("─".repeat(WIDTH - length))}  ${
      gap(count, 14) + count
    }   ${paint(this.#words.states[state])}`;
  }
}

const gap = (text: string, width: number) => " ".repeat(Math.max(0, width - widthOf(text)));
