// The samples that the next release would write.

import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { RUN_VERSION } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { SAVED_ACTIONS } from "#core/cluster/timeline/saved_runs/saved_actions.ts";
import { SAVED_REQUESTS } from "#core/cluster/timeline/saved_runs/saved_requests.ts";
import { readSample, releasedSamples, type Sample } from "./sample.ts";
import { writeSamples } from "./write.ts";

async function kindsIn(samples: readonly Sample[]) {
  const files = await Promise.all(samples.map(({ saved }) => readSample(saved)));
  const actions = files.flatMap((file) => file.actions.map(({ action }) => action));
  const requests = actions.flatMap((action) => action.kind === "request" ? [action.request] : []);
  return {
    behaviours: new Set(files.map(({ plan }) => plan.behaviour)),
    actions: new Set<string>(actions.map(({ kind }) => kind)),
    requests: new Set<string>(requests.map(({ kind }) => kind)),
  };
}

Deno.test("a release writes samples of every kind of action and request, and never replaces them", async () => {
  const folder = pathToFileURL(`${Deno.makeTempDirSync()}/`);
  const file = new URL(`format_${RUN_VERSION}.txt`, folder);
  try {
    await writeSamples(folder);
    const { actions, requests } = await kindsIn(releasedSamples(folder));
    Deno.writeTextFileSync(file, "released");
    await writeSamples(folder);

    assert.deepEqual(Object.keys(SAVED_ACTIONS).filter((kind) => !actions.has(kind)), []);
    assert.deepEqual(Object.keys(SAVED_REQUESTS).filter((kind) => !requests.has(kind)), []);
    assert.equal(Deno.readTextFileSync(file), "released");
  } finally {
    Deno.removeSync(folder, { recursive: true });
  }
});

Deno.test("a released format has no new action or behaviour, which its release would misread", async () => {
  const samples = releasedSamples().filter(({ name }) => name.startsWith(`format_${RUN_VERSION}.txt`));
  const isReleased = samples.length > 0;
  const { actions, behaviours } = await kindsIn(samples);

  const added = Object.keys(SAVED_ACTIONS).filter((kind) => !actions.has(kind));
  if (!behaviours.has(BEHAVIOUR)) added.push(`behaviour ${BEHAVIOUR}`);

  assert(!isReleased || added.length === 0, `raise RUN_VERSION for ${added.join(", ")}`);
});
