// A released run that is opened and shared again gets today's format, and stays the same run.

import assert from "node:assert/strict";
import { RUN_VERSION, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { hashesOf, readSample, releasedSamples } from "./sample.ts";

for (const { name, saved, ...hashes } of releasedSamples()) {
  Deno.test(`${name} keeps its hashes when it is shared again`, async () => {
    const file = await readSample(saved);

    const [text, query] = [runFileToText(file), await runQuery(file)];

    assert.deepEqual([JSON.parse(text).flotillaRun, Number(query.get("v"))], [RUN_VERSION, RUN_VERSION]);
    assert.deepEqual((await readSample(text)).plan, file.plan);
    assert.deepEqual(await hashesOf(String(query)), hashes);
  });
}
