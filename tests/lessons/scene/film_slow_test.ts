// Films every step's solution, and compares what is seen to travel with the simulator's own messages.

import assert from "node:assert/strict";
import { planOf } from "#core/cluster/sim/sim_settings.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import { parseScenario, RecordedRun, RunReporter, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { FilmRecorder } from "#core/teaching/lessons/scene/film.ts";
import { FilmedRun } from "#core/teaching/lessons/scene/filmed_run.ts";
import { type Scene, sceneOf } from "#core/teaching/lessons/scene/scene.ts";
import { sceneEn } from "#web/pages/lessons/picture/en.ts";
import { cargoOf } from "#web/pages/lessons/picture/scene_words.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { DRAWN_STEPS, setUp } from "./drawn_steps.ts";

const WORDING = {
  text: sceneEn,
  words: { noOp: "no-op", publish: "hello", clusterVersion: "clusterVersion" },
};

/** Whether a run lacks the rule that its picture says it lacks. */
const LACKS = {
  checkQuorum: ({ rules }) => !rules.checkQuorum,
  preVote: ({ rules }) => !rules.preVote,
  noOp: (_, { setUp }) => setUp.includes("rules=paper"),
  oneChangeAtATime: (_, { setUp }) => setUp.includes("without=oneChangeAtATime"),
  timers: (_, { moves }) => moves.kinds.includes("campaign"),
};

for (const { lesson, step, index, name } of DRAWN_STEPS) {
  Deno.test(`${name}: the film shows the run's messages, and does not change the run`, () => {
    let recorder: FilmRecorder | undefined;
    const plain = setUp(new ScenarioRunner({ carry: RecordedRun.carry }), lesson, index);
    const filmed = setUp(
      new ScenarioRunner({ carry, onMoment: ({ what }) => recorder?.observe(what) }),
      lesson,
      index,
    );
    const { run, sim } = filmed.cluster;
    const picture = new SimPicture();
    const settings = { shows: step.shows, startMs: sim.nowMs };
    run.recorder = recorder = new FilmRecorder(sim, () => {
      const scene = sceneOf(filmed.cluster, picture.of(run.moment(), { events: [], clock: null }), settings);
      checkCargo(scene, sim);
      return scene;
    });

    for (const { command } of parseScenario(step.solution)) {
      assert.equal(filmed.run(command), plain.run(command));
    }
    const shots = recorder.finish();

    assert.equal(run.moment().hash, plain.cluster.run.moment().hash);
    assert.ok(shots.length > 0 && shots.every(({ beats }) => beats > 0 && Number.isFinite(beats)));
    assert.deepEqual(shots.slice(1).map(({ fromMs }) => fromMs), shots.slice(0, -1).map(({ toMs }) => toMs));
    assert.ok(step.shows.without === null || LACKS[step.shows.without](sim.plan, step));
  });
}

function carry(plan, journal): FilmedRun {
  const reporter = new RunReporter(journal, () => run);
  const run = new SimRun({ plan: planOf(plan) }, reporter);
  return new FilmedRun(run, reporter);
}

function checkCargo(scene: Scene, sim): void {
  const planned = sim.planned();
  for (const flight of scene.frame.flights) {
    const cargo = cargoOf(flight, scene, WORDING);
    if (cargo === null) continue;
    const message = planned.find(({ order }) => flight.messageId.endsWith(`/${order}`)).event.frame.read();
    const words =
      { vote: "vote?", voteReply: message.reject ? "no" : "yes", snapshot: "snapshot" }[message.kind];
    const isCarried = message.entries.some((entry) =>
      (cargo.term ?? entry.term) === entry.term &&
      (entry.kind !== "normal" || entryLabel(entry, []).includes(cargo.label))
    );
    assert.ok(cargo.label === words || isCarried, `${cargo.label} at ${sim.nowMs} ms`);
  }
}
