// The shell of a simulated machine: runs a line, with its lists, loops, pipes and redirections.

import type { Command, CompoundCommand, Pipeline, Redirection, Statement, TestExpression } from "unbash";
import { BUILTINS, Jump, type ShellContext } from "./builtins.ts";
import { setArray } from "./arrays.ts";
import { calculate, elementName, expandWords, patternOfWord, type Scope, textOfWord } from "./expansion.ts";
import { matchesGlob, posixPattern } from "./patterns.ts";
import { fail, pathIn, ShellFailure, type ShellRun, type ShellWorld } from "./program.ts";
import { notFound, PROGRAMS } from "./programs.ts";
import { collected, inWholeLines, relayed } from "./streams.ts";
import { type Node, parseLine } from "./syntax.ts";
import { evaluateTest } from "./test_program.ts";
import { isError } from "../machines/file_tree.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { fromUtf8 } from "#core/base/bytes.ts";

/** Each loop iteration takes simulated time, so that the machines keep running and Ctrl+C works. */
const TURN_MS = 5;
const DEPTH_MAX = 30;
/** The shell pauses after this many calls, since a call may take no simulated time. */
const CALLS_AT_ONCE = 200;
/** Programs that work line by line, and so can follow one that never ends. */
const LINE_FILTERS = ["grep", "egrep", "cut", "awk", "sed", "tr", "cat"];

/**
 * Runs a line on the world's machine, and asks for more while it is not complete.
 * @returns its exit status.
 */
export function* runShellLine(line: string, world: ShellWorld): ShellRun {
  // Strip a prompt that was pasted with the command.
  let text = line.trim().replace(
    /^(?:[\w@-]*[$#%]|>)\s+(?=\S)/,
    (prompt) => prompt.startsWith("#") ? prompt : "",
  );
  // "> app.log" empties a file.
  if (/^> /.test(line) && /^\S+$/.test(text) && text.includes(".")) text = line;
  while (parseLine(text).kind === "open") {
    const more = yield { kind: "line", prompt: "" };
    if (typeof more !== "string") break;
    text += `\n${more}`;
  }
  world.history.push(text);
  const context = { world, args: [], stdin: null, depth: 0, calls: { count: 0 }, runText, runWords };
  return yield* inWholeLines(caught(runText(text, context)));
}

function* runText(text: string, context: ShellContext): ShellRun {
  const parsed = parseLine(text);
  if (parsed.kind !== "line") return yield* fail(`bash: ${parsed.why}`, 2);
  return yield* runStatements(parsed.statements, deeper(context));
}

function deeper(context: ShellContext): ShellContext {
  if (context.depth > DEPTH_MAX) throw new ShellFailure("maximum nesting level exceeded");
  return { ...context, depth: context.depth + 1 };
}

function* runStatements(statements: readonly Statement[], context: ShellContext): ShellRun {
  let status = 0;
  for (const { command, background } of statements) {
    if (background) {
      const world = { ...context.world, variables: new Map(context.world.variables) };
      yield { kind: "background", world, run: caught(runNode(command, { ...deeper(context), world })) };
    }
    status = background ? 0 : yield* runNode(command, context);
    context.world.variables.set("?", `${status}`);
    if (status !== 0 && endsOnError(command, context)) throw new Jump("exit", status);
  }
  return status;
}

/** Whether `set -e` applies. Conditions are exempt, and a compound command's parts were already checked. */
function endsOnError(node: Node, { world, isTested }: ShellContext): boolean {
  const isPlain = node.type === "Pipeline"
    ? node.prefixes.every(({ type }) => type !== "Negation")
    : ["Command", "Subshell", "TestCommand"].includes(node.type);
  return isPlain && isTested !== true && world.variables.has("-errexit");
}

function* caught(run: ShellRun): ShellRun {
  try {
    return yield* run;
  } catch (cause) {
    if (cause instanceof ShellFailure) return yield* fail(`bash: ${cause.message}`, 2);
    if (cause instanceof Jump) return cause.status;
    throw cause;
  }
}

/** Runs a command, then restores the variables, the machine and the working directory. */
function* inSubshell(run: ShellRun, world: ShellWorld): ShellRun {
  const { machine, folder } = world, variables = [...world.variables];
  try {
    return yield* caught(run);
  } finally {
    Object.assign(world, { machine, folder });
    world.variables.clear();
    for (const [name, value] of variables) world.variables.set(name, value);
  }
}

function scopeOf(context: ShellContext): Scope {
  const { world, args } = context;
  return {
    world,
    args,
    *output(statements) {
      const { text, status } = yield* collected(
        inSubshell(runStatements(statements, deeper(context)), world),
      );
      world.variables.set("?", `${status}`);
      return text;
    },
  };
}

function* runNode(node: Node, context: ShellContext): ShellRun {
  switch (node.type) {
    case "Command":
      return yield* runCommand(node, context);
    case "CompoundList":
      return yield* runStatements(node.commands, context);
    case "Pipeline":
      return yield* runPipeline(node, context);
    case "AndOr": {
      let status = 0;
      for (const [at, command] of node.commands.entries()) {
        if (at === 0 || (node.operators[at - 1] === "&&") === (status === 0)) {
          const isLast = at === node.commands.length - 1;
          status = yield* runNode(command, isLast ? context : { ...context, isTested: true });
          if (isLast && status !== 0 && endsOnError(command, context)) throw new Jump("exit", status);
        }
        context.world.variables.set("?", `${status}`);
      }
      return status;
    }
    case "Redirected":
      return yield* redirected(node.redirects, context, (inner) => runNode(node.command, inner));
    case "Function":
      context.world.functions.set(node.name.value, node.body);
      return 0;
    case "Coproc":
      throw new ShellFailure("this shell has no coproc; end the command with &");
    default:
      return yield* runCompound(node, context);
  }
}

function* runCompound(node: CompoundCommand, context: ShellContext): ShellRun {
  const scope = scopeOf(context);
  switch (node.type) {
    case "BraceGroup":
      return yield* runNode(node.body, context);
    case "Subshell":
      return yield* inSubshell(runNode(node.body, deeper(context)), context.world);
    case "If":
      for (const { clause, then } of [node, ...node.elif]) {
        if ((yield* runNode(clause, { ...context, isTested: true })) === 0) {
          return yield* runNode(then, context);
        }
      }
      return node.else === undefined ? 0 : yield* runNode(node.else, context);
    case "Case": {
      const word = yield* textOfWord(node.word, scope);
      for (const { pattern, body } of node.items) {
        for (const one of pattern) {
          if (matchesGlob(word, yield* patternOfWord(one, scope))) return yield* runNode(body, context);
        }
      }
      return 0;
    }
    case "TestCommand":
      return Number(!(yield* isTrue(node.expression, scope)));
    case "ArithmeticCommand":
      return Number((yield* calculate(node.expression, scope)) === 0);
    case "Select":
      throw new ShellFailure("this shell has no select");
    default:
      return yield* runLoop(node, context);
  }
}

function* runLoop(
  node: Extract<Node, { type: "For" | "ArithmeticFor" | "While" }>,
  context: ShellContext,
): ShellRun {
  const scope = scopeOf(context);
  const words = node.type !== "For"
    ? []
    : node.wordlist
    ? yield* expandWords(node.wordlist, scope)
    : context.args;
  let status = 0;
  for (let turn = 0;; turn++) {
    if (node.type === "For") {
      if (turn >= words.length) return status;
      context.world.variables.set(node.name.value, words[turn]!);
    } else if (node.type === "While") {
      if (((yield* runNode(node.clause, { ...context, isTested: true })) === 0) !== (node.kind === "while")) {
        return status;
      }
    } else {
      yield* calculate(turn === 0 ? node.initialize : node.update, scope);
      if (node.test !== undefined && (yield* calculate(node.test, scope)) === 0) return status;
    }
    try {
      status = yield* runNode(node.body, context);
    } catch (cause) {
      if (!(cause instanceof Jump) || cause.to === "return" || cause.to === "exit") throw cause;
      if (cause.to === "break") return 0;
    }
    yield { kind: "wait", ms: TURN_MS };
  }
}

function* isTrue(node: TestExpression, scope: Scope): ShellRun<boolean> {
  switch (node.type) {
    case "TestGroup":
      return yield* isTrue(node.expression, scope);
    case "TestNot":
      return (yield* isTrue(node.operand, scope)) === (node.negations.length % 2 === 0);
    case "TestLogical":
      for (const operand of node.operands) {
        if ((yield* isTrue(operand, scope)) === (node.operator === "||")) return node.operator === "||";
      }
      return node.operator === "&&";
    case "TestUnary":
      return evaluateTest([node.operator, yield* textOfWord(node.operand, scope)], scope.world);
    case "TestBinary": {
      const { operator, right } = node, left = yield* textOfWord(node.left, scope);
      if (/^[=!]?=$/.test(operator)) {
        return matchesGlob(left, yield* patternOfWord(right, scope)) === (operator !== "!=");
      }
      const text = yield* textOfWord(right, scope);
      if (operator !== "=~") return evaluateTest([left, operator, text], scope.world);
      const found = posixPattern(text, { isExtended: true })?.exec(left) ?? [];
      setArray(scope.world.variables, "BASH_REMATCH", found.map((one) => one ?? ""));
      return found.length > 0;
    }
  }
}

function* runPipeline({ commands, operators, prefixes }: Pipeline, context: ShellContext): ShellRun {
  const { time } = context.world.site, beganMs = time.nowMs;
  const statuses: number[] = [];
  const from = function* (at: number, stdin: ShellContext["stdin"]): ShellRun {
    const command = commands[at];
    if (command === undefined) return 0;
    const run = runNode(command, { ...context, stdin });
    if (at === commands.length - 1) return statuses[at] = yield* run;
    const goOn = (text: string) => from(at + 1, { text });
    const follows = commands.slice(at + 1).every((one) =>
      one.type === "Command" && LINE_FILTERS.includes(one.name?.value ?? "") &&
      !one.args.some(({ text }) => /^-\w*[cq]|END|NR/.test(text))
    );
    const both = relayed(run, function* (step) {
      return yield step.kind === "print" && operators[at] === "|&" ? { ...step, stream: "out" } : step;
    });
    const isEndless = command.type === "Command" &&
      command.args.some(({ text }) => /^(-\w*f\w*|--follow|watch)$/.test(text));
    const { text, status } = yield* collected(both, follows && isEndless ? goOn : undefined);
    statuses[at] = status;
    return (yield* goOn(text)) || (context.world.variables.has("-pipefail") ? status : 0);
  };
  const status = yield* from(0, context.stdin);
  setArray(context.world.variables, "PIPESTATUS", statuses.map(String));
  if (prefixes.some(({ type }) => type === "Time")) {
    yield* fail(`\nreal\t0m${((time.nowMs - beganMs) / 1_000).toFixed(3)}s`);
  }
  return prefixes.filter(({ type }) => type === "Negation").length % 2 === 1 ? Number(status === 0) : status;
}

function* redirected(
  redirects: readonly Redirection[],
  context: ShellContext,
  run: (context: ShellContext) => ShellRun,
): ShellRun {
  const { world } = context, { machine } = world, scope = scopeOf(context);
  // A stream of the terminal, or the path of a file.
  const to = { out: "out", error: "error" };
  let { stdin } = context;
  for (const redirect of redirects) {
    if (redirect.type === "HereDoc") {
      stdin = {
        text: yield* textOfWord({ parts: redirect.body.parts, value: redirect.body.text, text: "" }, scope),
      };
      continue;
    }
    const target = redirect.target === undefined ? "" : yield* textOfWord(redirect.target, scope);
    const path = pathIn(world, target), { operator, descriptor } = redirect;
    const stream = descriptor?.type === "FileDescriptor" && descriptor.value === 2 ? "error" : "out";
    const [, host, port] = /^\/dev\/tcp\/(.+)\/(\d+)$/.exec(path) ?? [];
    if (host !== undefined) {
      if ((yield* collected(runWords(["nc", host, port!], context))).status !== 0) return 1;
      if (operator.startsWith(">")) to[stream] = "/dev/null";
    } else if (/^\/dev\/std(out|err)$/.test(path)) to[stream] = path.endsWith("out") ? to.out : to.error;
    else if (operator === "<<<") stdin = { text: `${target}\n` };
    else if (operator.startsWith("<")) {
      const bytes = machine.files.read(path);
      if (isError(bytes)) return yield* fail(`bash: ${target}: ${bytes.why}`);
      stdin = { text: fromUtf8(bytes) };
    } else if (operator === ">&" && /^[12]$/.test(target)) to[stream] = target === "1" ? to.out : to.error;
    else {
      const error = machine.files.writeText(path, "", { appends: operator.endsWith(">>") });
      if (error !== null) return yield* fail(`bash: ${target}: ${error.why}`);
      to[stream] = path;
      if (operator.includes("&")) to.error = path;
    }
  }
  return yield* relayed(run({ ...context, stdin }), function* (step) {
    if (step.kind !== "print") return yield step;
    const stream = to[step.stream];
    if (stream === "out" || stream === "error") return yield { ...step, stream };
    const error = machine.files.writeText(stream, step.isOpen ? step.text : `${step.text}\n`, {
      appends: true,
    });
    if (error !== null) throw new ShellFailure(`write error: ${error.why}`);
  });
}

function* runCommand({ name, prefix, args, redirects }: Command, context: ShellContext): ShellRun {
  const { world } = context, scope = scopeOf(context);
  const assignment = function* (
    one: Extract<Command["prefix"][number], { type: "Assignment" }>,
  ): ShellRun<string> {
    const { value, index, append: appends = false } = one;
    if (value.type !== "Word") {
      if (words.includes("-A")) world.variables.set(`${one.name}[]`, "");
      setArray(world.variables, one.name, yield* expandWords(value.elements, scope), { appends });
      return "";
    }
    const name = index === undefined ? one.name : yield* elementName(one.name, index, scope);
    return `${name}=${appends ? world.variables.get(name) ?? "" : ""}${yield* textOfWord(value, scope)}`;
  };
  const words: string[] = [], assigned: string[] = [];
  for (const arg of name === undefined ? [] : [name, ...args]) {
    words.push(...arg.type === "Word" ? yield* expandWords([arg], scope) : [yield* assignment(arg)]);
  }
  if (name === undefined) world.variables.set("?", "0");
  for (const one of prefix) {
    if (one.type !== "Assignment") continue;
    assigned.push(yield* assignment(one));
    // The next assignment sees this one.
    if (name === undefined) yield* runWords(["export", assigned.pop()!], context);
  }
  if (words.length === 0) {
    const status = Number(world.variables.get("?"));
    return (yield* redirected(redirects, context, (inner) => runWords([":"], inner))) ||
      status;
  }
  return yield* redirected(
    redirects,
    context,
    (inner) => runWords(assigned.length > 0 ? ["env", ...assigned, ...words] : words, inner),
  );
}

function* runWords([path = "", ...args]: readonly string[], outer: ShellContext): ShellRun {
  const context = deeper(outer), { world } = context, { machine } = world;
  if (++context.calls.count % CALLS_AT_ONCE === 0) yield { kind: "wait", ms: TURN_MS };
  const alias = world.aliases.get(path), body = world.functions.get(path);
  if (alias !== undefined && context.alias !== path) {
    return yield* runText([alias, ...args.map((arg) => shellWord(arg))].join(" "), {
      ...context,
      alias: path,
    });
  }
  if (body !== undefined) return yield* caught(runNode(body, { ...context, args: [...args] }));
  const name = path.slice(path.lastIndexOf("/") + 1);
  const run = (command: readonly string[] | string, given = [...context.args]) =>
    typeof command === "string"
      ? inSubshell(runText(command, { ...context, args: given }), world)
      : runWords(command, context);
  const call = { world, machine, args, input: context.stdin?.text ?? null, run };
  if (Object.hasOwn(BUILTINS, name)) return (yield* BUILTINS[name]!(call, context)) ?? 0;
  if (name === "etcd") return (yield* PROGRAMS[name]!({ ...call, args: [path, ...args] })) ?? 0;
  if (Object.hasOwn(PROGRAMS, name)) return (yield* PROGRAMS[name]!(call)) ?? 0;
  const script = path.includes("/") ? machine.readText(pathIn(world, path)) : "";
  return script === "" ? yield* notFound(name) : yield* run(script, [...args]);
}
