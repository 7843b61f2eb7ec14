// The commands of this etcdctl.

import { bool, type CtlCommand, text, time } from "./call.ts";
import { CLUSTER_COMMANDS } from "./cluster_commands.ts";
import { ENDPOINT_COMMANDS } from "./endpoint_commands.ts";
import type { CommandSpec, FlagSpec } from "./flag_words.ts";
import { KV_COMMANDS } from "./kv_commands.ts";
import { LEASE_COMMANDS } from "./lease_commands.ts";
import { SNAPSHOT_COMMANDS } from "./snapshot_commands.ts";
import { type CtlWorld, print } from "./step.ts";
import { TXN_COMMAND } from "./txn_command.ts";
import { UNSUPPORTED_COMMANDS } from "./unsupported.ts";
import { WATCH_COMMAND } from "./watch_command.ts";

/** The output of `etcdctl version`: the release that has these commands. */
export const CTL_VERSION = "3.4.23";
export const CTL_API_VERSION = "3.4";

const VERSION_COMMAND: CtlCommand = {
  path: ["version"],
  about: "Prints etcdctl's version",
  usage: "",
  flags: [],
  *run() {
    yield* print(`etcdctl version: ${CTL_VERSION}\nAPI version: ${CTL_API_VERSION}`);
  },
};

/** In the order in which etcdctl registers them, which is also the order of its suggestions. */
const ORDER = [
  ...["get", "put", "del", "txn", "compaction", "alarm", "defrag", "endpoint", "move-leader", "watch"],
  ...["version", "lease", "member", "snapshot"],
];
export const COMMANDS: readonly CtlCommand[] = [
  ...KV_COMMANDS,
  TXN_COMMAND,
  ...CLUSTER_COMMANDS,
  ...ENDPOINT_COMMANDS,
  WATCH_COMMAND,
  VERSION_COMMAND,
  ...LEASE_COMMANDS,
  ...SNAPSHOT_COMMANDS,
].sort((a, b) => ORDER.indexOf(a.path[0]!) - ORDER.indexOf(b.path[0]!));

/** Flags of every command. In a page, those for TLS and connections have no effect. */
export const GLOBAL_FLAGS: readonly FlagSpec[] = [
  { ...text("endpoints", "127.0.0.1:2379", "client URLs of the members to use"), kind: "list" },
  { ...text("write-out", "simple", "fields, json, simple or table"), short: "w" },
  bool("hex", "print bytes as hex"),
  time("command-timeout", "5s", "how long to wait for an answer"),
  time("dial-timeout", "2s", "how long a login may take, if longer than --command-timeout"),
  time("keepalive-time", "2s", "accepted, without effect"),
  time("keepalive-timeout", "6s", "accepted, without effect"),
  bool("debug", "accepted, without effect"),
  {
    ...bool("insecure-transport", "no TLS, unless an endpoint or a certificate asks for it"),
    shownDefault: "[=true]",
  },
  bool("insecure-skip-tls-verify", "trust any certificate"),
  text("cacert", "", "certificates to trust"),
  text("cert", "", "this client's certificate"),
  text("key", "", "this client's key"),
  text("user", "", "username[:password]"),
  text("password", "", "password for authentication"),
  bool("help", "print the command's usage", "h"),
];

export function commandsOf({ program }: CtlWorld): readonly CommandSpec[] {
  return [...COMMANDS, ...program?.commands ?? []];
}

/** The first words of the real etcdctl's other commands. */
export function missingCommands(world: CtlWorld): readonly string[] {
  const known = topWords(commandsOf(world));
  return UNSUPPORTED_COMMANDS.filter((name) => !known.includes(name));
}

/** The command at the beginning of these words; the longest one counts. */
export function findCommand<Command extends CommandSpec>(
  words: readonly string[],
  commands: readonly Command[],
): Command | null {
  const found = commands.filter(({ path }) => path.every((word, at) => words[at] === word));
  return found.reduce<Command | null>(
    (best, command) => (best === null || command.path.length > best.path.length ? command : best),
    null,
  );
}

/** Expands unambiguous prefixes of command names, as the real etcdctl does. */
export function withFullNames(words: readonly string[], world: CtlWorld): readonly string[] {
  const paths = [
    ...commandsOf(world).map(({ path }) => path),
    ...missingCommands(world).map((name) => [name]),
  ];
  const full = [...words];
  for (const [at, word] of words.entries()) {
    const names = new Set(
      paths.filter((path) => path.length > at && path.slice(0, at).every((name, i) => name === full[i]))
        .map((path) => path[at]!),
    );
    if (names.has(word)) continue;
    const meant = word === "" ? [] : [...names].filter((name) => name.startsWith(word));
    if (meant.length !== 1) break;
    full[at] = meant[0]!;
  }
  return full;
}

/** First words of commands, each once: "get", "member", … */
export function topWords(commands: readonly CommandSpec[] = COMMANDS): readonly string[] {
  return [...new Set(commands.map(({ path }) => path[0]!))];
}
