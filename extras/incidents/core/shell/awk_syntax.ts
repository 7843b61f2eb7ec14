// Compiles an awk program into closures. (POSIX: awk, Grammar)

import { formatted, unescaped } from "./format.ts";
import { escapedPattern, posixPattern } from "./patterns.ts";
import { TEXT_MAX } from "./program.ts";

type Value = string | number;
type Step = () => void;
/** `set` is there for a variable, a field and an element; `pattern` for /…/. A variable has its `name`. */
type Expression = (() => Value) & { set?: (value: Value) => void; pattern?: RegExp };

export interface AwkState {
  readonly variables: Map<string, Value>;
  readonly arrays: Map<string, Map<string, Value>>;
  /** $0 and following. */
  fields: string[];
  output: string;
  steps: number;
}

export class AwkError extends Error {}

export class AwkJump {
  readonly to: "next" | "exit" | "break" | "continue";
  readonly value: Value | undefined;

  constructor(to: AwkJump["to"], value?: Value) {
    this.to = to;
    this.value = value;
  }
}

const STEPS_MAX = 1_000_000;
const FIELDS_MAX = 10_000;
const DEPTH_MAX = 100;
const NUMBER = /^\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?\s*$/i;

export function textOfValue(value: Value): string {
  return typeof value === "string" || Number.isInteger(value) ? `${value}` : formatted("%g", [`${value}`]);
}

const numberOf = (value: Value) => typeof value === "number" ? value : parseFloat(value) || 0;
const isNumeric = (value: Value) => typeof value === "number" || NUMBER.test(value);
const isTrue = (value: Value) => isNumeric(value) ? numberOf(value) !== 0 : value !== "";

function compared(left: Value, right: Value): number {
  // A variable that was never set is also 0.
  const areNumbers = [left, right].every((one) => isNumeric(one) || one === "") &&
    (typeof left === "number" || typeof right === "number" || (left !== "" && right !== ""));
  const [a, b] = [left, right].map<Value>(areNumbers ? numberOf : textOfValue);
  return Number(a! > b!) - Number(a! < b!);
}

function patternOf(source: string): RegExp {
  const pattern = posixPattern(source, { isExtended: true });
  if (pattern === null) throw new AwkError(`/${source}/ cannot be read`);
  return pattern;
}

function bounded(text: string): string {
  if (text.length > TEXT_MAX) throw new AwkError("out of memory");
  return text;
}

function split(text: string, by: string | RegExp): string[] {
  if (text === "") return [];
  if (by === " ") return text.match(/\S+/g) ?? [];
  return text.split(typeof by === "string" ? patternOf(by.length === 1 ? escapedPattern(by) : by) : by);
}

const regExpOf = (one: Expression) => one.pattern ?? patternOf(textOfValue(one()));
const numeric = (apply: (a: number, b: number) => number) => (a: Expression, b: Expression) =>
  apply(numberOf(a()), numberOf(b()));

const OPERATORS: Readonly<Record<string, (a: Expression, b: Expression) => Value | boolean>> = {
  "||": (a, b) => isTrue(a()) || isTrue(b()),
  "&&": (a, b) => isTrue(a()) && isTrue(b()),
  "~": (a, b) => regExpOf(b).test(textOfValue(a())),
  "!~": (a, b) => !regExpOf(b).test(textOfValue(a())),
  "<": (a, b) => compared(a(), b()) < 0,
  "<=": (a, b) => compared(a(), b()) <= 0,
  ">": (a, b) => compared(a(), b()) > 0,
  ">=": (a, b) => compared(a(), b()) >= 0,
  "==": (a, b) => compared(a(), b()) === 0,
  "!=": (a, b) => compared(a(), b()) !== 0,
  "": (a, b) => bounded(textOfValue(a()) + textOfValue(b())),
  "+": numeric((a, b) => a + b),
  "-": numeric((a, b) => a - b),
  "*": numeric((a, b) => a * b),
  "/": numeric((a, b) => a / b),
  "%": numeric((a, b) => a % b),
  "^": numeric((a, b) => a ** b),
};

/** Binary operators, lowest precedence first. Adjacent terms without an operator are concatenated. */
const LEVELS = [
  /\|\|/y,
  /&&/y,
  /in\b/y,
  /!?~/y,
  /[<>]=?|[=!]=/y,
  /(?=[\w$"(.])(?!(in|else)\b)/y,
  /[-+](?!=)/y,
  /[*/%](?!=)/y,
  /\^(?!=)/y,
];

export function readAwk(script: string, state: AwkState) {
  const reader = new AwkReader(script, state);
  return { ...reader.program(), setLine: (line: string) => reader.setField(0, line) };
}

class AwkReader {
  readonly #text: string;
  readonly #state: AwkState;
  #at = 0;
  #depth = 0;
  /** Inside `print`, ">" is a redirection and not a comparison. */
  #isInPrint = false;

  constructor(text: string, state: AwkState) {
    this.#text = text;
    this.#state = state;
  }

  program(): Record<"begin" | "rules" | "end", Step[]> {
    const parts: Record<"begin" | "rules" | "end", Step[]> = { begin: [], rules: [], end: [] };
    while (this.#accept(/[;\s]*$/y) === null) {
      this.#accept(/[;\s]*/y);
      const word = this.#accept(/(BEGIN|END)\b/y);
      if (word === null) parts.rules.push(this.#rule());
      else parts[word === "BEGIN" ? "begin" : "end"].push(this.#statement());
    }
    return parts;
  }

  setField(place: number, text: string): void {
    const state = this.#state, separator = (name: string) => textOfValue(state.variables.get(name)!);
    if (place === 0) return void (state.fields = [text, ...split(text, separator("FS"))]);
    if (!(place > 0 && place < FIELDS_MAX)) throw new AwkError(`there is no field ${place}`);
    while (state.fields.length <= place) state.fields.push("");
    state.fields[place] = text;
    state.fields[0] = bounded(state.fields.slice(1).join(separator("OFS")));
  }

  #accept(token: RegExp): string | null {
    const space = /(?:[ \t]|\\\n|#.*)*/y;
    space.lastIndex = this.#at;
    space.test(this.#text);
    token.lastIndex = space.lastIndex;
    const found = token.exec(this.#text)?.[0] ?? null;
    if (found !== null) this.#at = token.lastIndex;
    return found;
  }

  #expect(token: RegExp): string {
    const found = this.#accept(token);
    if (found !== null) return found;
    throw new AwkError(
      `syntax error at or near ${this.#text.slice(this.#at).trim().slice(0, 20) || "the end"}`,
    );
  }

  #nested<Result>(read: () => Result): Result {
    if (++this.#depth > DEPTH_MAX) throw new AwkError("the program is nested too deeply");
    const result = read();
    this.#depth -= 1;
    return result;
  }

  #rule(): Step {
    const from = this.#accept(/(?=\{)/y) === null ? this.#expression() : () => 1;
    const to = this.#accept(/,/y) === null ? null : this.#expression();
    const action = this.#accept(/(?=\{)/y) === null ? this.#printing("print", []) : this.#statement();
    let isWithin = false;
    return () => {
      if (!isWithin && !isTrue(from())) return;
      isWithin = to !== null && !isTrue(to());
      action();
    };
  }

  #statement(): Step {
    this.#accept(/\s*/y);
    const word = this.#accept(/\{|;|(if|while|for|printf?|next|exit|break|continue|delete)\b/y);
    const step = this.#nested(() => this.#statementOf(word));
    if (word !== ";") this.#accept(/;/y);
    return step;
  }

  #statementOf(word: string | null): Step {
    const isOver = () => this.#accept(/(?=[;}\n]|$)/y) !== null;
    switch (word) {
      case null:
        return this.#expression();
      case ";":
        return () => {};
      case "{": {
        const steps: Step[] = [];
        while (this.#accept(/\s*\}/y) === null) steps.push(this.#statement());
        return () => steps.forEach((step) => step());
      }
      case "if": {
        const test = this.#term(), then = this.#statement();
        const otherwise = this.#accept(/\s*else\b/y) === null ? null : this.#statement();
        return () => isTrue(test()) ? then() : otherwise?.();
      }
      case "while": {
        const test = this.#term();
        return this.#loop(function* () {
          while (isTrue(test())) yield;
        });
      }
      case "for":
        return this.#for();
      case "print":
      case "printf": {
        this.#isInPrint = true;
        const items = isOver()
          ? []
          : word === "printf" && this.#accept(/\(/y)
          ? this.#list(/\)/y)
          : this.#list(null);
        this.#isInPrint = false;
        if (this.#accept(/[>|]/y) !== null) throw new AwkError("redirect awk's output in the shell");
        return this.#printing(word, items);
      }
      case "delete": {
        const array = this.#array(this.#expect(/\w+/y)), key = this.#accept(/\[/y) && this.#key();
        return () => key ? array.delete(key()) : array.clear();
      }
      default: {
        const value = isOver() ? undefined : this.#expression();
        return () => {
          throw new AwkJump(word as AwkJump["to"], value?.());
        };
      }
    }
  }

  #for(): Step {
    const [name, array] = this.#accept(/\(\s*\w+\s+in\s+\w+\s*\)/y)?.match(/\w+/g)?.toSpliced(1, 1) ?? [];
    if (name !== undefined) {
      const { variables } = this.#state, all = this.#array(array!);
      return this.#loop(function* () {
        for (const key of [...all.keys()]) yield variables.set(name, key);
      });
    }
    this.#expect(/\(/y);
    const [first, test, next] = [/;/y, /;/y, /\)/y].map((end) => this.#list(end)[0] ?? (() => 1));
    return this.#loop(function* () {
      for (first!(); isTrue(test!()); next!()) yield;
    });
  }

  #loop(turns: () => Iterable<unknown>): Step {
    const body = this.#statement();
    return () => {
      for (const _ of turns()) {
        if (++this.#state.steps > STEPS_MAX) throw new AwkError("the loop takes too long");
        try {
          body();
        } catch (error) {
          if (!(error instanceof AwkJump) || error.to === "next" || error.to === "exit") throw error;
          if (error.to === "break") return;
        }
      }
    };
  }

  #printing(word: string, items: readonly Expression[]): Step {
    const state = this.#state, separator = (name: string) => textOfValue(state.variables.get(name)!);
    return () => {
      const values = items.length === 0 ? [state.fields[0]!] : items.map((item) => item());
      const text = word === "printf"
        ? sprintf(values)
        : values.map(textOfValue).join(separator("OFS")) + separator("ORS");
      state.output = bounded(state.output + text);
    };
  }

  #list(end: RegExp | null): Expression[] {
    if (end !== null && this.#accept(end) !== null) return [];
    const wasInPrint = this.#isInPrint;
    this.#isInPrint &&= end === null;
    const items = [this.#expression()];
    while (this.#accept(/,\s*/y) !== null) items.push(this.#expression());
    if (end !== null) this.#expect(end);
    this.#isInPrint = wasInPrint;
    return items;
  }

  #key(): () => string {
    const parts = this.#list(/\]/y);
    return () => parts.map((part) => textOfValue(part())).join("\x1c");
  }

  #array(name: string): Map<string, Value> {
    const { arrays } = this.#state;
    return arrays.get(name) ?? arrays.set(name, new Map()).get(name)!;
  }

  #expression(): Expression {
    return this.#nested(() => {
      const left = this.#binary(0);
      if (this.#accept(/\?/y) !== null) {
        const then = this.#list(/:/y)[0] ?? left, otherwise = this.#expression();
        return () => isTrue(left()) ? then() : otherwise();
      }
      const sign = left.set && this.#accept(/[-+*/%^]?=/y);
      if (!sign) return left;
      const right = this.#expression();
      return () => {
        const value = sign === "=" ? right() : OPERATORS[sign[0]!]!(left, right) as Value;
        left.set!(value);
        return value;
      };
    });
  }

  #binary(level: number): Expression {
    if (level === LEVELS.length) return this.#nested(() => this.#unary());
    let left = this.#binary(level + 1);
    for (let count = 0;; count++) {
      const sign = this.#isInPrint && this.#accept(/(?=>)/y) !== null ? null : this.#accept(LEVELS[level]!),
        a = left;
      if (sign === null) return left;
      if (count > DEPTH_MAX) throw new AwkError("the expression is too long");
      if (sign === "in") {
        const array = this.#array(this.#expect(/\w+/y));
        left = () => Number(array.has(textOfValue(a())));
        continue;
      }
      if (level < 2) this.#accept(/\s*/y);
      const b = this.#binary(level + 1);
      left = () => {
        const value = OPERATORS[sign]!(a, b);
        return typeof value === "boolean" ? Number(value) : value;
      };
    }
  }

  #unary(): Expression {
    const before = this.#accept(/\+\+|--|[-+!]/y);
    const one = before === null ? this.#term() : this.#nested(() => this.#unary());
    if (before === "!") return () => Number(!isTrue(one()));
    if (before?.length === 1) return () => numberOf(one()) * Number(`${before}1`);
    const sign = before ?? (one.set && this.#accept(/\+\+|--/y));
    if (!sign) return one;
    return () => {
      const old = numberOf(one()), now = old + Number(`${sign[0]}1`);
      one.set?.(now);
      return before === null ? old : now;
    };
  }

  #term(): Expression {
    const state = this.#state;
    const token = this.#expect(
      /[$(]|"(?:[^"\\]|\\.)*"|\/(?:[^/\\]|\\.)*\/|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|[A-Za-z_]\w*[([]?/y,
    );
    if (token === "(") return this.#list(/\)/y)[0] ?? (() => "");
    if (token === "$") {
      const place = this.#nested(() => this.#term());
      const set = (value: Value) => this.setField(Math.trunc(numberOf(place())), textOfValue(value));
      return Object.assign(() => state.fields[numberOf(place())] ?? "", { set });
    }
    if (token[0] === '"') return () => unescaped(token.slice(1, -1).replaceAll('\\"', '"'));
    if (token[0] === "/") {
      const pattern = patternOf(token.slice(1, -1));
      return Object.assign(() => Number(pattern.test(state.fields[0]!)), { pattern });
    }
    if (/^[\d.]/.test(token)) return () => Number(token);
    if (token.endsWith("(")) return this.#call(token.slice(0, -1), this.#list(/\)/y));
    if (token.endsWith("[")) {
      const array = this.#array(token.slice(0, -1)), key = this.#key();
      return Object.assign(() => array.get(key()) ?? "", {
        set: (value: Value) => void array.set(key(), value),
      });
    }
    if (token === "getline" || token === "function") {
      throw new AwkError(`there is no ${token}; use the shell's read and functions`);
    }
    if (token === "length") return this.#call(token, []);
    if (token === "NF") return () => state.fields.length - 1;
    const set = (value: Value) => void state.variables.set(token, value);
    return Object.defineProperty(Object.assign(() => state.variables.get(token) ?? "", { set }), "name", {
      value: token,
    });
  }

  #call(name: string, args: readonly Expression[]): Expression {
    const state = this.#state;
    const line: Expression = Object.assign(() => state.fields[0]!, {
      set: (value: Value) => this.setField(0, textOfValue(value)),
    });
    const [a = line, b = line, c] = args, text = (one: Expression) => textOfValue(one());
    const replace = (flags: string) => () => {
      let count = 0;
      const target = c ?? line, other = text(b);
      const changed = text(target).replace(new RegExp(regExpOf(a), flags), (found) => {
        if (++count * other.length > TEXT_MAX) throw new AwkError("out of memory");
        return other.replace(/\\?&/g, (sign) => sign === "&" ? found : "&");
      });
      if (count > 0) target.set?.(bounded(changed));
      return count;
    };
    const functions: Record<string, () => Value> = {
      sub: replace(""),
      gsub: replace("g"),
      sprintf: () => sprintf(args.map((one) => one())),
      toupper: () => text(a).toUpperCase(),
      tolower: () => text(a).toLowerCase(),
      int: () => Math.trunc(numberOf(a())),
      index: () => text(a).indexOf(text(b)) + 1,
      length: () => state.arrays.get(a.name)?.size ?? text(a).length,
      substr: () => text(a).slice(Math.max(0, numberOf(b()) - 1)).slice(0, c && Math.max(0, numberOf(c()))),
      match: () => {
        const found = regExpOf(b).exec(text(a)), start = (found?.index ?? -1) + 1;
        state.variables.set("RSTART", start).set("RLENGTH", found?.[0].length ?? -1);
        return start;
      },
      split: () => {
        const parts = split(text(a), c?.pattern ?? textOfValue(c?.() ?? state.variables.get("FS")!)),
          array = this.#array(b.name);
        array.clear();
        parts.forEach((part, at) => array.set(`${at + 1}`, part));
        return parts.length;
      },
    };
    if (Object.hasOwn(functions, name)) return functions[name]!;
    throw new AwkError(`there is no function ${name}; there are ${Object.keys(functions).join(", ")}`);
  }
}

function sprintf([format = "", ...values]: readonly Value[]): string {
  return formatted(textOfValue(format), values.map(String));
}
