// Completion of the last word: commands, flags, their values, keys, members.

import { shellWord } from "../../base/shell_word.ts";
import { COMMANDS, findCommand, GLOBAL_FLAGS, topWords } from "./commands.ts";
import type { FlagSpec } from "./flag_words.ts";
import { splitWords } from "./words.ts";

export interface CompletionWorld {
  readonly keys: readonly string[];
  readonly endpoints: readonly string[];
  readonly members: readonly { readonly name: string; readonly id: string }[];
  readonly leases: readonly string[];
  readonly processes: readonly string[];
}

export interface Suggestion {
  /** Replaces the last word. */
  readonly text: string;
  /** A description in etcdctl's terms; empty for keys and names. */
  readonly about: string;
}

export interface Completion {
  /** Start of the last word. */
  readonly from: number;
  readonly suggestions: readonly Suggestion[];
}

const SUGGESTIONS_MAX = 12;

const FLAG_VALUES: Readonly<Record<string, readonly Suggestion[]>> = {
  "write-out": plainWords(["table", "json", "fields", "simple"]),
  consistency: [
    { text: "s", about: "serializable, a local read that may be stale" },
    { text: "l", about: "linearizable, confirmed by a quorum (the default)" },
  ],
  order: plainWords(["ASCEND", "DESCEND"]),
  "sort-by": plainWords(["KEY", "VALUE", "VERSION", "CREATE", "MODIFY"]),
};

/** Suggestions without a description. */
export function plainWords(texts: readonly string[]): readonly Suggestion[] {
  return texts.map((text) => ({ text, about: "" }));
}

/** @param line the text before the cursor. */
export function complete(line: string, world: CompletionWorld): Completion {
  const from = line.lastIndexOf(" ") + 1;
  const typed = line.slice(from);
  const before = line.slice(0, from).split(" ").filter((word) => word !== "" && word !== "$");
  const fits = ({ text }: Suggestion) =>
    text !== typed && (text.startsWith(typed) || unquote(text).startsWith(typed));
  const suggestions = candidates(before, typed, world).filter(fits).slice(0, SUGGESTIONS_MAX);
  return { from, suggestions };
}

function candidates(before: readonly string[], typed: string, world: CompletionWorld): readonly Suggestion[] {
  const [program, ...rest] = before;
  if (program === undefined) {
    return [
      { text: "etcdctl", about: "the cluster’s client" },
      { text: "goreman", about: "starts and stops members" },
      ...plainWords(["help", "clear"]),
      ...groups([]),
    ];
  }
  if (program === "goreman") return goremanWords(rest, world);
  const words = program === "etcdctl" || program === "help" ? rest : before;
  const plain = words.filter((word) => !word.startsWith("-"));
  const command = findCommand(plain, COMMANDS);
  const flags = [...(command?.flags ?? []), ...GLOBAL_FLAGS];
  const value = flagValues(words, typed, flags, world);
  if (value !== null) return value;
  if (typed.startsWith("-")) return flags.map(asFlag);
  if (command === null) return groups(plain);
  return argumentsOf(command.path.join(" "), world);
}

/** The next word of commands that begin with `path`. */
function groups(path: readonly string[]): readonly Suggestion[] {
  if (path.length === 0) {
    return topWords().map((text) => ({
      text,
      about: COMMANDS.find(({ path: [only, more] }) => only === text && more === undefined)?.about ?? "",
    }));
  }
  return COMMANDS.filter((command) =>
    path.every((word, at) => command.path[at] === word) && command.path.length > path.length
  )
    .map((command) => ({ text: command.path[path.length]!, about: command.about }));
}

function goremanWords(rest: readonly string[], world: CompletionWorld): readonly Suggestion[] {
  const [verb, command] = rest;
  if (verb === undefined) return plainWords(["check", "run"]);
  const isCommand = verb === "run" && command === undefined;
  return plainWords(isCommand ? ["stop", "start", "restart", "status", "list"] : world.processes);
}

function flagValues(
  words: readonly string[],
  typed: string,
  flags: readonly FlagSpec[],
  world: CompletionWorld,
): readonly Suggestion[] | null {
  const glued = /^--?([\w-]+)=/.exec(typed);
  const last = words[words.length - 1] ?? "";
  const name = glued?.[1] ?? (last.startsWith("-") && !last.includes("=") ? last.replace(/^-+/, "") : null);
  const spec = flags.find((flag) => flag.name === name || flag.short === name);
  if (spec === undefined || spec.kind === "bool") return null;
  const values = spec.name === "endpoints"
    ? plainWords(world.endpoints)
    : spec.name === "lease"
    ? plainWords(world.leases)
    : FLAG_VALUES[spec.name] ?? [];
  return glued === null ? values : values.map(({ text, about }) => ({ text: glued[0] + text, about }));
}

function argumentsOf(command: string, world: CompletionWorld): readonly Suggestion[] {
  if (/^(get|put|del|watch)$/.test(command)) return plainWords(world.keys.map((key) => shellWord(key)));
  if (/^(member (remove|promote|update)|move-leader)$/.test(command)) {
    return world.members.map(({ id, name }) => ({ text: id, about: name }));
  }
  return /^lease (revoke|timetolive|keep-alive)$/.test(command) ? plainWords(world.leases) : [];
}

/** The text of a quoted word. */
function unquote(text: string): string {
  const split = splitWords(text);
  return split.kind === "words" ? split.words[0] ?? "" : text;
}

function asFlag({ name, kind, about }: FlagSpec): Suggestion {
  return { text: kind === "bool" ? `--${name}` : `--${name}=`, about };
}
