// The comparison of two runs, at every millisecond, against the members' own state and responses.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import type { TimedAction } from "#core/cluster/actions/actions.ts";
import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { type RunOrigin, SimRun } from "#core/cluster/timeline/run.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import { en } from "#web/text/en.ts";
import { zh } from "#web/text/zh.ts";
import { divergenceOf } from "#web/watch/state/runs/divergence.ts";
import { divergenceCaptions } from "#web/watch/text/event_name.ts";
import { ARCHIVE_COUNT_MAX, keepByTime } from "#workers/browser/event_log.ts";
import { eventOf } from "#workers/browser/simulated/sim_events.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";

/** A run as the comparison reads it, and as the oracle does. */
class Side {
  readonly kind = "run";
  readonly archive: ClusterEvent[] = [];
  readonly run: SimRun;
  readonly #responses: unknown[] = [];

  constructor({ plan, actions = [] }: RunOrigin, pressId = 1) {
    this.run = new SimRun(
      { plan, actions },
      {
        onEvent: (event) =>
          keepByTime(this.archive, eventOf(event, (id) => id, { id: pressId, isLast: true })),
        onResponse: (...response) => void this.#responses.push(response),
      },
    );
  }

  get frame() {
    return { violation: this.run.violation } as never;
  }

  get span() {
    return { fromMs: 0, toMs: this.run.nowMs };
  }

  now(): number {
    return this.run.nowMs;
  }

  /** Roles, terms, logs, commits and responses. It uses no event. */
  get outcomes(): string {
    const { sim } = this.run;
    const members = sim.ids.map((id) => {
      const { role, term, commit, applied, log } = sim.view(id) ?? {};
      const entries = log?.map(({ index, term, kind, safety }) => [index, term, kind, safety]);
      return [sim.member(id).state, role, term, commit, applied, entries];
    });
    return JSON.stringify([members, this.#responses]);
  }

  /** The same with the votes, which may differ first. */
  get state(): string {
    return this.outcomes +
      JSON.stringify(this.run.sim.views().map(({ votedFor, votes }) => [votedFor, votes]));
  }
}

for (const { key } of BROKEN_RULES) {
  Deno.test(`without "${key}", the runs are said to differ from the moment that they do`, () => {
    const record = galleryRecord(key)!;
    const { plan, actions } = galleryFile(record);
    const { broken: _, ...soundPlan } = plan;
    // As on the page, the comparison knows all of the correct run from the start.
    const [mine, sound, whole] = [plan, soundPlan, soundPlan].map((plan) => new Side({ plan, actions }));
    whole!.run.advanceTo(record.endMs + 200);
    let [stateMs, outcomesMs] = [Infinity, Infinity];

    // The effects of an action can show a millisecond after it.
    for (let ms = 1; ms <= record.endMs + 1; ms += outcomesMs === Infinity ? 1 : 50) {
      for (const { run } of [mine!, sound!]) run.advanceTo(ms);
      if (ms < stateMs && mine!.state !== sound!.state) stateMs = ms;
      if (ms < outcomesMs && mine!.outcomes !== sound!.outcomes) outcomesMs = ms;

      const saidMs = divergenceOf(mine!, whole!)?.atMs ?? Infinity;
      assert(saidMs <= outcomesMs, `at ${ms} ms, they have differed since ${outcomesMs} ms, not ${saidMs}`);
      assert(saidMs >= stateMs - 1, `at ${ms} ms, they did not differ at ${saidMs} ms`);
      assert.equal(divergenceOf(whole!, mine!)?.atMs ?? Infinity, saidMs, "with the sides swapped");
    }
    assert(outcomesMs < Infinity);
    const frame = new SimPicture().of(mine!.run, { events: [], clock: {} as never });
    for (const text of [en, zh]) {
      const [own, beside] = divergenceCaptions(divergenceOf(mine!, whole!)!, frame, text);
      assert.notEqual(own, beside, "each side has a caption of its own");
    }
  });
}

const PLAN = { size: 3, profile: "teaching", rules: "etcd", seed: 1 } as const;
const [MEMBER] = new SimRun({ plan: PLAN }).sim.ids as [string];

Deno.test("two branches in which the visitor has done the same do not differ", () => {
  const request = rangeRequest({ key: utf8("x") });
  const actions: TimedAction[] = [
    { atMs: 600, action: { kind: "request", member: MEMBER, request } },
    { atMs: 700, action: { kind: "crash", member: MEMBER } },
  ];
  const [ahead, behind] = [1, 2].map((pressId) => new Side({ plan: PLAN, actions }, pressId));
  ahead!.run.advanceTo(1_200);

  for (let ms = 1; ms <= 1_200; ms++) {
    behind!.run.advanceTo(ms);
    assert.equal(divergenceOf(behind!, ahead!), null, `at ${ms} ms`);
  }
});

Deno.test("a run that has dropped its oldest events does not differ by them", () => {
  const [long, short] = [new Side({ plan: PLAN }), new Side({ plan: PLAN })];
  for (const { run } of [long, short]) run.advanceTo(1_000);
  const event = { kind: "electionTimer", deadlineTicks: 9 } as const;

  for (let number = 0; number < ARCHIVE_COUNT_MAX; number++) {
    keepByTime(long.archive, { number, atMs: 1_001, member: MEMBER, event });
  }

  assert.equal(divergenceOf(long, short), null);
});
