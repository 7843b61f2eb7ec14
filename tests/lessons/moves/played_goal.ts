// A goal with free moves, played without a page: its attempt, what the page would show of it, and its simulator.

import assert from "node:assert/strict";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import { parseScenario, RecordedRun, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { Attempt, type Turn } from "#core/teaching/lessons/course/attempt.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonNameOf } from "#web/addresses/lessons.ts";
import { movesEn } from "#web/pages/lessons/moves/en.ts";
import { explain } from "#web/pages/lessons/moves/explain.ts";
import { atTheVote, logTable } from "#web/pages/lessons/picture/log_table.ts";
import { movesZh } from "#web/pages/lessons/moves/zh.ts";
import { en } from "#web/text/en.ts";
import { zh } from "#web/text/zh.ts";
import { phrasing } from "#web/watch/text/account/phrasing.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { eventsOf } from "#workers/browser/simulated/sim_events.ts";

/** By a name such as "commit/lose". */
export const GOALS = new Map(
  readCourse().lessons.flatMap((lesson) =>
    lesson.steps.filter(({ moves }) => moves).map((
      step,
    ) => [`${lessonNameOf(lesson)}/${step.id}`, { lesson, step }])
  ),
);

const TEXTS = { en: { page: en, moves: movesEn }, zh: { page: zh, moves: movesZh } };

export class PlayedGoal {
  readonly name: string;
  readonly step;
  readonly runner = new ScenarioRunner({
    carry: RecordedRun.carry,
    onMoment: (moment) => this.attempt?.observe(moment),
  });
  readonly attempt: Attempt;
  readonly #picture = new SimPicture();

  constructor(name: string, turns: readonly Turn[] = []) {
    const { lesson, step } = GOALS.get(name)!;
    this.name = name;
    this.step = step;
    for (const { command } of parseScenario(step.setUp)) this.runner.run(command);
    const { runner } = this;
    this.attempt = new Attempt({ step, sizes: lesson.sizes, runner, readAccount: () => this.#account() });
    for (const turn of turns) this.attempt.take(turn);
  }

  get state() {
    return this.attempt.state;
  }

  get sim() {
    return this.runner.cluster!.sim;
  }

  /** @param turns such as "campaign 2", "fail A" or "continue". */
  take(...turns: string[]): this {
    for (const [verb, target = ""] of turns.map((turn) => turn.split(" "))) {
      const isMove = verb !== "continue" && verb !== "concede";
      this.attempt.take(isMove ? { verb, target: target.replace(/^\d$/, "infra$&") } : verb);
    }
    return this;
  }

  caption(language: "en" | "zh" = "en"): readonly string[] {
    const { page, moves } = TEXTS[language];
    const voice = phrasing({ language, text: page }, (id) => this.sim.member(id).info.name);
    return explain(this.state, { ...voice, text: moves });
  }

  /** By member: the entries that the picture draws, from top to bottom. A fold gives the last of its entries. */
  drawnLogs(rowCount = 3) {
    const frame = this.#picture.of(this.runner.cluster!.run.moment!(), { events: [], clock: null });
    const election = this.state.report?.ballot?.outcome;
    const settings = { ...this.step.shows.logs, rowCount, election, subject: this.state.write?.index };
    const { rows, logs } = logTable(election ? atTheVote(frame, election) : frame, settings);
    assert.equal(rows.length, rowCount, "the logs keep their height");
    return logs.map(({ id, slots, decidingRow }) => {
      const cells = slots.filter(({ kind }) => kind !== "empty").map((slot, row) =>
        slot.cell ?? { index: rows[row].first + slot.count - 1, term: slot.terms.at(-1) }
      );
      return { id, name: this.sim.member(id).info.name, cells, deciding: cells[decidingRow]?.index };
    });
  }

  #account() {
    const run = this.runner.cluster!.run.moment!();
    const builder = new AccountBuilder(run.plan);
    for (const event of eventsOf(run)) builder.take(event);
    return builder.account;
  }
}
