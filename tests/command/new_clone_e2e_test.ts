// No command depends on another having run, and none repeats another's work.

import assert from "node:assert/strict";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { DENO, newCloneTest } from "./new_clone.ts";

const FORGET = "rm -rf .cache dist";
const WAYS = ["./flotilla", `${DENO} task -q`];

/** A cheap first use: its arguments, and what it prints. */
const FIRST_USES: Readonly<Record<string, readonly [string, RegExp]>> = {
  // This bundles `member` and `ctl` too.
  cluster: ["exec --members 1 -- ./flotilla ctl put a b", /^OK$/m],
  incident: ["", /quota-full/],
  hunt: ["--count 1 --seed 1 --jobs 1", /seed/],
  site: ['"$(mktemp -d -p ..)"', /the site is in/],
  completion: ["bash", /complete -o default/],
};

newCloneTest("each subcommand starts by itself with an empty .cache", async ({ run }, test) => {
  const overview = await run("./flotilla --help --all");
  const names = [...overview.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name!);
  assert.deepEqual(Object.keys(FIRST_USES).filter((name) => !names.includes(name)), []);

  // Each start bundles the subcommand, so the short form takes only those with a first use, and the ways in turns.
  // laptop_e2e_test.ts starts every task.
  for (const [at, name] of names.filter((name) => IS_LONG_FORM || name in FIRST_USES).entries()) {
    await test.step(name, async () => {
      for (const way of IS_LONG_FORM ? WAYS : [WAYS[at % WAYS.length]]) {
        const help = await run(`${FORGET}; ${way} ${name} --help`);
        assert.match(help, /usage|\[flags\]/i);
        assert.doesNotMatch(help, /^usage: (flotilla|npm)/m);
        const use = FIRST_USES[name];
        if (use) assert.match(await run(`${way} ${name} ${use[0]}`), use[1]);
      }
    });
  }

  await test.step("a subcommand that may read few variables bundles another, as a drill does", async () => {
    const script = `import { denoArguments } from "./workers/command/deno_arguments.js";
      console.log(denoArguments("restore", Deno.execPath()).at(-1));`;

    assert.match(await run(`${FORGET}; echo '${script}' | ${DENO} run -R --allow-run -`), /restore\.mjs/);
  });

  await test.step("with only bin/ on the PATH, etcd's hints can be pasted, with Node or with Deno", async () => {
    await run(`mkdir ../no-node; ln -s ${DENO} /usr/bin/{dirname,readlink} ../no-node`);
    for (const others of ["$PATH", "$PWD/no-node"]) {
      const setUp = `cd ..; PATH=$PWD/clone/bin:${others}`;
      const [, ctl] = /^ +(.* ctl) put hello/m.exec(await run(`${setUp}; etcd --help`))!;

      assert.match(await run(`${setUp}; ${ctl} version`), /version: /);
    }
  });

  await test.step("lessons first says how to open the course, and its help needs no package", async () => {
    await run("rm node_modules/playwright-core; echo > tests/lessons/check.ts");
    await run("sed -i s/playwright-core/gone/ node_modules/.package-lock.json");
    assert.match(await run("./flotilla lessons"), /^To take the lessons, run `npm start`.*#\/learn/);
    assert.equal(await run("./flotilla lessons quorum"), "");

    await run("rm -r node_modules");
    for (const way of WAYS) {
      assert.match(await run(`${way} lessons --help`), /#\/learn/);
    }
  });
});

const COMMIT = "git -c user.name=test -c user.email=test@example.org commit -qam change";
const CHANGES: readonly (readonly [script: string, builds: boolean])[] = [
  ["true", false],
  ["echo >> core/base/prng.ts", true],
  ["mkdir lessons/new; touch lessons/new/lesson.txt", true],
  ["rm lessons/new/lesson.txt", true],
  [
    `git clone -q . ../other; (cd ../other; echo >> lessons/glossary.md; ${COMMIT}); git pull -q ../other`,
    true,
  ],
  ["touch web/README.md web/.index.html.swp workers/deno/version.ts extras/game/tests/new_test.ts", false],
  ["rm dist/index.html", true],
  ["./flotilla build --base /elsewhere/", true],
  ["echo >> web/index.html; ./flotilla build", false],
];

newCloneTest("a clone builds its site when it is needed and outdated", async ({ machine, run }, test) => {
  const exportSite = 'site "$(mktemp -d -p ..)"';

  await test.step("commands that start together build it once", async () => {
    const outputs = await Promise.all([run(`./flotilla ${exportSite}`), run(`${DENO} task ${exportSite}`)]);

    assert.equal(outputs.filter((output) => output.includes("Building")).length, 1);
  });

  for (const [script, builds] of CHANGES) {
    await test.step(`${builds ? "again" : "not"} after: ${script}`, async () => {
      await run(script);

      assert.equal((await run(`./flotilla ${exportSite}`)).includes("Building"), builds);
    });
  }

  await run("echo 'S1 became leader, term 1' > raft.log");
  const servers = {
    "./flotilla --port 0 --no-open": /Flotilla: http.*\n`npm start` .* keeps its own/,
    [`${DENO} task class --port 0 --no-open`]: /Projector: http/,
    "./flotilla preview --port 0": /Local/,
    "script -qfec 'exec ./flotilla logs raft.log' /dev/null": /As a cluster: http/,
  };
  for (const [command, address] of Object.entries(servers)) {
    await test.step(`for ${command}`, async () => {
      const server = machine.start(`cd clone; ${FORGET}; exec ${command}`);

      await server.printed(address);
      await server.kill("SIGTERM");
    });
  }
});
