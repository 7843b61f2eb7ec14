// @ts-check
// One table of flags per command gives its parser, its --help and its error messages. Shell completion reads
// the help. This is JavaScript because the launcher uses it, and Node strips no types in an installed package.

import { parseArgs } from "node:util";
import { closest } from "./suggest.js";

/**
 * A flag with neither `value` nor `choices` is a switch. One without a default is null when it is not given.
 *
 * @typedef {object} Flag
 * @property {string} help
 * @property {string} [value] what the help calls its value, such as FILE
 * @property {readonly string[]} [choices] the values that it takes, in any letter case
 * @property {RegExp} [ignores] the part of a value that does not affect the choice
 * @property {readonly [min: number, max: number]} [range] its value is a whole number in this range
 * @property {boolean} [fractions] the number need not be whole
 * @property {string | number} [default]
 */

/**
 * @template {Readonly<Record<string, Flag>>} [Flags=Readonly<Record<string, Flag>>]
 * @typedef {object} Command
 * @property {string} name as it is typed: "flotilla logs"
 * @property {readonly string[]} usage the forms of its arguments
 * @property {string} about
 * @property {Flags} flags
 * @property {number} [operandsMax] how many arguments it takes besides flags; none by default
 * @property {boolean} [takesProgram] the words after `--` are another program's command line
 * @property {(words: readonly CommandWord[]) => void} [checkOrder] throws a UsageError for words in a misleading order
 * @property {string} [notes] the end of the help, such as the exit codes
 */

/**
 * A flag with its value ("option"), or an operand ("positional").
 *
 * @typedef {{ kind: string, name?: string, value?: string | undefined }} CommandWord
 */

/**
 * @template {Flag} F
 * @typedef {F extends { choices: readonly (infer C)[] } ? C : F extends { range: unknown } ? number : F extends { value: string } ? string : boolean} Given
 */

/**
 * @template {Readonly<Record<string, Flag>>} Flags
 * @typedef {object} Arguments
 * @property {{ readonly [N in keyof Flags]: Flags[N] extends { default: unknown } ? Given<Flags[N]> : Given<Flags[N]> extends boolean ? boolean : Given<Flags[N]> | null }} flags
 * @property {readonly string[]} operands
 * @property {readonly string[] | null} program the words after `--`; null without `--`
 */

/** The command line is invalid: exit code 2. */
export class UsageError extends Error {}

/** For a command that speaks both languages. */
export const LANG_FLAG = /** @type {const} */ ({
  // A locale, such as zh-CN or zh_CN.UTF-8, stands for its language.
  lang: { choices: ["en", "zh"], ignores: /[-_.].+/, default: "en", help: "language of the output" },
});

/**
 * @template {Readonly<Record<string, Flag>>} const Flags
 * @param {Command<Flags>} command
 */
export function defineCommand(command) {
  return command;
}

/**
 * @param {boolean} isValid
 * @param {string} problem
 * @returns {asserts isValid}
 */
export function expect(isValid, problem) {
  if (!isValid) throw new UsageError(problem);
}

/**
 * @template {Readonly<Record<string, Flag>>} Flags
 * @param {Command<Flags>} command
 * @param {readonly string[]} args
 * @returns {Arguments<Flags>}
 * @throws {UsageError}
 */
export function parseCommand({ flags, operandsMax = 0, takesProgram = false, checkOrder }, args) {
  const end = takesProgram ? args.indexOf("--") : -1;
  const table = Object.entries(flags);
  const { tokens, positionals: operands } = parseArgs({
    args: end < 0 ? [...args] : args.slice(0, end),
    options: Object.fromEntries(
      table.map(([name, flag]) => [name, { type: isSwitch(flag) ? "boolean" : "string" }]),
    ),
    strict: false,
    tokens: true,
  });
  /** @type {Record<string, unknown>} */
  const values = Object.fromEntries(
    table.map(([name, flag]) => [name, flag.default ?? (isSwitch(flag) ? false : null)]),
  );
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    const flag = Object.hasOwn(flags, token.name) ? flags[token.name] : undefined;
    if (flag === undefined) throw unknownFlag(args[token.index] ?? "", Object.keys(flags));
    values[token.name] = readValue(flag, token);
  }
  checkOrder?.(tokens);
  expect(operands.length <= operandsMax, `unexpected argument "${operands[operandsMax]}"`);
  return {
    flags: /** @type {Arguments<Flags>["flags"]} */ (values),
    operands,
    program: end < 0 ? null : args.slice(end + 1),
  };
}

/** @param {readonly string[]} args */
export function asksForHelp(args) {
  const end = args.indexOf("--");
  return (end < 0 ? args : args.slice(0, end)).some((word) => word === "--help" || word === "-h");
}

/** @param {Command} command */
export function helpOf(command) {
  const rows = Object.entries(command.flags).map(([name, flag]) => {
    const value = flag.value ?? flag.choices?.join("|");
    const choices = flag.value !== undefined && flag.choices ? `: ${flag.choices.join(", ")}` : "";
    return {
      left: [spelling(name), ...(value === undefined ? [] : [value])].join(" "),
      right: `${flag.help}${choices}${flag.default === undefined ? "" : ` (default: ${flag.default})`}`,
    };
  });
  const width = Math.max(0, ...rows.map(({ left }) => left.length)) + 4;
  const lines = rows.map(({ left, right }) => `  ${left}`.padEnd(width) + wrapped(right, width));
  return [usageOf(command), command.about, lines.join("\n"), command.notes].filter(Boolean).join("\n\n");
}

/** @param {Command} command */
export function usageOf({ name, usage }) {
  return `usage: ${usage.map((form) => `${name} ${form}`.trimEnd()).join("\n       ")}`;
}

/** @param {Flag} flag */
function isSwitch({ value, choices }) {
  return value === undefined && choices === undefined;
}

/** @param {string} name */
function spelling(name) {
  return name.length === 1 ? `-${name}` : `--${name}`;
}

/**
 * @param {string} typed
 * @param {readonly string[]} names
 */
function unknownFlag(typed, names) {
  const flag = typed.replace(/=.*/s, "");
  const near = closest(flag.replace(/^-+/, "").toLowerCase(), names);
  return new UsageError(`unknown flag ${flag}${near === null ? "" : `; did you mean ${spelling(near)}?`}`);
}

/**
 * @param {Flag} flag
 * @param {{ name: string, value?: string | undefined, inlineValue?: boolean | undefined }} token
 */
function readValue(flag, { name, value, inlineValue }) {
  const typed = spelling(name);
  if (isSwitch(flag)) {
    expect(value === undefined, `${typed} takes no value`);
    return true;
  }
  // In `--out --json`, the value is missing.
  expect(value !== undefined && (inlineValue === true || !value.startsWith("--")), `${typed} needs a value`);
  if (flag.choices !== undefined) {
    const chosen = flag.ignores ? value.replace(flag.ignores, "") : value;
    const choice = flag.choices.find((one) => one.toLowerCase() === chosen.toLowerCase());
    expect(choice !== undefined, `${typed} must be one of ${flag.choices.join(", ")}, not "${value}"`);
    return choice;
  }
  if (flag.range === undefined) return value;
  const [min, max] = flag.range;
  const isNumber = (flag.fractions ? /^\d*\.?\d+$/ : /^\d+$/).test(value);
  expect(
    isNumber && Number(value) >= min && Number(value) <= max,
    `${typed} must be a ${flag.fractions ? "" : "whole "}number from ${min} to ${max}, not "${value}"`,
  );
  return Number(value);
}

const LINE_LENGTH_MAX = 100;

/**
 * @param {string} text
 * @param {number} indent of the lines after the first, which begins in the same column
 */
function wrapped(text, indent) {
  const line = new RegExp(`(.{1,${Math.max(30, LINE_LENGTH_MAX - indent)}})(?: |$)|(\\S+) ?`, "g");
  return [...text.matchAll(line)].map(([, fitting, long]) => fitting ?? long).join(`\n${" ".repeat(indent)}`);
}
