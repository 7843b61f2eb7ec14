// The command `flotilla`, run by Node from the checkout: mistakes are one line that says what to do.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { COMMAND_NAMES } from "#workers/command/commands.js";
import packageJson from "../../package.json" with { type: "json" };
import { headersOf } from "#workers/command/site/site_headers.js";
import { closest } from "#workers/command/flags/suggest.js";
import { DENO_VERSION } from "#workers/command/install/runtimes.js";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { runTask, TASK } from "../support/task.ts";
import { withBench } from "../support/tools.ts";
import { REFERENCE_FILE, referenceText } from "./reference.ts";

const COMMAND = fileURLToPath(new URL("../../bin/flotilla.cjs", import.meta.url));

interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

async function flotilla(
  args: readonly string[],
  options: { nodeFlags?: string[]; env?: Record<string, string> } = {},
): Promise<Ended> {
  const { code, stdout, stderr } = await new Deno.Command("node", {
    args: [...options.nodeFlags ?? [], COMMAND, ...args],
    env: options.env ?? {},
    stdin: "null",
  }).output();
  const decoder = new TextDecoder();
  return { code, stdout: decoder.decode(stdout), stderr: decoder.decode(stderr) };
}

Deno.test("a mistake is answered with one line and an exit code", async () => {
  const empty = await Deno.makeTempDir();
  const old = 'data:text/javascript,Object.defineProperty(process,"versions",{value:{node:"25.9.0"}})';
  Deno.writeTextFileSync(`${empty}/old-deno`, "#!/bin/sh\necho deno 2.8.3", { mode: 0o755 });

  const answers = await Promise.all([
    flotilla(["membr"]),
    flotilla(["xyz"]),
    flotilla(["play", "--prot", "1"]),
    flotilla([], { nodeFlags: ["--import", old] }),
    flotilla(["sizing"], { env: { DENO: `${empty}/old-deno` } }),
  ]);
  await Deno.remove(empty, { recursive: true });

  const wanted: readonly (readonly [number, RegExp])[] = [
    [2, /^flotilla: there is no subcommand "membr"; did you mean "member"\?\n$/],
    [2, /^flotilla: there is no subcommand "xyz"; \.\/flotilla --help --all lists them\n$/],
    [2, /^flotilla: unknown flag --prot; did you mean --port\?\n$/],
    [1, /^flotilla: Node 25\.9\.0 is too old; install Node 26 or newer .*\n$/],
    [1, /^flotilla: Deno 2\.9 or newer is needed, but \S+ is 2\.8\.3; install 2\.\d+\.\d+ .*\n$/],
  ];
  for (const [at, [code, line]] of wanted.entries()) {
    assert.match(answers[at]!.stderr, line);
    assert.equal(answers[at]!.code, code, answers[at]!.stderr);
    assert.equal(answers[at]!.stdout, "");
  }
});

Deno.test("every subcommand is listed by --help --all, and offered by completion", async () => {
  const [short, full, reversed] = await Promise.all(
    [["--help"], ["--help", "--all"], ["--all", "-h"]].map(async (args) => (await flotilla(args)).stdout),
  );
  const names = [...full.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name!);
  const completion = await flotilla(["completion", "bash"]);

  assert.match(short, /^--help --all lists the rest: graders/m);
  assert.equal(reversed, full);
  assert.deepEqual(names.toSorted(), [...COMMAND_NAMES, "play", "class", "site", "completion"].sort());
  for (const name of names) assert.match(completion.stdout, new RegExp(`[" ]${name}[" ]`));
});

Deno.test("a printed command works in the folder where it was printed, however Flotilla was started", async () => {
  await withBench(async ({ root }) => {
    const shell = async (line: string) => {
      const { stdout } = await new Deno.Command("sh", { args: ["-c", line], cwd: root }).output();
      return new TextDecoder().decode(stdout);
    };
    const byTask = (await runTask(["sizing", "--help"], { cwd: root })).stdout;
    const byNode = await shell(`node '${COMMAND}' sizing --help`);

    for (const help of [byTask, byNode]) {
      const printed = /^usage: (.* sizing) /.exec(help)![1];
      assert.match(await shell(`${printed} 3+2`), /Survives/, printed);
    }
  });
});

Deno.test("a subcommand stops when the process that the user started is killed", async () => {
  for (const [program, ...args] of [["node", COMMAND], [Deno.execPath(), ...TASK]]) {
    await withBench(async (bench) => {
      const [own, target] = freePorts(1)[0]!;
      const flags = ["start", `--listen-addr=127.0.0.1:${own}`, `--endpoints=127.0.0.1:${target}`];
      const started = bench.run(program!, [...args, "gateway", ...flags], { DENO: Deno.execPath() });
      await started.printed(/ready to proxy/);

      const { output } = await started.kill("SIGKILL");

      assert.match(output, /received SIGTERM, stopping/);
    });
  }
});

Deno.test("npm's package depends on nothing but Deno", () => {
  // What the site and the members import is bundled: it belongs to the devDependencies.
  assert.equal("dependencies" in packageJson, false);
  assert(Object.values(packageJson.optionalDependencies).every((version) => version === DENO_VERSION));
  assert(Object.keys(packageJson.optionalDependencies).every((name) => name.startsWith("@deno/")));
});

Deno.test("a misspelt name is recognized, and an unlike one is not", () => {
  const names = ["play", "member", "cluster", "grpc-proxy"];

  assert.deepEqual(["plya", "clutser", "grpc", "m", "bench"].map((word) => closest(word, names)), [
    "play",
    "cluster",
    "grpc-proxy",
    "member",
    null,
  ]);
});

Deno.test("only files with a hash in their names are kept for ever", () => {
  assert.match(headersOf("/assets/index-1234.js")["Cache-Control"]!, /immutable/);
  assert.equal(headersOf("/sw.js")["Cache-Control"], "no-cache");
  assert.equal(headersOf("/embed.js")["Access-Control-Allow-Origin"], "*");
});

Deno.test("the project's own scripts print their usage when asked, and do nothing else", async () => {
  for (const name of ["fuzz", "gallery", "lessons", "raft-testdata", "scenarios", "storm", "test"]) {
    const { code, stdout } = await new Deno.Command(Deno.execPath(), { args: ["task", name, "--help"] })
      .output();

    assert.equal(code, 0, name);
    assert.match(new TextDecoder().decode(stdout), new RegExp(`^usage: ./flotilla ${name}`));
  }
});

Deno.test("the reference is up to date (deno run -A tests/command/reference.ts rewrites it)", async () => {
  const text = await referenceText();

  assert.doesNotMatch(text, /^\| undefined/m, "a scenario word lacks its meaning");
  assert.equal(Deno.readTextFileSync(REFERENCE_FILE), text);
});
