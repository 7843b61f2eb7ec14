// What `npm start` keeps between starts is made again when a source has changed.

import assert from "node:assert/strict";
import { relative } from "node:path";
import { cachedIn } from "#workers/bundle/dev_cache.ts";
import { pathOf } from "#workers/command/project.js";

Deno.test("a result is kept until a source changes, a folder gains a file, or the cache is damaged", async () => {
  const root = Deno.makeTempDirSync(), folder = `${root}/sources`, file = `${root}/cache/result.json`;
  let makeCount = 0;
  const read = async () =>
    (await cachedIn(file, (dependOn) => {
      const paths = [...Deno.readDirSync(folder)].map(({ name }) => `${folder}/${name}`).sort();
      for (const path of [folder, ...paths]) dependOn(relative(pathOf(""), path));
      return Promise.resolve(`${++makeCount}: ${paths.map((path) => Deno.readTextFileSync(path))}`);
    })).value;
  try {
    Deno.mkdirSync(folder);
    Deno.writeTextFileSync(`${folder}/a`, "one");
    for (const path of [folder, `${folder}/a`]) Deno.utimeSync(path, 1, 1);
    assert.deepEqual([await read(), await read()], ["1: one", "1: one"]);

    Deno.writeTextFileSync(`${folder}/a`, "two");
    assert.equal(await read(), "2: two");
    Deno.writeTextFileSync(`${folder}/b`, "three");
    assert.equal(await read(), "3: two,three");
    Deno.removeSync(`${folder}/a`);
    assert.equal(await read(), "4: three");
    Deno.writeTextFileSync(file, "{");
    assert.deepEqual([await read(), await read()], ["5: three", "5: three"]);
  } finally {
    Deno.removeSync(root, { recursive: true });
  }
});
