// Parses a command's words into the values that the command needs, and reports words that it does not use.

import type { ParsedCommand } from "../parse.ts";
import { ScenarioError, suggestion } from "../scenario_error.ts";

export interface SpanMs {
  readonly min: number;
  readonly max: number;
}

export class Arguments {
  readonly command: ParsedCommand;
  readonly #usage: string;
  readonly #remaining: string[];
  /** Every name that the command has looked for: suggestions for a mistyped name come from these. */
  readonly #names: string[] = [];

  constructor(command: ParsedCommand, usage: string) {
    this.command = command;
    this.#usage = usage;
    this.#remaining = [...command.words];
  }

  /** The value of `name=value`, or null. Read named words before plain ones. */
  named(name: string): string | null {
    this.#names.push(`${name}=`);
    const place = this.#remaining.findIndex((word) => word.startsWith(`${name}=`));
    return place < 0 ? null : this.#remaining.splice(place, 1)[0]!.slice(name.length + 1);
  }

  /** True when the command contains the word. */
  flag(name: string): boolean {
    this.#names.push(name);
    const place = this.#remaining.indexOf(name);
    if (place >= 0) this.#remaining.splice(place, 1);
    return place >= 0;
  }

  /** The next plain word. */
  word(what: string): string {
    return this.#remaining.shift() ?? this.fail(`expected ${what}`);
  }

  /** The next plain word, if any is left. */
  maybeWord(): string | null {
    return this.#remaining.shift() ?? null;
  }

  rest(): readonly string[] {
    return this.#remaining.splice(0);
  }

  /** The next plain word, which is one of `known`. */
  oneOf<T extends string>(what: string, known: readonly T[]): T {
    return this.choice(this.word(`${what}: ${known.join(", ")}`), what, known);
  }

  /** `text` as one of `known`. */
  choice<T extends string>(text: string, what: string, known: readonly T[]): T {
    const found = known.find((one) => one === text);
    return found ??
      this.fail(`expected ${what} (${known.join(", ")}), not "${text}"${suggestion(text, known)}`);
  }

  namedChoice<T extends string>(name: string, known: readonly T[], otherwise: T): T {
    const text = this.named(name);
    return text === null ? otherwise : this.choice(text, `${name}=`, known);
  }

  namedNumber(name: string, otherwise: number): number {
    const text = this.named(name);
    return text === null ? otherwise : this.number(text, `${name}=`);
  }

  namedDuration(name: string, otherwise: number): number {
    const text = this.named(name);
    return text === null ? otherwise : this.duration(text, `${name}=`);
  }

  /** `10ms`, or `10ms..14ms` for a random value between the two. */
  namedSpan(name: string): SpanMs | null {
    const text = this.named(name);
    if (text === null) return null;
    const [min, max, ...more] = text.split("..").map((part) => this.duration(part, `${name}=`));
    if (more.length > 0 || (max !== undefined && max < min!)) {
      this.fail(`expected ${name}= as one duration or a span like 10ms..14ms, not "${text}"`);
    }
    return { min: min!, max: max ?? min! };
  }

  /** `10%` as 100 per mille, `0.5%` as 5. */
  namedPerMille(name: string): number | null {
    const text = this.named(name);
    if (text === null) return null;
    const match = /^(\d+)(?:\.(\d))?%$/.exec(text);
    const perMille = match ? Number(match[1]) * 10 + Number(match[2] ?? 0) : 1001;
    return perMille <= 1000 ? perMille : this.fail(`expected ${name}= as a share like 10%, not "${text}"`);
  }

  number(text: string, what: string): number {
    return /^\d{1,15}$/.test(text)
      ? Number(text)
      : this.fail(`expected ${what} as a whole number, not "${text}"`);
  }

  /** Milliseconds of `180ms`, `2s`, `3m`. */
  duration(text: string, what: string): number {
    const [, count, unit] = /^(\d{1,9})(ms|s|m)$/.exec(text) ?? [];
    if (unit === undefined) {
      return this.fail(`expected ${what} as a duration like 180ms, 2s or 3m, not "${text}"`);
    }
    return Number(count) * { ms: 1, s: 1000, m: 60_000 }[unit as "ms" | "s" | "m"];
  }

  /** Ends the parsing: a word that is left over is an error. */
  end(): void {
    const [word] = this.#remaining;
    if (word === undefined) return;
    const name = /^[a-z-]+=/.exec(word)?.[0] ?? word;
    this.fail(`"${word}" is not understood${suggestion(name, this.#names)}`);
  }

  fail(message: string): never {
    throw new ScenarioError(this.command.line, `${message} (usage: ${this.#usage})`);
  }
}
