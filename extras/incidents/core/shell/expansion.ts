// Turns the words of a command into its arguments: braces, variables, commands, arithmetic, splitting, and
// file names.

import type { ArithmeticExpression, ParameterExpansionPart, Statement, Word, WordPart } from "unbash";
import { isError } from "../machines/file_tree.ts";
import { HOME } from "../machines/home.ts";
import { entriesOf, hasKeys } from "./arrays.ts";
import { globSource, matchesGlob, regExpOf } from "./patterns.ts";
import { pathIn, ShellFailure, type ShellRun, type ShellWorld, TEXT_MAX, WORDS_MAX } from "./program.ts";
import { JOB_PID } from "./processes.ts";
import { parseLine } from "./syntax.ts";

export interface Scope {
  readonly world: ShellWorld;
  /** $1 and following. */
  readonly args: readonly string[];
  /** Runs the statements and returns their output. */
  output(statements: readonly Statement[]): ShellRun<string>;
}

export function* expandWords(words: readonly Word[], scope: Scope): ShellRun<string[]> {
  const all: string[] = [];
  for (const word of words.flatMap(expandBraces)) {
    // Each field is a glob pattern, with quoted characters escaped by a backslash.
    const fields: (string | null)[] = [null];
    const add = (text: string) => fields.push((fields.pop() ?? "") + text);
    for (const part of partsOf(word)) {
      if (part.type === "DoubleQuoted" && part.parts.length > 0) {
        for (const inner of part.parts) {
          const items = inner.text === "$@"
            ? scope.args
            : inner.type === "ParameterExpansion" && (inner.index?.text ?? inner.parameter) === "@"
            ? yield* parameter(inner, scope)
            : [yield* partText(inner, scope)];
          for (const [at, item] of items.entries()) at === 0 ? add(quoted(item)) : fields.push(quoted(item));
        }
        continue;
      }
      const text = yield* partText(part, scope);
      if (part.type === "Glob") add(text);
      else if (!part.type.endsWith("Expansion")) add(quoted(text));
      else {
        for (const [at, piece] of text.split(separatorOf(scope.world)).entries()) {
          if (at > 0) fields.push(null);
          if (piece !== "") add(piece.replaceAll("\\", "\\\\"));
        }
      }
    }
    for (const field of fields) {
      if (field !== null) all.push(...fileNames(field, scope.world).slice(0, WORDS_MAX));
    }
    if (all.length > WORDS_MAX) throw new ShellFailure("Argument list too long");
  }
  return all;
}

/** What IFS splits at. */
export function separatorOf({ variables }: ShellWorld): RegExp {
  const signs = variables.get("IFS") ?? " \t\n",
    escaped = (kept: RegExp) => (signs.match(kept) ?? []).join("").replace(/[\\\]^-]/g, "\\$&");
  const [space, other] = [`[${escaped(/\s/g)}]`, `[${escaped(/\S/g)}]`];
  return new RegExp(`${space}*${other}${space}*|${space}+`);
}

/** The name of the variable that holds an element of an array. */
export function* elementName(name: string, index: Word, scope: Scope): ShellRun<string> {
  const { variables } = scope.world, text = yield* textOfWord(index, scope);
  if (hasKeys(variables, name)) return `${name}[${text}]`;
  const [expression] = /^[\w\s+*/%-]+$/.test(text) ? wordsOf(`$((${text}))`) : [];
  const place = expression === undefined ? 0 : Number(yield* textOfWord(expression, scope));
  return `${name}[${place < 0 ? entriesOf(variables, name).at(place)?.[0] : place}]`;
}

/** Expands a word without field splitting or globbing, as for an assignment or a here-document. */
export function* textOfWord(word: Pick<Word, "parts" | "value" | "text">, scope: Scope): ShellRun<string> {
  let text = "";
  for (const part of partsOf(word)) text += yield* partText(part, scope);
  if (text.length > TEXT_MAX) throw new ShellFailure("cannot allocate memory");
  return text;
}

/** Expands a word into a pattern for `case` or `[[`. */
export function* patternOfWord(word: Word, scope: Scope): ShellRun<string> {
  let pattern = "";
  for (const part of partsOf(word)) {
    const text = yield* partText(part, scope);
    pattern += part.type.endsWith("Quoted") ? quoted(text) : text;
  }
  return pattern;
}

function partsOf({ parts, value, text }: Pick<Word, "parts" | "value" | "text">): readonly WordPart[] {
  return parts ??
    [{ type: "Literal", value: /^~(\/|$)/.test(text) ? HOME + value.slice(1) : value, text, pos: 0, end: 0 }];
}

function quoted(text: string): string {
  return text.replace(/[\\*?[]/g, "\\$&");
}

/** Expands braces, as in `infra{1..3}` and `data{,.bak}`. */
function expandBraces(word: Word): readonly Word[] {
  const parts = word.parts ?? [];
  if (!parts.some(({ type }) => type === "BraceExpansion")) return [word];
  let texts = [""];
  for (const { type, text } of parts) {
    const ends = /^\{(\d{1,9}|[a-z])\.\.(\d{1,9}|[a-z])\}$/.exec(text)?.slice(1) ?? [];
    const base = /[a-z]/.test(ends.join()) ? 36 : 10, [from, to] = ends.map((end) => parseInt(end, base));
    const width = /^0\d/.test(ends[0] ?? "") ? ends[0]!.length : 0;
    const count = from === undefined ? 1 : Math.abs(to! - from) + 1;
    if (texts.length * Math.max(count, text.split(",").length) > WORDS_MAX) {
      throw new ShellFailure("Argument list too long");
    }
    const choices = type !== "BraceExpansion" || /.\{/.test(text)
      ? [text]
      : from === undefined
      ? text.slice(1, -1).split(",")
      : Array.from(
        { length: count },
        (_, at) => (from + at * Math.sign(to! - from)).toString(base).padStart(width, "0"),
      );
    texts = texts.flatMap((before) => choices.map((choice) => before + choice));
  }
  return wordsOf(texts.join(" "));
}

function wordsOf(text: string): readonly Word[] {
  const parsed = parseLine(`: ${text}`);
  const command = parsed.kind === "line" ? parsed.statements[0]?.command : undefined;
  if (command?.type !== "Command") throw new ShellFailure(`${text.slice(0, 80)}: bad substitution`);
  return command.args.filter((arg) => arg.type === "Word");
}

function* partText(part: WordPart, scope: Scope): ShellRun<string> {
  switch (part.type) {
    case "Literal":
    case "Glob":
    case "SingleQuoted":
    case "AnsiCQuoted":
      return part.value;
    case "DoubleQuoted":
    case "LocaleString":
      return yield* textOfWord({ parts: part.parts, value: "", text: "" }, scope);
    case "SimpleExpansion":
      return variable(part.text.slice(1), scope) ?? "";
    case "ParameterExpansion":
      return (yield* parameter(part, scope)).join(" ");
    case "CommandExpansion":
      return (yield* scope.output(part.script?.commands ?? [])).replace(/\n+$/, "");
    case "ArithmeticExpansion":
      return `${yield* calculate(part.expression, scope)}`;
    case "ProcessSubstitution": {
      const path = `/dev/fd/${part.pos}`, text = yield* scope.output(part.script?.commands ?? []);
      scope.world.machine.save(path, text);
      return path;
    }
    case "ExtendedGlob":
    case "BraceExpansion":
      return part.text;
  }
}

function variable(
  name: string,
  { world: { variables, machine, folder, site: { time } }, args }: Scope,
): string | undefined {
  if (/^[1-9]/.test(name)) return args[Number(name) - 1];
  const given = new Map(Object.entries({
    "@": args.join(" "),
    "*": args.join(" "),
    "#": `${args.length}`,
    "?": "0",

    "0": "bash",
    $: "20113",
    "!": JOB_PID,
    UID: "0",
    SECONDS: `${Math.floor(time.nowMs / 1_000)}`,
    RANDOM: `${time.nowMs * 7_919 % 32_768}`,
    HOSTNAME: machine.name,
    PWD: folder,
    HOME,
    USER: "root",
    PATH: "/usr/local/bin:/usr/bin",
  }));
  return variables.get(name) ?? variables.get(`${name}[0]`) ?? given.get(name);
}

/** Expands `${…}` into one string, or one per array element. */
function* parameter(part: ParameterExpansionPart, scope: Scope): ShellRun<readonly string[]> {
  const { operation, prefix, index, parameter: name } = part, { variables } = scope.world;
  if (!/^[@*]$/.test(index?.text ?? name)) {
    const own = index === undefined ? name : yield* elementName(name, index, scope);
    const value = variable(own, scope) ?? (own === `${name}[0]` ? variables.get(name) : undefined);
    return [yield* applyOperation(prefix === "!" ? variable(value ?? "", scope) : value, part, scope)];
  }
  const all = index === undefined
    ? scope.args
    : entriesOf(variables, name).map((entry) => entry[prefix === "!" ? 0 : 1]);
  if (prefix === "#") return [`${all.length}`];
  const items: string[] = [];
  if (operation?.type === "Slice") {
    items.push(...(yield* sliced(index === undefined ? ["bash", ...all] : all, operation, scope)));
  } else if (all.length === 0 && operation?.type === "Default") {
    items.push(yield* applyOperation(undefined, part, scope));
  } else for (const item of all) items.push(yield* applyOperation(item, part, scope));
  return (index?.text ?? name) === "*" ? [items.join((variables.get("IFS") ?? " ").slice(0, 1))] : items;
}

function* sliced(
  all: readonly string[],
  { offset, length }: { offset: Word; length: Word | undefined },
  scope: Scope,
): ShellRun<string[]> {
  const from = Number(yield* textOfWord(offset, scope));
  return all.slice(from).slice(0, length && Number(yield* textOfWord(length, scope)));
}

function* applyOperation(
  value: string | undefined,
  part: ParameterExpansionPart,
  scope: Scope,
): ShellRun<string> {
  const { operation, prefix } = part, text = value ?? "";
  const pattern = function* (word: Word) {
    return globSource(yield* patternOfWord(word, scope));
  };
  switch (operation?.type) {
    case undefined:
      return prefix === "#" ? `${text.length}` : text;
    case "Default": {
      const isSet = operation.operator.startsWith(":") ? text !== "" : value !== undefined;
      if (isSet !== operation.operator.endsWith("+")) return text;
      const other = yield* textOfWord(operation.operand, scope);
      if (operation.operator.endsWith("?")) {
        throw new ShellFailure(`${part.parameter}: ${other || "parameter not set"}`);
      }
      if (operation.operator.endsWith("=")) scope.world.variables.set(part.parameter, other);
      return other;
    }
    case "Remove": {
      const source = yield* pattern(operation.operand);
      const [expression, kept] = ({
        "#": [`^${source.replaceAll(".*", ".*?")}`, ""],
        "##": [`^${source}`, ""],
        "%": [`^(.*)${source}$`, "$1"],
        "%%": [`${source}$`, ""],
      } as const)[operation.operator];
      return text.replace(regExpOf(expression, "s") ?? "", kept);
    }
    case "Replace": {
      const found = regExpOf(yield* pattern(operation.pattern), operation.operator === "//" ? "g" : "");
      const other = yield* textOfWord(operation.replacement, scope);
      return found === null ? text : text.replace(found, () => other);
    }
    case "Slice":
      return (yield* sliced([...text], operation, scope)).join("");
    case "CaseModification":
      return text.replace(
        operation.operator.length === 1 ? /^./ : /.+/s,
        (some) => operation.operator[0] === "^" ? some.toUpperCase() : some.toLowerCase(),
      );
    default:
      throw new ShellFailure(`${part.text}: bad substitution`);
  }
}

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "%": (a, b) => a % b,
  "<": (a, b) => a < b,
  ">": (a, b) => a > b,
  "<=": (a, b) => a <= b,
  ">=": (a, b) => a >= b,
  "==": (a, b) => a === b,
  "!=": (a, b) => a !== b,
  "**": (a, b) => a ** b,
  "<<": (a, b) => a * 2 ** b,
  "&&": (a, b) => a !== 0 && b !== 0,
  "||": (a, b) => a !== 0 || b !== 0,
  "=": (_, b) => b,
};

export function* calculate(node: ArithmeticExpression | undefined, scope: Scope): ShellRun {
  const assign = (target: ArithmeticExpression, value: number) =>
    target.type === "ArithmeticWord" && scope.world.variables.set(target.value, `${value}`);
  switch (node?.type) {
    case undefined:
      return 0;
    case "ArithmeticWord": {
      const text = yield* textOfWord({ parts: node.parts, value: node.value, text: "" }, scope);
      const [, base, digits = ""] = /^(\d+)#(\w+)$/.exec(text) ?? [];
      if (base !== undefined) return parseInt(digits, Number(base)) || 0;
      return Math.trunc(Number(/^\$?[a-z_]/i.test(text) ? variable(text.replace("$", ""), scope) : text)) ||
        0;
    }
    case "ArithmeticCommandExpansion":
      return Math.trunc(Number(yield* scope.output(node.script?.commands ?? []))) || 0;
    case "ArithmeticGroup":
      return yield* calculate(node.expression, scope);
    case "ArithmeticTernary":
      return yield* calculate(
        (yield* calculate(node.test, scope)) !== 0 ? node.consequent : node.alternate,
        scope,
      );
    case "ArithmeticUnary": {
      const value = yield* calculate(node.operand, scope), step = { "++": 1, "--": -1 }[node.operator];
      if (step === undefined) {
        return node.operator === "!" ? Number(value === 0) : node.operator === "-" ? -value : value;
      }
      assign(node.operand, value + step);
      return node.prefix ? value + step : value;
    }
    case "ArithmeticBinary": {
      const apply = OPERATORS[node.operator] ?? OPERATORS[node.operator.slice(0, -1)];
      const result = Math.trunc(
        Number(apply?.(yield* calculate(node.left, scope), yield* calculate(node.right, scope))),
      );
      if (!Number.isFinite(result)) {
        throw new ShellFailure(`${node.operator}: division by 0, or no such operator`);
      }
      if (/^[-+*/%]?=$/.test(node.operator)) assign(node.left, result);
      return result;
    }
  }
}

/** Expands a glob. Without a match, the result is the pattern itself. */
function fileNames(pattern: string, world: ShellWorld): readonly string[] {
  const plain = (text: string) => text.replace(/\\(.)/gs, "$1");
  const isPattern = (text: string) => /[*?[]/.test(text.replace(/\\./gs, ""));
  if (!isPattern(pattern)) return [plain(pattern)];
  const { files } = world.machine;
  let found = [""];
  for (const [at, piece] of pattern.split("/").entries()) {
    found = found.map((path) => at === 0 ? path : `${path}/`).flatMap((folder) => {
      if (!isPattern(piece)) return [folder + plain(piece)];
      const names = files.isFolder(pathIn(world, folder)) ? files.list(pathIn(world, folder)) : [];
      return isError(names)
        ? []
        : names.filter((name) => name[0] !== "." && matchesGlob(name, piece)).map((name) => folder + name);
    });
  }
  found = found.filter((path) => files.exists(pathIn(world, path)));
  return found.length > 0 ? found : [plain(pattern)];
}
