// etcd 3.4's own end-to-end tests, from Debian's golang-etcd-server-dev, with Flotilla in the place of
// `etcd`.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";
import { IN_PRIVATE_NETWORK } from "../../support/private_network.ts";
import { findProgram } from "../../support/programs.ts";
import { LINUX, toolTest, withBench } from "../../support/tools.ts";

const GOPATH = "/usr/share/gocode";
const OPENS_DATA_FILES = "opens the member's files, and expects etcd's format";

/** The tests that cannot pass, with the reason. */
const EXPECTED_FAILURES: Readonly<Record<string, string>> = {
  TestCtlV2Backup: OPENS_DATA_FILES,
  TestCtlV2BackupSnapshot: OPENS_DATA_FILES,
  TestCtlV2BackupV3: OPENS_DATA_FILES,
  TestCtlV2BackupV3Snapshot: OPENS_DATA_FILES,
  TestCtlV3Migrate: OPENS_DATA_FILES,
  TestEtcdCorruptHash: OPENS_DATA_FILES,
  TestEtcdExampleConfig: "needs etcd.conf.yml.sample, which Debian's package omits",
};

toolTest(
  [LINUX, "go", "etcdctl", "curl", "ip"],
  "etcd 3.4's end-to-end tests pass",
  () =>
    withBench(async (bench) => {
      // The suite finds programs and certificates relative to its own folder.
      const { root } = bench;
      for (const path of ["integration/fixtures", "tests/e2e"]) {
        cpSync(`${GOPATH}/src/go.etcd.io/etcd/${path}`, `${root}/${path}`, { recursive: true });
      }
      Deno.mkdirSync(`${root}/bin`);
      Deno.symlinkSync(pathOf("bin/etcd"), `${root}/bin/etcd`);
      Deno.symlinkSync(findProgram("etcdctl")!, `${root}/bin/etcdctl`);
      const env = { GOPATH, GO111MODULE: "off", GOPROXY: "off", DENO: Deno.execPath(), TMPDIR: root };
      const run = (...command: string[]) =>
        bench.run("env", ["-C", `${root}/tests/e2e`, ...command], env).ended;
      const build = await run("go", "test", "-vet=off", "-c", "-o", "suite", "go.etcd.io/etcd/tests/e2e");
      assert.equal(build.code, 0, build.output);

      const results = { PASS: [] as string[], SKIP: [] as string[], FAIL: [] as string[] };
      for (const name of (await run("./suite", "-test.list=.")).output.match(/^Test\w+/gm)!) {
        const { output } = await run(
          ...IN_PRIVATE_NETWORK,
          "./suite",
          "-test.v",
          "-test.timeout=3m",
          `-test.run=^${name}$`,
        );
        const result = (/^--- (PASS|SKIP)/m.exec(output)?.[1] ?? "FAIL") as keyof typeof results;
        results[result].push(name);
        if (result === "FAIL") console.log(`${name}: ${EXPECTED_FAILURES[name] ?? output.slice(0, 2000)}`);
      }

      console.log(Object.entries(results).map(([result, { length }]) => `${result} ${length}`).join(", "));
      assert.deepEqual(results.FAIL.sort(), Object.keys(EXPECTED_FAILURES).sort());
    }),
);
