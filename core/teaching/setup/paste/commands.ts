// Recognizes the commands that start etcd, directly or through sudo, a shell or Docker.

import { CannotTell, checkLimit } from "../cannot_tell.ts";
import { dockerRun } from "./docker.ts";
import {
  baseName,
  type Environment,
  isEtcd,
  type Origin,
  type Starter,
  starterOf,
  startsMember,
} from "./launch.ts";
import { Shell } from "./shell.ts";
import { hasUnresolved, startOf, type Traced } from "./traced.ts";
import { unwrapped } from "./wrappers.ts";

const CONTAINER_TOOLS = ["docker", "podman", "nerdctl"];
const SHELLS = ["sh", "bash", "ash", "dash"];
/** `-c`, also as the last of several options, such as `-ec`. */
const SCRIPT_OPTION = /^-\w*c$/;

/** Empty if the command starts no member. */
export function startersOf(command: readonly Traced[], inherited: Environment, origin: Origin): Starter[] {
  const { words, env } = unwrapped({ words: command, env: inherited });
  const [program, ...args] = words;
  if (program === undefined) return [];
  const depth = origin.depth ?? 0;
  checkLimit("nesting", depth, startOf(program));
  const inside = { ...origin, depth: depth + 1 };
  const name = baseName(program.text);
  if (isEtcd(program.text)) return memberStarters({ args, env, isFlotilla: false }, origin);
  if (name === "flotilla" && args[0]?.text === "member") {
    return memberStarters({ args: args.slice(1), env, isFlotilla: true }, origin);
  }
  if (CONTAINER_TOOLS.includes(name)) return containerStarters(args, env, inside);
  if (SHELLS.includes(name)) return scriptStarters(args, env, inside);
  return [];
}

function memberStarters(
  start: { readonly args: readonly Traced[]; readonly env: Environment; readonly isFlotilla: boolean },
  { budget: _budget, depth: _depth, ...place }: Origin,
): Starter[] {
  return startsMember(start.args) ? [starterOf({ ...place, ...start })] : [];
}

/** `docker run`, `docker create`, and the same after `docker container`. */
function containerStarters(args: readonly Traced[], env: Environment, origin: Origin): Starter[] {
  const [subcommand, ...rest] = args[0]?.text === "container" ? args.slice(1) : args;
  const createsContainer = subcommand?.text === "run" || subcommand?.text === "create";
  return createsContainer ? dockerRun(rest, env, origin, startersOf) : [];
}

/** `sh -c SCRIPT`. */
function scriptStarters([option, script]: readonly Traced[], env: Environment, origin: Origin): Starter[] {
  if (script === undefined || !SCRIPT_OPTION.test(option!.text)) return [];
  const starters: Starter[] = [];
  const isValid = new Shell(origin.budget, env).run(script, {
    command: (words, scriptEnv) => starters.push(...startersOf(words, scriptEnv, origin)),
    file() {},
  });
  if (!isValid && !hasUnresolved(script)) throw new CannotTell("syntax", "shell", startOf(script));
  return starters;
}
