// Recognizes the commands that start etcd, directly or through sudo, a shell or Docker.

import { CannotTell, checkLimit } from "../cannot_tell.ts";
import { dockerRun } from "./docker.ts";
import {
  baseName,
  type Environment,
  isEtcd,
  type Origin,
  started,
  type Starter,
  startsMember,
} from "./launch.ts";
import { Shell } from "./shell.ts";
import { assignmentIn, hasHole, startOf, type Traced } from "./traced.ts";

/** Programs that run their arguments, with those of their options that take a value. */
const WRAPPERS: ReadonlyMap<string, RegExp> = new Map([
  ["sudo", /^(?:-[ug]|--user|--group)$/],
  ["env", /^-u$/],
  ["nice", /^-n$/],
  ["ionice", /^-[cn]$/],
  ...["nohup", "exec", "setsid", "time"].map((name) => [name, /^$/] as const),
]);

/** Empty if the command starts no member. */
export function startersOf(command: readonly Traced[], inherited: Environment, origin: Origin): Starter[] {
  const { words, env } = unwrapped(command, inherited), [program, ...args] = words;
  if (program === undefined) return [];
  const name = baseName(program.text), { budget, depth = 0, ...place } = origin;
  checkLimit("nesting", depth, startOf(program));
  const isFlotilla = name === "flotilla" && args[0]?.text === "member";
  if (isEtcd(program.text) || isFlotilla) {
    const launch = { ...place, args: args.slice(Number(isFlotilla)), env, isFlotilla };
    return startsMember(launch.args) ? [started(launch)] : [];
  }
  const deeper = { ...origin, depth: depth + 1 };
  if (/^(?:docker|podman|nerdctl)$/.test(name)) {
    const at = args.findIndex(({ text }) => text !== "container");
    return /^(?:run|create)$/.test(args[at]?.text ?? "")
      ? dockerRun(args.slice(at + 1), env, deeper, startersOf)
      : [];
  }
  if (!/^(?:ba|a|da)?sh$/.test(name) || !/^-\w*c$/.test(args[0]?.text ?? "") || args[1] === undefined) {
    return [];
  }
  const starters: Starter[] = [];
  const isValid = new Shell(budget, env).run(args[1], {
    command: (inner, innerEnv) => starters.push(...startersOf(inner, innerEnv, deeper)),
    file: () => {},
  });
  if (!isValid && !hasHole(args[1])) throw new CannotTell("syntax", "shell", startOf(args[1]));
  return starters;
}

/** The command that sudo, env and their like run, and its environment. */
export function unwrapped(command: readonly Traced[], inherited: Environment) {
  let at = 0, env = new Map(inherited);
  for (let takesValue; (takesValue = WRAPPERS.get(baseName(command[at]?.text ?? "")));) {
    const isSudo = baseName(command[at++]!.text) === "sudo";
    let keepsEnv = !isSudo;
    for (; command[at]?.text.startsWith("-"); at += takesValue.test(command[at]!.text) ? 2 : 1) {
      keepsEnv ||= /^-\w*E|^--preserve-env/.test(command[at]!.text);
    }
    if (!keepsEnv) env = new Map();
    for (let variable; command[at] && (variable = assignmentIn(command[at]!)); at++) {
      env.set(variable.name.text, variable);
    }
  }
  return { words: command.slice(at), env };
}
