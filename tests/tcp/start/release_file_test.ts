// member/flotilla.json, with and without the mark of a forced start.

import assert from "node:assert/strict";
import { type MemberConfig, parseCommandLine } from "#core/etcd/flags/flags.ts";
import { saveStart, storedRelease, wasForced } from "#workers/deno/start/release_file.ts";

/** As commit 1d398a7b wrote it, which knew no `forced`. */
const RELEASED = '{"format":1,"release":"3.5"}\n';

Deno.test("a released file is read, and a forced start only adds a field until the next start", () => {
  const dataDir = Deno.makeTempDirSync(), path = `${dataDir}/member/flotilla.json`;
  const startWith = (...flags: string[]) =>
    saveStart(
      parseCommandLine([`--data-dir=${dataDir}`, "--etcd-release=3.5", ...flags], new Map()) as MemberConfig,
    );
  try {
    Deno.mkdirSync(`${dataDir}/member`);
    assert.equal(wasForced(dataDir), false);
    Deno.writeTextFileSync(path, RELEASED);
    assert.deepEqual([storedRelease(dataDir), wasForced(dataDir)], ["3.5", false]);

    startWith("--force-new-cluster");
    assert.deepEqual([storedRelease(dataDir), wasForced(dataDir)], ["3.5", true]);
    assert.deepEqual(JSON.parse(Deno.readTextFileSync(path)), { ...JSON.parse(RELEASED), forced: true });

    startWith();
    assert.equal(Deno.readTextFileSync(path), RELEASED);
  } finally {
    Deno.removeSync(dataDir, { recursive: true });
  }
});
