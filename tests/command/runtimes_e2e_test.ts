// How ./flotilla and bin/etcd choose between Node and Deno, and what they say if neither will do.

import assert from "node:assert/strict";
import { pathOf } from "#workers/command/project.js";
import { findProgram, LINUX, toolTest } from "../support/programs.ts";
import { Bench } from "../support/tools.ts";
import { linkSystemPrograms } from "../support/without_node.ts";

const NODE = `exec '${findProgram("node")}' "$@"`;
const DENO = `exec '${Deno.execPath()}' "$@"`;
const OLD_VERSION = 'Object.defineProperty(process, "versions", { value: { node: "18.19.0" } });';
const OLD_NODE = `exec '${findProgram("node")}' --require "$(dirname "$0")/old.cjs" "$@"`;
/** A version manager's shim, in a folder for which no version is set. */
const BROKEN = "echo No version is set >&2; exit 126";

/** The help of `lessons` names the development server's command, which differs between the runtimes. */
const UNDER_NODE = /run `npm start`/;
const UNDER_DENO = /run `\.\/flotilla dev`/;

interface Machine {
  /** The shell script of each program. */
  readonly programs: Readonly<Record<string, string>>;
  readonly variables?: string;
}

async function runOn({ programs, variables = "" }: Machine, command: string) {
  const bench = new Bench();
  const folder = `${bench.root}/path`;
  try {
    linkSystemPrograms(folder);
    Deno.writeTextFileSync(`${folder}/old.cjs`, OLD_VERSION);
    for (const [name, script] of Object.entries(programs)) {
      Deno.writeTextFileSync(`${folder}/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    }
    const line = `cd "$1"; unset DENO FLOTILLA_COMMAND; PATH=$2 ${variables} ${command}`;
    return await bench.run("sh", ["-c", line, "sh", pathOf(""), folder]).ended;
  } finally {
    await bench.dispose();
  }
}

const WORKING: Readonly<Record<string, readonly [Machine, RegExp]>> = {
  "only Node": [{ programs: { node: NODE } }, UNDER_NODE],
  "only Deno": [{ programs: { deno: DENO } }, UNDER_DENO],
  "both": [{ programs: { node: NODE, deno: DENO } }, UNDER_NODE],
  "Node and a broken Deno": [{ programs: { node: NODE, deno: BROKEN } }, UNDER_NODE],
  "Deno and an old Node": [{ programs: { node: OLD_NODE, deno: DENO } }, UNDER_DENO],
  "Deno and a broken Node": [{ programs: { node: BROKEN, deno: DENO } }, UNDER_DENO],
  "Deno only in $DENO": [{ programs: { "my deno": DENO }, variables: 'DENO="$2/my deno"' }, UNDER_DENO],
};

for (const [name, [machine, runtime]] of Object.entries(WORKING)) {
  toolTest([LINUX, "node"], `the launchers work with ${name}`, async () => {
    assert.match((await runOn(machine, "./flotilla lessons --help")).output, runtime);
    assert.match((await runOn(machine, "./flotilla sizing --help")).output, /^usage: \.\/flotilla sizing/);
    assert.match((await runOn(machine, "./flotilla member --help")).output, /^ +\.\/flotilla ctl put/m);
    assert.match((await runOn(machine, "bin/etcd --version")).output, /^etcd Version/);
  });
}

const FAILING: Readonly<Record<string, readonly [Machine, RegExp]>> = {
  "neither": [
    { programs: {} },
    /^[^\n]+: install Node 26 or newer .* or Deno 2\.9 or newer .*\n$/,
  ],
  "only an old Node": [
    { programs: { node: OLD_NODE } },
    /^flotilla: Node 18\.19\.0 is too old; install .*\n$/,
  ],
  "a wrong $DENO": [
    { programs: {}, variables: "DENO=/no/deno" },
    /^[^\n]+ no program \/no\/deno; set DENO .*\n$/,
  ],
};

for (const [name, [machine, sentence]] of Object.entries(FAILING)) {
  toolTest([LINUX, "node"], `with ${name}, the launchers say what to install`, async () => {
    // A command that is already bundled runs no Node, so it does not mind an old one.
    const bundled = "node" in machine.programs ? [] : ["./flotilla sizing", "./flotilla member --version"];
    for (const command of [...bundled, "./flotilla lessons", "bin/etcd --version"]) {
      const { code, output } = await runOn(machine, command);

      assert.match(output, sentence);
      assert.notEqual(code, 0);
    }
  });
}

toolTest([LINUX, "node"], "with only Deno, exit codes and files are the user's", async () => {
  const machine = { programs: { deno: DENO } };
  const inDocs = (words: string) => runOn(machine, `sh -c 'cd docs; ../flotilla ${words}'`);

  assert.equal((await inDocs("no-such-command")).code, 2);
  assert.equal((await inDocs("sizing --no-such-flag")).code, 2);
  assert.equal((await inDocs("run ../tests/scenarios/chained_partition.txt")).code, 0);
});
