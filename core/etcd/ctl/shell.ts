// Runs one line of input: finds its program and executes it. "etcdctl" may be left out before one of its
// commands.

import { editDistance } from "../../base/edit_distance.js";
import { type CtlCall, FORMATS } from "./call.ts";
import {
  COMMANDS,
  commandsOf,
  findCommand,
  GLOBAL_FLAGS,
  missingCommands,
  topWords,
  withFullNames,
} from "./commands.ts";
import { parseFlags } from "./flag_words.ts";
import { runGoreman } from "./procfile.ts";
import { CtlFailure, type CtlRun, type CtlWorld, EXIT, print, printError } from "./step.ts";
import { refuseUnsupported, unsupported } from "./unsupported.ts";
import { commandUsage, groupUsage, rootUsage } from "./usage.ts";
import { splitWords } from "./words.ts";

/** Cobra, which suggests commands for etcdctl, counts two swapped letters as two edits. */
const COBRA_SWAP_COST = 2;

/** Exit code of a shell for an unknown program. */
const NOT_FOUND = 127;

/**
 * Runs a line. A copied prompt ("$ "), environment variables in front ("ETCDCTL_API=3") and a path before the
 * program are ignored. An empty line or a comment has no effect.
 */
export function* runLine(line: string, world: CtlWorld): CtlRun {
  const split = splitWords(
    line.trim().replace(/^[$#%]\s+(?=\S)/, (prompt) => (prompt.startsWith("#") ? prompt : "")),
  );
  if (split.kind === "open") {
    yield* printError(`a ${split.quote} is opened and not closed`);
    return EXIT.error;
  }
  const begins = split.words.findIndex((word) => !/^[A-Za-z_]\w*=/.test(word));
  return begins < 0 ? EXIT.success : yield* runWords(split.words.slice(begins), world);
}

/** Runs a program with its arguments. */
export function* runWords(words: readonly string[], world: CtlWorld): CtlRun {
  const [first = "", ...rest] = words;
  if (first === "export") return EXIT.success;
  const program = first.slice(first.lastIndexOf("/") + 1);
  try {
    if (program === "etcdctl") return yield* runEtcdctl(rest, world);
    if (program === "goreman") return yield* runGoreman(rest, world);
    if (program === "help") return yield* runHelp(rest, world);
    if (topWords().includes(first) || first.startsWith("-")) return yield* runEtcdctl(words, world);
    yield* printError(`${first}: command not found`);
    return NOT_FOUND;
  } catch (error) {
    if (!(error instanceof CtlFailure)) throw error;
    if (error.message !== "") yield* printError(`Error: ${error.message}`);
    return error.exitCode;
  }
}

/** Prepends "etcdctl" where it was omitted, so that the line works in a real shell. */
export function withProgram(line: string): string {
  const text = line.trim().replace(/^\$\s+/, "");
  return topWords().includes(text.split(/\s/)[0] ?? "") ? `etcdctl ${text}` : text;
}

/** Splits pasted text into lines. A line that ends in a backslash continues in the next. */
export function pastedLines(text: string): readonly string[] {
  return text.replaceAll("\r", "").replace(/\\\n\s*/g, "").split("\n");
}

function* runEtcdctl(words: readonly string[], world: CtlWorld): CtlRun {
  const parsed = yield* parseEtcdctl(words, world);
  if (typeof parsed === "number") return parsed;
  return (yield* findCommand(parsed.path, COMMANDS)!.run(parsed.call)) ?? EXIT.success;
}

/**
 * @returns the command to run, or the exit code after printing help or an error.
 * @throws CtlFailure
 */
export function* parseEtcdctl(
  words: readonly string[],
  world: CtlWorld,
): CtlRun<number | { readonly path: readonly string[]; readonly call: CtlCall }> {
  const commandWords = withFullNames(plainWords(words, world), world);
  const [first = ""] = commandWords;
  if (first === "" || first === "help") {
    return words.includes("help") || words.length === 0 || words.includes("-h") || words.includes("--help")
      ? yield* runHelp(commandWords.slice(1), world)
      : yield* flagsAlone(words, world);
  }
  if (missingCommands(world).includes(first)) throw unsupported(first, world);
  refuseUnsupported(first, words, world);
  const command = findCommand(commandWords, commandsOf(world));
  if (command === null) return yield* unknownCommand(commandWords, world);

  const parsed = parseFlags(words, [...command.flags, ...GLOBAL_FLAGS]);
  if ("why" in parsed) {
    yield* printError(`Error: ${parsed.why}`);
    yield* printError(commandUsage(command, world));
    return EXIT.error;
  }
  const flags = new Map([...flagsOfVariables(world), ...parsed.flags]);
  if (flags.get("help") === "true") return yield* printed(commandUsage(command, world));
  if (flags.get("write-out") === "protobuf") throw unsupported("--write-out=protobuf", world);
  const format = FORMATS.find((name) => name === (flags.get("write-out") ?? "simple"));
  if (format === undefined) throw new CtlFailure("unsupported output format", EXIT.badFeature);
  const endpoints = flags.get("endpoints")?.split(",").map((one) => one.trim()).filter((one) => one !== "");
  if (endpoints?.length === 0) throw new CtlFailure("etcdclient: no available endpoints", EXIT.badConnection);
  const call = {
    world,
    endpoints: endpoints ?? world.endpoints,
    format,
    hex: flags.get("hex") === "true",
    // Flags may stand between the command's words, too.
    args: parsed.rest.slice(command.path.length),
    flags,
  };
  return { path: command.path, call };
}

/** ETCDCTL_DIAL_TIMEOUT stands for --dial-timeout. A flag overrides its variable, where etcdctl refuses both. */
function flagsOfVariables(world: CtlWorld): (readonly [string, string])[] {
  if (world.program?.variable("ETCDCTL_API") === "2") throw unsupported("ETCDCTL_API=2", world);
  if (world.program?.variable("ETCDCTL_DISCOVERY_SRV")) throw unsupported("ETCDCTL_DISCOVERY_SRV", world);
  return GLOBAL_FLAGS.flatMap((spec) => {
    const name = `ETCDCTL_${spec.name.toUpperCase().replaceAll("-", "_")}`,
      value = world.program?.variable(name);
    const parsed = parseFlags(value ? [`--${spec.name}=${value}`] : [], [spec]);
    if ("why" in parsed) throw new CtlFailure(`${name}: ${parsed.why}`, EXIT.error);
    return [...parsed.flags];
  });
}

function* runHelp(typed: readonly string[], world: CtlWorld): CtlRun {
  const words = withFullNames(typed, world), commands = commandsOf(world);
  const command = findCommand(words, commands);
  if (command !== null) return yield* printed(commandUsage(command, world));
  const [group = ""] = words;
  return yield* printed(topWords(commands).includes(group) ? groupUsage(group, world) : rootUsage(world));
}

function* printed(text: string): CtlRun {
  yield* print(text);
  return EXIT.success;
}

/** Flags without a command: an error in them, or the help text. */
function* flagsAlone(words: readonly string[], world: CtlWorld): CtlRun {
  const parsed = parseFlags(words, GLOBAL_FLAGS);
  if ("why" in parsed) throw new CtlFailure(parsed.why, EXIT.error);
  return yield* printed(rootUsage(world));
}

function* unknownCommand(words: readonly string[], world: CtlWorld): CtlRun {
  const [first = ""] = words;
  // A word that only groups commands prints the list of them.
  const commands = commandsOf(world), tops = topWords(commands);
  if (tops.includes(first)) return yield* printed(groupUsage(first, world));
  const near = [...new Set([...tops, "auth"])].filter((known) =>
    editDistance(first.toLowerCase(), known, COBRA_SWAP_COST) <= 2 || known.startsWith(first.toLowerCase())
  );
  // Unlike etcdctl, a process also suggests "endpoint status" for "status".
  if (world.program) {
    near.push(...commands.filter(({ path }) => path[1] === first).map(({ path }) => path.join(" ")));
  }
  const hint = near.length === 0
    ? ""
    : `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join("")}`;
  throw new CtlFailure(
    `unknown command "${first}" for "etcdctl"${hint}\nRun '${
      world.program?.name ?? "etcdctl"
    } --help' for usage.`,
    EXIT.error,
  );
}

/** All words that are neither flags nor values of flags, in order. */
function plainWords(words: readonly string[], world: CtlWorld): readonly string[] {
  const plain: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === "--") return [...plain, ...words.slice(at + 1)];
    if (!word.startsWith("-")) plain.push(word);
    else if (takesNext(word, words[at + 1] ?? "", world)) at += 1;
  }
  return plain;
}

/** A command's flags may stand before its name, so those of every command count. */
function takesNext(flag: string, next: string, world: CtlWorld): boolean {
  // "--name=value" and "-wjson" have their values, and "-" is an argument.
  if (flag.includes("=") || (!flag.startsWith("--") && flag.length !== 2)) return false;
  const commands = commandsOf(world);
  const spec = [...GLOBAL_FLAGS, ...commands.flatMap(({ flags }) => flags)]
    .find(({ name, short }) => flag === `--${name}` || flag === `-${short}`);
  if (spec !== undefined) return spec.kind !== "bool";
  // The error should name the unknown flag, and not take its value for a command.
  return !commands.some(({ path }) => path.includes(next));
}
