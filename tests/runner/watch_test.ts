// Which changes to files make `--watch` run its tests again.

import assert from "node:assert/strict";
import { repeatAfterEdits } from "./watch.ts";

async function roundsAfter(kind: Deno.FsEvent["kind"], ...paths: readonly string[]): Promise<number> {
  const events = paths.map((path) => ({ kind, paths: [`/clone/${path}`] }));
  let count = 0;
  await repeatAfterEdits(ReadableStream.from(events), async () => void count++);
  return count;
}

Deno.test("components that are saved together run the tests once more", async () => {
  assert.equal(await roundsAfter("modify", "web/App.svelte", "web/kit/Field.svelte"), 2);
});

Deno.test("what the tests read and write does not run them again", async () => {
  assert.equal(await roundsAfter("access", "web/App.svelte"), 1);
  assert.equal(await roundsAfter("create", "tests/out", "tests/out/page/page.js", "web/.App.svelte.swp"), 1);
});
