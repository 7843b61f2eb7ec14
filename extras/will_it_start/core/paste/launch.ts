// The data that the readers of all pasted formats produce. A `Launch` is one start of etcd, with its arguments, its
// environment and its place in the paste. A `Starter` is a command, unit or container that yields launches once it
// is paired with its file of variables.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import type { Doubt } from "../cannot_tell.ts";
import type { ExpansionBudget } from "./budget.ts";
import type { Span, Traced } from "./traced.ts";
import { scalarsOf, type YamlMap } from "./yaml_tree.ts";

/** How the member is written. "environment" is a file of `ETCD_…=` lines, and "unit" is a systemd unit. */
export type Form = "shell" | "environment" | "yaml" | "unit" | "procfile" | "docker" | "compose";

export interface Variable {
  readonly name: Traced;
  readonly value: Traced;
}
export type Environment = ReadonlyMap<string, Variable>;

export interface Launch {
  readonly form: Form;
  /** The text that describes this member. Several members may share it. */
  readonly span: Span;
  /** The unit or command that reads this member's file. */
  readonly starter?: Span | undefined;
  /** The paths that the paste gives this member's file. */
  readonly paths?: readonly string[];
  readonly args: readonly Traced[];
  readonly env: Environment;
  /** The content of --config-file. */
  readonly file?: ConfigFile;
  readonly container?: Container;
  /** The machine in the shell prompt, such as "db1" in `root@db1:~#`. */
  readonly host?: string;
  /** The offset at which a line lacks its backslash, so that the flags after it are lost. */
  readonly cutAt?: number;
  /** The shell's operator at that offset, if it ends the command and no line break does. */
  readonly cutBy?: string;
  /** The backslashes that a blank disables. The other fields are read as if they continued their lines. */
  readonly spacedBackslashes?: readonly SpacedBackslash[];
  /** The command runs Flotilla's member, which accepts more than etcd. */
  readonly isFlotilla?: boolean;
  /** The settings in its file that a `#` disables. */
  readonly commentedOut?: readonly CommentedOut[];
  /** Set if the text does not show all that etcd gets. */
  readonly doubt?: Doubt | undefined;
  /** Each of these leaves only one variable open. */
  readonly variableDoubts?: readonly Doubt[];
}

/** A file of variables or YAML, before it is known which command reads it. */
export interface PastedFile {
  readonly text: Traced;
  readonly span: Span;
  /** From the heading or the command before it; empty if unknown. */
  readonly path: string;
  /** A line of `---` separates it from the file before it. */
  readonly isAfterSeparator: boolean;
  readonly doubt: Doubt | undefined;
}

/** A backslash that does not continue its line, because a blank follows it. */
export interface SpacedBackslash {
  /** The offset of the backslash. */
  readonly at: number;
  /** The rest of its line: blanks, and perhaps a comment. */
  readonly rest: string;
  /** What must go: that rest, and the backslash too if the command ends on this line anyway. */
  readonly surplus: Span;
  /** Its own line, and the one that it was meant to join. */
  readonly lines: Span;
  /** The program that gets the escaped blank as a word of its own, and refuses it. Null if that is not certain. */
  readonly refusedBy: "etcd" | "docker" | null;
}

/** A line such as `#ETCD_NAME=db1`. */
export interface CommentedOut {
  readonly flag: string;
  readonly value: string;
  /** The `#`, with the blanks after it. */
  readonly hash: Span;
}

export interface ConfigFile {
  readonly entries: YamlMap["entries"];
  /** The keys whose colon YAML does not accept, such as the `name:` of `name:db1`. */
  readonly brokenKeys: readonly Traced[];
}

/** What a command's launches take from the text around it. */
export interface Origin extends Pick<Launch, "form" | "span" | "host" | "cutAt" | "container"> {
  readonly budget: ExpansionBudget;
  /** How many shells and containers the command is nested in. */
  readonly depth?: number;
}

export interface Container {
  readonly image: Traced;
  /** The image is not etcd's own, so its entry point may be a script that adds settings. */
  readonly mayAddSettings: boolean;
  /** Identifies the Compose file that has this service. It is empty for `docker run`. */
  readonly project: string;
  readonly name: string;
  /** The host names under which the other containers of its networks find it. */
  readonly names: readonly string[];
  readonly addresses: readonly string[];
  /** "host" for the machine's own network, and "bridge" for Docker's default, which resolves no names. */
  readonly networks: readonly string[];
  readonly ports: readonly PublishedPort[];
  readonly volumes: readonly { readonly source: string; readonly target: string }[];
  /** The variables that are passed without a value, as in `-e ETCD_NAME`, and that the paste does not set. */
  readonly bareVariables: readonly Traced[];
  /** Set if its names, addresses, networks and ports are unknown. */
  readonly doubt?: Doubt;
}

/** Docker's `-p host:outer:inner`. */
export interface PublishedPort {
  /** The machine's address on which the port is published, or empty for all of them. */
  readonly host: string;
  /** The port on the machine, or 0 if Docker picks one. */
  readonly outer: number;
  /** The port in the container. */
  readonly inner: number;
  readonly at: number;
}

/** A command, unit or container. What it starts may depend on a file of variables, so it starts on demand. */
export interface Starter {
  readonly span: Span;
  readonly environmentFiles: readonly string[];
  /** Whether it starts without those files too. */
  readonly areFilesOptional: boolean;
  /** @param file the content of its file of variables, or null if the paste has none. */
  readonly start: (file: Traced | null) => readonly Launch[];
}

/** A starter for a launch that needs no file. */
export function starterOf(launch: Launch): Starter {
  return { span: launch.span, environmentFiles: [], areFilesOptional: true, start: () => [launch] };
}

/** A member of which only the place is known. */
export function unreadableLaunch(span: Span, doubt: Doubt): Launch {
  return { form: "shell", span, args: [], env: new Map(), doubt };
}

export function unreadableStarter(span: Span, doubt: Doubt): Starter {
  return starterOf(unreadableLaunch(span, doubt));
}

/** A `;`, `&` or `|` in place of the comma in `a=http://db1:2380,b=http://db2:2380`. `NAME=` begins a new command. */
export const OPERATOR_IN_LIST =
  /(?<=:\d{1,6})[;&|] ?(?:\\\n *)?(?=(?![A-Z_]{1,80}=)(?:[\w.-]{1,80}=)?https?:\/\/)/g;

/** Changes each launch of a starter. An earlier `cutAt` or doubt stays, because it explains the later ones. */
export function amendedStarter(
  starter: Starter,
  change: Partial<Pick<Launch, "span" | "cutAt" | "cutBy" | "doubt">>,
): Starter {
  const amend = (launch: Launch): Launch => ({
    ...change,
    ...launch,
    span: change.span ?? launch.span,
    doubt: launch.doubt ?? change.doubt,
  });
  return { ...starter, start: (file) => starter.start(file).map(amend) };
}

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** Such as `etcd`, `/usr/bin/etcd` or `C:\etcd.exe`. */
export const ETCD_PROGRAM = /(?:^|[/\\])etcd(?:\.exe)?$/;
const PROXY_SUBCOMMANDS = ["grpc-proxy", "gateway"];
/** `--version`, `--help` or `-h`, each with one hyphen or two. */
const PRINTS_AND_EXITS = /^--?(?:version|help|h)$/;

/** Whether these arguments start a member, as opposed to a proxy or a line of help. */
export function startsMember(args: readonly Traced[]): boolean {
  const isProxy = PROXY_SUBCOMMANDS.includes(args[0]?.text ?? "");
  return !isProxy && !args.some(({ text }) => PRINTS_AND_EXITS.test(text));
}

/** Turns `ETCD_DATA_DIR` into `data-dir`. */
export function flagOfVariable(name: string): string {
  return name.slice("ETCD_".length).toLowerCase().replaceAll("_", "-");
}

const ETCD_VARIABLE_NAME = /^ETCD_[A-Z0-9_]+$/;

export function isEtcdVariable(name: string): boolean {
  return ETCD_VARIABLE_NAME.test(name) && FLAGS_BY_NAME.has(flagOfVariable(name));
}

/** Such as `--listen-peer-urls http://…` or `initial-cluster: $PEERS`. */
const FLAG_WITH_URLS =
  /(?:initial|listen|advertise)-[a-z-]{1,30}["']?[=:： ]\s{0,9}["']?[^\s:]{0,80}(?::\/\/|\$|\{\{|\uffff)/;
/** Such as `ETCD_NAME=` or `ETCD_INITIAL_CLUSTER:`. */
const IDENTIFYING_VARIABLE = /\bETCD_(?:NAME|INITIAL_|LISTEN_|ADVERTISE_|DISCOVERY)\w{0,30}["']?\s?[=:]/;

/** Whether the text sets something that decides a start. Such text must not be skipped. */
export function hasSetting(text: string): boolean {
  return FLAG_WITH_URLS.test(text) || IDENTIFYING_VARIABLE.test(text);
}

/** Everything that etcd gets from this launch. */
export function valuesOf({ args, env, file }: Launch): Traced[] {
  const variables = [...env.values()].filter(({ name }) => isEtcdVariable(name.text));
  const inFile = [...file?.entries.values() ?? []].flatMap(({ node }) => scalarsOf(node));
  return [...args, ...variables.map(({ value }) => value), ...inFile];
}
