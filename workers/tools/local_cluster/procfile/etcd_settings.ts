// Finds the etcd that a Procfile's line starts, and reads its settings with a member's own readers. Whether that
// process is a member is for its cluster's member list to say.

import { basename, resolve } from "node:path";
import { FlagReader, type GivenFlags, readArguments, readEnvironment } from "#core/etcd/flags/flag_reader.ts";
import { configFileOf } from "#core/etcd/flags/flags.ts";
import { type Endpoint, isLoopback, isWildcardHost, urlOf } from "#core/etcd/flags/urls.ts";
import { hostArguments, readShorthand } from "#core/etcd/join/shorthand.ts";
import { readConfigFile } from "#workers/deno/start/config_file.ts";
import { HOST } from "../processes/members.ts";
import { commandsOfLine, type LineCommand, UNKNOWN } from "./line_commands.ts";

export interface EtcdSettings {
  /** Null if only the member list can tell. */
  readonly name: string | null;
  /** Where it takes plain HTTP on loopback. */
  readonly clientUrl: string;
  /** Where its peer port takes connections on loopback; null if it takes none. */
  readonly peerListener: string | null;
  readonly advertisedPeerUrls: readonly string[];
  readonly isProxy: boolean;
}

/** Words before a program that only start it. */
const WRAPPER = /^(?:exec|env|nice|nohup|command|time|\w+=.*)$/s;
const SHELL = /^(?:ba|da|z)?sh$/;

/** Null if the line starts no etcd whose client URL this command can tell and use. */
export async function etcdOfLine(
  line: string,
  place: Omit<LineCommand, "words">,
): Promise<EtcdSettings | null> {
  for (const command of await commandsOfLine(line, place)) {
    const settings = await etcdOfCommand(command);
    if (settings !== null) return settings;
  }
  return null;
}

async function etcdOfCommand({ words, env: inherited, cwd }: LineCommand): Promise<EtcdSettings | null> {
  const start = words.findIndex((word) => !WRAPPER.test(word));
  if (start < 0) return null;
  const assigned = words.slice(0, start).map((word) => /^(\w+)=(.*)$/s.exec(word)?.slice(1) ?? []);
  const env = { ...inherited, ...Object.fromEntries(assigned.filter(({ length }) => length > 0)) };
  const programs = words.slice(start).map((word) => word.startsWith("-") ? word : basename(word, ".exe"));
  if (SHELL.test(programs[0]!) && programs[1] === "-c") {
    return await etcdOfLine(words[start + 2] ?? "", { env, cwd });
  }
  for (const [at, program] of programs.entries()) {
    const isMemberTask = program === "member" && ["flotilla", "task"].includes(programs[at - 1] ?? "");
    const args = words.slice(start + at + 1);
    // A word without a dash is a subcommand, such as gateway.
    if (!(isMemberTask || /^(?!-).*etcd/.test(program)) || args[0]?.startsWith("-") === false) continue;
    // Another program, such as sudo or a script, may pass on no variables, and add flags of its own.
    const isDirect = isMemberTask || (at === 0 && program === "etcd");
    const given = givenFlags(args, { env: new Map(isDirect ? Object.entries(env) : []), cwd });
    if (given !== null && (isDirect || given.values.has("advertise-client-urls"))) return settingsIn(given);
  }
  return null;
}

/** A flag that only another release of etcd has does no harm here. */
function givenFlags(
  args: readonly string[],
  { env, cwd }: { readonly env: ReadonlyMap<string, string>; readonly cwd: string },
): GivenFlags | null {
  const shorthand = readShorthand(args, env);
  // --join chooses a free port when it runs.
  if (shorthand?.kind === "shorthand" && shorthand.join.length > 0 && !shorthand.host?.port) return null;
  const given = readArguments(shorthand?.kind === "shorthand" ? hostArguments(shorthand) : args);
  if (given.asked !== null) return null;
  readEnvironment(env, given);
  const path = configFileOf(args, env);
  if (path === "") return given;
  const file = readConfigFile(resolve(cwd, path));
  if (file.kind === "refused") return null;
  return {
    ...given,
    values: new Map(file.values.entries().map(([name, text]) => [name, { text, source: path }])),
  };
}

function settingsIn(given: GivenFlags): EtcdSettings | null {
  const reader = new FlagReader(given);
  const clientUrl = loopbackUrl(reader.urls("listen-client-urls").filter(({ scheme }) => scheme === "http"));
  if (clientUrl === null) return null;
  const name = reader.text("name"), isProxy = reader.text("proxy") !== "off";
  return {
    name: reader.isGiven("name") && !name.includes(UNKNOWN) ? name : null,
    clientUrl,
    peerListener: loopbackUrl(reader.urls("listen-peer-urls")),
    advertisedPeerUrls: reader.list("initial-advertise-peer-urls"),
    isProxy,
  };
}

function loopbackUrl(listeners: readonly Endpoint[]): string | null {
  const found = listeners.find(({ scheme, host, port }) =>
    scheme.startsWith("http") && port > 0 && host !== "::1" && (isLoopback(host) || isWildcardHost(host))
  );
  if (found === undefined) return null;
  return isWildcardHost(found.host) ? urlOf(HOST, found.port).replace("http", found.scheme) : found.url;
}
