// The bundle that `deno task member` runs, in a small project of its own.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { SourceMap } from "node:module";
import { rolldown } from "rolldown";
import { bundlerArguments } from "#workers/command/deno_arguments.js";
import { keepOneMappingPerLine } from "#workers/bundle/source_map.ts";
import { taskArguments } from "#workers/tools/local_members/member_process.ts";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
/** The task's command that prints what to start. Here the bundler is outside of the project. */
const COMMAND = bundlerArguments("member")
  .map((word) => word === "--allow-ffi=node_modules" ? `--allow-ffi=${ROOT}node_modules` : word);
const SOURCE = COMMAND.at(-1)!;
const STEP = "workers/deno/step.ts";

class Project {
  readonly root = Deno.makeTempDirSync({ prefix: "flotilla bundle " });

  constructor() {
    for (const folder of ["workers/bundle", "workers/deno/credentials", "node_modules"]) {
      Deno.mkdirSync(`${this.root}/${folder}`, { recursive: true });
    }
    for (const { name } of Deno.readDirSync(`${ROOT}workers/bundle`)) {
      Deno.copyFileSync(`${ROOT}workers/bundle/${name}`, `${this.root}/workers/bundle/${name}`);
    }
    Deno.symlinkSync(`${ROOT}node_modules/rolldown`, `${this.root}/node_modules/rolldown`);
    this.write("deno.lock", "{}");
    this.write("workers/deno/credentials/password_worker.ts", "");
    this.write(SOURCE, 'import { step } from "./step.ts";\nconsole.log(step(Deno.args.length));\n');
    this.write(STEP, "export const step = (count: number) => `one, ${count}`;\n");
  }

  write(path: string, text: string): void {
    Deno.writeTextFileSync(`${this.root}/${path}`, text);
  }

  /** What the task would start. */
  async entry(): Promise<string[]> {
    // It may also print a notice that bundling is slow.
    return (await this.run(COMMAND)).split("\n")[0]!.split(" ");
  }

  async run(args: readonly string[]): Promise<string> {
    const { stdout, stderr } = await new Deno.Command(Deno.execPath(), {
      args: [...args],
      cwd: this.root,
      env: { NO_COLOR: "1" },
    }).output();
    return new TextDecoder().decode(stdout) + new TextDecoder().decode(stderr);
  }

  /** When the last bundle was made. */
  get made(): number {
    return Number(Deno.statSync(`${this.root}/node_modules/.cache/flotilla/member/last.json`).mtime);
  }

  [Symbol.dispose](): void {
    Deno.removeSync(this.root, { recursive: true });
  }
}

Deno.test("a member starts from a bundle, which is rebuilt when a source file changes", async () => {
  using project = new Project();

  const entry = await project.entry();
  const { made } = project;
  assert.match(entry.at(-1)!, /\/member-\S+\.mjs$/);
  assert.equal(await project.run(["run", ...entry, "x"]), "one, 1\n");
  assert.deepEqual(await project.entry(), entry);
  assert.equal(project.made, made, "the same sources need no other bundle");

  project.write(STEP, "export const step = (count: number) => `another, ${count}`;\n");
  assert.equal(await project.run(["run", ...await project.entry()]), "another, 0\n");
});

Deno.test("members that start at once for the first time share a bundle", async () => {
  using project = new Project();

  const entries = await Promise.all([1, 2, 3].map(() => project.entry()));
  const { made } = project;
  const outputs = await Promise.all(entries.map((entry) => project.run(["run", ...entry])));

  assert.deepEqual(outputs, ["one, 0\n", "one, 0\n", "one, 0\n"]);
  await project.entry();
  assert.equal(project.made, made);
});

Deno.test("a member starts from source when no bundle can be built", async () => {
  using project = new Project();
  const cache = `${project.root}/node_modules/.cache`;

  // A file in place of the folder: no user can write there, not even root.
  Deno.writeTextFileSync(cache, "");
  assert.deepEqual(await project.entry(), [SOURCE]);
  Deno.removeSync(cache);
  Deno.removeSync(`${project.root}/node_modules/rolldown`);
  assert.deepEqual(await project.entry(), [SOURCE]);
  assert.equal(await project.run(["run", SOURCE]), "one, 0\n");
});

Deno.test("an error in a bundled member names the function, and the line of the source", async () => {
  using project = new Project();
  project.write(
    STEP,
    "\n\nexport function step(count: number) {\n  if (count === 0) throw new Error('no step');\n}\n",
  );

  const output = await project.run(["run", "--allow-read", ...await project.entry()]);

  assert.match(output, /Error: no step\n/);
  assert.match(output, /at step \(file:\S+\/workers\/deno\/step\.ts:4:\d+\)/);
});

Deno.test("a source map reduced to one position per line resolves the same lines as the full map", async () => {
  await using bundle = await rolldown({ input: `${ROOT}core/member/raft/raft_log.ts` });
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

Deno.test("this project's member is bundled, too", () => {
  assert.match(taskArguments().at(-1)!, /\/member-\S+\.mjs$/);
});
