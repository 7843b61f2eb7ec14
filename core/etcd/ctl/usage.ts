// The texts of `help` and `--help`.

import { commandsOf, CTL_API_VERSION, CTL_VERSION, GLOBAL_FLAGS, missingCommands } from "./commands.ts";
import type { CommandSpec, FlagSpec } from "./flag_words.ts";
import type { CtlWorld } from "./step.ts";

export function rootUsage(world: CtlWorld): string {
  const { program } = world;
  return [
    "NAME:",
    "\tetcdctl - A simple command line client for etcd3.",
    "",
    "USAGE:",
    ...program ? examplesOf(program.name, missingCommands(world)) : ["\tetcdctl [flags]"],
    "",
    "VERSION:",
    `\t${CTL_VERSION}`,
    "",
    "API VERSION:",
    `\t${CTL_API_VERSION}`,
    "",
    "COMMANDS:",
    ...commandLines([...commandsOf(world)].sort((a, b) => (a.path.join(" ") < b.path.join(" ") ? -1 : 1))),
    "",
    "OPTIONS:",
    ...flagLines(GLOBAL_FLAGS),
  ].join("\n");
}

function examplesOf(program: string, missing: readonly string[]): string[] {
  return [
    ...["put hello world", "get hello", "endpoint status --cluster -w table"].map((words) =>
      `\t${program} ${words}`
    ),
    "",
    "\tThis is Flotilla's own etcdctl. Each option is also a variable, such as ETCDCTL_ENDPOINTS.",
    `\tOnly the real one has ${missing.join(", ")}.`,
  ];
}

/** For a word that only groups commands: "member", "lease", "endpoint", "alarm". */
export function groupUsage(group: string, world: CtlWorld): string {
  const commands = commandsOf(world).filter(({ path }) => path[0] === group && path.length > 1);
  return [
    "NAME:",
    `\t${group}`,
    "",
    "USAGE:",
    `\t${world.program?.name ?? "etcdctl"} ${group} <subcommand> [flags]`,
    "",
    "COMMANDS:",
    ...commandLines(commands.map((command) => ({ ...command, path: command.path.slice(1) }))),
  ].join("\n");
}

export function commandUsage(command: CommandSpec, { program }: CtlWorld): string {
  const name = command.path.join(" ");
  return [
    "NAME:",
    `\t${name} - ${command.about}`,
    "",
    "USAGE:",
    `\t${
      [program?.name ?? "etcdctl", name, command.usage, "[flags]"].filter((part) => part !== "").join(" ")
    }`,
    ...(command.flags.length === 0 ? [] : ["", "OPTIONS:", ...flagLines(command.flags)]),
  ].join("\n");
}

function commandLines(commands: readonly Pick<CommandSpec, "path" | "about">[]): string[] {
  const width = Math.max(...commands.map(({ path }) => path.join(" ").length));
  return commands.map(({ path, about }) => `\t${path.join(" ").padEnd(width + 2)}${about}`);
}

function flagLines(flags: readonly FlagSpec[]): string[] {
  const heads = flags.map(({ name, short, shownDefault }) =>
    `  ${short === undefined ? "    " : `-${short}, `}--${name}${shownDefault}`
  );
  const width = Math.max(...heads.map((head) => head.length));
  return flags.map(({ about }, at) => `${heads[at]!.padEnd(width + 2)}${about}`);
}
