// A copy of the tree that contains every mutant beside the original code, inactive until its number is
// selected (Stryker's "mutant switching"). All mutants are loaded once, so testing one takes only the time of
// its tests.

import { fileURLToPath } from "node:url";
import { Instrumenter } from "@stryker-mutator/instrumenter";
import { Prng } from "#core/base/prng.ts";
import { partsOf } from "./source_parts.ts";

export interface Mutant {
  readonly id: number;
  /** Path of the source file in the tree. */
  readonly file: string;
  /** First line, from 1. */
  readonly line: number;
  /** `original => replacement`, on one line and shortened; ` #2` for the second equal change in its file. */
  readonly change: string;
}

export interface Sandbox {
  readonly root: string;
  readonly mutants: readonly Mutant[];
}

export interface Sample {
  readonly count: number;
  readonly seed: number;
}

const CHANGE_LENGTH_MAX = 70;

/** Goes before an expression of the markup, which Stryker would otherwise mutate as a statement. */
const ASSIGNMENT = "const expression = ";

const SOURCE_COUNT_MAX = 150;

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/** The messages of assertions are for engineers, and no test compares them. */
const ASSERT_MESSAGES = {
  shouldIgnore(path: object): string | undefined {
    const { key, listKey, parent } = path as {
      key: unknown;
      listKey: unknown;
      parent?: { type: string; callee?: { name?: string } };
    };
    const isMessage = listKey === "arguments" && key === 1 && parent?.callee?.name === "assert";
    return isMessage ? "the message of an assertion" : undefined;
  },
};

/** Stryker puts a block inside an `if`, and Svelte takes `this.x = $state(…)` only at the top of a constructor. */
const STATE_CONSTRUCTORS = {
  shouldIgnore(path: object): string | undefined {
    const { node } = path as { node: { kind?: string } };
    const declaresState = node.kind === "constructor" && /= \$(state|derived)\b/.test(String(path));
    return declaresState ? "a constructor that declares state" : undefined;
  },
};

/** Vite finds workers by these literals, before anything runs. */
const BUILD_TIME_PATHS = {
  shouldIgnore(path: object): string | undefined {
    const { node } = path as { node: { type: string } };
    const isPath = node.type === "NewExpression" &&
      /^new URL\("[^"]*", import\.meta\.url\)$/.test(String(path));
    return isPath ? "a path that the build resolves" : undefined;
  },
};

const quiet = () => {};
const LOGGER = {
  isTraceEnabled: () => false,
  isDebugEnabled: () => false,
  isInfoEnabled: () => false,
  isWarnEnabled: () => false,
  isErrorEnabled: () => true,
  isFatalEnabled: () => true,
  trace: quiet,
  debug: quiet,
  info: quiet,
  warn: quiet,
  error: console.error,
  fatal: console.error,
};

/**
 * Copies the files for the tests into `root`, which must be an empty directory, and adds the mutants
 * to `sources`.
 * @param sources files of the tree, relative to its root.
 * @param sample left out: every mutant.
 */
export async function makeSandbox(
  root: string,
  sources: readonly string[],
  sample?: Sample,
): Promise<Sandbox> {
  for (const folder of ["core", "workers", "web", "tests", "extras", "lessons"]) {
    await copyModules(`${ROOT}${folder}`, `${root}/${folder}`);
  }
  for (
    const file of [
      "package.json",
      "deno.json",
      "deno.lock",
      "package-lock.json",
      "tsconfig.json",
      "vite.config.ts",
      "CONTRIBUTING.md",
      "README.md",
      "README.zh.md",
    ]
  ) {
    await Deno.copyFile(`${ROOT}${file}`, `${root}/${file}`);
  }
  for (const name of ["node_modules", "docs"]) {
    // Windows lets any user create a junction, but not a symbolic link.
    await Deno.symlink(`${ROOT}${name}`, `${root}/${name}`, { type: "junction" });
  }

  const originals = new Map(
    narrowed(sources, sample).map((file) => [file, Deno.readTextFileSync(ROOT + file)]),
  );
  // Each part keeps its lines, under a name of its own.
  const parts = new Map([...originals].flatMap(([file, source]) =>
    partsOf(file, source).map((part) => {
      const code = source.slice(part.start, part.end),
        above = source.slice(0, part.start).replace(/[^\n]/g, "");
      return [`${file}.${part.start}.ts`, {
        ...part,
        file,
        text: above + (part.isExpression ? `${ASSIGNMENT}(${code})` : code),
      }];
    })
  ));
  const { files, mutants } = await new Instrumenter(LOGGER).instrument(
    [...parts].map(([name, { text }]) => ({ name, content: text, mutate: true })),
    {
      plugins: [],
      excludedMutations: [],
      ignorers: [ASSERT_MESSAGES, STATE_CONSTRUCTORS, BUILD_TIME_PATHS],
      noHeader: true,
    },
  );
  const candidates = mutants.filter(({ status }) => status !== "Ignored");
  const chosen = choose(candidates.map(({ id }) => Number(id)), sample);
  const mutated = new Set(
    candidates.filter(({ id }) => chosen.has(Number(id))).map(({ fileName }) => fileName),
  );
  for (const { name, content } of files.filter(({ name }) => mutated.has(name)).reverse()) {
    const { file, start, end, isExpression } = parts.get(name)!,
      source = Deno.readTextFileSync(`${root}/${file}`);
    const code = withSwitches(
      isExpression ? content.replace(ASSIGNMENT, "").trim().replace(/;$/, "") : content,
      chosen,
    );
    await Deno.writeTextFile(`${root}/${file}`, source.slice(0, start) + code + source.slice(end));
  }
  const seen = new Map<string, number>();
  return {
    root,
    mutants: candidates.map(
      ({ id, fileName, location: { start, end }, replacement }) => {
        const { file, text } = parts.get(fileName)!;
        const lines = text.split("\n").slice(start.line, end.line + 1);
        lines[lines.length - 1] = lines.at(-1)!.slice(0, end.column);
        lines[0] = lines[0]!.slice(start.column);
        const change = `${short(lines.join(" "))} => ${short(replacement)}`;
        const count = (seen.get(file + change) ?? 0) + 1;
        seen.set(file + change, count);
        return {
          id: Number(id),
          file,
          line: start.line + 1,
          change: count === 1 ? change : `${change} #${count}`,
        };
      },
    ).filter(({ id }) => chosen.has(id)),
  };
}

/**
 * Instrumenting a thousand files takes minutes, so a sample is drawn from some of them.
 * Every file has the same chance, and so has every mutant of those files.
 */
function narrowed(sources: readonly string[], sample?: Sample): readonly string[] {
  if (sample === undefined || sources.length < SOURCE_COUNT_MAX) return sources;
  const places = choose([...sources.keys()], {
    count: Math.max(SOURCE_COUNT_MAX, 2 * sample.count),
    seed: sample.seed,
  });
  return sources.filter((_, at) => places.has(at));
}

function choose(ids: readonly number[], sample?: Sample): ReadonlySet<number> {
  if (sample === undefined || sample.count >= ids.length) return new Set(ids);
  const prng = new Prng(sample.seed), chosen = new Set<number>();
  while (chosen.size < sample.count) chosen.add(prng.pick(ids));
  return chosen;
}

function short(code: string): string {
  const line = code.replace(/\s+/g, " ").trim();
  return line.length > CHANGE_LENGTH_MAX ? `${line.slice(0, CHANGE_LENGTH_MAX - 1)}…` : line;
}

/**
 * Replaces Stryker's functions: a number is faster than a string, and each call also counts as reaching the
 * mutant.
 */
function withSwitches(code: string, chosen: ReadonlySet<number>): string {
  return code.replace(
    /stryMutAct_9fa48\("(\d+)"\)/g,
    (_, id) => chosen.has(Number(id)) ? `isActive_9fa48(${id})` : "false",
  )
    .replace(/stryCov_9fa48\([^)]*\)/g, "0");
}

async function copyModules(source: string, target: string): Promise<void> {
  await Deno.mkdir(target, { recursive: true });
  for await (const { name, isDirectory } of Deno.readDir(source)) {
    if (`${source}/${name}` === `${ROOT}tests/out`) continue;
    if (isDirectory) await copyModules(`${source}/${name}`, `${target}/${name}`);
    else await Deno.copyFile(`${source}/${name}`, `${target}/${name}`);
  }
}
