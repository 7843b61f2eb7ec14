/// <reference lib="dom" />
// What the installed package holds, one pass through its page and its cluster, and the manual's examples.

import assert from "node:assert/strict";
import { COMMAND_NAMES } from "#workers/command/commands.js";
import { version } from "#workers/command/project.js";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../support/browser.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { singleMemberFlags } from "../support/tools.ts";
import {
  followPrintedCommands,
  install,
  installCommands,
  machine,
  packageTest,
} from "./installed_package.ts";
import { testManual } from "./manual_checks.ts";
import { assertServesOnlyTheSite } from "./site_requests.ts";

packageTest("the README's command installs a package with licences and without sources", async () => {
  const paths = (await machine.run("tar tzf flotilla-*.tgz | cut -d/ -f2-")).split("\n");

  // Students' starter projects are sources, some in TypeScript.
  const others = paths.filter((path) => !path.startsWith("extras/graders/content/languages/"));
  assert.deepEqual(others.filter((path) => /^tests|^node_modules|\.ts$|\.svelte$|build\//.test(path)), []);
  for (const path of ["dist/licenses.md", "lib/licenses.md", "lib/ctl-licenses.md", "LICENSE"]) {
    assert(paths.includes(path), path);
  }
  const notices = await machine.run("tar xzOf flotilla-*.tgz package/dist/licenses.md");
  // Only workers bundle the last two.
  for (const name of ["svelte", "unbash", "@gabrielbryk/jq-ts"]) {
    assert(notices.includes(`## ${name} - `), name);
  }
  assert.match(await machine.run("flotilla sizing 3+2"), /^Survives losing any two members/m);
});

packageTest("the installed ctl starts without Node's modules, which are slow to load", async () => {
  await machine.run(
    "mkdir started; tar xzf flotilla-*.tgz -C started --strip-components=3 package/lib/members",
  );
  const imported = new Set(["./ctl.js"]);
  for (const path of imported) {
    assert.doesNotMatch(path, /^node:/);
    const code = await Deno.readTextFile(`${machine.root}/started/${path}`);
    for (const [, next] of code.matchAll(/^import (?:.* from )?"(.+)";$/gm)) imported.add(next);
  }

  assert(imported.size > 1);
});

packageTest("the package has no build script, so npm advises no setting", async () => {
  const { scripts } = JSON.parse(await machine.run("tar xzOf flotilla-*.tgz package/package.json"));

  assert.deepEqual(Object.keys(scripts).filter((name) => /prepare|pack|install/.test(name)), []);
  assert.doesNotMatch(await install(), /allow-scripts/);
});

packageTest("a failed install from Git names its cause, and prints no usage", async () => {
  for (const readme of ["README.md", "README.zh.md"]) {
    const commands = installCommands(`git+file://${machine.root}/misspelt`, readme);

    // A shell goes on to the next pasted line.
    const { code, output } = await machine.start(`set +e; cd $(mktemp -dp .); ${commands}`).ended;

    assert.notEqual(code, 0);
    assert.match(output, /misspelt' does not appear to be a git repository/);
    assert.doesNotMatch(output, /usage/i);
    assert(commands.includes(`/flotilla-${version()}.tgz`), readme);
  }
});

packageTest("a package that npm has not built says how to build it", async () => {
  await machine.run("mkdir unbuilt; tar xzf flotilla-*.tgz -C unbuilt --exclude=package/{lib,dist}");

  for (const words of ["", "sizing", "member"]) {
    const { output } = await machine.start(`unbuilt/package/bin/flotilla.cjs ${words}`).ended;

    assert.match(output, /^flotilla: npm did not build .* --ignore-scripts=false\n$/);
  }
});

packageTest("every installed subcommand starts, and prints no command that needs a clone", async () => {
  for (const name of COMMAND_NAMES) {
    assert.doesNotMatch(await machine.run(`flotilla ${name} --help`), /deno task|FLOTILLA\}/, name);
  }
});

packageTest("the installed fuzzer prints a command that replays its finding", async () => {
  const found = await machine.run("flotilla hunt --broken higherTermEndsLeadership --jobs 1");

  assert.match(await machine.run(/flotilla run \S+/.exec(found)![0]), /^broken: oneLeaderPerTerm/m);
});

packageTest("the package file installs into a project, where npx runs a member", async () => {
  await machine.run("mkdir project && cd project && npm install --prefix . ../flotilla-*.tgz");
  const ports = freePorts(1)[0]!;
  const flags = singleMemberFlags(machine.bench, "infra1", ports).join(" ");
  const member = await machine.start(`cd project && exec npx flotilla member ${flags}`).ready();

  // A worker thread hashes the password.
  assert.match(await machine.run(`etcdctl --endpoints 127.0.0.1:${ports[0]} user add a:b`), /created/);
  // WebSockets are a part of the bundle that is loaded when it is first needed.
  const socket = new WebSocket(`ws://127.0.0.1:${ports[0]}/v3/watch`);
  socket.onopen = () => socket.send('{"create_request":{"key":"YQ=="}}');
  const { data } = await new Promise<MessageEvent>((resolve, reject) =>
    Object.assign(socket, { onmessage: resolve, onerror: reject })
  );
  socket.close();
  assert.match(data, /"created":true/);
  // npx exits at once, and the member has to notice.
  assert.match((await member.kill("SIGTERM")).output, /received SIGTERM, stopping/);
});

browserTest("the installed package serves a page that elects a leader", "harness", async ({ page }) => {
  await install();
  const play = machine.start("exec flotilla --port 0 --no-open");
  await play.printed(/^Flotilla: http\S+\n/m);
  const url = new URL(/^Flotilla: (\S+)/m.exec(play.output)![1]!);

  await page.goto(url.href);
  await page.locator("[data-role=leader]").first().waitFor();
  const second = await machine.start(`flotilla --port ${url.port}`).ended;

  assert.equal(second.code, 1);
  assert.match(second.output, /^flotilla: port \d+ is taken; choose another one with --port.*\n$/);
  // The page would complain about its missing server.
  await page.goto("about:blank");
  await play.kill("SIGTERM");
});

packageTest("the installed page server hands out nothing but the site", async () => {
  const play = machine.start("echo private > secret.txt; exec flotilla --port 0 --no-open");
  await play.printed(/^Flotilla: http\S+\n/m);
  const url = /^Flotilla: (\S+)/m.exec(play.output)![1]!;

  await assertServesOnlyTheSite(url, ["../package.json", "../../../../../secret.txt"]);
  await play.kill("SIGTERM");
});

packageTest("printed commands lead from `flotilla member` to a cluster that survives", async () => {
  await followPrintedCommands("newcomer", "flotilla");
});

testManual({ isLongForm: IS_LONG_FORM });
