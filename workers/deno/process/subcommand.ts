// Parses the command lines of etcd's helpers (`gateway start`, `grpc-proxy start`): one verb, then long
// flags.

import { parseArgs } from "node:util";
import { writeFatal } from "./log.ts";

export interface SubcommandFlag {
  readonly name: string;
  /** "" when there is none; false for a flag without a value. */
  readonly default: string | false;
  readonly help: string;
}

/** By name. A flag without a value is "true" if it was given, else "". */
export type SubcommandFlags = Readonly<Record<string, string>>;

/**
 * Runs a command with its flags, or prints its help.
 * @param words "grpc-proxy start", or one word for a command with flags alone.
 * @returns the exit status.
 */
export async function runSubcommand(
  words: string,
  args: readonly string[],
  flags: readonly SubcommandFlag[],
  run: (flags: SubcommandFlags) => Promise<number>,
): Promise<number> {
  if (args.length === 0 || args.includes("--help") || args.includes("-h")) {
    const lines = flags.map(({ name, default: value, help }) =>
      `  --${name}${value === false ? "" : ` '${value}'`}\n    ${help}`
    );
    console.log([`Usage:\n  ${words} [flags]\n\nFlags:`, ...lines].join("\n"));
    return 0;
  }
  const parsed = readFlags(words, args, flags);
  return "why" in parsed ? fail(parsed.why, 2) : await run(parsed.flags);
}

/**
 * Prints one line: the cause, then what to do.
 * @returns the exit status.
 */
export function fail(message: string, status: number): number {
  writeFatal(message);
  return status;
}

function readFlags(
  words: string,
  args: readonly string[],
  flags: readonly SubcommandFlag[],
): { readonly flags: SubcommandFlags } | { readonly why: string } {
  const [name, verb = ""] = words.split(" ");
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      options: Object.fromEntries(
        flags.map((flag) => [flag.name, { type: flag.default === false ? "boolean" : "string" }]),
      ),
      // As in etcd, flags may come before or after the verb.
      allowPositionals: true,
    });
    if (positionals.join(" ") !== verb) {
      const odd = positionals.find((word) => word !== verb) ?? "";
      return { why: `unknown command "${odd}" for "${name}"; write ${words}` };
    }
    const given = (flag: SubcommandFlag) => String(values[flag.name] ?? (flag.default || ""));
    return { flags: Object.fromEntries(flags.map((flag) => [flag.name, given(flag)])) };
  } catch (error) {
    return { why: `${(error as Error).message.split(/\n|\. /)[0]}; see ${words} --help` };
  }
}
