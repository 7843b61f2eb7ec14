// The commands' `--help` texts for docs/reference.md, with `./flotilla` as the command, as the guides have it.

import assert from "node:assert/strict";
import { commandsOf } from "#core/etcd/ctl/commands.ts";
import type { CtlWorld } from "#core/etcd/ctl/step.ts";
import { commandUsage } from "#core/etcd/ctl/usage.ts";
import { helpOf } from "#workers/command/flags/flags.js";
import { fullOverview } from "#workers/command/flags/overview.js";
import { pathOf } from "#workers/command/project.js";
import { COMMAND as PLAY } from "#workers/command/site/play.js";
import { ELECT_COMMAND, LOCK_COMMAND } from "#workers/tools/ctl/lock_commands.ts";
import { ROLE_COMMANDS } from "#workers/tools/ctl/role_commands.ts";
import { readInput } from "#workers/tools/ctl/standard_streams.ts";
import { USER_COMMANDS } from "#workers/tools/ctl/user_commands.ts";
import { runTask } from "../support/task.ts";

/** A row of `--help --all`: "  sizing      show what a cluster survives, …". */
const COMMAND_ROW = /^ {2}(?<name>\S+) +(?<about>.*)/gm;
/** A row of `ctl --help`: "\tmember add        Adds a member …". */
const CTL_ROW = /^\t(?<name>[a-z-]+(?: [a-z-]+)?) {2}/gm;
/** How a help text can name the command: "deno task ctl", ".\flotilla ctl" or "usage: flotilla site". */
const TYPED_COMMAND = /deno task|\.\\flotilla/g;

/** Every subcommand, in the order of `--help --all`. */
export async function commandHelps() {
  const helps = [];
  for (const row of fullOverview().matchAll(COMMAND_ROW)) {
    const { name, about } = row.groups!;
    const printed = await printedHelp(name!);
    helps.push({ name: name!, about: about!, help: printed.replace(TYPED_COMMAND, "./flotilla") });
  }
  return helps;
}

async function printedHelp(name: string): Promise<string> {
  // In a clone, the task `play` is the development server.
  if (name === "play") return helpOf(PLAY);
  const { code, stdout, stderr } = await runTask([name, "--help"], { cwd: pathOf("") });
  assert.equal(code, 0, `${name} --help failed: ${stderr}`);
  return stdout;
}

/** Every subcommand that `ctl --help` lists. A process for each of them would take over ten seconds. */
export function ctlSubcommandHelps(ctlHelp: string) {
  const commands = [LOCK_COMMAND, ELECT_COMMAND, ...USER_COMMANDS, ...ROLE_COMMANDS];
  const program = { name: "./flotilla ctl", variable: () => undefined, readInput, commands };
  const world: CtlWorld = { endpoints: [], processes: [], unixSeconds: 0, program };
  return [...ctlHelp.matchAll(CTL_ROW)].map((row) => {
    const name = row.groups!.name!;
    const command = commandsOf(world).find(({ path }) => path.join(" ") === name);
    assert.ok(command, `ctl --help lists "${name}", but no table has it`);
    return { name, help: commandUsage(command, world) };
  });
}
