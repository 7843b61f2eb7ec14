// Follows shell commands as bash would, without running any: it expands variables and loops, and reports each
// command and each file that a here-document writes. The parser is the package unbash.

import { type Command, parse, type SyntaxNode, type Word, type WordPart } from "unbash";
import { CannotTell, checkLimit } from "../cannot_tell.ts";
import type { ExpansionBudget } from "./budget.ts";
import { type Environment, hasSetting, type Variable } from "./launch.ts";
import { checkNesting } from "./nesting.ts";
import {
  decoded,
  hasUnresolved,
  join,
  matches,
  requireResolved,
  slice,
  startOf,
  type Traced,
  unresolved,
  untraced,
  writtenAs,
} from "./traced.ts";
import { assignmentIn } from "./words.ts";

export interface ShellListener {
  command(words: readonly Traced[], env: Environment): void;
  file(path: string, content: Traced): void;
}

/** What a command costs besides its words, so that empty loops end too. */
const COMMAND_COST = 100;
/** `\\`, `\$`, an escaped backtick, or a continued line. */
const ESCAPE_IN_DOCUMENT = /\\(?<escaped>[\\$`])|\\\n/g;
/** `{1..3}`. */
const DIGIT_RANGE = /^\{(?<first>\d)\.\.(?<last>\d)\}$/;
/** A construct that opens directly inside another, as in `do for`. */
const NESTED_CONSTRUCT = /\b(?:do|then|in)\b(?=\s*(?:for|if|while|until|case)\b)/g;
/** The `NAME` of each `NAME=value` or `NAME+=value`. */
const ASSIGNED_NAME = /(?<![\w-])[A-Za-z_]\w*(?=\+?=)/g;

export class Shell {
  readonly variables: Map<string, Variable>;
  readonly exported: Set<string>;
  /** The offsets of the assignments whose values have been expanded. */
  readonly expandedOffsets = new Set<number>();
  readonly budget: ExpansionBudget;
  #exportsAll = false;

  constructor(budget: ExpansionBudget, env: Environment = new Map()) {
    this.budget = budget;
    this.variables = new Map(env);
    this.exported = new Set(env.keys());
  }

  /** @returns false if the text is not valid shell. Its variables are then unknown. */
  run(source: Traced, listener: ShellListener): boolean {
    checkNesting(source);
    checkLimit("nesting", matches(source, NESTED_CONSTRUCT).length);
    const script = parse(source.text);
    if (script.errors?.length) {
      this.#forgetVariablesOf(source);
      return false;
    }
    for (const statement of script.commands) this.#visit(statement, source, listener);
    return true;
  }

  #visit(node: SyntaxNode, source: Traced, listener: ShellListener): void {
    this.budget.spend(COMMAND_COST);
    const visit = (child: SyntaxNode) => this.#visit(child, source, listener);
    switch (node.type) {
      case "Statement":
      case "Redirected":
        return visit(node.command);
      case "AndOr":
      case "CompoundList":
        return node.commands.forEach(visit);
      case "Subshell":
      case "BraceGroup":
        return visit(node.body);
      case "Pipeline": {
        const [first, second] = node.commands;
        if (first?.type !== "Command" || second?.type !== "Command") return node.commands.forEach(visit);
        return this.#command(first, source, listener, second);
      }
      case "Command":
        return this.#command(node, source, listener);
      case "For":
        for (const value of (node.wordlist ?? []).flatMap((word) => this.#fields(word, source))) {
          const loop = slice(source, node.pos, node.end);
          if (hasUnresolved(value) && !mayStartMember(loop.text)) return this.#forgetVariablesOf(loop);
          requireResolved(value);
          this.variables.set(node.name.value, { name: slice(source, node.name.pos, node.name.end), value });
          visit(node.body);
        }
        return;
      default: {
        const skipped = slice(source, node.pos, node.end);
        this.#forgetVariablesOf(skipped);
        if (mayStartMember(skipped.text)) {
          throw new CannotTell("unread", skipped.text.split("\n")[0], startOf(skipped));
        }
      }
    }
  }

  /** Text that is not followed may have given its variables any value. */
  #forgetVariablesOf(skipped: Traced): void {
    for (const name of matches(skipped, ASSIGNED_NAME)) {
      this.variables.set(name.text, { name, value: unresolved(join([untraced("$"), name])) });
    }
  }

  /** @param piped the command that reads its output. */
  #command(node: Command, source: Traced, listener: ShellListener, piped?: Command): void {
    const words = this.#words(node, source);
    const [program, ...rest] = words;
    const env = new Map([...this.variables].filter(([name]) => this.exported.has(name)));
    this.budget.spend(this.variables.size);
    for (const variable of this.#assignments(node, source)) {
      const name = variable.name.text;
      // Before a program, an assignment is only for that program.
      if (program !== undefined) env.set(name, variable);
      else this.variables.set(name, variable);
      if (program === undefined && this.#exportsAll) this.exported.add(name);
    }
    if (program === undefined || this.#builtIn(program.text, rest)) return;
    const content = this.#hereDocument(node, source);
    if (content === null) return listener.command(words, env);
    const targets = node.redirects.flatMap((one) =>
      one.type === "Redirect" && one.target ? [one.target] : []
    );
    const named = [
      ...targets.map((word) => this.#text(word, source)),
      ...words,
      ...(piped ? this.#words(piped, source) : []),
    ];
    const path = named.find(({ text }) => /[./]/.test(text) && text !== "/dev/null");
    listener.file(path?.text ?? "", content);
  }

  /** One at a time, because each may use the one before it. */
  *#assignments({ prefix }: Command, source: Traced): Generator<Variable> {
    for (const one of prefix) {
      if (one.type !== "Assignment") continue;
      const name = slice(source, one.pos, one.pos + one.name.length);
      // Arrays are not followed.
      if (one.value.type !== "Word" || one.index !== undefined) {
        yield { name, value: unresolved(name) };
        continue;
      }
      const before = one.append ? [this.#valueOf(one.name, name)] : [];
      const added = this.#text(one.value, source);
      yield { name, value: { ...added, ...join([...before, added]) } };
    }
  }

  #hereDocument({ redirects }: Command, source: Traced): Traced | null {
    const document = redirects.find((one) => one.type === "HereDoc");
    if (document === undefined) return null;
    const { body, delimiter } = document;
    const raw = slice(source, body.pos, body.end);
    if (delimiter?.quoted) return raw;
    if (body.parts) return join(body.parts.map((part) => this.#part(part, source)));
    return decoded(raw.text.replace(ESCAPE_IN_DOCUMENT, "$<escaped>"), raw);
  }

  #builtIn(program: string, args: readonly Traced[]): boolean {
    if (program === "set") {
      for (const { text } of args) if (/^[-+]\w*a\w*$/.test(text)) this.#exportsAll = text[0] === "-";
    } else if (program === "unset") {
      for (const { text } of args) this.variables.delete(text);
    } else if (/^(?:export|declare|readonly|local)$/.test(program)) {
      const exports = program === "export" || args.some(({ text }) => text === "-x");
      for (const word of args) {
        const variable = assignmentIn(word);
        const name = variable?.name.text ?? word.text;
        if (hasUnresolved(word) && variable === null) requireResolved(word);
        if (variable !== null) this.variables.set(name, variable);
        if (exports) this.exported.add(name);
      }
    } else return false;
    return true;
  }

  #words({ name, args }: Command, source: Traced): Traced[] {
    return [...(name ? [name] : []), ...args].flatMap((word) => {
      if (word.type === "Word") return this.#fields(word, source);
      const start = slice(source, word.pos, word.pos + word.name.length + 1);
      return [join([start, word.value.type === "Word" ? this.#text(word.value, source) : unresolved(start)])];
    });
  }

  /** A word after word splitting, which applies to unquoted expansions only. */
  #fields(word: Word, source: Traced): Traced[] {
    const written = slice(source, word.pos, word.end);
    const range = DIGIT_RANGE.exec(word.text)?.groups;
    if (range !== undefined) {
      return [..."0123456789".slice(Number(range.first), Number(range.last) + 1)].map(untraced);
    }
    if (word.parts === undefined) return [this.#text(word, source)];
    const fields: Traced[][] = [[]];
    for (const part of word.parts) {
      const value = this.#part(part, source);
      if (!part.type.endsWith("Expansion") || hasUnresolved(value)) fields.at(-1)!.push(value);
      else {
        for (const piece of matches(value, /[ \t\n]+|[^ \t\n]+/g)) {
          if (/^[ \t\n]/.test(piece.text)) fields.push([]);
          else fields.at(-1)!.push(piece);
        }
      }
    }
    const words = fields.filter((parts) => parts.length > 0).map((parts) => join(parts));
    return words.map((one) => writtenAs(one, words.length === 1 ? written : one));
  }

  #text(word: Word, source: Traced): Traced {
    const written = slice(source, word.pos, word.end);
    const value = word.parts
      ? join(word.parts.map((part) => this.#part(part, source)))
      : decoded(word.value, written);
    return writtenAs(value, written);
  }

  #part(part: WordPart, source: Traced): Traced {
    const written = slice(source, part.pos, part.end);
    this.budget.spend(written.text.length);
    switch (part.type) {
      case "Literal":
      case "Glob":
      case "SingleQuoted":
      case "AnsiCQuoted":
        return decoded(part.value, written);
      case "DoubleQuoted":
        return join(part.parts.map((child) => this.#part(child, source)));
      case "SimpleExpansion":
        return this.#valueOf(part.text.slice(1), written);
      case "ParameterExpansion": {
        const { parameter, operation, prefix, index } = part;
        if (prefix !== undefined || index !== undefined) return unresolved(written);
        if (operation === undefined) return this.#valueOf(parameter, written);
        if (operation.type !== "Default" || !operation.operator.endsWith("-") || /^\d/.test(parameter)) {
          return unresolved(written);
        }
        const isSet = operation.operator === "-"
          ? this.variables.has(parameter)
          : this.variables.get(parameter)?.value.text;
        return isSet ? this.#valueOf(parameter, written) : this.#text(operation.operand, source);
      }
      default:
        return unresolved(written);
    }
  }

  #valueOf(name: string, written: Traced): Traced {
    const variable = this.variables.get(name);
    if (variable === undefined) return unresolved(written);
    this.expandedOffsets.add(startOf(variable.name));
    this.budget.spend(variable.value.text.length);
    return variable.value;
  }
}

/** Such as `etcd --name` or `etcd $FLAGS`. */
const RUNS_ETCD = /\betcd["']?\s+[-\\$]/;

function mayStartMember(text: string): boolean {
  return hasSetting(text) || RUNS_ETCD.test(text);
}
