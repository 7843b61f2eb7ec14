// The bundles from which a clone starts its commands.

import assert from "node:assert/strict";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { rolldown } from "rolldown";
import { Prng } from "#core/base/prng.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { keepOneMappingPerLine } from "#workers/bundle/source_map.ts";
import { COMMAND_NAMES } from "#workers/command/commands.js";
import { bundleName, denoArguments } from "#workers/command/deno_arguments.js";
import { pathOf } from "#workers/command/project.js";
import { MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { LINUX, toolTest } from "../support/programs.ts";
import { BundledProject, SOURCE, STEP } from "./bundled_project.ts";

Deno.test("a member starts from a bundle, which is rebuilt when a source file changes", async () => {
  using project = new BundledProject();

  const entry = await project.entry();
  const { storedAtMs } = project;
  assert.match(entry, /^\.cache\/member\.\w+\/member\.mjs$/);
  assert.equal((await project.run(entry, "x")).stdout, "one, 1\n");
  assert.equal(await project.currentForNode(), entry);
  assert.equal(await project.entry(), entry);
  assert.equal(project.storedAtMs, storedAtMs, "the same sources need no other bundle");

  project.write(STEP, "export const step = (count: number) => `another, ${count}`;\n");
  assert.equal((await project.run(await project.entry())).stdout, "another, 0\n");
  assert.equal((await project.run(entry)).stdout, "one, 0\n", "a running member keeps its files");
});

Deno.test("members that start at once for the first time share a bundle", async () => {
  using project = new BundledProject();

  const entries = await Promise.all([1, 2, 3].map(() => project.entry()));
  const { storedAtMs } = project;

  assert.deepEqual(entries, Array(3).fill(await project.entry()));
  assert.equal((await project.run(entries[0]!)).stdout, "one, 0\n");
  assert.equal(project.storedAtMs, storedAtMs);
});

toolTest(
  [LINUX, "script"],
  "a slow first start shows progress in a terminal, and none in a pipe",
  async () => {
    using project = new BundledProject();
    project.write(".cache/member.lock", "");
    using lock = Deno.openSync(`${project.root}/.cache/member.lock`, { write: true });
    await lock.lock(true);
    const command = `cd ${shellWord(project.root)}; node print_entry.js ${shellWord(Deno.execPath())} member`;
    const startInTerminal = () => new MemberProcess("script", ["-qec", command, "/dev/null"]);
    const piped = new MemberProcess("sh", ["-c", command]);

    // The second terminal starts a whole delay later, so the pipe's own delay is over by its message.
    const first = startInTerminal();
    await first.printed(/Preparing member/);
    const second = startInTerminal();
    await second.printed(/Preparing member/);
    await lock.unlock();
    await Promise.all([piped.ended, first.ended, second.ended]);

    assert.match(piped.output, /^.*member\.mjs\n$/);
  },
);

Deno.test("a member starts from source when no bundle can be built", async () => {
  using project = new BundledProject();

  // A file in place of the folder: no user can write there, not even root.
  project.write(".cache", "");
  assert.equal(await project.entry(), SOURCE);
  Deno.removeSync(`${project.root}/.cache`);
  Deno.removeSync(`${project.root}/node_modules/rolldown`, { recursive: true });
  assert.equal(await project.entry(), SOURCE);
  assert.equal((await project.run(SOURCE)).stdout, "one, 0\n");
});

Deno.test("an error in a bundled member names the function, and the line of the source", async () => {
  using project = new BundledProject();
  project.write(
    STEP,
    "\n\nexport function step(count: number) {\n  if (count === 0) throw new Error('no step');\n}\n",
  );

  const { stderr } = await project.run(await project.entry());

  assert.match(stderr, /Error: no step\n/);
  assert.match(stderr, /at step \(file:\S+\/core\/step\.ts:4:\d+\)/);
});

Deno.test("a source that changes while the bundler runs is not taken for the bundled one", async () => {
  using project = new BundledProject();
  const store = `${project.root}/workers/bundle/bundle_store.ts`;
  const edit = `Deno.writeTextFileSync(".cache/step.ts", "export const step = () => 'later';");`;
  // The bundler may write only to its cache, so the source lies there.
  project.write(".cache/step.ts", "export const step = () => 'earlier';");
  project.write(STEP, 'export { step } from "../.cache/step.ts";');
  Deno.writeTextFileSync(
    store,
    Deno.readTextFileSync(store).replace("  removeOldBundles(name);", `$&${edit}`),
  );

  const first = await project.run(await project.entry());
  const second = await project.run(await project.entry());

  assert.deepEqual([first.stdout, second.stdout], ["earlier\n", "later\n"]);
});

/** Each changes the project as an editor, Git or a package manager may. `word` has a fixed length. */
const CHANGES: Record<string, (project: BundledProject, word: string) => void> = {
  "edit": (project, word) => project.write(STEP, stepOf(word)),
  "edit, keeping size and time": (project, word) => {
    const path = `${project.root}/${STEP}`, { atime, mtime } = Deno.statSync(path);
    project.write(STEP, Deno.readTextFileSync(path).replace(/w\d+/, word));
    Deno.utimeSync(path, atime!, mtime!);
  },
  "revert": (project) => project.write(STEP, stepOf("w000")),
  "add an imported file": (project, word) => project.write("core/part.ts", `export default "${word}";`),
  "delete an imported file": (project) => rmSync(`${project.root}/core/part.ts`, { force: true }),
  "update a package": (project, word) =>
    project.write("node_modules/leaf/index.js", `export default "${word}";`),
  "point an alias elsewhere": (project, word) => {
    const manifest = JSON.parse(Deno.readTextFileSync(`${project.root}/package.json`));
    project.write(`core/${word}.ts`, `export default "${word}";`);
    project.write(
      "package.json",
      JSON.stringify({ ...manifest, imports: { ...manifest.imports, "#alias": `./core/${word}.ts` } }),
    );
  },
  "damage the cache": (project) => {
    const folders = readdirSync(`${project.root}/.cache`).filter((name) =>
      /^member\.[\da-f]{16}$/.test(name)
    );
    for (const folder of folders) project.write(`.cache/${folder}/member.mjs`, "");
  },
};

function stepOf(word: string): string {
  return `import part from "#core/part.ts"; import alias from "#alias"; import leaf from "leaf";
    export const step = () => ["${word}", part, alias, leaf].join();`;
}

Deno.test("whatever changes between and during starts, the member runs what its sources say", async () => {
  using project = new BundledProject();
  const prng = new Prng(1), names = Object.keys(CHANGES), story: string[] = [];
  project.write("node_modules/leaf/package.json", '{ "name": "leaf", "type": "module", "main": "index.js" }');
  for (const name of ["revert", "add an imported file", "update a package", "point an alias elsewhere"]) {
    CHANGES[name]!(project, "w000");
  }
  await project.entry();
  // Every change once, and then at random.
  const walk = [...names, "add an imported file", ...Array.from({ length: 12 }, () => prng.pick(names))];

  for (const [at, name] of walk.entries()) {
    const isDuringStart = at > names.length && prng.chance(500);
    story.push(isDuringStart ? `${name}, during a start` : name);
    if (isDuringStart) project.write(SOURCE, Deno.readTextFileSync(`${project.root}/${SOURCE}`));
    const starting = isDuringStart ? project.entry() : null;
    // Only chooses a moment of that start. Any moment must give the same result.
    if (isDuringStart) await delay(prng.below(1_600));
    CHANGES[name]!(project, `w${101 + at}`);
    await starting;

    const [started, uncached] = [await project.run(await project.entry()), await project.run(SOURCE)];

    assert.equal(started.stdout, uncached.stdout, story.join("\n"));
    assert.equal(uncached.stdout === "", !existsSync(`${project.root}/core/part.ts`), uncached.stderr);
  }
});

Deno.test("a source map reduced to one position per line resolves the same lines as the full map", async () => {
  await using bundle = await rolldown({ input: pathOf("core/member/raft/raft_log.ts") });
  const { output: [{ code, map }] } = await bundle.generate({ sourcemap: true, minify: true });
  assert(map);
  const { version, sources, names, mappings } = map;
  const payload = { version, sources, names, mappings, file: "", sourcesContent: [], sourceRoot: "" };
  const smaller = keepOneMappingPerLine(mappings);

  const whole = new SourceMap(payload), thin = new SourceMap({ ...payload, mappings: smaller });
  assert(smaller.length < mappings.length / 2);
  for (const [line, text] of code.split("\n").entries()) {
    for (let column = 0; column < text.length; column++) {
      const [expected, actual] = [whole, thin].map((map) => {
        const entry = map.findEntry(line, column);
        return "originalLine" in entry ? `${entry.originalSource}:${entry.originalLine}` : null;
      });
      assert.equal(actual, expected, `${line}:${column}`);
    }
  }
});

Deno.test("every command of this project is bundled, with each file that it starts by entryUrl", () => {
  for (const name of new Set(COMMAND_NAMES.map(bundleName))) {
    const entry = denoArguments(name, Deno.execPath()).at(-1)!;
    assert.match(entry, /\.mjs$/, name);
    const files = readdirSync(dirname(entry));
    const code = files.filter((file) => file.endsWith(".mjs")).map((file) =>
      Deno.readTextFileSync(`${dirname(entry)}/${file}`)
    );

    // For example: entryUrl("./hunt_worker.ts", import.meta.url)
    for (const [, part] of code.join().matchAll(/(\w+)\.ts[`"],import\.meta\.url/g)) {
      assert.ok(files.includes(`${part}.mjs`), `${name} lacks the part ${part}`);
    }
  }
});
