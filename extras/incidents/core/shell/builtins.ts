// The commands that change the shell itself, or that run another command.

import { shellWord } from "#core/base/shell_word.ts";
import { HOME } from "../machines/home.ts";
import { setArray, unset } from "./arrays.ts";
import { separatorOf } from "./expansion.ts";
import { reach } from "./network_programs.ts";
import {
  fail,
  linesOf,
  pathIn,
  print,
  printLines,
  type ProgramCall,
  type ProgramRun,
  readInput,
  readOptions,
  type ShellRun,
  type ShellWorld,
} from "./program.ts";
import { PROGRAMS } from "./programs.ts";
import { evaluateTest } from "./test_program.ts";

/** The context in which a command runs. */
export interface ShellContext {
  readonly world: ShellWorld;
  /** The positional parameters, which `shift` consumes. */
  readonly args: string[];
  /** Standard input, which `read` consumes. */
  readonly stdin: { text: string } | null;
  /** Whether the command is used as a condition, which exempts it from `set -e`. */
  readonly isTested?: boolean;
  readonly depth: number;
  readonly calls: { count: number };
  /** The alias being expanded. It is not expanded again, so it can call a program of the same name. */
  readonly alias?: string;
  readonly runText: (text: string, context: ShellContext) => ShellRun;
  readonly runWords: (words: readonly string[], context: ShellContext) => ShellRun;
}

/** Leaves a loop, a function or a script. */
export class Jump extends Error {
  readonly to: "break" | "continue" | "return" | "exit";
  readonly status: number;

  constructor(to: Jump["to"], status: number) {
    super(to);
    this.to = to;
    this.status = status;
  }
}

type Builtin = (call: ProgramCall, context: ShellContext) => ProgramRun;

const ASSIGNMENT = /^([A-Za-z_]\w*)=(.*)$/s;
const SECOND_MS = 1_000;
const POLL_MS = 50;
const NO_ROUTE = 255;

const returning = (status: (call: ProgramCall) => number | void): Builtin =>
  function* (call) {
    yield* printLines([]);
    return status(call);
  };

const jump = (to: Jump["to"]) =>
  returning(({ args }) => {
    throw new Jump(to, Math.abs(Math.trunc(Number(args[0]))) % 256 || 0);
  });

function* define(map: Map<string, string>, args: readonly string[]): ProgramRun {
  for (const [, name, value] of args.map((arg) => /^([\w-]+(?:\[.+?\])?)=(.*)$/s.exec(arg) ?? [])) {
    if (name !== undefined) map.set(name, value!);
  }
  yield* printLines([]);
}

/** `env`: prints the variables, or sets some for the duration of one command. */
function* env({ world: { variables }, args, run }: ProgramCall): ProgramRun {
  const first = args.findIndex((word) => !ASSIGNMENT.test(word));
  if (first < 0) {
    return yield* printLines(
      [...variables].filter(([name]) => /^\w+$/.test(name)).map((pair) => pair.join("=")),
    );
  }
  const given = args.slice(0, first).map((word) => ASSIGNMENT.exec(word)!);
  const before = given.map(([, name]) => [name!, variables.get(name!)] as const);
  for (const [, name, value] of given) variables.set(name!, value!);
  try {
    return yield* run(args.slice(first));
  } finally {
    for (const [name, value] of before) {
      value === undefined ? variables.delete(name) : variables.set(name, value);
    }
  }
}

function* cd({ world, machine, args: [path = "~"] }: ProgramCall): ProgramRun {
  const folder = pathIn(world, path === "-" ? world.variables.get("OLDPWD") ?? "." : path);
  if (!machine.files.isFolder(folder)) {
    return yield* fail(
      `bash: cd: ${path}: ${machine.files.exists(folder) ? "Not a directory" : "No such file or directory"}`,
    );
  }
  world.variables.set("OLDPWD", world.folder);
  world.folder = folder;
}

/** `ssh infra2` goes there; `ssh infra2 COMMAND` runs one command there. */
function* ssh({ world, machine: here, args, input }: ProgramCall, context: ShellContext): ProgramRun {
  const [target = "", ...command] = readOptions(args, "B b c D E e F I i J L l m O o p Q R S W w", true).rest;
  const machine = yield* reach(world, target.slice(target.indexOf("@") + 1));
  if (machine === null) return NO_ROUTE;
  const before = { machine: here, folder: world.folder };
  Object.assign(world, { machine, folder: HOME });
  if (command.length === 0 && input === null) return void world.logins.push(before);
  try {
    return yield* command.length === 0
      ? context.runWords(["bash"], context)
      : context.runText(`(:\n${command.join(" ")}\n)`, context);
  } finally {
    Object.assign(world, before);
  }
}

function* read({ world, args }: ProgramCall, { stdin }: ShellContext): ProgramRun {
  const line = stdin === null ? yield { kind: "line", prompt: "" } : linesOf(stdin.text)[0];
  if (typeof line !== "string") return 1;
  if (stdin !== null) stdin.text = stdin.text.slice(line.length + 1);
  const { value, rest: names } = readOptions(args, "p a t d"), separator = separatorOf(world);
  let rest = world.variables.get("IFS") === "" ? line : line.trim();
  if (value("a") !== undefined) {
    return setArray(world.variables, value("a")!, rest === "" ? [] : rest.split(separator));
  }
  for (const name of names.slice(0, -1)) {
    const found = separator.exec(rest), end = found?.index ?? rest.length;
    world.variables.set(name, rest.slice(0, end));
    rest = rest.slice(end + (found?.[0].length ?? 0));
  }
  world.variables.set(names.at(-1) ?? "REPLY", rest);
}

function* bash(call: ProgramCall, context: ShellContext): ProgramRun {
  const options = readOptions(call.args, "c o", true);
  const [file, ...args] = options.has("s") ? ["-", ...options.rest] : options.rest;
  const script = options.value("c") ?? (yield* readInput(call, "bash", file === undefined ? [] : [file]));
  return script === null
    ? 127
    : yield* context.runText(`(set ${options.has("e") ? "-" : "+"}e\n${script}\n)`, {
      ...context,
      args,
    });
}

/** The terminal cannot redraw, so `watch` prints each run below the previous one. */
function* watch({ world, args, run }: ProgramCall): ProgramRun {
  const options = readOptions(args, "n interval", true), line = options.rest.join(" ");
  const seconds = Math.max(0.5, Number(options.value("n", "interval")) || 2);
  if (line === "") return yield* fail("Usage: watch [options] command");
  for (;;) {
    yield* print(`\nEvery ${seconds.toFixed(1)}s: ${line}    ${world.site.time.clockText.slice(11, 19)}`);
    yield* run(line);
    yield { kind: "wait", ms: seconds * SECOND_MS };
  }
}

function* timeout({ world, args }: ProgramCall, context: ShellContext): ProgramRun {
  const [seconds = "", ...command] = readOptions(args, "s k", true).rest;
  const own = { ...world, jobs: new Set<{ interrupt(): void }>() }, { time } = world.site;
  const untilMs = time.nowMs + SECOND_MS * (parseFloat(seconds) || 0);
  let status = 124;
  const run = function* (): ShellRun {
    return status = yield* context.runWords(command, { ...context, world: own });
  };
  try {
    yield { kind: "background", world: own, run: run() };
    while (own.jobs.size > 0 && time.nowMs < untilMs) yield { kind: "wait", ms: POLL_MS };
    return status;
  } finally {
    for (const job of own.jobs) job.interrupt();
  }
}

function* xargs({ args, input, run }: ProgramCall): ProgramRun {
  const options = readOptions(args, "I n P", true), mark = options.value("I");
  const command = options.rest.length > 0 ? options.rest : ["echo"];
  const items = mark === undefined
    ? (input ?? "").split(/\s+/).filter((one) => one !== "")
    : linesOf(input ?? "");
  const count = mark === undefined ? Math.max(1, Number(options.value("n")) || items.length) : 1;
  let status = 0;
  for (let at = 0; at < items.length; at += count) {
    const some = items.slice(at, at + count);
    const words = mark === undefined
      ? [...command, ...some]
      : command.map((word) => word.split(mark).join(some[0]));
    if ((yield* run(words)) !== 0) status = 123;
  }
  return status;
}

function* which({ args }: ProgramCall): ProgramRun {
  const known = readOptions(args).rest.filter((name) =>
    Object.hasOwn(PROGRAMS, name) || Object.hasOwn(BUILTINS, name)
  );
  yield* printLines(known.map((name) => `/usr/${name.startsWith("etcd") ? "local/" : ""}bin/${name}`));
  return Number(known.length === 0);
}

const nothing = returning(() => 0);
const runWrapped: Builtin = ({ args, run }) => {
  const { rest } = readOptions(args, "u g n c p", true);
  return run(rest.length === 0 ? ["true"] : ["env", ...rest]);
};
const assigning: Builtin = ({ world: { variables }, args }) => {
  if (args[0] === "-A") {
    for (const name of args.filter((arg) => /^\w+$/.test(arg))) variables.set(`${name}[]`, "");
  }
  return define(variables, args);
};
/** The options are kept among the variables, so that a subshell has its own. */
const set: Builtin = function* ({ world: { variables }, args }, context) {
  if (args[0] === "--") return void context.args.splice(0, Infinity, ...args.slice(1));
  for (const [at, arg] of args.entries()) {
    const names = /^[-+]/.test(arg)
      ? [...arg.includes("e") ? ["errexit"] : [], ...arg.endsWith("o") ? [args[at + 1]] : []]
      : [];
    for (const name of names) arg[0] === "-" ? variables.set(`-${name}`, "") : variables.delete(`-${name}`);
  }
  yield* printLines([]);
};
const mapfile = returning(({ world, args, input }) =>
  setArray(world.variables, readOptions(args).rest[0] ?? "MAPFILE", linesOf(input ?? ""))
);
const source: Builtin = function* (call, context) {
  const script = yield* readInput(call, "bash", call.args.slice(0, 1));
  return script === null ? 1 : yield* context.runText(script, context);
};
const exit: Builtin = (call, context) =>
  // At the prompt the depth is 2 (the line and this command), and `exit` logs out of ssh.
  context.depth > 2
    ? jump("exit")(call, context)
    : returning(({ world }) => void Object.assign(world, world.logins.pop()))(call, context);

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  set,
  mapfile,
  readarray: mapfile,
  exec: runWrapped,
  stdbuf: runWrapped,
  trap: nothing,
  umask: nothing,
  env,
  printenv: env,
  cd,
  ssh,
  read,
  bash,
  sh: bash,
  watch,
  timeout,
  xargs,
  which,
  type: which,

  source,
  ".": source,
  exit,
  logout: exit,
  sudo: runWrapped,
  nohup: runWrapped,
  nice: runWrapped,
  ionice: runWrapped,

  export: assigning,
  local: assigning,
  declare: assigning,
  ":": nothing,
  true: nothing,
  readonly: assigning,
  su: nothing,
  break: jump("break"),
  continue: jump("continue"),
  return: jump("return"),
  false: returning(() => 1),
  command: (call) => call.args[0] === "-v" ? which(call) : call.run(call.args),
  let: ({ args }, context) => context.runText(`((${args.join(")); ((")}))`, context),
  pushd: cd,
  popd: (call) => cd({ ...call, args: ["-"] }),
  eval: ({ args }, context) => context.runText(args.join(" "), context),
  test: returning(({ args, world }) => Number(!evaluateTest(args, world))),
  "[": returning(({ args, world }) => Number(!evaluateTest(args.slice(0, -1), world))),
  unset: returning(({ args, world }) => args.forEach((name) => unset(world.variables, name))),
  shift: (call, context) =>
    returning(({ args }) => void context.args.splice(0, Number(args[0] ?? 1)))(call, context),
  unalias: returning(({ args, world }) => args.forEach((name) => world.aliases.delete(name))),
  alias: ({ world: { aliases }, args }) =>
    args.length > 0
      ? define(aliases, args)
      : printLines([...aliases].map(([name, text]) => `alias ${name}=${shellWord(text)}`)),
  history: ({ world, args }) =>
    printLines(
      world.history.map((line, at) => `${`${at + 1}`.padStart(5)}  ${line}`).slice(
        -(Number(args[0]) || Infinity),
      ),
    ),
  jobs: ({ world }) => printLines([...world.jobs].map((_, at) => `[${at + 1}]   Running`)),
  *wait({ world }) {
    while (world.jobs.size > 0) yield { kind: "wait", ms: POLL_MS };
  },
  help: () => print(programNames().filter((name) => /^\w/.test(name)).join(" ")),
};

export function programNames(): readonly string[] {
  return [...Object.keys(PROGRAMS), ...Object.keys(BUILTINS)].sort();
}
