// The samples that the next release would write.

import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import { NEWEST_RUN_VERSION } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { SAVED_ACTIONS } from "#core/cluster/timeline/saved_runs/saved_actions.ts";
import { SAVED_REQUESTS } from "#core/cluster/timeline/saved_runs/saved_requests.ts";
import { readSample, RELEASED, releasedSamples, type Sample } from "./sample.ts";
import { writeSamples } from "./write.ts";

async function kindsIn(samples: readonly Sample[]) {
  const files = await Promise.all(samples.map(({ saved }) => readSample(saved)));
  const actions = files.flatMap((file) => file.actions.map(({ action }) => action));
  const requests = actions.flatMap((action) => action.kind === "request" ? [action.request] : []);
  return {
    actions: new Set<string>(actions.map(({ kind }) => kind)),
    requests: new Set<string>(requests.map(({ kind }) => kind)),
  };
}

Deno.test("a release writes samples of every kind of action and request, and never replaces them", async () => {
  const folder = pathToFileURL(`${Deno.makeTempDirSync()}/`);
  const file = new URL(`format_${NEWEST_RUN_VERSION}.txt`, folder);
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

Deno.test("an action that no release has written needs a new format", async () => {
  const formats = Array.from(Deno.readDirSync(RELEASED), ({ name }) => Number(/\d+/.exec(name)));
  const { actions } = await kindsIn(releasedSamples());

  for (const [kind, { since }] of Object.entries(SAVED_ACTIONS)) {
    assert.equal(since <= Math.max(...formats), actions.has(kind), `${kind} has since: ${since}`);
  }
});
